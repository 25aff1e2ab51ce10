import { send } from '#core/lab/runs/producer-actions.ts';
import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { partitionKeys } from '#core/lab/views/keys/partition-keys.ts';
import type { KeyHashName } from '#core/lab-api/views/config-views.ts';
import { createFirstBatchRef, readStoredRecords } from '../../../steps/log-contents.ts';
import { createKeyedRecords, createKeys } from '../../../steps/producer-helpers.ts';
import { createBar } from '../../benchmark-helpers.ts';
import { RECORDED_PARTITIONS } from '../recorded-partitions.ts';
import { text } from './text.ts';

const PARTITIONS = 3;
const KEY_COUNT = 500;
/**
 * The number of recorded keys for which librdkafka's default partitioner matches Java's by chance: about one in three.
 */
const CRC32_MATCHES = 156;
/** Keys and their partitions (out of 3), taken from the Java client and its tests. */
const JAVA_TEST_VECTORS: readonly (readonly [key: string, partition: number])[] = [
  ['😀', 0],
  ['', 0],
  ['21', 0],
  ['foobar', 0],
  ['a-little-bit-long-string', 2],
  ['a-little-bit-longer-string', 2],
  ['lkjh234lh9fiuh90y23oiuhsafujhadof229phr9h19h89h8', 2],
  ['abc', 0],
  ['a', 1],
  ['key', 1],
  ['key-0', 1],
  ['key-1', 0],
  ['user-42', 1],
  ['order-1001', 0],
];

/** Claim C02: the hash of the key determines the partition, and the hash function depends on the client. */
export const sameKeySamePartition: Scenario = {
  id: 'same-key-same-partition',
  chapter: 'partitioner',
  claims: ['C02'],
  variants: [KAFKA_4_TV2],
  steps: ['twice', 'known', 'others'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('orders', { partitions: PARTITIONS });
  await context.step('twice', async () => {
    const process = await context.startReadyProducer({ name: 'keys', topic });
    for (const round of ['first', 'second'])
      await send(process, createKeyedRecords(createKeys(KEY_COUNT), round));
    await send(process, createKeyedRecords(listTestVectorKeys(), 'known'));
    checkRepeatedKeys(context, topic);
  });
  await context.step('known', () => checkTestVectors(context, topic));
  await context.step('others', () => compareClients(context, topic));
}

function listTestVectorKeys(): readonly string[] {
  return JAVA_TEST_VECTORS.map(([key]) => key);
}

function checkRepeatedKeys(context: ScenarioContext, topic: string): void {
  const partitionsByKey = new Map<string | null, Set<number>>();
  const records = readStoredRecords(context, topic).filter(({ value }) => value !== 'known');
  for (const { key, partition } of records) {
    partitionsByKey.set(key, (partitionsByKey.get(key) ?? new Set()).add(partition));
  }
  const keysInOnePartition = [...partitionsByKey.values()].filter(
    (partitions) => partitions.size === 1,
  ).length;
  context.check('records', { expected: 2 * KEY_COUNT, observed: records.length });
  context.check('together', {
    expected: KEY_COUNT,
    observed: keysInOnePartition,
    refs: [createFirstBatchRef(topic, 0)],
  });
}

function checkTestVectors(context: ScenarioContext, topic: string): void {
  const found = readKeyPartitions(context, topic);
  context.check('testKeys', {
    sources: ['recorded'],
    expected: JAVA_TEST_VECTORS.length,
    observed: JAVA_TEST_VECTORS.filter(([key, partition]) => found.get(key) === partition).length,
  });
}

/** Returns the partition in which each key is stored. */
function readKeyPartitions(context: ScenarioContext, topic: string): ReadonlyMap<string | null, number> {
  return new Map(readStoredRecords(context, topic).map(({ key, partition }) => [key, partition] as const));
}

/** Compares the stored partitions with those recorded from real clients. The broker plays no part in the choice. */
function compareClients(context: ScenarioContext, topic: string): void {
  const found = readKeyPartitions(context, topic);
  const written = createKeys(KEY_COUNT).map((key) => found.get(key) ?? '?');
  const countMatches = (partitions: string): number =>
    [...partitions].filter((partition, n) => partition === String(written[n])).length;
  const { java, kafkajs, librdkafkaMurmur2Random, librdkafkaConsistentRandom } = RECORDED_PARTITIONS;
  for (const [id, partitions] of [
    ['recorded', java],
    ['kafkajs', kafkajs],
    ['murmur2Random', librdkafkaMurmur2Random],
  ] as const) {
    context.check(id, { sources: ['recorded'], expected: KEY_COUNT, observed: countMatches(partitions) });
  }
  const crc32Matches = countMatches(librdkafkaConsistentRandom);
  context.check('librdkafka', { sources: ['recorded'], expected: CRC32_MATCHES, observed: crc32Matches });
  context.addChart('matches', [
    createBar('Java', countMatches(java)),
    createBar('kafkajs', countMatches(kafkajs)),
    createBar('librdkafka (murmur2)', countMatches(librdkafkaMurmur2Random)),
    createBar('librdkafka (CRC32)', crc32Matches),
  ]);
  checkKeyTester(context);
}

/** Checks that the key tester's partitioners match the recorded clients. */
function checkKeyTester(context: ScenarioContext): void {
  const { partitionChoices } = partitionKeys(
    createKeys(KEY_COUNT).map((key) => Buffer.from(key)),
    PARTITIONS,
    null,
  );
  const formatPartitions = (name: KeyHashName): string =>
    partitionChoices.map((results) => results.find(({ hash }) => hash === name)?.partition ?? '?').join('');
  const names = {
    java: 'java',
    kafkajs: 'kafkajs',
    librdkafkaMurmur2Random: 'librdkafka-murmur2-random',
    librdkafkaConsistentRandom: 'librdkafka-consistent-random',
  } as const satisfies { readonly [C in keyof typeof RECORDED_PARTITIONS]: KeyHashName };
  const clients = Object.keys(names) as (keyof typeof names)[];
  const agreeing = clients.filter(
    (client) => formatPartitions(names[client]) === RECORDED_PARTITIONS[client],
  );
  context.check('rules', {
    sources: ['recorded'],
    expected: clients.map((client) => names[client]).join(', '),
    observed: agreeing.map((client) => names[client]).join(', '),
  });
}
