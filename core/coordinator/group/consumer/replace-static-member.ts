import type { GroupResultDraft } from '../group-result.ts';
import { EMPTY_ASSIGNMENT } from './assignment.ts';
import type { ConsumerGroup } from './consumer-group.ts';
import type { ConsumerMember } from './consumer-member.ts';
import { JOIN_EPOCH } from './consumer-member.ts';
import {
  createCurrentAssignmentRecord,
  createMemberRecord,
  createMemberTombstones,
} from './member-records.ts';

/**
 * Replaces a static member that rejoins with a new member ID. The replacement inherits the assignment and starts at
 * epoch 0.
 * @see Kafka's `GroupMetadataManager.replaceMember`
 */
export function replaceStaticMember(
  { groupId, targets }: ConsumerGroup,
  existing: ConsumerMember,
  { memberId, draft }: { readonly memberId: string; readonly draft: GroupResultDraft },
): ConsumerMember {
  const replacement: ConsumerMember = {
    ...existing,
    memberId,
    memberEpoch: JOIN_EPOCH,
    previousMemberEpoch: JOIN_EPOCH,
  };
  const target = targets.get(existing.memberId) ?? EMPTY_ASSIGNMENT;
  draft.add(
    ...createMemberTombstones(groupId, existing.memberId),
    createMemberRecord(groupId, replacement),
    { kind: 'target', group: groupId, memberId, value: target },
    createCurrentAssignmentRecord(groupId, replacement),
  );
  return replacement;
}
