import { send } from '#core/lab/runs/producer-actions.ts';
import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { CreatePartitions } from '#core/protocol/messages/37-create-partitions.ts';
import {
  createFirstBatchRef,
  readStoredRecords,
  type StoredTextRecord,
} from '../../../steps/log-contents.ts';
import { createKeyedRecords, createKeys } from '../../../steps/producer-helpers.ts';
import { MOVED_FROM_3_TO_5 } from '../recorded-partitions.ts';
import { text } from './text.ts';

const PARTITIONS_BEFORE = 3;
const KEY_COUNT = 1_000;

/** Claim C03: adding partitions changes the partition of most keys. */
export const morePartitions: Scenario = {
  id: 'more-partitions',
  chapter: 'partitioner',
  claims: ['C03'],
  variants: [KAFKA_4_TV2],
  steps: ['before', 'add', 'after'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const partitionsAfter = 5;
  const topic = await context.createTopic('orders', { partitions: PARTITIONS_BEFORE });
  const sendAll = async (value: string): Promise<void> => {
    const process = await context.startReadyProducer({ name: value, topic });
    await send(process, createKeyedRecords(createKeys(KEY_COUNT), value));
  };
  await context.step('before', () => sendAll('before'));
  await context.step('add', async () => {
    const topics = [{ name: topic, count: partitionsAfter, assignments: null }];
    await context.sendRequest(CreatePartitions, 3, { topics, timeoutMs: 10_000, validateOnly: false });
    const { length } = context.partitions(topic);
    context.check('count', { expected: partitionsAfter, observed: length });
  });
  await context.step('after', async () => {
    await sendAll('after');
    compare(context, topic);
  });
}

function compare(context: ScenarioContext, topic: string): void {
  const records = readStoredRecords(context, topic);
  const indexByKey = (value: string): ReadonlyMap<string | null, StoredTextRecord> =>
    new Map(records.filter((record) => record.value === value).map((record) => [record.key, record]));
  const [before, after] = [indexByKey('before'), indexByKey('after')];
  context.check('records', { expected: 2 * KEY_COUNT, observed: records.length });
  const moved = createKeys(KEY_COUNT).filter(
    (key) => before.get(key)?.partition !== after.get(key)?.partition,
  );
  context.check('moved', { sources: ['recorded'], expected: MOVED_FROM_3_TO_5, observed: moved.length });
  // Find a key whose later record has the lower offset, to show that its records are no longer ordered.
  const reordered = moved
    .map((key) => ({
      key,
      old: before.get(key) as StoredTextRecord,
      recent: after.get(key) as StoredTextRecord,
    }))
    .find(({ old, recent }) => recent.partition >= PARTITIONS_BEFORE && recent.offset < old.offset);
  context.check('split', {
    expected: `< ${reordered?.old.offset ?? '?'}`,
    observed: reordered
      ? [reordered.old, reordered.recent]
          .map(({ partition, offset }) => `P${partition}@${offset}`)
          .join(' → ')
      : '?',
    ok: reordered !== undefined,
    refs:
      reordered === undefined
        ? []
        : [reordered.old, reordered.recent].map(({ partition }) => createFirstBatchRef(topic, partition)),
  });
}
