/**
 * Sends asynchronous offset commits in order, without retries. Their callbacks run during a later consumer call.
 * @see Kafka's `ConsumerCoordinator.commitOffsetsAsync`
 */
import type { Clock } from '#core/base/clock.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { ClientError, createKafkaError } from '../../client-error.ts';
import { Deadline } from '../../deadline.ts';
import type { PartitionOffset } from '../../offsets.ts';
import type { OffsetCommitCallback } from '../consumer.ts';
import type { CommitManager } from './commit-manager.ts';

export class AsyncCommitter {
  readonly #clock: Clock;
  readonly #commits: CommitManager;
  readonly #timeoutMs: number;
  #lastCommit: Promise<void> = Promise.resolve();
  #pendingCallbacks: (() => void)[] = [];
  #fencedError: KafkaError | undefined;

  /** @param timeoutMs Timeout for coordinator discovery. */
  constructor(clock: Clock, commits: CommitManager, timeoutMs: number) {
    this.#clock = clock;
    this.#commits = commits;
    this.#timeoutMs = timeoutMs;
  }

  commit(offsets: readonly PartitionOffset[], callback: OffsetCommitCallback): void {
    this.runCallbacks();
    this.#lastCommit = this.#lastCommit.then(() => this.#commit(offsets, callback));
  }

  async #commit(offsets: readonly PartitionOffset[], callback: OffsetCommitCallback): Promise<void> {
    try {
      await this.#commits.commitWithoutRetry(offsets, new Deadline(this.#clock, this.#timeoutMs));
      this.#pendingCallbacks.push(() => callback(offsets, undefined));
    } catch (cause) {
      const error = cause instanceof Error ? cause : new Error(String(cause));
      const isRetriable = error instanceof KafkaError && error.retriable;
      if (error instanceof KafkaError && error.error === 'FENCED_INSTANCE_ID') this.#fencedError = error;
      const reportedError = isRetriable
        ? new ClientError('RetriableCommitFailedException', undefined, { cause })
        : error;
      this.#pendingCallbacks.push(() => callback(offsets, reportedError));
    }
  }

  /**
   * Invokes the callbacks of completed commits.
   * @throws {KafkaError} FENCED_INSTANCE_ID if a commit failed because another consumer uses the same
   *   `group.instance.id`.
   */
  runCallbacks(): void {
    if (this.#fencedError !== undefined)
      throw createKafkaError('FENCED_INSTANCE_ID', this.#fencedError.message);
    const callbacks = this.#pendingCallbacks;
    this.#pendingCallbacks = [];
    for (const call of callbacks) call();
  }

  /** Waits for pending commits until the deadline, then invokes their callbacks. */
  async awaitPending(deadline: Deadline): Promise<void> {
    await deadline.waitFor(this.#lastCommit);
    this.runCallbacks();
  }
}
