import type { MemberProtocol } from '../group-requests.ts';
import type { EpochAssignment } from './assignment.ts';
import { EMPTY_EPOCH_ASSIGNMENT, epochAssignmentsEqual } from './assignment.ts';

/**
 * A member's reconciliation state.
 *
 * - `UnrevokedPartitions`: the member must revoke partitions first.
 * - `UnreleasedPartitions`: the member is waiting for partitions that another member still owns.
 * - `Unknown`: the state was written by a newer Kafka version.
 *
 * @see Kafka's `MemberState`
 */
export type MemberState = keyof typeof MEMBER_STATES;

/** State IDs as stored in CurrentMemberAssignment records. */
export const MEMBER_STATES = {
  Stable: 0,
  UnrevokedPartitions: 1,
  UnreleasedPartitions: 2,
  Unknown: 127,
} as const;

/** The member epoch with which a heartbeat requests a join. */
export const JOIN_EPOCH = 0;
export const LEAVE_EPOCH = -1;
/** The member epoch with which a static member leaves temporarily. */
export const STATIC_LEAVE_EPOCH = -2;

/** Additional metadata of a member that uses the classic protocol. */
export interface ClassicMetadata {
  readonly sessionTimeoutMs: number;
  readonly supportedProtocols: readonly MemberProtocol[];
}

/**
 * An immutable consumer group member. Replaying a record replaces the object.
 * @see Kafka's `ConsumerGroupMember`, KIP-848
 */
export interface ConsumerMember {
  readonly memberId: string;
  readonly memberEpoch: number;
  readonly previousMemberEpoch: number;
  readonly state: MemberState;
  readonly instanceId: string | null;
  readonly rackId: string | null;
  readonly rebalanceTimeoutMs: number;
  readonly clientId: string;
  readonly clientHost: string;
  readonly subscribedTopicNames: ReadonlySet<string>;
  /** Empty if the member has no regex subscription. */
  readonly subscribedTopicRegex: string;
  readonly serverAssignor: string | null;
  readonly assigned: EpochAssignment;
  readonly pendingRevocation: EpochAssignment;
  /** Null for members that use the consumer protocol. */
  readonly classic: ClassicMetadata | null;
}

/** Creates a member with default values. */
export function createMember(memberId: string): ConsumerMember {
  return {
    memberId,
    memberEpoch: JOIN_EPOCH,
    previousMemberEpoch: -1,
    state: 'Stable',
    instanceId: null,
    rackId: null,
    rebalanceTimeoutMs: -1,
    clientId: '',
    clientHost: '',
    subscribedTopicNames: new Set(),
    subscribedTopicRegex: '',
    serverAssignor: null,
    assigned: EMPTY_EPOCH_ASSIGNMENT,
    pendingRevocation: EMPTY_EPOCH_ASSIGNMENT,
    classic: null,
  };
}

/** Returns true if the member is fully reconciled to the target assignment of `epoch`. */
export function isReconciledTo(member: ConsumerMember, epoch: number): boolean {
  return member.state === 'Stable' && member.memberEpoch === epoch;
}

/** Compares two members by value. */
export function membersEqual(a: ConsumerMember, b: ConsumerMember): boolean {
  return a === b || (scalarFieldsEqual(a, b) && nestedFieldsEqual(a, b));
}

const SCALAR_FIELDS = [
  'memberId',
  'memberEpoch',
  'previousMemberEpoch',
  'state',
  'instanceId',
  'rackId',
  'rebalanceTimeoutMs',
  'clientId',
  'clientHost',
  'subscribedTopicRegex',
  'serverAssignor',
] as const;

function scalarFieldsEqual(a: ConsumerMember, b: ConsumerMember): boolean {
  return SCALAR_FIELDS.every((field) => a[field] === b[field]);
}

function nestedFieldsEqual(a: ConsumerMember, b: ConsumerMember): boolean {
  return (
    a.subscribedTopicNames.symmetricDifference(b.subscribedTopicNames).size === 0 &&
    epochAssignmentsEqual(a.assigned, b.assigned) &&
    epochAssignmentsEqual(a.pendingRevocation, b.pendingRevocation) &&
    classicMetadataEqual(a.classic, b.classic)
  );
}

function classicMetadataEqual(a: ClassicMetadata | null, b: ClassicMetadata | null): boolean {
  if (a === null || b === null) return a === b;
  return (
    a.sessionTimeoutMs === b.sessionTimeoutMs && protocolsEqual(a.supportedProtocols, b.supportedProtocols)
  );
}

function protocolsEqual(a: readonly MemberProtocol[], b: readonly MemberProtocol[]): boolean {
  return (
    a.length === b.length &&
    a.every(({ name, metadata }, i) => {
      const other = b[i];
      return other !== undefined && other.name === name && other.metadata.equals(metadata);
    })
  );
}
