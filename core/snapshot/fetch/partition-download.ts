import type { Disk } from '#core/base/disk.ts';
import { recycle } from '#core/base/recycled-buffers.ts';
import type { Task } from '#core/base/task.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { segmentFileName } from '#core/format/file-names.ts';
import { RELATIVE_OFFSET_MAX } from '#core/format/indexes.ts';
import {
  decodeTransactionBatch,
  isTransactionStateLog,
  type StoredTransaction,
} from '#core/inspect/transactions/transaction-log.ts';
import { getLastOffset } from '#core/log/segment/stored-batch.ts';
import { openRecordsAsync } from '#core/protocol/records/batch-reader.ts';
import { crc32 } from '#core/protocol/records/checksum.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { StoredEntry } from '../zip/stored-entry.ts';
import type { LogFetcher } from './log-fetcher.ts';

/** Kafka's default `segment.bytes`. The protocol does not reveal the broker's own segment boundaries. */
const SEGMENT_BYTES = 1 << 30;

/** A partition to download. */
export interface RemotePartition extends TopicPartition {
  readonly topicId: string;
  /** The last known log start offset. The broker's may have advanced since. */
  readonly logStartOffset: number;
}

/** The dependencies of a download. */
export interface DownloadContext {
  readonly disk: Disk;
  readonly fetcher: LogFetcher;
  /** An empty directory for the partition directories. */
  readonly directory: string;
  readonly task: Task;
}

/** Copies a remote partition's batches unchanged into `.log` files. */
export class PartitionDownload {
  readonly topicPartition: TopicPartition;
  readonly topicId: string;
  readonly directory: string;
  /** For `__transaction_state`: the IDs whose last copied record is PrepareCommit or PrepareAbort. */
  readonly prepared = new Map<string, StoredTransaction>();
  /** The size and CRC-32 of each `.log` file, by its path relative to the log directory. */
  readonly checksums = new Map<string, StoredEntry>();
  logStartOffset: number;
  /** The offset after the last copied batch. */
  endOffset: number;
  readonly #context: DownloadContext;
  #segment: { readonly baseOffset: number; sizeBytes: number; crc: number } | undefined;

  constructor(context: DownloadContext, { topic, partition, topicId, logStartOffset }: RemotePartition) {
    this.#context = context;
    this.topicPartition = { topic, partition };
    this.topicId = topicId;
    this.directory = `${context.directory}/${partitionName(this.topicPartition)}`;
    this.logStartOffset = Math.max(0, logStartOffset);
    this.endOffset = this.logStartOffset;
  }

  /**
   * Continues the copy up to `toOffset` (exclusive). With `stopsWhenNonePrepared`, stops as soon as no transaction is
   * in PrepareCommit or PrepareAbort.
   */
  async copyUntil(
    toOffset: number,
    isAbandoned: () => boolean,
    { stopsWhenNonePrepared = false } = {},
  ): Promise<void> {
    const { fetcher, task } = this.#context;
    const range = { fromOffset: this.endOffset, toOffset };
    for await (const { batches, logStartOffset } of fetcher.fetch(this.topicPartition, range, task)) {
      // Retention deleted offsets that were not copied yet. Start over, because they may have included markers.
      if (logStartOffset > this.endOffset) this.#restartAt(logStartOffset);
      const isStateLog = isTransactionStateLog(this.topicPartition);
      await this.#append(isStateLog ? await this.#trackStates(batches, stopsWhenNonePrepared) : batches);
      await task.yieldIfDue();
      if (isAbandoned() || (stopsWhenNonePrepared && this.prepared.size === 0)) return;
    }
  }

  /** Updates `prepared` and returns the batches to keep. */
  async #trackStates(
    batches: readonly RecordBatch[],
    stopsWhenNonePrepared: boolean,
  ): Promise<readonly RecordBatch[]> {
    for (const [index, batch] of batches.entries()) {
      for (const { transactionalId, value } of decodeTransactionBatch(
        this.topicPartition.partition,
        batch,
        await openRecordsAsync(batch),
      )) {
        if (value?.state.startsWith('Prepare')) this.prepared.set(transactionalId, value);
        else this.prepared.delete(transactionalId);
      }
      if (stopsWhenNonePrepared && this.prepared.size === 0) return batches.slice(0, index + 1);
      await this.#context.task.yieldIfDue();
    }
    return batches;
  }

  #restartAt(offset: number): void {
    this.#context.disk.removeDirectory(this.directory);
    this.prepared.clear();
    this.checksums.clear();
    this.#segment = undefined;
    this.logStartOffset = offset;
    this.endOffset = offset;
  }

  async #append(batches: readonly RecordBatch[]): Promise<void> {
    const [first] = batches;
    const last = batches.at(-1);
    if (first === undefined || last === undefined) return;
    const { disk, directory, task } = this.#context;
    const bytes = first.bytes.subarray(first.start, last.start + last.size);
    const lastOffset = getLastOffset(last);
    const canIndex = (baseOffset: number): boolean => lastOffset - baseOffset <= RELATIVE_OFFSET_MAX;
    if (
      this.#segment === undefined ||
      this.#segment.sizeBytes >= SEGMENT_BYTES ||
      !canIndex(this.#segment.baseOffset)
    ) {
      // The log start offset can lie inside the first batch or, after compaction, far before it.
      const baseOffset = Math.min(first.baseOffset, canIndex(this.endOffset) ? this.endOffset : Infinity);
      this.#segment = { baseOffset, sizeBytes: 0, crc: 0 };
      disk.makeDirectory(this.directory);
    }
    const segment = this.#segment;
    const path = `${partitionName(this.topicPartition)}/${segmentFileName(segment.baseOffset, 'log')}`;
    const file = disk.open(`${directory}/${path}`, 'write');
    try {
      await file.writeAsync(segment.sizeBytes, bytes);
    } finally {
      file.close();
    }
    segment.sizeBytes += bytes.length;
    segment.crc = crc32(bytes, segment.crc);
    this.checksums.set(path, { uncompressedSize: segment.sizeBytes, crc32: segment.crc });
    this.endOffset = lastOffset + 1;
    task.advance(bytes.length);
    recycle(bytes);
  }
}
