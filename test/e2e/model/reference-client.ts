import { createRequire } from 'node:module';
import kafkajs, { type Cluster, type GroupDescriptions, type Kafka, type Producer } from 'kafkajs';
import type { CoordinatorState, GroupDescription } from './ledger.ts';

interface FetchedRecord {
  readonly offset: string;
  readonly key: Buffer;
  readonly value: Buffer | null;
  readonly batchContext: { readonly producerEpoch: number };
}

interface FetchedPartition {
  readonly partition: number;
  readonly leader: number;
  readonly highWatermark: string;
  readonly lastStableOffset: string;
  readonly messages: readonly FetchedRecord[];
  readonly abortedTransactions: { readonly firstOffset: string }[];
}

interface FetchResponse {
  readonly responses: readonly { readonly topicName: string; readonly partitions: FetchedPartition[] }[];
}

/** Methods of kafkajs's Broker that its declarations omit. */
interface GroupCoordinator {
  describeGroups(request: { groupIds: string[] }): Promise<GroupDescriptions>;
  leaveGroup(request: { groupId: string; memberId: string }): Promise<unknown>;
}

// The public consumer hides markers and the LSO and needs a group, so this uses the classes underneath it.
const require = createRequire(import.meta.url);
const KafkaCluster: new (options: object) => Cluster = require('kafkajs/src/cluster');
const createSocketFactory: () => unknown = require('kafkajs/src/network/socketFactory');
const ConsumerBatch: new (
  topic: string,
  offset: number,
  data: FetchedPartition,
) => Pick<FetchedPartition, 'messages'> = require('kafkajs/src/consumer/batch');

const READ_UNCOMMITTED = 0;
const READ_COMMITTED = 1;
/** By their ID in Kafka's TransactionState. */
const TRANSACTION_STATES = [
  'Empty',
  'Ongoing',
  'PrepareCommit',
  'PrepareAbort',
  'CompleteCommit',
  'CompleteAbort',
];
const GROUP_METADATA_KEY = 2;

/** Reads from and writes to the lab's brokers through kafkajs, which shares no code with this project. */
export class ReferenceClient {
  readonly #kafka: Kafka;
  readonly #cluster: Cluster;
  readonly #producers: Producer[] = [];

