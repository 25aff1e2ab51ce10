/** The broker that a protocol scenario runs against: either Fencepost's or Apache Kafka. */
import type { Clock } from '#core/base/clock.ts';
import { errorName } from '#core/protocol/errors.ts';
import { ListOffsets } from '#core/protocol/messages/02-list-offsets.ts';
import { Metadata } from '#core/protocol/messages/03-metadata.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import { DescribeGroups } from '#core/protocol/messages/15-describe-groups.ts';
import { CreateTopics } from '#core/protocol/messages/19-create-topics.ts';
import { IncrementalAlterConfigs } from '#core/protocol/messages/44-incremental-alter-configs.ts';
import { DescribeProducers } from '#core/protocol/messages/61-describe-producers.ts';
import { DescribeTransactions } from '#core/protocol/messages/65-describe-transactions.ts';
import type { TestClient } from '../broker/broker-harness.ts';

export interface BrokerUnderTest {
  readonly clock: Clock;
  connect(): Promise<TestClient>;
  /** Waits for a promise, advancing the clock if it is simulated. */
  settle<T>(promise: Promise<T>): Promise<T>;
  advance(ms: number): Promise<void>;
  restart(): Promise<void>;
  /** Kills the broker as `kill -9` would and restarts it. */
  crash(): Promise<void>;
  /** Moves a transactional ID to this epoch, in state Empty. */
  forceEpoch(transactionalId: string, epoch: number): Promise<void>;
  /** Makes a name unique to the run. */
  name(base: string): string;
}

/** A line-by-line record of responses, without values that vary between runs. */
export class Transcript {
  readonly lines: string[] = [];
  readonly #ids: number[] = [];

  note(label: string, response: unknown): void {
    this.lines.push(`${label}: ${typeof response === 'string' ? response : JSON.stringify(response)}`);
  }

  /** Numbers producer IDs by first appearance, starting at 1. Returns 0 for no producer ID. */
  id(producerId: number): number {
    if (producerId < 0) return 0;
    if (!this.#ids.includes(producerId)) this.#ids.push(producerId);
    return this.#ids.indexOf(producerId) + 1;
  }
}

const MAX_ATTEMPTS = 400;
/** Kafka applies a config change shortly after its response, and no request shows when. */
const CONFIG_DELAY_MS = 1000;
const RESOURCE_TYPE = { topic: 2, broker: 4 };
const CONFIG_OPERATION = { set: 0, delete: 1 };
const POLL_MS = 25;

/** Repeats a request until its response satisfies the predicate. Throws after `MAX_ATTEMPTS`. */
async function pollUntil<T>(
  subject: BrokerUnderTest,
  request: () => Promise<T>,
  isExpected: (response: T) => boolean,
): Promise<T> {
  for (let i = 0; i < MAX_ATTEMPTS; i++) {
    const response = await request();
    if (isExpected(response)) return response;
    await subject.advance(POLL_MS);
  }
  throw new Error('it did not come to that');
}

/** Creates a single-partition topic and waits for its leader. */
export async function createTopicAndWait(subject: BrokerUnderTest, name: string): Promise<void> {
  const client = await subject.connect();
  const topics = [{ name, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }];
  await subject.settle(client.request(CreateTopics, 4, { topics, timeoutMs: 10_000 }));
  client.close();
  await waitForLeader(subject, name);
}

/** Sets a config of a topic, or of all brokers if `topic` is null. A null value restores the default. */
export async function setConfig(
  subject: BrokerUnderTest,
  topic: string | null,
  name: string,
  value: string | null,
): Promise<void> {
  const client = await subject.connect();
  const configs = [{ name, configOperation: CONFIG_OPERATION[value === null ? 'delete' : 'set'], value }];
  const resourceType = RESOURCE_TYPE[topic === null ? 'broker' : 'topic'];
  const resources = [{ resourceType, resourceName: topic ?? '', configs }];
  await subject.settle(client.request(IncrementalAlterConfigs, 1, { resources, validateOnly: false }));
  await subject.advance(CONFIG_DELAY_MS);
  client.close();
}

/** Waits until a group's coordinator has loaded. */
export async function waitForGroupCoordinator(subject: BrokerUnderTest, groupId: string): Promise<void> {
  const client = await subject.connect();
  const key = { keyType: 0, coordinatorKeys: [groupId] };
  await pollUntil(
    subject,
    () => subject.settle(client.request(FindCoordinator, 4, key)),
    ({ coordinators: [found] }) => found?.errorCode === 0,
  );
  await pollUntil(
    subject,
    () => subject.settle(client.request(DescribeGroups, 5, { groups: [groupId] })),
    ({ groups: [found] }) => found !== undefined && !isLoading(found.errorCode),
  );
  client.close();
}

/** Waits until the topic's partition has a leader. */
export async function waitForLeader(subject: BrokerUnderTest, name: string): Promise<void> {
  const client = await subject.connect();
  await pollUntil(
    subject,
    () => subject.settle(client.request(Metadata, 4, { topics: [{ name }], allowAutoTopicCreation: false })),
    ({ topics: [found] }) => found?.errorCode === 0 && found.partitions[0]?.errorCode === 0,
  );
  // Kafka's metadata lists a leader shortly before that broker can serve the partition.
  const topics = [{ name, partitions: [{ partitionIndex: 0, timestamp: -1 }] }];
  await pollUntil(
    subject,
    () => subject.settle(client.request(ListOffsets, 5, { replicaId: -1, isolationLevel: 0, topics })),
    ({ topics: [found] }) => found?.partitions[0]?.errorCode === 0,
  );
  client.close();
}

/** Matches COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE and NOT_COORDINATOR. */
const isLoading = (code: number): boolean => [14, 15, 16].includes(code);

/** Returns the state of a transactional ID once its coordinator has loaded. */
export async function fetchTransactionState(
  subject: BrokerUnderTest,
  transcript: Transcript,
  transactionalId: string,
) {
  const client = await subject.connect();
  const { transactionStates } = await pollUntil(
    subject,
    () => subject.settle(client.request(DescribeTransactions, 0, { transactionalIds: [transactionalId] })),
    ({ transactionStates: [found] }) => found !== undefined && !isLoading(found.errorCode),
  );
  client.close();
  const [found] = transactionStates;
  if (found === undefined) throw new Error('no answer');
  return {
    error: errorName(found.errorCode),
    state: found.transactionState,
    id: transcript.id(found.producerId),
    epoch: found.producerEpoch,
    partitions: found.topics.reduce((sum, { partitions }) => sum + partitions.length, 0),
  };
}

/** Waits until the markers are written. */
export async function waitForCompletion(
  subject: BrokerUnderTest,
  transcript: Transcript,
  transactionalId: string,
) {
  return pollUntil(
    subject,
    () => fetchTransactionState(subject, transcript, transactionalId),
    ({ state }) => state.startsWith('Complete') || state === 'Empty',
  );
}

/** Returns the active producers of partition 0, using DescribeProducers. */
export async function fetchActiveProducers(subject: BrokerUnderTest, transcript: Transcript, topic: string) {
  const client = await subject.connect();
  const { topics } = await subject.settle(
    client.request(DescribeProducers, 0, { topics: [{ name: topic, partitionIndexes: [0] }] }),
  );
  client.close();
  const producers = topics[0]?.partitions[0]?.activeProducers ?? [];
  return producers.map((producer) => ({
    id: transcript.id(producer.producerId),
    epoch: producer.producerEpoch,
    lastSequence: producer.lastSequence,
    openSince: producer.currentTxnStartOffset,
  }));
}
