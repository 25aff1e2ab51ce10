import { requireNonNull } from '#core/base/assert.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { loadXxh3 } from '#core/base/xxh3.ts';
import type { TopicPartitions } from '#core/coordinator/group/consumer/assignment.ts';
import { toOrderedPartitionEpochs } from '#core/coordinator/group/consumer/assignment.ts';
import type { ConsumerGroupConfig } from '#core/coordinator/group/consumer/consumer-context.ts';
import type { ConsumerHeartbeatRequest } from '#core/coordinator/group/consumer/consumer-requests.ts';
import type { GroupCoordinatorConfig } from '#core/coordinator/group/group-coordinator.ts';
import { GroupCoordinator } from '#core/coordinator/group/group-coordinator.ts';
import type { GroupRecord } from '#core/coordinator/group/group-records.ts';
import { decodeGroupRecord } from '#core/coordinator/group/group-records.ts';
import type {
  JoinGroupResult,
  JoinRequest,
  SyncGroupResult,
} from '#core/coordinator/group/group-requests.ts';
import { GroupError } from '#core/coordinator/group/group-result.ts';
import { EventBus } from '#core/events/event-bus.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { CONSUMER_OFFSETS } from '#core/protocol/internal-topics.ts';
import { readRecords } from '#core/protocol/records/batch-reader.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { FakeTopicImage } from './fake-topic-image.ts';
import { InMemoryCoordinatorLog } from './in-memory-coordinator-log.ts';

const xxh3 = await loadXxh3();

/** Returns Kafka's default consumer group config, with the group size limited to three members. */
export function createConsumerGroupConfig(overrides: Partial<ConsumerGroupConfig> = {}): ConsumerGroupConfig {
  return {
    maxSize: 3,
    assignors: ['uniform', 'range'],
    migrationPolicy: 'bidirectional',
    regexRefreshIntervalMs: 600_000,
    getTimings: () => ({ sessionTimeoutMs: 45_000, heartbeatIntervalMs: 5000, assignmentIntervalMs: 1000 }),
    ...overrides,
  };
}

const CONFIG: GroupCoordinatorConfig = {
  initialRebalanceDelayMs: 0,
  newMemberJoinTimeoutMs: 300_000,
  minSessionTimeoutMs: 6000,
  maxSessionTimeoutMs: 1_800_000,
  maxSize: 2,
  offsetMetadataMaxSize: 4096,
  commitTimeoutMs: 5000,
  offsetsRetentionMs: 7 * 24 * 3_600_000,
  offsetsRetentionCheckIntervalMs: 600_000,
  consumer: createConsumerGroupConfig(),
};

/** The result of a ConsumerGroupHeartbeat. */
interface HeartbeatResult {
  readonly error: ErrorName;
  readonly message: string | null;
  readonly memberId: string;
  /** The member epoch, or -1 if the heartbeat was rejected. */
  readonly epoch: number;
  readonly intervalMs: number;
  /** The assignment, formatted as `t[0,1]`, or null if the response has none. */
  readonly has: string | null;
}

/** Runs a single-partition group coordinator on a simulated clock. Its log survives restarts. */
export class GroupHarness {
  readonly clock = new SimClock();
  readonly bus = new EventBus(this.clock);
  readonly log = new InMemoryCoordinatorLog(this.clock);
  readonly topics = new FakeTopicImage();
  readonly random = new SeededRandom(7);
  config: GroupCoordinatorConfig;
  groups: GroupCoordinator;

  constructor(config: Partial<GroupCoordinatorConfig> = {}) {
    this.config = { ...CONFIG, ...config };
    this.groups = createCoordinator(this);
  }

  static async start(config: Partial<GroupCoordinatorConfig> = {}): Promise<GroupHarness> {
    const harness = new GroupHarness(config);
    await harness.#load();
    return harness;
  }

  /** Simulates a crash: discards the coordinator and loads a new one from the log. */
  async restart(): Promise<void> {
    this.groups.close();
    this.groups = createCoordinator(this);
    await this.#load();
  }

