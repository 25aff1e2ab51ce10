import { assert, requireNonNull } from '#core/base/assert.ts';
import { javaStringHash, toHashMapOrder } from '#core/base/java-hash.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { readSubscribedTopics } from '../embedded-protocol.ts';
import type { JoinGroupResult, MemberIdentity, MemberProtocol } from '../group-requests.ts';
import type { ClassicMember } from './classic-member.ts';

/**
 * The states of a classic group and their valid transitions.
 * @see Kafka's `ClassicGroupState`
 */
export type GroupState = 'Empty' | 'PreparingRebalance' | 'CompletingRebalance' | 'Stable' | 'Dead';

export const VALID_PREVIOUS_GROUP_STATES: { readonly [S in GroupState]: readonly GroupState[] } = {
  /** No members; committed offsets may remain. */
  Empty: ['PreparingRebalance'],
  /** Waiting for the members to join the next generation. */
  PreparingRebalance: ['Stable', 'CompletingRebalance', 'Empty'],
  /** Waiting for the leader's assignment. */
  CompletingRebalance: ['PreparingRebalance'],
  Stable: ['CompletingRebalance'],
  Dead: ['Stable', 'PreparingRebalance', 'CompletingRebalance', 'Empty', 'Dead'],
};

/** The protocol type that consumers send in JoinGroup. */
export const CONSUMER_PROTOCOL_TYPE = 'consumer';

/**
 * The state of a classic group: its members, generation and selected protocol. `ClassicRebalance` drives its
 * rebalances.
 * @see Kafka's `ClassicGroup`
 */
export class ClassicGroup {
  readonly type = 'classic';
  readonly groupId: string;
  readonly members = new Map<string, ClassicMember>();
  /** Group instance id → member id. */
  readonly staticMembers = new Map<string, string>();
  /** Member IDs issued with MEMBER_ID_REQUIRED whose clients have not rejoined yet. */
  readonly pendingMembers = new Set<string>();
  /** Members that have not sent SyncGroup in this generation. */
  readonly pendingSyncMembers = new Set<string>();
  state: GroupState = 'Empty';
  previousState: GroupState = 'Empty';
  /** When the state last changed, ms since the Unix epoch. */
  stateSinceMs: number;
  generationId = 0;
  protocolType: string | null = null;
  protocolName: string | null = null;
  leaderId: string | null = null;
  /** Topics subscribed to in this generation; undefined if the member metadata is not a valid consumer subscription. */
  subscribedTopics: ReadonlySet<string> | undefined;
  /** True if a member joined since the initial rebalance delay was last extended. */
  hasNewMember = false;

  constructor(groupId: string, nowMs: number) {
    this.groupId = groupId;
    this.stateSinceMs = nowMs;
  }

  transitionTo(state: GroupState, nowMs: number): void {
    assert(
      VALID_PREVIOUS_GROUP_STATES[state].includes(this.state),
      `group ${this.groupId} cannot go from ${this.state} to ${state}`,
    );
    this.previousState = this.state;
    this.state = state;
    this.stateSinceMs = nowMs;
  }

  isInState(...states: readonly GroupState[]): boolean {
    return states.includes(this.state);
  }

  /** True if the group has never had members and only stores offsets. */
  get isSimple(): boolean {
    return this.protocolType === null && this.isInState('Empty') && this.pendingMembers.size === 0;
  }

  get isEmpty(): boolean {
    return this.isInState('Empty');
  }

  add(member: ClassicMember, protocolType: string): void {
    if (this.members.size === 0) this.protocolType = protocolType;
    this.leaderId ??= member.memberId;
    if (member.groupInstanceId !== null) this.staticMembers.set(member.groupInstanceId, member.memberId);
    this.members.set(member.memberId, member);
    this.pendingMembers.delete(member.memberId);
  }

  remove(memberId: string): void {
    const member = this.members.get(memberId);
    this.members.delete(memberId);
    this.pendingMembers.delete(memberId);
    this.pendingSyncMembers.delete(memberId);
    if (member?.groupInstanceId != null && this.staticMembers.get(member.groupInstanceId) === memberId) {
      this.staticMembers.delete(member.groupInstanceId);
    }
    if (this.leaderId === memberId) this.leaderId = this.orderedMembers()[0]?.memberId ?? null;
  }

  /** Returns the members in Java HashMap order, which Kafka uses to list them and to choose the next leader. */
  orderedMembers(): ClassicMember[] {
    return toHashMapOrder([...this.members.values()], ({ memberId }) => javaStringHash(memberId));
  }

  /** Replaces a static member, transferring its assignment and leadership. */
  replaceStaticMember(old: ClassicMember, replacement: ClassicMember): void {
    const instance = requireNonNull(old.groupInstanceId, 'instance id of a static member');
    this.members.delete(old.memberId);
    replacement.assignment = old.assignment;
    this.members.set(replacement.memberId, replacement);
    this.staticMembers.set(instance, replacement.memberId);
    if (this.leaderId === old.memberId) this.leaderId = replacement.memberId;
    if (this.pendingSyncMembers.delete(old.memberId)) this.pendingSyncMembers.add(replacement.memberId);
  }

