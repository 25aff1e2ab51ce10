import type { Clock } from '#core/base/clock.ts';
import type { MaybePromise } from '#core/base/maybe-promise.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type {
  CoordinatorAppendOptions,
  CoordinatorAppendResult,
  CoordinatorLog,
} from '#core/coordinator/runtime/coordinator-log.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { iterateBatches } from '#core/protocol/records/batch-reader.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';

/**
 * In-memory partitions of an internal topic. They survive coordinator restarts. Appends can be made to fail, and are
 * replicated immediately unless the high watermark is held.
 */
export class InMemoryCoordinatorLog implements CoordinatorLog {
  readonly #batches = new Map<string, RecordBatch[]>();
  /** Queue of errors for the next appends. NONE lets an append succeed. */
  readonly injectedErrors: ErrorName[] = [];
  /** Options of every successful append, in order. */
  readonly options: (CoordinatorAppendOptions | undefined)[] = [];
  readonly #clock: Clock;
  #highWatermark = Infinity;
  #waiters: { readonly endOffset: number; readonly resolve: (error: ErrorName) => void }[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  append(
    partition: TopicPartition,
    bytes: Buffer,
    options?: CoordinatorAppendOptions,
  ): CoordinatorAppendResult {
    const error = this.injectedErrors.shift() ?? 'NONE';
    if (error !== 'NONE') return { error, baseOffset: -1, lastOffset: -1 };
    this.options.push(options);
    const batch = new RecordBatch(bytes);
    batch.baseOffset = this.endOffset(partition);
    batch.partitionLeaderEpoch = 0;
    this.#getBatches(partition).push(batch);
    return { error: 'NONE', baseOffset: batch.baseOffset, lastOffset: batch.lastOffset };
  }

  *readAll(partition: TopicPartition): Generator<RecordBatch> {
    yield* this.#getBatches(partition);
  }

  awaitHighWatermark(_: TopicPartition, endOffset: number, timeoutMs: number): MaybePromise<ErrorName> {
    if (endOffset <= this.#highWatermark) return 'NONE';
    return new Promise((resolve) => {
      this.#waiters.push({ endOffset, resolve });
      this.#clock.schedule(timeoutMs, () => resolve('REQUEST_TIMED_OUT'));
    });
  }

  /** Holds the high watermark of every partition at an offset. Infinity releases it. */
  setHighWatermark(offset: number): void {
    this.#highWatermark = offset;
    for (const { endOffset, resolve } of this.#waiters) if (endOffset <= offset) resolve('NONE');
    this.#waiters = this.#waiters.filter(({ endOffset }) => endOffset > offset);
  }

  endOffset(partition: TopicPartition): number {
    return this.#getBatches(partition).at(-1)?.nextOffset ?? 0;
  }

  /** Appends the batches of a segment file. */
  load(partition: TopicPartition, file: Buffer): void {
    this.#getBatches(partition).push(...iterateBatches(file));
  }

  #getBatches(partition: TopicPartition): RecordBatch[] {
    const name = partitionName(partition);
    let batches = this.#batches.get(name);
    if (batches === undefined) {
      batches = [];
      this.#batches.set(name, batches);
    }
    return batches;
  }
}
