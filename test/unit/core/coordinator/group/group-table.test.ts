import { beforeEach, describe, expect, test } from 'vitest';
import { ClassicGroup } from '#core/coordinator/group/classic/classic-group.ts';
import { EMPTY_EPOCH_ASSIGNMENT } from '#core/coordinator/group/consumer/assignment.ts';
import type { ConsumerGroupRecord } from '#core/coordinator/group/consumer/consumer-group-records.ts';
import { createMember } from '#core/coordinator/group/consumer/consumer-member.ts';
import { GroupTable } from '#core/coordinator/group/group-table.ts';

const MEMBER = createMember('m');
const { memberEpoch, previousMemberEpoch, state, assigned, pendingRevocation, ...MEMBER_METADATA } = MEMBER;
const CURRENT_ASSIGNMENT = { memberEpoch, previousMemberEpoch, state, assigned, pendingRevocation };
const TARGET = new Map([['topic-id', new Set([0])]]);
const EPOCH: ConsumerGroupRecord = {
  kind: 'groupEpoch',
  group: 'g',
  value: { epoch: 7, metadataHash: 5n },
};

let table: GroupTable;

beforeEach(() => {
  table = new GroupTable();
});

describe('replaying consumer group records', () => {
  test('builds the group from records in any order', () => {
    table.replay({ kind: 'target', group: 'g', memberId: 'm', value: TARGET });
    table.replay({
      kind: 'currentAssignment',
      group: 'g',
      memberId: 'm',
      value: { ...CURRENT_ASSIGNMENT, memberEpoch: 7 },
    });
    table.replay({ kind: 'member', group: 'g', memberId: 'm', value: { ...MEMBER_METADATA, clientId: 'c' } });
    table.replay({ kind: 'targetEpoch', group: 'g', value: { epoch: 7, timestampMs: 1 } });
    table.replay(EPOCH);
    const group = table.getConsumerGroup('g');
    expect(group).toMatchObject({ groupEpoch: 7, metadataHash: 5n, assignmentEpoch: 7 });
    expect(group?.state).toBe('Stable');
    expect(group?.members.get('m')).toMatchObject({ memberEpoch: 7, clientId: 'c' });
    expect(group?.getTargetAssignment(MEMBER)).toEqual(TARGET);
  });

  test('deletes the group on a tombstone and ignores further tombstones', () => {
    table.replay(EPOCH);
    table.replay({ ...EPOCH, value: null });
    for (const kind of ['currentAssignment', 'target', 'member'] as const) {
      table.replay({ kind, group: 'g', memberId: 'm', value: null });
    }
    table.replay({ ...EPOCH, value: null });
    expect(table.get('g')).toBeUndefined();
  });

  test("clears a member's partitions on an assignment tombstone", () => {
    const owned = new Map([['topic-id', new Map([[0, 7]])]]);
    table.replay({ kind: 'member', group: 'g', memberId: 'm', value: { ...MEMBER_METADATA, clientId: 'c' } });
    table.replay({
      kind: 'currentAssignment',
      group: 'g',
      memberId: 'm',
      value: { ...CURRENT_ASSIGNMENT, assigned: owned },
    });
    expect(table.getConsumerGroup('g')?.isOwned('topic-id', 0)).toBe(true);
    table.replay({ kind: 'currentAssignment', group: 'g', memberId: 'm', value: null });
    expect(table.getConsumerGroup('g')?.isOwned('topic-id', 0)).toBe(false);
    expect(table.getConsumerGroup('g')?.members.get('m')).toMatchObject({
      assigned: EMPTY_EPOCH_ASSIGNMENT,
      clientId: 'c',
    });
  });

  test('converts an offsets-only classic group and throws for any other classic group', () => {
    table.getOrCreate('g', 0);
    table.replay(EPOCH);
    expect(table.get('g')?.type).toBe('consumer');
    const classic = new ClassicGroup('h', 0);
    classic.protocolType = 'consumer';
    table.put(classic);
    expect(() => table.replay({ ...EPOCH, group: 'h' })).toThrow(RangeError);
  });

  test('tracks Kafka 4.0 partition metadata records so that they can be deleted', () => {
    table.replay({ kind: 'partitionMetadata', group: 'g', value: true });
    expect(table.getConsumerGroup('g')?.hasPartitionMetadataRecord).toBe(true);
    table.replay({ kind: 'partitionMetadata', group: 'g', value: null });
    expect(table.getConsumerGroup('g')?.hasPartitionMetadataRecord).toBe(false);
  });
});
