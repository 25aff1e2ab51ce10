/** The moments of brokers, replicas and segments. */
import { partitionName } from '#core/base/topic-partition.ts';
import type { Entry } from '#core/history/entry.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import type { Change, Context } from './change.ts';

/** Narrates the stop, start, pause or resumption of a broker, or of all if the others have just changed in the same way. */
export function narrateBroker(
  { nodeId, change }: Entry<'brokerChanged'>,
  { history, at }: Context,
): Change | undefined {
  // The brokers start before the first position at which the cluster's state is recorded.
  if (
    change === undefined ||
    (change === 'started' && history.brokers.states.get(nodeId, at - 1) === undefined)
  )
    return undefined;
  const weight = change === 'started' || change === 'resumed' ? 'action' : 'fault';
  const count = history.brokers.states.values(at).length;
  const alike = history
    .listEntries(at)
    .flatMap((entry) => (entry.kind === 'brokerChanged' && entry.change) || [])
    .slice(-count)
    .filter((each) => each === change);
  const subject = count > 1 && alike.length === count ? 'all' : nodeId;
  return { name: 'broker', weight, values: { nodeId: subject ?? 'only', change } };
}

/** Narrates an election or a change of the ISR. Both follow from a fault, which keeps the headline. */
export function narrateLeadership(entry: Entry<'leadershipChanged'>, { last }: Context): Change | undefined {
  const { leadership, previous, partition } = entry;
  if (previous === undefined || isInternalTopic(partition.topic)) return undefined;
  const { leader, leaderEpoch, isUnclean } = leadership;
  const isr = leadership.isr.join(', ');
  const name = leader === previous.leader ? 'isr' : 'leader';
  const key = `leadership ${partition.topic} ${leadership.cause}`;
  // One failure changes many partitions. The new leader of orders-0 matters more than the smaller ISR of orders-1, which follows it.
  const followsElection = last?.key === key && last.name === 'leader';
  if (name === 'isr' && (isr === previous.isr.join(', ') || followsElection)) return undefined;
  const values = {
    partition: partitionName(partition),
    leader,
    leaderEpoch,
    isr,
    isUnclean: String(isUnclean),
  };
  return { name, partition, values, key, weight: isUnclean ? 'fault' : 'background' };
}

/** Narrates the removal of records that a follower has and its leader lacks. */
export function narrateTruncation({ nodeId = 1, truncation }: Entry<'replicaTruncated'>): Change | undefined {
  const { topic, previousEndOffset: from, logEndOffset: to } = truncation;
  if (isInternalTopic(topic) || to >= from) return undefined;
  const values = { nodeId, partition: partitionName(truncation), from, to };
  return { name: 'truncated', partition: truncation, values, weight: 'fault' };
}

/** Narrates the deletion of a topic of the sandbox. */
export function narrateDeletion(
  { topic }: Entry<'topicDeleted'>,
  { history, at }: Context,
): Change | undefined {
  const deleted = history.cluster.findTopic(topic, at - 1);
  if (deleted === undefined || deleted.workspace === 'demo') return undefined;
  return { name: 'topicDeleted', partition: { topic, partition: 0 }, values: { topic }, weight: 'action' };
}

/** Returns the first tombstone to expire among those that the latest compaction kept, unless retention has deleted it since. */
function describeTombstone(location: Entry<'logChanged'>['partition'], { history, at }: Context) {
  const partition = history.partitions.find(location, at);
  const tombstone = partition?.findCompaction(at)?.effect?.nextTombstone;
  if (tombstone === undefined) return undefined;
  const { offset, deleteHorizonMs } = tombstone;
  return partition?.retains({ offset, lastOffset: offset }, at)
    ? { tombstone: offset, deleteHorizonMs }
    : undefined;
}

/** Narrates a roll, a cleaning round or a deletion of segments. */
export function narrateLogChange({ change, partition }: Entry<'logChanged'>, context: Context): Change {
  const { name, ...values } = change;
  // A size limit deletes segments for as long as writes continue.
  const isForSize = change.name === 'segmentsDeleted' && change.cause === 'size';
  return {
    name,
    partition,
    values: {
      ...values,
      partition: partitionName(partition),
      ...(name === 'compacted' && describeTombstone(partition, context)),
    },
    key: change,
    weight: name === 'rolled' ? 'action' : isForSize ? 'background' : 'outcome',
  };
}

/** Narrates a requested clean-up: its last change, and the rule that kept the remaining records. */
export function narrateCleanup({ partition, cleanup }: Entry<'cleanupCompleted'>, context: Context): Change {
  const { compaction, retention } = cleanup;
  const name = partitionName(partition);
  const hasDeleted = Boolean(retention?.deletedSegments);
  const effect = hasDeleted || compaction?.hasRun ? context.findPrevious(name) : undefined;
  // Retention runs second, and may have deleted the segments that limited compaction.
  const isCompactionLimited =
    compaction !== null &&
    !hasDeleted &&
    retention?.limit !== 'logEnd' &&
    !(compaction.hasRun && compaction.limit === 'logEnd');
  const isRetentionLimited = retention && !effect && (retention.limit !== 'suspended' || !compaction);
  const values = {
    ...effect?.values,
    isRequested: 'true',
    partition: name,
    ...(isCompactionLimited && {
      compactionLimit: compaction.limit,
      limitOffset: compaction.firstUncleanableOffset,
      ratio: String(Number(compaction.dirtyRatio.toPrecision(2))),
    }),
    ...(compaction && describeTombstone(partition, context)),
    ...(isRetentionLimited && { retentionLimit: retention.limit }),
  };
  return { name: effect?.name ?? 'nothingCleaned', key: effect?.key, partition, values, weight: 'action' };
}
