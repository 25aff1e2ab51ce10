/** Requests and responses of the group coordinator, independent of API version. */
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { ErrorName } from '#core/protocol/errors.ts';

/** An assignment protocol that a member supports, with the member's metadata for it. */
export interface MemberProtocol {
  readonly name: string;
  readonly metadata: Buffer;
}

export interface JoinRequest {
  readonly groupId: string;
  /** Empty if the member has no ID yet. */
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly clientId: string;
  /** In Kafka's format, e.g. `/127.0.0.1`. */
  readonly clientHost: string;
  readonly sessionTimeoutMs: number;
  readonly rebalanceTimeoutMs: number;
  readonly protocolType: string;
  readonly protocols: readonly MemberProtocol[];
  /** True from v4: a new dynamic member must rejoin with the member ID that it receives. */
  readonly requiresKnownMemberId: boolean;
  /** True from v9: a rejoining static leader can be instructed to skip the assignment. */
  readonly supportsSkippingAssignment: boolean;
}

export interface JoinGroupResult {
  readonly error: ErrorName;
  readonly generationId: number;
  readonly protocolType: string | null;
  readonly protocolName: string | null;
  readonly leader: string;
  readonly skipAssignment: boolean;
  readonly memberId: string;
  readonly members: readonly {
    readonly memberId: string;
    readonly groupInstanceId: string | null;
    readonly metadata: Buffer;
  }[];
}

export interface SyncRequest {
  readonly groupId: string;
  readonly generationId: number;
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  /** Null if the request version lacks the field. */
  readonly protocolType: string | null;
  readonly protocolName: string | null;
  readonly assignments: readonly { readonly memberId: string; readonly assignment: Buffer }[];
}

export interface SyncGroupResult {
  readonly error: ErrorName;
  readonly protocolType: string | null;
  readonly protocolName: string | null;
  readonly assignment: Buffer;
}

/** The member and generation in a request. −1, '' and null mean unspecified. */
export interface MemberIdentity {
  readonly generationId: number;
  readonly memberId: string;
  readonly groupInstanceId: string | null;
}

/** A member to remove. If `memberId` is empty, the instance ID alone identifies it. */
export interface MemberToLeave {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
}

export interface LeaveGroupResult {
  readonly error: ErrorName;
  readonly members: readonly (MemberToLeave & { readonly error: ErrorName })[];
}

export interface OffsetToCommit extends TopicPartition {
  readonly offset: number;
  readonly leaderEpoch: number;
  readonly metadata: string;
}

export interface CommitRequest extends MemberIdentity {
  readonly groupId: string;
  /** OffsetCommit v9 and later: `generationId` may be a member epoch, and an unknown group is GROUP_ID_NOT_FOUND. */
  readonly supportsMemberEpochs: boolean;
  /** Retention time from OffsetCommit v2 to v4; −1 to use the broker's offset retention. */
  readonly retentionMs: number;
  readonly offsets: readonly OffsetToCommit[];
  /** The broker's number of the request, which is reported in the events that it causes. */
  readonly frame?: number | undefined;
}

export interface TransactionalCommitRequest extends MemberIdentity, Pick<CommitRequest, 'frame'> {
  readonly groupId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  /** The partition's verification guard, if the transaction was verified. */
  readonly verificationGuard?: object | undefined;
  readonly offsets: readonly OffsetToCommit[];
}

/** A partition in an OffsetFetch request. If `topicId` is set, offsets committed for another topic ID are ignored. */
export interface OffsetFetchPartition extends TopicPartition {
  readonly topicId?: string;
}

export interface FetchOffsetsRequest {
  readonly groupId: string;
  /** Null if the client is not a consumer group member. */
  readonly memberId: string | null;
  /** −1 if the client is not a consumer group member. */
  readonly memberEpoch: number;
  /** Null to fetch all committed offsets. */
  readonly partitions: readonly OffsetFetchPartition[] | null;
  /** If true, partitions with pending transactional offsets return UNSTABLE_OFFSET_COMMIT. */
  readonly requireStable: boolean;
}

/** The OffsetFetch result for one partition. */
export interface CommittedOffset extends TopicPartition {
  readonly error: ErrorName;
  /** −1 when nothing was committed. */
  readonly offset: number;
  readonly leaderEpoch: number;
  readonly metadata: string;
}

/** A transaction marker for a __consumer_offsets partition. */
export interface OffsetsMarker {
  readonly partition: number;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly coordinatorEpoch: number;
  readonly isCommit: boolean;
  readonly transactionVersion: number;
}

export interface GroupDescription {
  readonly groupId: string;
  readonly state: string;
  readonly protocolType: string;
  /** The chosen protocol; '' unless Stable. */
  readonly protocol: string;
  readonly members: readonly {
    readonly memberId: string;
    readonly groupInstanceId: string | null;
    readonly clientId: string;
    readonly clientHost: string;
    readonly metadata: Buffer;
    readonly assignment: Buffer;
  }[];
}

export interface GroupListing {
  readonly groupId: string;
  readonly protocolType: string;
  readonly state: string;
  readonly type: 'classic' | 'consumer';
}