  /**
   * Checks that the member exists and owns its instance ID. Returns NONE or the error. Does not check the generation.
   */
  validateMember({ memberId, groupInstanceId }: Omit<MemberIdentity, 'generationId'>): ErrorName {
    if (groupInstanceId !== null) {
      const owner = this.staticMembers.get(groupInstanceId);
      if (owner === undefined) return 'UNKNOWN_MEMBER_ID';
      if (owner !== memberId) return 'FENCED_INSTANCE_ID';
    }
    return this.members.has(memberId) ? 'NONE' : 'UNKNOWN_MEMBER_ID';
  }

  /** Returns true if a member with these protocols is compatible with the group. */
  supportsProtocols(protocolType: string, protocols: readonly MemberProtocol[]): boolean {
    if (this.isInState('Empty')) return protocolType !== '' && protocols.length > 0;
    const members = [...this.members.values()];
    const isCommon = (name: string): boolean =>
      members.every((member) => member.protocols.some((supported) => supported.name === name));
    return protocolType === this.protocolType && protocols.some(({ name }) => isCommon(name));
  }

  /** Returns the protocols that every member supports. */
  candidateProtocols(): Set<string> {
    const counts = new Map<string, number>();
    for (const member of this.members.values()) {
      // Count each protocol once per member, even if it is listed twice.
      const names = new Set(member.protocols.map(({ name }) => name));
      for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
    }
    return new Set([...counts].filter(([, count]) => count === this.members.size).map(([name]) => name));
  }

  /** Returns the protocol with the most votes. Each member votes for its first protocol that all members support. */
  selectProtocol(): string {
    const candidates = this.candidateProtocols();
    const votes = new Map<string, number>();
    for (const member of this.members.values()) {
      const vote = member.vote(candidates);
      if (vote !== undefined) votes.set(vote, (votes.get(vote) ?? 0) + 1);
    }
    const maxVotes = Math.max(...votes.values());
    const selected = toHashMapOrder([...votes.keys()], javaStringHash).find(
      (name) => votes.get(name) === maxVotes,
    );
    return requireNonNull(selected, 'protocol that all members support');
  }

  get rebalanceTimeoutMs(): number {
    let longest = 0;
    for (const member of this.members.values()) longest = Math.max(longest, member.rebalanceTimeoutMs);
    return longest;
  }

  get haveAllMembersJoined(): boolean {
    if (this.pendingMembers.size > 0) return false;
    for (const member of this.members.values()) if (!member.isAwaitingJoin) return false;
    return true;
  }

  get awaitingJoinCount(): number {
    let count = 0;
    for (const member of this.members.values()) if (member.isAwaitingJoin) count++;
    return count;
  }

  /** Keeps the leader if it has rejoined, otherwise elects the first member that has. Returns false if none has. */
  electLeader(): boolean {
    const leader = this.leaderId === null ? undefined : this.members.get(this.leaderId);
    if (leader?.isAwaitingJoin === true) return true;
    const next = this.orderedMembers().find((member) => member.isAwaitingJoin);
    if (next === undefined) return false;
    this.leaderId = next.memberId;
    return true;
  }

  /** Starts the next generation and moves to CompletingRebalance, or to Empty if there are no members. */
  initNextGeneration(nowMs: number): void {
    this.generationId++;
    this.pendingSyncMembers.clear();
    this.protocolName = this.members.size === 0 ? null : this.selectProtocol();
    this.subscribedTopics = this.computeSubscribedTopics();
    if (this.members.size === 0) {
      this.leaderId = null;
      this.transitionTo('Empty', nowMs);
      return;
    }
    for (const memberId of this.members.keys()) this.pendingSyncMembers.add(memberId);
    this.transitionTo('CompletingRebalance', nowMs);
  }

  /** Returns true if a member subscribes to the topic. Consumers with unknown subscriptions count as subscribed. */
  isSubscribedTo(topic: string): boolean {
    return this.subscribedTopics?.has(topic) ?? this.protocolType === CONSUMER_PROTOCOL_TYPE;
  }

  /** Parses the subscribed topics from the members' metadata for the selected protocol. */
  computeSubscribedTopics(): ReadonlySet<string> | undefined {
    if (this.protocolType !== CONSUMER_PROTOCOL_TYPE) return undefined;
    const topics = new Set<string>();
    for (const member of this.members.values()) {
      const memberTopics = readSubscribedTopics(member.getMetadata(this.protocolName));
      if (memberTopics === undefined) return undefined;
      for (const topic of memberTopics) topics.add(topic);
    }
    return topics;
  }

  /**
   * Returns the members and their metadata for the selected protocol, from which the leader computes the assignment.
   */
  describeMembers(): JoinGroupResult['members'] {
    return this.orderedMembers().map((member) => ({
      memberId: member.memberId,
      groupInstanceId: member.groupInstanceId,
      metadata: member.getMetadata(this.protocolName),
    }));
  }

  /** Builds a member's JoinGroup response for the current generation. */
  buildJoinResponse(memberId: string, includeMembers: boolean): JoinGroupResult {
    return {
      error: 'NONE',
      generationId: this.generationId,
      protocolType: this.protocolType,
      protocolName: this.protocolName,
      leader: this.leaderId ?? '',
      skipAssignment: false,
      memberId,
      members: includeMembers ? this.describeMembers() : [],
    };
  }
}

/** Builds a JoinGroup error response. */
export function joinErrorResponse(error: ErrorName, memberId: string): JoinGroupResult {
  return {
    error,
    generationId: -1,
    protocolType: null,
    protocolName: null,
    leader: '',
    skipAssignment: false,
    memberId,
    members: [],
  };
}
