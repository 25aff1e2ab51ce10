import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { ConsumerConfig } from '#core/config/client/consumer-config.ts';
import { errorName } from '#core/protocol/errors.ts';
import { JoinGroup } from '#core/protocol/messages/11-join-group.ts';
import { SyncGroup } from '#core/protocol/messages/14-sync-group.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import { decodeStored, encodeStored } from '#core/protocol/schema/codec.ts';
import {
  ConsumerProtocolAssignment,
  ConsumerProtocolSubscription,
} from '#core/protocol/stored/consumer-protocol.ts';
import { createKafkaError } from '../../client-error.ts';
import { groupByTopic } from '../../group-by-topic.ts';
import type { Metadata } from '../../network/metadata.ts';
import type { SubscriptionState } from '../subscription-state.ts';
import { type Assignor, type GroupMember, resolveAssignors } from './assignors.ts';
import type { GroupCoordinatorClient } from './group-coordinator-client.ts';

const PROTOCOL_TYPE = 'consumer';
/** Schema versions used to serialise subscriptions and assignments. */
const SUBSCRIPTION_VERSION = 3;
const ASSIGNMENT_VERSION = 3;
/** Margin added to the rebalance timeout, because JoinGroup waits for the slowest member. */
const JOIN_TIMEOUT_MARGIN_MS = 5000;
/** How long the leader waits for metadata of topics that only other members subscribe to. */
const LEADER_METADATA_TIMEOUT_MS = 5000;

/** A member's generation ID and member ID. */
export interface Generation {
  /** -1 if the consumer is not a group member. */
  readonly generationId: number;
  /** Empty until the coordinator assigns an ID. */
  readonly memberId: string;
}

/** The generation ID of a consumer that is not a group member. */
export const NO_GENERATION_ID = -1;
export const NO_GENERATION: Generation = { generationId: NO_GENERATION_ID, memberId: '' };

/** The assignment received in a SyncGroup response. */
export interface SyncedAssignment {
  readonly partitions: readonly TopicPartition[];
  readonly generationId: number;
}

/** The result of a join attempt. If `joined` is absent, retry with `generation`. */
export interface JoinAttemptResult {
  readonly generation: Generation;
  readonly joined?: SyncedAssignment | undefined;
}

/**
 * Runs the two phases of a classic rebalance. JoinGroup completes when all members have joined and returns the member
 * list to the leader. The leader sends the assignment in SyncGroup, which returns each member's partitions.
 * @see Kafka's `AbstractCoordinator`, `ConsumerProtocol`
 */
export class GroupJoin {
  readonly #coordinator: GroupCoordinatorClient;
  readonly #metadata: Metadata;
  readonly #subscription: SubscriptionState;
  readonly #config: ConsumerConfig;
  readonly #assignors: readonly Assignor[];
  #groupTopics: readonly string[] = [];
  #joinedTopics: readonly string[] | undefined;
  /** Partition counts by topic at the time of the assignment. Set only on the leader. */
  #assignmentSnapshot: ReadonlyMap<string, number> | undefined;

  constructor(
    coordinator: GroupCoordinatorClient,
    metadata: Metadata,
    subscription: SubscriptionState,
    config: ConsumerConfig,
  ) {
    this.#coordinator = coordinator;
    this.#metadata = metadata;
    this.#subscription = subscription;
    this.#config = config;
    this.#assignors = resolveAssignors(config['partition.assignment.strategy']);
  }

  /** The topics subscribed to by any member. Empty unless this member is the leader. */
  get groupTopics(): readonly string[] {
    return this.#groupTopics;
  }

