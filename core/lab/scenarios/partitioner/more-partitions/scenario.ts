import { CreatePartitions } from '#core/protocol/messages/37-create-partitions.ts';
import type { PlannedRecord } from '../../../producers/producer-messages.ts';
import { readStoredRecords, type StoredTextRecord, send } from '../../producer-helpers.ts';
import { sendRawRequest } from '../../raw-request.ts';
import { KAFKA_4_TV2, type Scenario } from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import { MOVED_FROM_3_TO_5 } from '../recorded-partitions.ts';
import { text } from './text.ts';

const PARTITIONS_BEFORE = 3;
const PARTITIONS_AFTER = 5;
const KEYS = 1_000;

/** Claim C03: adding partitions changes the partition of most keys. */
export const morePartitions: Scenario = {
  id: 'more-partitions',
  chapter: 'partitioner',
  claims: ['C03'],
  variants: [KAFKA_4_TV2],
  steps: ['before', 'add', 'after'],
  question: ['none', 'some', 'most'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = context.createTopic('orders', { partitions: PARTITIONS_BEFORE });
  const sendAll = async (value: string): Promise<void> => {
    const process = await context.startReadyProducer({ name: value, topic });
    await send(process, createKeyedRecords(value));
  };
  await context.step('before', () => sendAll('before'));
  await context.step('add', async () => {
    await addPartitions(context, topic);
    const { length } = context.lab.getLogs(topic);
    context.check({
      claim: 'C03',
      id: 'count',
      expected: String(PARTITIONS_AFTER),
      observed: String(length),
    });
  });
  await context.askQuestion();
  await context.step('after', async () => {
    await sendAll('after');
    compare(context, topic);
  });
}

async function addPartitions({ lab }: ScenarioContext, topic: string): Promise<void> {
  const body = {
    topics: [{ name: topic, count: PARTITIONS_AFTER, assignments: null }],
    timeoutMs: 10_000,
    validateOnly: false,
  };
  const { port } = lab.broker;
  const clientId = 'scenario-admin';
  await sendRawRequest(lab.platform, { api: CreatePartitions, version: 3, body, port, clientId });
}

function createKeys(): readonly string[] {
  return Array.from({ length: KEYS }, (_, i) => `customer-${i}`);
}

function createKeyedRecords(value: string): readonly PlannedRecord[] {
  return createKeys().map((key) => ({ partition: null, key, value }));
}

function compare(context: ScenarioContext, topic: string): void {
  const records = readStoredRecords(context, topic);
  const indexByKey = (value: string): ReadonlyMap<string | null, StoredTextRecord> =>
    new Map(records.filter((record) => record.value === value).map((record) => [record.key, record]));
  const [before, after] = [indexByKey('before'), indexByKey('after')];
  context.check({
    claim: 'C03',
    id: 'records',
    expected: String(2 * KEYS),
    observed: String(records.length),
  });
  const moved = createKeys().filter((key) => before.get(key)?.partition !== after.get(key)?.partition);
  context.setCorrectAnswer('most');
  context.check({
    claim: 'C03',
    id: 'moved',
    sources: ['recorded'],
    expected: String(MOVED_FROM_3_TO_5),
    observed: String(moved.length),
  });
  // Find a key whose later record has the lower offset, to show that its records are no longer ordered.
  const reordered = moved
    .map((key) => ({
      key,
      old: before.get(key) as StoredTextRecord,
      recent: after.get(key) as StoredTextRecord,
    }))
    .find(({ old, recent }) => recent.partition >= PARTITIONS_BEFORE && recent.offset < old.offset);
  Object.assign(context.textParams, {
    moved: moved.length,
    key: reordered?.key ?? '',
    oldPlace: reordered === undefined ? '' : formatPosition(reordered.old),
    newPlace: reordered === undefined ? '' : formatPosition(reordered.recent),
  });
  context.check({
    claim: 'C03',
    id: 'order',
    expected: `< ${reordered?.old.offset ?? '?'}`,
    observed: String(reordered?.recent.offset ?? '?'),
    ok: reordered !== undefined,
    refs:
      reordered === undefined
        ? []
        : [reordered.old, reordered.recent].map(({ partition }) => ({
            kind: 'batch',
            topic,
            partition,
            baseOffset: 0,
          })),
  });
}

function formatPosition({ partition, offset }: StoredTextRecord): string {
  return `P${partition} @${offset}`;
}
