import type { Task } from '#core/base/task.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import type { PartitionLagView } from '#core/lab-api/views/group-views.ts';
import type { LogSource } from '../cluster/logs/log-source.ts';
import { countLag } from '../views/count-lag.ts';
import type { SourceQueries } from './source-queries.ts';

/** The scan limits of one `groups.lag` call, divided equally among the partitions that have a lag. */
const OFFSETS_MAX = 100_000;
const BYTES_MAX = 8 * 1024 * 1024;

/** The queries that describe consumer groups. */
export const GROUP_QUERIES: SourceQueries<'groups'> = {
  'groups.list': (_, { read }) => read((logs, task) => logs.listGroups(task)),
  'groups.lag': ({ groupId }, { read }) => read((logs, task) => readLag(logs, groupId, task)),
};

async function readLag(logs: LogSource, groupId: string, task: Task): Promise<PartitionLagView[]> {
  const partitions =
    (await logs.listGroups(task))?.find((group) => group.groupId === groupId)?.partitions ?? [];
  const shares = Math.max(1, partitions.filter(({ lag }) => lag !== null && lag > 0).length);
  const limits = { offsetsMax: Math.ceil(OFFSETS_MAX / shares), bytesMax: BYTES_MAX / shares };
  const views: PartitionLagView[] = [];
  for (const partition of partitions) {
    const { committedOffset: fromOffset, highWatermark: toOffset } = partition;
    let counts = null;
    try {
      if (fromOffset !== null && toOffset !== null && fromOffset <= toOffset)
        counts = await countLag(
          await logs.openPartition(partition),
          { fromOffset, toOffset, ...limits },
          task,
        );
    } catch (error) {
      // The broker is down or the topic has just been deleted. The last known offsets are still shown.
      if (!(error instanceof LabError)) throw error;
    }
    views.push({ ...partition, counts });
  }
  return views;
}
