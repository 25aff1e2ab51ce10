import type { Clock } from '#core/base/clock.ts';

/** Maximum wait for a topic deletion, which another process can block indefinitely by keeping a directory open. */
const WAIT_MS_MAX = 10_000;

interface DeletedTopic {
  readonly name: string;
  readonly id: string;
}

/**
 * Tracks deleted topics whose directories still exist. Their names stay reserved and their IDs stay in the cluster file, so that
 * neither a new topic nor a restart brings their records back.
 */
export class TopicDeletions {
  readonly #clock: Clock;
  readonly #onCompleted: (topicIds: readonly string[]) => void;
  readonly #pending = new Map<string, Promise<void>>();

  constructor(clock: Clock, onCompleted: (topicIds: readonly string[]) => void) {
    this.#clock = clock;
    this.#onCompleted = onCompleted;
  }

  /** Returns the reserved names. */
  names(): Iterable<string> {
    return this.#pending.keys();
  }

  has(name: string): boolean {
    return this.#pending.has(name);
  }

  /** Reserves the topic names until all deletion steps resolve. If a step resolves to false, the next startup completes the deletion. */
  track(topics: readonly DeletedTopic[], steps: readonly Promise<unknown>[]): void {
    const finish = (): void => {
      for (const { name } of topics) this.#pending.delete(name);
      this.#onCompleted(topics.map(({ id }) => id));
    };
    if (steps.length === 0) {
      finish();
      return;
    }
    const done = Promise.all(steps).then((results) => {
      if (!results.includes(false)) finish();
    });
    for (const { name } of topics) this.#pending.set(name, done);
  }

  /** Waits up to ten seconds for a name to be released. Returns undefined if it is not reserved. */
  wait(name: string): Promise<void> | undefined {
    const done = this.#pending.get(name);
    if (done === undefined) return undefined;
    return new Promise((resolve, reject) => {
      done.finally(this.#clock.schedule(WAIT_MS_MAX, resolve)).then(resolve, reject);
    });
  }
}
