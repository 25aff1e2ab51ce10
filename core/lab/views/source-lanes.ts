import { groupBy } from '#core/base/group-by.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { previewTogether } from '#core/inspect/record-views.ts';
import type { LaneView } from '#core/lab-api/views/lab-views.ts';
import type { ClusterPartition } from '../sources/cluster.ts';
import type { Source } from '../sources/source.ts';
import { listLaneMembers } from './consumer-views.ts';
import { listDuplicates, listRepeatedContents, listWrongCommits } from './write-views.ts';

/** The default number of offsets at the end of a log that its lane shows. */
export const LANE_RECORDS = 200;
/** The most lanes in a figure. */
export const LANES_MAX = 64;

/** The lanes to read. */
interface LaneQuery {
  /** Empty selects all non-internal topics. */
  readonly topics: readonly string[];
  /** Selects one partition of each topic. */
  readonly partition?: number | undefined;
  /** Selects partitions by name, such as `orders-0`. */
  readonly partitions?: readonly string[] | undefined;
  readonly recordsMax: number;
  readonly lanesMax?: number;
}

/** Returns the lanes of a source at its position; none if it has only logs. */
export async function listLanes(
  { state, lanes, isLesson }: Source,
  { topics, partition, partitions, recordsMax, lanesMax }: LaneQuery,
): Promise<LaneView[]> {
  if (state === undefined || lanes === undefined) return [];
  const { history, metadata, at } = state;
  const workspaces = new Map(state.listTopics().map(({ name, workspace }) => [name, workspace]));
  const groups = metadata.groups();
  const read = async (log: ClusterPartition): Promise<LaneView> => {
    const lane = await lanes.read(log, recordsMax, state);
    if (!isLesson && workspaces.get(lane.topic) === 'demo') return lane;
    const rows = listLaneMembers(log, lane.fromOffset, groups, state);
    if (isLesson)
      return {
        ...lane,
        ...(rows.members.length > 0 && rows),
        duplicates: listRepeatedContents(lane.batches),
      };
    const recorded = history.partitions.find(lane, at);
    const wrongCommits = listWrongCommits(recorded, at);
    return {
      ...lane,
      ...rows,
      ...(wrongCommits.length > 0 && { wrongCommits }),
      duplicates: listDuplicates(recorded, lane.fromOffset, at),
    };
  };
  const all = await Promise.all(
    (topics.length === 0 ? [...workspaces.keys()].sort() : topics)
      .flatMap((topic) => metadata.partitions(topic))
      .filter(({ topicPartition }) => partition === undefined || topicPartition.partition === partition)
      .filter(({ topicPartition }) => partitions?.includes(partitionName(topicPartition)) ?? true)
      .slice(0, lanesMax)
      .map(read),
  );
  // The records of a topic are neighbours, whatever their partitions.
  return [...groupBy(all, ({ topic }) => topic).values()].flatMap((group) => {
    const preview = previewTogether(group.flatMap(({ batches }) => batches));
    return group.map((lane) => ({ ...lane, batches: lane.batches.map(preview) }));
  });
}
