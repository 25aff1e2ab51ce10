/**
 * Expires committed offsets, and empty groups with no offsets left. The retention period starts:
 *
 * - when the last member left, for empty classic groups that once had members;
 * - at the commit, for groups that never had members, consumer groups and Stable classic groups of consumers. Offsets
 *   of subscribed topics do not expire.
 *
 * Other classic groups keep all offsets while they have members. An offset with a pending transactional commit does not
 * expire.
 * @see Kafka's `OffsetMetadataManager.cleanupExpiredOffsets`, `OffsetExpirationConditionImpl`
 */
import type { ClassicGroup } from '../classic/classic-group.ts';
import { CONSUMER_PROTOCOL_TYPE } from '../classic/classic-group.ts';
import { createConsumerGroupTombstones } from '../consumer/member-records.ts';
import { computeSubscribedTopics } from '../consumer/subscriptions.ts';
import type { GroupRecord, OffsetEntry } from '../group-records.ts';
import type { Group, GroupTable } from '../group-table.ts';
import type { OffsetStore } from './offset-store.ts';

/** Tombstones for expired offsets and groups. */
export interface OffsetExpiryResult {
  readonly records: readonly GroupRecord[];
  /** The classic groups that the tombstones delete. */
  readonly groups: readonly ClassicGroup[];
}

/** Returns the start of an offset's retention period, in ms since the Unix epoch. */
type RetentionStart = (entry: OffsetEntry) => number;

/** Returns tombstones for the offsets and groups that have expired at `nowMs`. */
export function prepareOffsetExpiry(
  { groups, offsets }: { readonly groups: GroupTable; readonly offsets: OffsetStore },
  nowMs: number,
  retentionMs: number,
): OffsetExpiryResult {
  const records: GroupRecord[] = [];
  const deletedGroups: ClassicGroup[] = [];
  for (const group of groups.all()) {
    const expired = findExpiredOffsets(group, offsets, (entry, retentionStart) =>
      entry.expireTimestampMs >= 0
        ? nowMs >= entry.expireTimestampMs
        : nowMs - retentionStart(entry) >= retentionMs,
    );
    records.push(...expired.tombstones);
    if (!expired.allOffsetsExpired || !group.isEmpty) continue;
    if (group.type === 'consumer') records.push(...createConsumerGroupTombstones(group));
    else {
      records.push({ kind: 'group', group: group.groupId, value: null });
      deletedGroups.push(group);
    }
  }
  return { records, groups: deletedGroups };
}

function findExpiredOffsets(
  group: Group,
  offsets: OffsetStore,
  isPastRetention: (entry: OffsetEntry, retentionStart: RetentionStart) => boolean,
): { readonly tombstones: readonly GroupRecord[]; readonly allOffsetsExpired: boolean } {
  const { groupId } = group;
  const tombstones: GroupRecord[] = [];
  const retentionStart = getRetentionStart(group);
  const isSubscribed = subscribedTopicFilter(group);
  let kept = 0;
  for (const stored of offsets.all(groupId)) {
    const { topic, partition, entry } = stored;
    const isExpired =
      retentionStart !== undefined &&
      !isSubscribed(topic) &&
      isPastRetention(entry, retentionStart) &&
      !offsets.isPending(groupId, stored);
    if (isExpired) tombstones.push({ kind: 'offset', group: groupId, topic, partition, value: null });
    else kept++;
  }
  const [pending] = offsets.allPending(groupId);
  return { tombstones, allOffsetsExpired: kept === 0 && pending === undefined };
}

/** Returns undefined if offsets cannot expire in the group's current state. */
function getRetentionStart(group: Group): RetentionStart | undefined {
  const sinceCommit: RetentionStart = ({ commitTimestampMs }) => commitTimestampMs;
  if (group.type === 'consumer' || group.protocolType === null) return sinceCommit;
  // Records written before Kafka 2.1 have no state timestamp.
  if (group.isEmpty) return group.stateSinceMs < 0 ? sinceCommit : () => group.stateSinceMs;
  const hasKnownSubscription =
    group.protocolType === CONSUMER_PROTOCOL_TYPE && group.subscribedTopics !== undefined;
  return hasKnownSubscription && group.isInState('Stable') ? sinceCommit : undefined;
}

/** Returns a predicate for the topics that a group subscribes to, whose offsets must be retained. */
export function subscribedTopicFilter(group: Group): (topic: string) => boolean {
  if (group.type === 'classic') return (topic) => group.isSubscribedTo(topic);
  const topics = computeSubscribedTopics(group.members.values(), group.resolvedRegexes);
  return (topic) => topics.has(topic);
}
