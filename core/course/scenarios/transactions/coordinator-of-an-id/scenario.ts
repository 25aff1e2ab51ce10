import { javaStringHash } from '#core/base/java-hash.ts';
import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import { formatValue, type ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import { DescribeConfigs } from '#core/protocol/messages/32-describe-configs.ts';
import { TOPIC_RESOURCE_TYPE, TRANSACTION_KEY_TYPE } from '#core/protocol/request-resources.ts';
import {
  findLastFrame,
  getStatePartition,
  getTransactionalId,
  readStateRecords,
} from '../../../steps/transaction-helpers.ts';
import { text } from './text.ts';

/** IDs with their Java hash codes. The second is Integer.MIN_VALUE, which Kafka's `Utils.abs` maps to 0. */
const KNOWN_HASHES = [
  { check: 'knownHash', transactionalId: 'fencepost-c30-known-hash', hash: -605062079 },
  { check: 'smallestHash', transactionalId: 'polygenelubricants', hash: -2147483648 },
] as const;

const OTHER_CLIENT_ID = 'other-ids';
const BROKER_RESOURCE = 4;

/**
 * Claim C30: the Java hash code of a transactional ID selects a partition of __transaction_state, whose leader is the
 * coordinator.
 */
export const coordinatorOfAnId: Scenario = {
  id: 'coordinator-of-an-id',
  chapter: 'transactions',
  claims: ['C30'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1],
  steps: ['find', 'hash', 'twin', 'topic'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('orders');
  const transactionalId = 'c30-shop';
  const process = await context.step('find', () => checkFindCoordinator(context, topic, transactionalId));
  await context.step('hash', () => checkKnownHashes(context));
  await context.step('twin', () => checkSecondInstance(context, process));
  await context.step('topic', () => checkTopicSettings(context));
}

async function checkFindCoordinator(
  context: ScenarioContext,
  topic: string,
  transactionalId: string,
): Promise<LabProcess> {
  const mark = context.mark();
  const process = await context.startReadyProducer({ name: 'producer', topic, transactionalId });
  const hashed = javaStringHash(transactionalId);
  const count = context.partitions(TRANSACTION_STATE).length;
  const statePartition = getStatePartition(context, transactionalId);
  const frame = findLastFrame(context, mark, { process, api: 'FindCoordinator' });
  context.check('asked', { expected: transactionalId, observed: frame?.transactionalId, requests: [frame] });
  context.check('home', {
    expected: kafkaAbs(hashed) % count,
    observed: formatStatePartitions(context, transactionalId),
    transactionalId,
  });
  context.check('leader', {
    expected: await fetchLeaderId(context, statePartition),
    observed: await fetchCoordinatorId(context, transactionalId),
    responses: [frame],
  });
  return process;
}

/** Checks the state partitions of two IDs whose hash codes were recorded from Java. */
async function checkKnownHashes(context: ScenarioContext): Promise<void> {
  const count = context.partitions(TRANSACTION_STATE).length;
  for (const { check, transactionalId, hash: knownHash } of KNOWN_HASHES) {
    const producer = context.createProducer({
      'client.id': OTHER_CLIENT_ID,
      'transactional.id': transactionalId,
    });
    await producer.initTransactions();
    await producer.close();
    context.check(check, {
      sources: ['recorded'],
      expected: kafkaAbs(knownHash) % count,
      observed: formatStatePartitions(context, transactionalId),
      transactionalId,
    });
  }
}

/**
 * Returns the absolute value, or 0 for Integer.MIN_VALUE.
 * @see Kafka's `Utils.abs`
 */
function kafkaAbs(hash: number): number {
  return hash === -2147483648 ? 0 : Math.abs(hash);
}

/** Checks that a second instance with the same ID uses the same state partition. */
async function checkSecondInstance(context: ScenarioContext, first: LabProcess): Promise<void> {
  const transactionalId = getTransactionalId(first);
  const before = formatStatePartitions(context, transactionalId);
  const mark = context.mark();
  const process = await context.startReadyProducer(first.settings);
  context.check('sameHome', {
    expected: before,
    observed: formatStatePartitions(context, transactionalId),
    requests: [findLastFrame(context, mark, { process, api: 'FindCoordinator' })],
  });
}

/** Checks that __transaction_state uses the transaction.state.log.* settings instead of the topic defaults. */
async function checkTopicSettings(context: ScenarioContext): Promise<void> {
  const [info] = await context.createAdmin().describeTopics([TRANSACTION_STATE]);
  const partitions = info?.partitions ?? [];
  const prefix = 'transaction.state.log';
  const broker = await fetchConfig(context, BROKER_RESOURCE, String(partitions[0]?.leader ?? ''));
  const topic = await fetchConfig(context, TOPIC_RESOURCE_TYPE, TRANSACTION_STATE);
  const expected = {
    partitions: broker.get(`${prefix}.num.partitions`),
    replication: broker.get(`${prefix}.replication.factor`),
    minIsr: broker.get(`${prefix}.min.isr`),
    cleanup: 'compact',
  };
  const observed = {
    partitions: String(partitions.length),
    replication: String(partitions[0]?.replicas.length ?? 0),
    minIsr: topic.get('min.insync.replicas'),
    cleanup: topic.get('cleanup.policy'),
  };
  for (const id of ['partitions', 'replication', 'minIsr', 'cleanup'] as const) {
    context.check(id, { expected: expected[id] ?? '?', observed: observed[id] });
  }
}

/** Formats the numbers of the __transaction_state partitions that contain records for an ID. */
function formatStatePartitions(context: ScenarioContext, transactionalId: string): string {
  const partitions = [...context.partitions(TRANSACTION_STATE).keys()];
  return formatValue(
    partitions.filter((partition) => readStateRecords(context, partition, transactionalId).length > 0),
  );
}

async function fetchLeaderId(context: ScenarioContext, partition: number): Promise<number> {
  const [info] = await context.createAdmin().describeTopics([TRANSACTION_STATE]);
  return info?.partitions[partition]?.leader ?? -1;
}

async function fetchCoordinatorId(context: ScenarioContext, transactionalId: string): Promise<number> {
  const { coordinators } = await context.sendRequest(FindCoordinator, 4, {
    keyType: TRANSACTION_KEY_TYPE,
    coordinatorKeys: [transactionalId],
    key: '',
  });
  return coordinators[0]?.nodeId ?? -1;
}

async function fetchConfig(
  context: ScenarioContext,
  resourceType: number,
  resourceName: string,
): Promise<ReadonlyMap<string, string>> {
  const { results } = await context.sendRequest(DescribeConfigs, 4, {
    resources: [{ resourceType, resourceName, configurationKeys: null }],
  });
  return new Map((results[0]?.configs ?? []).map(({ name, value }) => [name, value ?? '']));
}
