import { partitionName } from '#core/base/topic-partition.ts';
import { listUsedTopics } from '#core/history/handlers/processes.ts';
import { previewTogether } from '#core/inspect/record-views.ts';
import type { LaneView } from '#core/lab-api/views/lab-views.ts';
import type { ClusterPartition } from '../cluster/cluster.ts';
import type { LabState } from '../recording/lab-state.ts';
import { listLaneMembers } from './consumer-views.ts';
import type { DrawnSource } from './drawn-source.ts';
import { listDuplicates, listRepeatedContents, listWrongCommits } from './write-views.ts';

/** The most lanes in a figure. */
export const LANES_MAX = 64;
/** The number of records after which `chooseReadTopics` adds no further topic. It is about what a window shows without scrolling. */
const UNASKED_RECORDS_MAX = 800;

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
  /** If set, the lanes of other topics are `isUnread`. */
  readonly readTopics?: ReadonlySet<string> | undefined;
}

/**
 * Returns the topics whose records a window gets: those that it draws, those of the demo and of the lab's clients, and the first few
 * others, so that it rarely has to ask again. Those are all of them in a small lab.
 */
export function chooseReadTopics(
  state: LabState,
  drawnTopics: readonly string[],
  recordsMax: number,
): ReadonlySet<string> {
  const { history, metadata, at } = state;
  const topics = state.listTopics();
  const chosen = new Set([
    ...drawnTopics,
    ...topics.flatMap(({ name, workspace }) => (workspace === 'demo' ? name : [])),
    ...history.processes.list(at).flatMap(listUsedTopics),
  ]);
  const external = history.externalClients.list(at).toReversed();
  let recordsLeft = UNASKED_RECORDS_MAX;
  for (const topic of new Set([
    ...external.flatMap((each) => each.topics),
    ...topics.map(({ name }) => name).sort(),
  ])) {
    const count = metadata
      .partitions(topic)
      .reduce((sum, log) => sum + Math.min(recordsMax, log.logEndOffset - log.logStartOffset), 0);
    if (recordsLeft > 0 || count === 0) chosen.add(topic);
    recordsLeft -= count;
  }
  return chosen;
}

/** Returns the lanes of a source at its position; none if it has only logs. */
export async function listLanes(
  { state, lanes, isLesson }: DrawnSource,
  { topics, partition, partitions, recordsMax, lanesMax, readTopics }: LaneQuery,
): Promise<LaneView[]> {
  if (state === undefined || lanes === undefined) return [];
  const { history, metadata, at } = state;
  const workspaces = new Map(state.listTopics().map(({ name, workspace }) => [name, workspace]));
  const groups = metadata.groups();
  const read = async (log: ClusterPartition): Promise<LaneView> => {
    const isRead = readTopics?.has(log.topicPartition.topic) ?? true;
    const lane = await lanes.read(log, isRead ? recordsMax : null, state);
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
  return [...Map.groupBy(all, ({ topic }) => topic).values()].flatMap((group) => {
    const preview = previewTogether(group.flatMap(({ batches }) => batches));
    return group.map((lane) => ({ ...lane, batches: lane.batches.map(preview) }));
  });
}