  /** Returns true if the subscription or, on the leader, a partition count has changed since the last join. */
  hasGroupChanged(): boolean {
    const { topics } = this.#subscription;
    if (this.#joinedTopics !== undefined && String(this.#joinedTopics) !== String(topics)) return true;
    if (this.#assignmentSnapshot === undefined) return false;
    const counts = this.#partitionCounts();
    if (counts.size !== this.#assignmentSnapshot.size) return true;
    return [...counts].some(([topic, count]) => this.#assignmentSnapshot?.get(topic) !== count);
  }

  /**
   * Runs JoinGroup and SyncGroup once. Rejects with a fatal error, or with a retriable error if the coordinator is
   * unavailable.
   */
  async joinAndSync(generation: Generation, reason: string): Promise<JoinAttemptResult> {
    this.#groupTopics = [];
    this.#assignmentSnapshot = undefined;
    const body = await this.#join(generation, reason);
    const error = errorName(body.errorCode);
    switch (error) {
      case 'NONE':
        return this.#sync({ generationId: body.generationId, memberId: body.memberId }, body);
      case 'MEMBER_ID_REQUIRED':
        return this.joinAndSync(
          { generationId: NO_GENERATION_ID, memberId: body.memberId },
          `need to re-join with the given member-id: ${body.memberId}`,
        );
      case 'UNKNOWN_MEMBER_ID':
        return { generation: NO_GENERATION };
      case 'REBALANCE_IN_PROGRESS':
        return { generation };
      default:
        this.#coordinator.markUnknownIfMoved(error);
        throw createKafkaError(error, null);
    }
  }

  async #join(generation: Generation, reason: string): Promise<ResponseData<typeof JoinGroup>> {
    const { topics } = this.#subscription;
    this.#joinedTopics = topics;
    const metadata = encodeStored(ConsumerProtocolSubscription, SUBSCRIPTION_VERSION, {
      topics: [...topics],
      userData: null,
      ownedPartitions: [],
      generationId: generation.generationId,
      rackId: this.#config['client.rack'] === '' ? null : this.#config['client.rack'],
    });
    const rebalanceTimeoutMs = this.#config['max.poll.interval.ms'];
    const { body } = await this.#coordinator.request({
      api: JoinGroup,
      timeoutMs: Math.max(this.#config['request.timeout.ms'], rebalanceTimeoutMs + JOIN_TIMEOUT_MARGIN_MS),
      body: {
        groupId: this.#coordinator.groupId,
        sessionTimeoutMs: this.#config['session.timeout.ms'],
        rebalanceTimeoutMs,
        memberId: generation.memberId,
        groupInstanceId: this.#config['group.instance.id'],
        protocolType: PROTOCOL_TYPE,
        protocols: this.#assignors.map(({ name }) => ({ name, metadata })),
        reason,
      },
    });
    return body;
  }

  async #sync(
    generation: Generation,
    joinResponse: ResponseData<typeof JoinGroup>,
  ): Promise<JoinAttemptResult> {
    const assignor = this.#assignors.find(({ name }) => name === joinResponse.protocolName);
    if (assignor === undefined) throw createKafkaError('INCONSISTENT_GROUP_PROTOCOL');
    const assignments =
      joinResponse.leader === joinResponse.memberId
        ? await this.#performAssignment(assignor, joinResponse)
        : [];
    const { body } = await this.#coordinator.request({
      api: SyncGroup,
      timeoutMs: Math.max(
        this.#config['request.timeout.ms'],
        this.#config['max.poll.interval.ms'] + JOIN_TIMEOUT_MARGIN_MS,
      ),
      body: {
        groupId: this.#coordinator.groupId,
        generationId: generation.generationId,
        memberId: generation.memberId,
        groupInstanceId: this.#config['group.instance.id'],
        protocolType: PROTOCOL_TYPE,
        protocolName: joinResponse.protocolName,
        assignments,
      },
    });
    const error = errorName(body.errorCode);
    switch (error) {
      case 'NONE': {
        const partitions = readAssignment(body.assignment);
        return { generation, joined: { partitions, generationId: generation.generationId } };
      }
      case 'REBALANCE_IN_PROGRESS':
        return { generation };
      case 'UNKNOWN_MEMBER_ID':
        return { generation: NO_GENERATION };
      case 'ILLEGAL_GENERATION':
        return { generation: { generationId: NO_GENERATION_ID, memberId: generation.memberId } };
      default:
        this.#coordinator.markUnknownIfMoved(error);
        throw createKafkaError(error, null);
    }
  }

  /**
   * Computes the group assignment as leader. Returns none if `skipAssignment` is set, as when a static leader rejoins a
   * stable group.
   */
  async #performAssignment(
    assignor: Assignor,
    joinResponse: ResponseData<typeof JoinGroup>,
  ): Promise<readonly { readonly memberId: string; readonly assignment: Buffer }[]> {
    const members = joinResponse.members.map(decodeMember);
    this.#groupTopics = [...new Set(members.flatMap(({ topics }) => topics))];
    if (this.#groupTopics.some((topic) => this.#metadata.topic(topic) === undefined)) {
      await this.#metadata.awaitUpdate(this.#metadata.requestUpdate(true), LEADER_METADATA_TIMEOUT_MS);
    }
    const counts = this.#partitionCounts();
    this.#assignmentSnapshot = counts;
    if (joinResponse.skipAssignment) return [];
    return [...assignor.assign(members, counts)].map(([memberId, partitions]) => ({
      memberId,
      assignment: encodeStored(ConsumerProtocolAssignment, ASSIGNMENT_VERSION, {
        assignedPartitions: groupPartitionsByTopic(partitions),
        userData: null,
      }),
    }));
  }

  #partitionCounts(): ReadonlyMap<string, number> {
    const counts = new Map<string, number>();
    for (const topic of this.#groupTopics) {
      const info = this.#metadata.topic(topic);
      if (info !== undefined && info.partitions.length > 0) counts.set(topic, info.partitions.length);
    }
    return counts;
  }
}

function decodeMember({
  memberId,
  groupInstanceId,
  metadata,
}: ResponseData<typeof JoinGroup>['members'][number]): GroupMember {
  const { value } = decodeStored(ConsumerProtocolSubscription, clampVersion(metadata, SUBSCRIPTION_VERSION));
  return { memberId, groupInstanceId, topics: value.topics };
}

function groupPartitionsByTopic(
  partitions: readonly TopicPartition[],
): { readonly topic: string; readonly partitions: number[] }[] {
  return groupByTopic(partitions).map(({ topic, items }) => ({
    topic,
    partitions: items.map(({ partition }) => partition),
  }));
}

function flattenPartitions(
  topics: readonly { readonly topic: string; readonly partitions: readonly number[] }[],
): readonly TopicPartition[] {
  return topics.flatMap(({ topic, partitions }) => partitions.map((partition) => ({ topic, partition })));
}

/** Decodes a member's assignment. An empty buffer means no partitions. */
function readAssignment(bytes: Buffer): readonly TopicPartition[] {
  if (bytes.length === 0) return [];
  const { value } = decodeStored(ConsumerProtocolAssignment, clampVersion(bytes, ASSIGNMENT_VERSION));
  return flattenPartitions(value.assignedPartitions);
}

/** Lowers the version prefix to `maxVersion`. This is safe because newer versions only append fields. */
function clampVersion(bytes: Buffer, maxVersion: number): Buffer {
  if (bytes.length < 2 || bytes.readInt16BE(0) <= maxVersion) return bytes;
  const copy = Buffer.from(bytes);
  copy.writeInt16BE(maxVersion);
  return copy;
}
