/** Downgrading `group.version` to 0 disables the consumer group protocol, and upgrading it restores the groups. */
import { ApiVersions } from '#core/protocol/messages/18-api-versions.ts';
import { UpdateFeatures } from '#core/protocol/messages/57-update-features.ts';
import { ConsumerGroupHeartbeat } from '#core/protocol/messages/68-consumer-group-heartbeat.ts';
import { ConsumerGroupDescribe } from '#core/protocol/messages/69-consumer-group-describe.ts';
import type { TestClient } from '../../support/broker/broker-harness.ts';
import type { BrokerUnderTest, Transcript } from '../../support/protocol/broker-under-test.ts';
import { createTopicAndWait, waitForGroupCoordinator } from '../../support/protocol/broker-under-test.ts';
import type { WireScenario } from './scenario.ts';

const FEATURE = 'group.version';
const UPGRADE = 1;
const SAFE_DOWNGRADE = 2;
/** Time for a new feature level to propagate within Kafka. */
const PROPAGATION_MS = 1000;

/** Sends requests as one group member and records the responses. */
class Member {
  readonly #subject: BrokerUnderTest;
  readonly #transcript: Transcript;
  readonly #client: TestClient;
  readonly #topic: string;

  constructor(subject: BrokerUnderTest, transcript: Transcript, client: TestClient, topic: string) {
    this.#subject = subject;
    this.#transcript = transcript;
    this.#client = client;
    this.#topic = topic;
  }

  async heartbeat(groupId: string, label: string): Promise<void> {
    const response = await this.#subject.settle(
      this.#client.request(ConsumerGroupHeartbeat, 1, {
        groupId,
        memberId: 'AAAAAAAAAAAAAAAAAAAAAg',
        memberEpoch: 0,
        instanceId: null,
        rackId: null,
        rebalanceTimeoutMs: 30_000,
        subscribedTopicNames: [this.#topic],
        subscribedTopicRegex: null,
        serverAssignor: null,
        topicPartitions: [],
      }),
    );
    const { errorCode, errorMessage, memberId, heartbeatIntervalMs } = response;
    this.#transcript.note(`heartbeat ${label}`, [errorCode, errorMessage, memberId, heartbeatIntervalMs]);
  }

  async describe(groupId: string): Promise<void> {
    const request = { groupIds: [groupId, 'nobody'], includeAuthorizedOperations: true };
    const { groups } = await this.#subject.settle(this.#client.request(ConsumerGroupDescribe, 1, request));
    for (const group of groups.toSorted((a) => (a.groupId === groupId ? -1 : 1))) {
      const { errorCode, errorMessage, groupState, authorizedOperations, members } = group;
      const label = `describe ${group.groupId === groupId ? 'the group' : group.groupId}`;
      this.#transcript.note(label, [
        errorCode,
        errorMessage,
        groupState,
        authorizedOperations,
        members.length,
      ]);
    }
  }

  async updateFeature(level: number, upgradeType: number): Promise<void> {
    const featureUpdates = [{ feature: FEATURE, maxVersionLevel: level, upgradeType }];
    const { errorCode, errorMessage } = await this.#subject.settle(
      this.#client.request(UpdateFeatures, 2, { timeoutMs: 5000, featureUpdates, validateOnly: false }),
    );
    await this.#subject.advance(PROPAGATION_MS);
    this.#transcript.note(`${FEATURE} ${level}, type ${upgradeType}`, [errorCode, errorMessage]);
    const software = { clientSoftwareName: 'test', clientSoftwareVersion: '1' };
    const { apiKeys, finalizedFeatures } = await this.#subject.settle(
      this.#client.request(ApiVersions, 4, software),
    );
    const apis = apiKeys.filter(({ apiKey }) => [68, 69].includes(apiKey));
    this.#transcript.note('finalized', [apis, finalizedFeatures.filter(({ name }) => name === FEATURE)]);
  }
}

export const GROUP_VERSION: WireScenario = {
  title: 'the consumer group protocol is there while group.version is 1',
  async run(subject, transcript) {
    const topic = subject.name('read');
    await createTopicAndWait(subject, topic);
    const groupId = subject.name('group');
    await waitForGroupCoordinator(subject, groupId);
    const member = new Member(subject, transcript, await subject.connect(), topic);
    await member.heartbeat(groupId, 'joins');
    await member.describe(groupId);
    await member.updateFeature(0, UPGRADE);
    await member.updateFeature(0, SAFE_DOWNGRADE);
    await member.heartbeat(groupId, 'again');
    await member.heartbeat('', 'without a group');
    await member.describe(groupId);
    await member.updateFeature(1, UPGRADE);
    await member.heartbeat(groupId, 'once more');
    await member.describe(groupId);
  },
};
