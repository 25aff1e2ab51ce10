import { RECYCLABLE_BYTES_MAX } from '#core/base/recycled-buffers.ts';
import { awaitCancellable, type YieldingTask } from '#core/base/task.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { AdminDriver } from '#core/client/admin/admin-driver.ts';
import { settle, unwrap } from '#core/client/admin/admin-result.ts';
import { fetchPartition, listOffsets } from '#core/client/admin/partition-requests.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import {
  EARLIEST_LOCAL_TIMESTAMP,
  EARLIEST_TIMESTAMP,
  LATEST_TIMESTAMP,
} from '#core/protocol/messages/02-list-offsets.ts';
import { iterateBatches } from '#core/protocol/records/batch-reader.ts';
import type { FetchedBatches, FetchRange, LogFetcher } from '#core/snapshot/fetch/log-fetcher.ts';
import { toReadError } from './remote-errors.ts';

/**
 * The fetch size starts at `min` and doubles up to `max`, because most scans read only one page of records. `max` leaves room
 * for the rest of the response in a recyclable buffer.
 */
const FETCH_BYTES = { min: 128 * 1024, max: RECYCLABLE_BYTES_MAX - 4096 };

/** Creates a fetcher that downloads a cluster's logs with Fetch and ListOffsets requests. */
export function createLogFetcher(driver: AdminDriver): LogFetcher {
  return {
    fetch: (partition, range, task) => fetchBatches(driver, partition, range, task),
    async listEndOffsets(partitions) {
      const results = await listOffsets(driver, partitions, { timestamp: LATEST_TIMESTAMP });
      return results.map((result, index) => {
        if (result instanceof KafkaError) throw toReadError(result, partitions[index] as TopicPartition);
        return result.offset;
      });
    },
    async isReadable(partition) {
      const result = await settle(fetchPartition(driver, partition, { offset: 0, maxBytes: 1 }));
      return !(result instanceof KafkaError && result.error === 'TOPIC_AUTHORIZATION_FAILED');
    },
  };
}

/**
 * Yields a partition's stored batches from the batch that contains `fromOffset`. It follows leader
 * changes, and skips offsets that retention deletes meanwhile.
 * @throws {LabError} If the partition is forbidden or deleted, or if records of the range do not arrive within the driver's timeout.
 * @throws {TaskCancelledError}
 */
export async function* fetchBatches(
  driver: AdminDriver,
  partition: TopicPartition,
  range: FetchRange,
  task: YieldingTask,
): AsyncGenerator<FetchedBatches, void> {
  let { fromOffset: offset, toOffset } = range;
  for (let maxBytes = FETCH_BYTES.min; offset < (toOffset ?? Infinity);) {
    const fetched = await awaitCancellable(
      task,
      fetchNext(driver, partition, { offset, toOffset, maxBytes }),
    );
    if (fetched === undefined) return;
    const { batches, logStartOffset, end } = fetched;
    yield { batches: batches.filter(({ baseOffset }) => baseOffset < end), logStartOffset };
    const last = batches.at(-1);
    if (last === undefined) return;
    // The offset field of a legacy message holds its last offset.
    offset = Math.max(offset, last.magic < 2 ? last.baseOffset : last.lastOffset) + 1;
    toOffset = end;
    maxBytes = Math.min(2 * maxBytes, FETCH_BYTES.max);
  }
}

/**
 * Fetches the next batches of a range. It returns none only if the range has no more, and repeats any other empty fetch: tiered storage
 * responds without records until it has read them, and a new leader's high watermark can lag.
 */
async function fetchNext(
  driver: AdminDriver,
  partition: TopicPartition,
  { offset, toOffset, maxBytes }: { offset: number; toOffset: number | undefined; maxBytes: number },
) {
  let end = toOffset;
  const attempt = async () => {
    const fetched = await fetchRetained(driver, partition, offset, maxBytes);
    if (fetched === undefined) return undefined;
    const { records, logStartOffset, highWatermark } = fetched;
    end ??= highWatermark;
    const batches = records === null ? [] : [...iterateBatches(records)];
    const next = Math.max(offset, logStartOffset);
    if (
      batches.length > 0 ||
      next >= end ||
      (highWatermark >= end && !records?.length && (await isLocal(driver, partition, next)))
    )
      return { batches, logStartOffset, end };
    throw new KafkaError('OFFSET_NOT_AVAILABLE');
  };
  const result = await settle(driver.withRetries(attempt));
  if (result !== undefined && !(result instanceof KafkaError)) return result;
  // A read without an end may start beyond the log.
  if (end === undefined) return undefined;
  const params = { partition: partitionName(partition), offset: String(offset), end: String(end) };
  throw labError('CANNOT_READ', labMessage('lab.readStopped', params), 'hint.readAgain');
}

/**
 * Returns true if an offset is on the leader's own disk. An empty fetch then means that compaction has removed the remaining records.
 * A broker that does not know this request has no tiered storage.
 */
async function isLocal(driver: AdminDriver, partition: TopicPartition, offset: number): Promise<boolean> {
  const [start] = await listOffsets(driver, [partition], { timestamp: EARLIEST_LOCAL_TIMESTAMP });
  if (start instanceof KafkaError) return start.error === 'UNSUPPORTED_VERSION';
  return start !== undefined && start.offset <= offset;
}

/** Fetches from `offset`, or from the log start offset if that is higher. Returns undefined if `offset` is beyond the log. */
async function fetchRetained(
  driver: AdminDriver,
  partition: TopicPartition,
  fromOffset: number,
  maxBytes: number,
) {
  try {
    for (let offset = fromOffset; ;) {
      const fetched = await settle(fetchPartition(driver, partition, { offset, maxBytes }));
      if (!(fetched instanceof KafkaError && fetched.error === 'OFFSET_OUT_OF_RANGE')) return unwrap(fetched);
      const [start] = (await listOffsets(driver, [partition], { timestamp: EARLIEST_TIMESTAMP })).map(unwrap);
      if (start === undefined || start.offset <= offset) return undefined;
      offset = start.offset;
    }
  } catch (error) {
    throw toReadError(error, partition);
  }
}