  constructor(bootstrap: string) {
    const options = {
      brokers: bootstrap.split(','),
      clientId: 'kafkajs',
      connectionTimeout: 30_000,
      retry: { initialRetryTime: 20, retries: 10 },
    };
    this.#kafka = new kafkajs.Kafka({ ...options, logLevel: kafkajs.logLevel.NOTHING });
    this.#cluster = new KafkaCluster({
      ...options,
      // A client without an ID has no card, so the system view does not show its frequent reads as load.
      clientId: '',
      logger: this.#kafka.logger(),
      socketFactory: createSocketFactory(),
      allowAutoTopicCreation: false,
    });
  }

  async createTopics(topics: { topic: string; numPartitions: number }[]): Promise<void> {
    const admin = this.#kafka.admin();
    await admin.connect();
    await admin.createTopics({ topics, waitForLeaders: false });
    await admin.disconnect();
  }

  /** Begins a transaction on a new producer, which fences earlier producers with the same ID. */
  async beginTransaction(transactionalId: string) {
    const producer = this.#kafka.producer({
      transactionalId,
      idempotent: true,
      createPartitioner: kafkajs.Partitioners.DefaultPartitioner,
    });
    this.#producers.push(producer);
    await producer.connect();
    return producer.transaction();
  }

  /** Reads the topics from offset 0 at both isolation levels. The result is keyed by `topic-partition`. */
  async readPartitions(topics: string[]) {
    const committed = await this.#fetch(topics, READ_COMMITTED);
    const uncommitted = await this.#fetch(topics, READ_UNCOMMITTED);
    return Object.fromEntries(
      [...uncommitted].map(([name, data]) => [
        name,
        {
          lastStableOffset: Number(data.lastStableOffset),
          highWatermark: Number(data.highWatermark),
          readCommitted: listDeliveredKeys(committed.get(name) as FetchedPartition),
          readUncommitted: listDeliveredKeys(data),
          epochs: data.messages.map(({ batchContext }) => batchContext.producerEpoch),
        },
      ]),
    );
  }

  /** Returns the latest state of each transactional ID. @see Kafka's TransactionLogKey and TransactionLogValue */
  async readCoordinators(): Promise<Map<string, CoordinatorState>> {
    return new Map(
      (await this.#readRecords('__transaction_state')).map(({ key, value, nodeId }) => [
        key.toString('utf8', 4),
        {
          producerId: Number(value.readBigInt64BE(2)),
          epoch: value.readInt16BE(10),
          state: TRANSACTION_STATES[value.readInt8(16)] ?? 'unknown',
          nodeId,
        },
      ]),
    );
  }

  /** Describes a group of lab processes. DescribeGroups lacks the generation, which is read from its latest GroupMetadataValue. */
  async describeGroup(groupId: string): Promise<GroupDescription> {
    const coordinator = await this.#cluster.findGroupCoordinator({ groupId });
    const [group] = (
      await (coordinator as unknown as GroupCoordinator).describeGroups({ groupIds: [groupId] })
    ).groups;
    const stored = (await this.#readRecords('__consumer_offsets')).findLast(
      ({ key }) => key.readInt16BE(0) === GROUP_METADATA_KEY && key.toString('utf8', 4) === groupId,
    );
    return {
      state: group?.state ?? 'Dead',
      generation: stored?.value.readInt32BE(4 + stored.value.readInt16BE(2)),
      nodeId: stored?.nodeId ?? -1,
      members: (group?.members ?? []).map(({ clientId, memberId, memberAssignment }) => ({
        label: clientId.split('-').at(-1) ?? '',
        memberId,
        partitions: Object.entries(
          kafkajs.AssignerProtocol.MemberAssignment.decode(memberAssignment)?.assignment ?? {},
        ).flatMap(([topic, indexes]) => indexes.map((index) => `${topic}-${index}`)),
      })),
    };
  }

  /** Removes a member from its group, as the expiry of its session would. */
  async removeMember(groupId: string, memberId: string): Promise<void> {
    const coordinator = await this.#cluster.findGroupCoordinator({ groupId });
    await (coordinator as unknown as GroupCoordinator).leaveGroup({ groupId, memberId });
  }

  /** Returns a group's committed offsets in partition order. The group must read only one topic. */
  async readCommittedOffsets(groupId: string): Promise<number[]> {
    const coordinator = await this.#cluster.findGroupCoordinator({ groupId });
    const { responses } = await coordinator.offsetFetch({
      groupId,
      topics: [],
    });
    const partitions = responses
      .flatMap((topic) => topic.partitions)
      .sort((a, b) => a.partition - b.partition);
    return partitions.map(({ offset }) => Number(offset));
  }

  /** Closes all connections. The next read reconnects. */
  async disconnect(): Promise<void> {
    await Promise.all([this.#cluster, ...this.#producers.splice(0)].map((client) => client.disconnect()));
  }

  /** Returns the records of an internal topic, without tombstones. */
  async #readRecords(topic: string) {
    return [...(await this.#fetch([topic], READ_UNCOMMITTED)).values()].flatMap(({ messages, leader }) =>
      messages.flatMap(({ key, value }) => (value === null ? [] : { key, value, nodeId: leader })),
    );
  }

  async #fetch(names: string[], isolationLevel: number): Promise<Map<string, FetchedPartition>> {
    await this.#cluster.connect();
    await this.#cluster.addMultipleTargetTopics(names);
    await this.#cluster.refreshMetadata();
    const fetched = new Map<string, FetchedPartition>();
    const all = names.flatMap((topic) =>
      this.#cluster.findTopicPartitionMetadata(topic).map((partition) => ({ topic, ...partition })),
    );
    for (const leader of new Set(all.map((partition) => partition.leader))) {
      const broker = await this.#cluster.findBroker({ nodeId: String(leader) });
      const topics = names.map((topic) => ({
        topic,
        partitions: all
          .filter((partition) => partition.topic === topic && partition.leader === leader)
          .map(({ partitionId }) => ({ partition: partitionId, fetchOffset: '0', maxBytes: 1 << 20 })),
      }));
      const { responses }: FetchResponse = await broker.fetch({ isolationLevel, maxWaitTime: 0, topics });
      for (const { topicName, partitions } of responses)
        for (const data of partitions) fetched.set(`${topicName}-${data.partition}`, { ...data, leader });
    }
    return fetched;
  }
}

function listDeliveredKeys(data: FetchedPartition): string[] {
  // Kafka lists aborted transactions by last offset. The Java consumer reorders them; kafkajs omits that step.
  data.abortedTransactions.sort((a, b) => Number(a.firstOffset) - Number(b.firstOffset));
  return new ConsumerBatch('', 0, data).messages.map(({ key }) => key.toString());
}
