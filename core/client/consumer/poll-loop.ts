/** The body of `poll()`. Loops until records are available or the timeout expires. */
import type { Deadline } from '../deadline.ts';
import type { ConsumerRecord } from './consumer.ts';
import type { ConsumerComponents } from './create-consumer-components.ts';

export class PollLoop {
  readonly #components: ConsumerComponents;
  /** The metadata version at subscription time. Pattern matching requires a newer version. */
  #metadataVersionAtSubscribe = 0;
  /**
   * The membership update in progress. If `wakeup()` interrupts a poll, the next poll awaits this instead of starting
   * another.
   */
  #membershipUpdate: Promise<void> | undefined;

  constructor(components: ConsumerComponents) {
    this.#components = components;
  }

  /** Records the current metadata version when the subscription changes. */
  onSubscriptionUpdated(metadataVersion: number): void {
    this.#metadataVersionAtSubscribe = metadataVersion;
  }

  async run(deadline: Deadline, isClosed: () => boolean): Promise<readonly ConsumerRecord[]> {
    const { progress, group, subscription, positions, validator, collector, fetcher, returnsOnAdvance } =
      this.#components;
    while (!isClosed()) {
      progress.throwIfWoken();
      const lastCount = progress.count;
      group?.asyncCommits.runCallbacks();
      if (subscription.isGroupManaged) await progress.raceWakeup(this.#updateMembership(deadline));
      group?.autoCommit?.commitIfDue();
      positions.updateIfNeeded();
      validator.validateIfNeeded();
      const { records, hasAdvanced } = await collector.collect();
      const backoffMs = Math.min(fetcher.sendFetches(), validator.remainingBackoffMs);
      // Also return if a position advanced only past markers or aborted records, so that the application can observe
      // it.
      if (records.length > 0 || (hasAdvanced && returnsOnAdvance) || deadline.isExpired) return records;
      await progress.wait(lastCount, Math.min(deadline.remainingMs, backoffMs));
    }
    return [];
  }

  #updateMembership(deadline: Deadline): Promise<void> {
    this.#membershipUpdate ??= this.#pollMembership(deadline).finally(() => {
      this.#membershipUpdate = undefined;
    });
    return this.#membershipUpdate;
  }

  async #pollMembership(deadline: Deadline): Promise<void> {
    if (await this.#updatePatternSubscription(deadline))
      await this.#components.group?.membership.poll(deadline);
  }

  /** Updates the topics that match a pattern subscription. Returns false if metadata did not arrive in time. */
  async #updatePatternSubscription(deadline: Deadline): Promise<boolean> {
    const { core, subscription, config } = this.#components;
    const { metadata } = core;
    if (subscription.kind !== 'pattern') return true;
    if (
      metadata.version <= this.#metadataVersionAtSubscribe &&
      !(await metadata.awaitUpdate(this.#metadataVersionAtSubscribe, deadline.remainingMs))
    )
      return false;
    const topics = [...metadata.topics.values()].filter(
      ({ isInternal }) => !(isInternal && config['exclude.internal.topics']),
    );
    subscription.updatePattern(topics.map(({ name }) => name));
    return true;
  }
}
