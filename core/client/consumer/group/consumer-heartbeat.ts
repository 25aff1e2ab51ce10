import type { ConsumerConfig } from '#core/config/client/consumer-config.ts';
import { ConsumerGroupHeartbeat } from '#core/protocol/messages/68-consumer-group-heartbeat.ts';
import type { EncodableRequest, ResponseData } from '#core/protocol/schema/api.ts';
import type { SubscriptionState } from '../subscription-state.ts';
import type { GroupCoordinatorClient } from './group-coordinator-client.ts';
import type { TopicIdPartitions } from './local-assignment.ts';

/** First version that supports broker-side regex subscriptions. */
const MIN_REGEX_VERSION = 1;

/** The member state sent in a heartbeat. */
export interface MemberReport {
  readonly memberId: string;
  /** 0 to join, -1 to leave, or -2 for a static member that leaves temporarily. */
  readonly memberEpoch: number;
  readonly owned: TopicIdPartitions;
}

export const JOIN_EPOCH = 0;
export const LEAVE_EPOCH = -1;
export const LEAVE_STATIC_EPOCH = -2;

interface SentFields {
  readonly names: string;
  readonly pattern: string | undefined;
  readonly owned: string;
}

type HeartbeatResponse = ResponseData<typeof ConsumerGroupHeartbeat>;

/**
 * Builds and sends ConsumerGroupHeartbeat requests. All fields are sent when joining or after an error; otherwise only
 * those that changed.
 * @see Kafka's `ConsumerHeartbeatRequestManager.HeartbeatState`, KIP-848
 */
export class ConsumerHeartbeat {
  readonly #coordinator: GroupCoordinatorClient;
  readonly #subscription: SubscriptionState;
  readonly #config: ConsumerConfig;
  #sentFields: SentFields | undefined;

  constructor(coordinator: GroupCoordinatorClient, subscription: SubscriptionState, config: ConsumerConfig) {
    this.#coordinator = coordinator;
    this.#subscription = subscription;
    this.#config = config;
  }

  /** Makes the next request include all fields. Used when the coordinator may have missed the previous request. */
  resetSentFields(): void {
    this.#sentFields = undefined;
  }

  /** Sends a heartbeat. Rejects with UNSUPPORTED_VERSION if the coordinator does not support the consumer protocol. */
  async send(report: MemberReport): Promise<HeartbeatResponse> {
    const { remotePattern } = this.#subscription;
    const { body } = await this.#coordinator.request({
      api: ConsumerGroupHeartbeat,
      versions: remotePattern === undefined ? undefined : { min: MIN_REGEX_VERSION },
      body: (version) => this.#buildRequest(report, version),
    });
    return body;
  }

  /** Sends a leave heartbeat, which has no subscription or assignment fields. */
  async sendLeave({ memberId, memberEpoch }: Omit<MemberReport, 'owned'>): Promise<void> {
    this.resetSentFields();
    const instanceId = this.#config['group.instance.id'];
    await this.#coordinator.request({
      api: ConsumerGroupHeartbeat,
      body: { groupId: this.#coordinator.groupId, memberId, memberEpoch, instanceId },
    });
  }

  #buildRequest(
    { memberId, memberEpoch, owned }: MemberReport,
    version: number,
  ): EncodableRequest<typeof ConsumerGroupHeartbeat> {
    const { topics, remotePattern } = this.#subscription;
    const previous = memberEpoch === JOIN_EPOCH ? undefined : this.#sentFields;
    const current: SentFields = {
      names: topics.join(),
      pattern: remotePattern,
      owned: JSON.stringify(owned),
    };
    this.#sentFields = current;
    const isJoin = previous === undefined;
    const hasPatternChanged = isJoin ? remotePattern !== undefined : previous.pattern !== current.pattern;
    return {
      groupId: this.#coordinator.groupId,
      memberId,
      memberEpoch,
      instanceId: this.#config['group.instance.id'],
      rackId: isJoin && this.#config['client.rack'] !== '' ? this.#config['client.rack'] : null,
      rebalanceTimeoutMs: isJoin ? this.#config['max.poll.interval.ms'] : -1,
      subscribedTopicNames: isJoin || previous.names !== current.names ? [...topics] : null,
      ...(version >= MIN_REGEX_VERSION && hasPatternChanged
        ? { subscribedTopicRegex: remotePattern ?? '' }
        : {}),
      serverAssignor: isJoin ? this.#config['group.remote.assignor'] : null,
      topicPartitions:
        isJoin || previous.owned !== current.owned
          ? owned.map(({ topicId, partitions }) => ({ topicId, partitions: [...partitions] }))
          : null,
    };
  }
}