  async #load(): Promise<void> {
    this.groups.start();
    await this.groups.onElection(0, 0);
  }

  join(overrides: Partial<JoinRequest> = {}): Promise<JoinGroupResult> {
    return this.groups.join({
      groupId: 'g',
      memberId: '',
      groupInstanceId: null,
      clientId: 'c',
      clientHost: '/127.0.0.1',
      sessionTimeoutMs: 10_000,
      rebalanceTimeoutMs: 30_000,
      protocolType: 'consumer',
      protocols: [{ name: 'range', metadata: Buffer.from('m') }],
      requiresKnownMemberId: false,
      supportsSkippingAssignment: true,
      ...overrides,
    });
  }

  sync(
    memberId: string,
    generationId: number,
    assignments: { readonly [memberId: string]: string } = {},
  ): Promise<SyncGroupResult> {
    return this.groups.sync({
      groupId: 'g',
      generationId,
      memberId,
      groupInstanceId: null,
      protocolType: null,
      protocolName: null,
      assignments: Object.entries(assignments).map(([id, text]) => ({
        memberId: id,
        assignment: Buffer.from(text),
      })),
    });
  }

  /** Sends a ConsumerGroupHeartbeat with only the specified optional fields set. */
  heartbeat(
    memberId: string,
    memberEpoch: number,
    overrides: Partial<ConsumerHeartbeatRequest> = {},
  ): HeartbeatResult {
    const response = this.groups.consumerHeartbeat({
      groupId: 'g',
      memberId,
      memberEpoch,
      instanceId: null,
      rackId: null,
      rebalanceTimeoutMs: -1,
      subscribedTopicNames: null,
      subscribedTopicRegex: null,
      serverAssignor: null,
      topicPartitions: null,
      clientId: 'c',
      clientHost: '/127.0.0.1',
      ...overrides,
    });
    if (response instanceof GroupError) {
      const { error, message } = response;
      return { error, message, memberId, epoch: -1, intervalMs: 0, has: null };
    }
    const { assignment, heartbeatIntervalMs: intervalMs, memberEpoch: epoch } = response;
    const has = assignment === null ? null : this.#formatPartitions(toOrderedPartitionEpochs(assignment));
    return { error: 'NONE', message: null, memberId: response.memberId, epoch, intervalMs, has };
  }

  /** Formats partitions as `t[0,1] u[2]`, sorted by topic name. */
  #formatPartitions(all: readonly TopicPartitions[]): string {
    const texts = all.map(({ topicId, partitions }) => {
      const sorted = [...partitions].sort((a, b) => a - b);
      return `${this.topics.byId(topicId)?.name ?? topicId}[${sorted.join(',')}]`;
    });
    return texts.sort().join(' ');
  }

  /** Sends a member's first heartbeat, subscribing to topic `t` by default. */
  joinConsumerGroup(memberId: string, overrides: Partial<ConsumerHeartbeatRequest> = {}): HeartbeatResult {
    const { subscribedTopicRegex } = overrides;
    return this.heartbeat(memberId, 0, {
      rebalanceTimeoutMs: 30_000,
      topicPartitions: [],
      subscribedTopicNames: subscribedTopicRegex == null ? ['t'] : null,
      ...overrides,
    });
  }

  /** Builds a heartbeat's list of owned partitions for topic `t`. */
  ownedPartitions(...partitions: readonly number[]): TopicPartitions[] {
    const { id: topicId } = requireNonNull(this.topics.byName('t'), 'topic t');
    return partitions.length === 0 ? [] : [{ topicId, partitions }];
  }

  /** Describes consumer group `g`, or returns undefined if it does not exist. */
  consumerGroup() {
    const group = this.groups.describeConsumerGroup('g');
    return group instanceof GroupError ? undefined : group;
  }

  /** Returns all group records in the log, in order. */
  records(): GroupRecord[] {
    return [...this.log.readAll({ topic: CONSUMER_OFFSETS, partition: 0 })]
      .filter((batch) => !batch.isControl)
      .flatMap((batch) => [...readRecords(batch)])
      .flatMap(({ key, value }) => decodeGroupRecord(key ?? Buffer.alloc(0), value) ?? []);
  }

  /** Fetches the group's committed offsets as a non-member. */
  fetch(partitions: readonly TopicPartition[] | null, requireStable = false) {
    return this.groups.fetchOffsets({
      groupId: 'g',
      memberId: null,
      memberEpoch: -1,
      partitions,
      requireStable,
    });
  }

  /** Creates a one-member group that is stable in generation 1, and returns the member ID. */
  async createStableMember(): Promise<string> {
    const joining = this.join();
    await this.clock.advance(0);
    const { memberId } = await joining;
    await this.sync(memberId, 1, { [memberId]: 'all' });
    return memberId;
  }
}

function createCoordinator(harness: GroupHarness): GroupCoordinator {
  return new GroupCoordinator({
    clock: harness.clock,
    random: harness.random,
    bus: harness.bus,
    config: harness.config,
    log: harness.log,
    partitionCount: () => 1,
    topics: harness.topics,
    xxh3,
  });
}
