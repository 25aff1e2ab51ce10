/**
 * Commits the current positions every `auto.commit.interval.ms` and before partitions are revoked.
 * @see Kafka's `ConsumerCoordinator`
 */
import type { Clock } from '#core/base/clock.ts';
import type { ConsumerConfig } from '#core/config/client/consumer-config.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { Deadline } from '../../deadline.ts';
import type { PartitionOffset } from '../../offsets.ts';
import type { CommitManager } from './commit-manager.ts';

export class AutoCommitter {
  readonly #clock: Clock;
  readonly #commits: CommitManager;
  readonly #positions: () => readonly PartitionOffset[];
  readonly #config: ConsumerConfig;
  #dueMs: number;
  #isRunning = false;

  constructor(
    clock: Clock,
    commits: CommitManager,
    positions: () => readonly PartitionOffset[],
    config: ConsumerConfig,
  ) {
    this.#clock = clock;
    this.#commits = commits;
    this.#positions = positions;
    this.#config = config;
    this.#dueMs = clock.monotonicMs() + config['auto.commit.interval.ms'];
  }

  /** Starts a background commit if the interval has elapsed. Called on every poll. */
  commitIfDue(): void {
    if (this.#isRunning || this.#clock.monotonicMs() < this.#dueMs) return;
    this.#isRunning = true;
    this.resetTimer();
    void this.#commit(new Deadline(this.#clock, this.#config['request.timeout.ms'])).finally(() => {
      this.#isRunning = false;
    });
  }

  /** Restarts the commit interval. */
  resetTimer(): void {
    this.#dueMs = this.#clock.monotonicMs() + this.#config['auto.commit.interval.ms'];
  }

  /** Commits immediately and waits for the result. */
  commitNow(deadline: Deadline): Promise<void> {
    return this.#commit(deadline);
  }

  /** Ignores Kafka errors: either the next interval commits again, or the partitions have been reassigned. */
  async #commit(deadline: Deadline): Promise<void> {
    try {
      await this.#commits.commit(this.#positions(), deadline);
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error;
    }
  }
}
