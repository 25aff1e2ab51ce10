import { ClassicGroup } from './classic/classic-group.ts';
import { ConsumerGroup } from './consumer/consumer-group.ts';
import type { ConsumerGroupRecord } from './consumer/consumer-group-records.ts';
import { createMember } from './consumer/consumer-member.ts';

export type Group = ClassicGroup | ConsumerGroup;

/** The assignment epoch after the target assignment is deleted. */
const NO_EPOCH = -1;

/**
 * The classic and consumer groups of one __consumer_offsets partition, by group ID. Consumer groups change only by
 * record replay.
 * @see Kafka's `GroupMetadataManager.replay`
 */
export class GroupTable {
  readonly #groups = new Map<string, Group>();

  get(groupId: string): Group | undefined {
    return this.#groups.get(groupId);
  }

  all(): Iterable<Group> {
    return this.#groups.values();
  }

  /** Returns undefined if the group does not exist or is not a classic group. */
  getClassicGroup(groupId: string): ClassicGroup | undefined {
    const group = this.#groups.get(groupId);
    return group?.type === 'classic' ? group : undefined;
  }

  /** Returns undefined if the group does not exist or is not a consumer group. */
  getConsumerGroup(groupId: string): ConsumerGroup | undefined {
    const group = this.#groups.get(groupId);
    return group?.type === 'consumer' ? group : undefined;
  }

  /** Returns the group, creating an empty classic group if it does not exist. */
  getOrCreate(groupId: string, nowMs: number): Group {
    return this.#groups.getOrInsertComputed(groupId, () => new ClassicGroup(groupId, nowMs));
  }

  put(group: Group): void {
    this.#groups.set(group.groupId, group);
  }

  remove(groupId: string): void {
    this.#groups.delete(groupId);
  }

  clear(): void {
    this.#groups.clear();
  }

  /**
   * Applies a consumer group record.
   * @throws {RangeError} If the group is a classic group, which means that the log is inconsistent.
   */
  replay(record: ConsumerGroupRecord): void {
    const group = this.#getOrCreateConsumerGroup(record);
    if (group === undefined) return;
    switch (record.kind) {
      case 'groupEpoch':
        if (record.value === null) this.#groups.delete(record.group);
        else
          Object.assign(group, { groupEpoch: record.value.epoch, metadataHash: record.value.metadataHash });
        return;
      case 'partitionMetadata':
        group.hasPartitionMetadataRecord = record.value !== null;
        return;
      case 'targetEpoch':
        group.assignmentEpoch = record.value?.epoch ?? NO_EPOCH;
        group.assignmentTimestampMs = record.value?.timestampMs ?? 0;
        return;
      case 'regex':
        if (record.value === null) group.resolvedRegexes.delete(record.regex);
        else group.resolvedRegexes.set(record.regex, record.value);
        return;
      case 'member':
      case 'target':
      case 'currentAssignment':
        replayMember(group, record);
    }
  }

  /** Returns the record's group, creating it if needed. Returns undefined for a tombstone of an unknown group. */
  #getOrCreateConsumerGroup(record: ConsumerGroupRecord): ConsumerGroup | undefined {
    const found = this.#groups.get(record.group);
    if (found?.type === 'consumer') return found;
    if (found === undefined && record.value === null) return undefined;
    // Offset commits can precede a consumer group's records in the log. They create a simple (offsets-only) classic
    // group, which is replaced here.
    if (found !== undefined && !found.isSimple) {
      throw new RangeError(
        `group ${record.group} is a classic group and cannot have a record of ${record.kind}`,
      );
    }
    const group = new ConsumerGroup(record.group);
    this.#groups.set(record.group, group);
    return group;
  }
}

type MemberRecord = Extract<ConsumerGroupRecord, { readonly memberId: string }>;

function replayMember(group: ConsumerGroup, record: MemberRecord): void {
  const { memberId } = record;
  switch (record.kind) {
    case 'member':
      if (record.value === null) group.removeMember(memberId);
      else group.putMember({ ...(group.members.get(memberId) ?? createMember(memberId)), ...record.value });
      return;
    case 'target':
      group.setTarget(memberId, record.value);
      return;
    case 'currentAssignment':
      if (record.value !== null)
        group.putMember({ ...(group.members.get(memberId) ?? createMember(memberId)), ...record.value });
      else if (group.members.has(memberId)) group.clearAssignment(memberId);
  }
}
