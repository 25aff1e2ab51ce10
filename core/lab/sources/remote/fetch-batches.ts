import { RECYCLABLE_BYTES_MAX } from '#core/base/recycled-buffers.ts';
import { awaitCancellable, type YieldingTask } from '#core/base/task.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { AdminDriver } from '#core/client/admin/admin-driver.ts';
import { settle, unwrap } from '#core/client/admin/admin-result.ts';
import { fetchPartition, listOffsets } from '#core/client/admin/partition-requests.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { EARLIEST_TIMESTAMP, LATEST_TIMESTAMP } from '#core/protocol/messages/02-list-offsets.ts';
import { iterateBatches } from '#core/protocol/records/batch-reader.ts';
import type { FetchedBatches, FetchRange, LogFetcher } from '#core/snapshot/fetch/log-fetcher.ts';
import { toReadError } from './remote-errors.ts';

/**
 * The fetch size starts at `min` and doubles up to `max`, because most scans read only one page of records. `max` leaves room
 * for the rest of the response in a recyclable buffer.
 */
const FETCH_BYTES = { min: 128 * 1024, max: RECYCLABLE_BYTES_MAX - 4096 };
/**
 * The number of consecutive empty fetches below the high watermark after which a scan ends. One is not enough: it can
 * mean that compaction removed the remaining records, or that tiered storage is slow.
 */
const EMPTY_FETCHES_MAX = 5;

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
 * @throws {LabError} If the partition is forbidden, deleted, or has no reachable leader within the driver's timeout.
 * @throws {TaskCancelledError}
 */
export async function* fetchBatches(
  driver: AdminDriver,
  partition: TopicPartition,
  range: FetchRange,
  task: YieldingTask,
): AsyncGenerator<FetchedBatches, void> {
  let { fromOffset: offset, toOffset } = range;
  let maxBytes = FETCH_BYTES.min;
  for (let emptyFetches = 0; offset < (toOffset ?? Infinity) && emptyFetches < EMPTY_FETCHES_MAX; ) {
    const fetched = await awaitCancellable(task, fetchRetained(driver, partition, offset, maxBytes));
    if (fetched === undefined) return;
    toOffset ??= fetched.highWatermark;
    const end = toOffset;
    const batches = fetched.records === null ? [] : [...iterateBatches(fetched.records)];
    const last = batches.at(-1);
    emptyFetches = last === undefined ? emptyFetches + 1 : 0;
    // The offset field of a legacy message holds its last offset.
    if (last !== undefined) offset = Math.max(offset, last.magic < 2 ? last.baseOffset : last.lastOffset) + 1;
    maxBytes = Math.min(2 * maxBytes, FETCH_BYTES.max);
    yield {
      batches: batches.filter(({ baseOffset }) => baseOffset < end),
      logStartOffset: fetched.logStartOffset,
    };
  }
}

/** Fetches from `offset`, or from the log start offset if that is higher. Returns undefined if `offset` is beyond the log. */
async function fetchRetained(
  driver: AdminDriver,
  partition: TopicPartition,
  fromOffset: number,
  maxBytes: number,
) {
  try {
    for (let offset = fromOffset; ; ) {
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
