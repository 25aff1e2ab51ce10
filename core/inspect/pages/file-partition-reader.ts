import type { Disk } from '#core/base/disk.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { decodeMessage } from '#core/protocol/decode-messages.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { BATCH_BYTES_MAX } from '../read/bounded-records.ts';
import type { PartitionFiles } from '../read/partition-files.ts';
import { readAbortedRanges } from '../summary/auxiliary-state.ts';
import { visitTransactionIndex } from '../transactions/transaction-files.ts';
import type { TrackedBatch } from './batch-view-builder.ts';
import { findLogPosition, findOffsetByTimestamp } from './index-lookup.ts';
import type { PartitionReader, ScannedBatch } from './partition-reader.ts';
import { findIndexedOutcomes } from './transaction-outcome.ts';
import { type LogPosition, type WalkedBatch, walkBatches } from './walk-batches.ts';

/** Larger batches are read in chunks. */
const SINGLE_READ_MAX = 1 << 21;
const CHUNK_SIZE = 1 << 20;

/** Creates a reader over a partition's files. It skips corrupt regions. */
export function createFileReader({
  disk,
  files,
  logStartOffset,
  openTransactions,
}: {
  readonly disk: Disk;
  readonly files: PartitionFiles;
  readonly logStartOffset: number;
  readonly openTransactions: PartitionReader['listOpenTransactions'];
}): PartitionReader {
  async function* readBatches(
    from: LogPosition | undefined,
    task: YieldingTask,
  ): AsyncGenerator<ScannedBatch> {
    if (from === undefined) return;
    for await (const walked of walkBatches(disk, files, { from, depth: 'contents', task })) {
      const { scanner, segment } = walked;
      yield {
        head: scanner.head,
        segment,
        marker: scanner.tryReadMarker(),
        load: () => loadBatch(walked, task),
      };
    }
  }
  return {
    topic: files.topic,
    logStartOffset,
    isLive: false,
    scan: (offset, task, from = findLogPosition(disk, files, offset)) => ({
      isFromStart: from?.position === 0 && from.segment === files.segments[0]?.baseOffset,
      batches: readBatches(from, task),
    }),
    listOpenTransactions: openTransactions,
    findOutcomes: async (batches) =>
      findIndexedOutcomes(batches, await openTransactions(), () => readAbortedRanges(disk, files)),
    async findUnindexedAborts(aborted, markerSegments, task) {
      const unindexed: TrackedBatch[] = [];
      for (const { baseOffset, path } of files.segments) {
        const batches = aborted.filter(
          ({ markerOffset }) => markerSegments.get(markerOffset ?? -1) === baseOffset,
        );
        if (batches.length === 0) continue;
        const indexed = new Set<number | null>();
        const indexPath = path.replace(/\.log$/, '.txnindex');
        if (await visitTransactionIndex(disk, indexPath, task, ({ lastOffset }) => indexed.add(lastOffset)))
          unindexed.push(...batches.filter(({ markerOffset }) => !indexed.has(markerOffset)));
      }
      return unindexed;
    },
    findOffsetByTimestamp: (timestamp, task) =>
      findOffsetByTimestamp({ disk, files }, { timestamp, fromOffset: logStartOffset }, task),
  };
}

/**
 * Loads the scanner's current batch into memory, yielding to the event loop if it is large.
 * @throws {DecodeError} If the batch is truncated.
 */
async function loadBatch(
  { scanner, file }: WalkedBatch,
  task: YieldingTask,
): ReturnType<ScannedBatch['load']> {
  const { position, size, magic } = scanner.head;
  if (size > BATCH_BYTES_MAX) return undefined;
  if (magic < 2) return scanner.message();
  if (size <= SINGLE_READ_MAX) return scanner.batch();
  const bytes = Buffer.allocUnsafe(size);
  for (let at = 0; at < size;) {
    const read = file.read(position + at, bytes, at, Math.min(CHUNK_SIZE, size - at));
    if (read === 0) throw new DecodeError(decodeMessage('lab.decode.batchCut', { size }), at);
    at += read;
    await task.yieldIfDue();
  }
  return new RecordBatch(bytes);
}
