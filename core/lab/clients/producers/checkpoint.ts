import type { EventPayload } from '#core/events/events.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';

/** How far the instances of a producer have got, as an application's checkpoint records it. A new instance continues there. */
export class Checkpoint {
  #committed: number;
  /** The count that the producer had confirmed, which is behind the other if it died before it got a response. */
  #confirmed: number;
  /** The count in a prepared commit, which is lost if its coordinator fails before replicating it. */
  #prepared: number | undefined;

  constructor(committed = 0) {
    this.#committed = committed;
    this.#confirmed = committed;
  }

  /** The count for a later launch of the lab, which completes a prepared commit. */
  get decided(): number {
    return this.#prepared ?? this.#committed;
  }

  /** Stores a producer's own report. The last `unconfirmedCount` of its records still await their ACKs. */
  report(count: number, unconfirmedCount = 0): void {
    this.#committed = count;
    this.#confirmed = count - unconfirmedCount;
  }

  /** Returns the count at which a new instance with these settings begins. */
  findStart({ resendsUnconfirmed }: ProducerSettings): number {
    return resendsUnconfirmed ? this.#confirmed : this.#committed;
  }

  /** Follows a transaction's state. `count` is how far the instance that can commit has got. */
  follow({ to, cause }: EventPayload<'txn.stateChanged'>, count: number | undefined): void {
    if (to === 'CompleteCommit') this.#committed = this.decided;
    const decided = cause === 'endTxn' ? count : this.#prepared;
    this.#prepared = to === 'PrepareCommit' ? decided : undefined;
  }
}
