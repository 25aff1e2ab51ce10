import type { YieldingTask } from '#core/base/task.ts';
import type { PartitionReader, ScannedBatch } from '#core/inspect/pages/partition-reader.ts';
import { findAbortEntry, findIndexedOutcomes } from '#core/inspect/pages/transaction-outcome.ts';
import type { LogPosition } from '#core/inspect/pages/walk-batches.ts';
import { MutableBatchHeader } from '#core/inspect/scan/mutable-batch-header.ts';
import type { PartitionView } from '#core/inspect/views/log-views.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { getLastOffset } from '#core/log/segment/stored-batch.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { toScannedBatch } from '../../cluster/scanned-batch.ts';

/** The amount read in one event loop tick. A chunk has at least one batch. */
const CHUNK_BYTES = 128 * 1024;

/**
 * Creates a reader over a log of the embedded broker. A scan includes batches that are appended while it runs.
 * @param getLog Returns the partition's current log, which a broker restart replaces.
 */
export function createLiveReader(getLog: () => PartitionLog): PartitionReader {
  return {
    topic: getLog().topicPartition.topic,
    logStartOffset: getLog().logStartOffset,
    isLive: true,
    scan: (offset, task) => ({
      isFromStart: offset <= getLog().firstSegmentOffset,
      batches: scanBatches(getLog, offset, task),
    }),
    listOpenTransactions: async () => listOpenTransactions(getLog()),
    async findOutcomes(batches) {
      const offsets = batches.map(({ baseOffset }) => baseOffset);
      return findIndexedOutcomes(batches, listOpenTransactions(getLog()), () =>
        getLog().collectAbortedTransactions(Math.min(...offsets), Math.max(...offsets) + 1),
      );
    },
    async findUnindexedAborts(aborted) {
      const [first] = aborted;
      const last = aborted.at(-1);
      if (first === undefined || last === undefined) return [];
      const entries = getLog().collectAbortedTransactions(first.baseOffset, last.baseOffset + 1);
      return aborted.filter((batch) => findAbortEntry(entries, batch) === undefined);
    },
    async findOffsetByTimestamp(timestampMs) {
      const found = await getLog().offsetForTimestamp(timestampMs, 'log-end');
      return found && { offset: found.offset, timestampMs: found.timestamp };
    },
  };
}

/** Returns the open transactions in a log's producer state, oldest first. */
export function listOpenTransactions(log: PartitionLog): PartitionView['openTransactions'] {
  return log
    .activeProducers()
    .filter((producer) => producer.currentTxnStartOffset >= 0)
    .map(({ producerId, producerEpoch: epoch, currentTxnStartOffset: firstOffset }) => ({
      producerId,
      epoch,
      firstOffset,
      processId: null,
    }))
    .sort((a, b) => a.firstOffset - b.firstOffset);
}

/**
 * Yields the batches from an offset on. Looks up the position for each chunk, because segments may be deleted or replaced
 * whenever the scan yields.
 */
async function* scanBatches(
  getLog: () => PartitionLog,
  fromOffset: number,
  task: YieldingTask,
): AsyncGenerator<ScannedBatch> {
  const head = new MutableBatchHeader();
  for (let offset = fromOffset; ;) {
    const log = getLog();
    const chunk = readChunk(log, Math.max(offset, log.firstSegmentOffset));
    if (chunk === undefined) return;
    let { position } = chunk;
    for (const batch of chunk.batches) {
      yield toScannedBatch(batch, head, { segment: chunk.segment, position });
      position += batch.size;
      offset = Math.max(offset, getLastOffset(batch) + 1);
      const pause = task.yieldIfDue();
      if (pause !== undefined) await pause;
    }
  }
}

/** Returns consecutive batches of one segment and the position of the first, or undefined at the log end. */
function readChunk(
  log: PartitionLog,
  offset: number,
): (LogPosition & { readonly batches: readonly RecordBatch[] }) | undefined {
  const start = log.locate(offset);
  if (start === undefined) return undefined;
  const batches: RecordBatch[] = [];
  let bytesLeft = Math.min(CHUNK_BYTES, start.segmentSize - start.position);
  try {
    for (const batch of log.batchesFrom(offset)) {
      batches.push(batch);
      bytesLeft -= batch.size;
      if (bytesLeft <= 0) break;
    }
  } catch (error) {
    // Return the readable batches first, because the caller may need no more. Reading the next chunk throws the error.
    if (batches.length === 0) throw error;
  }
  return batches.length === 0 ? undefined : { ...start, batches };
}
