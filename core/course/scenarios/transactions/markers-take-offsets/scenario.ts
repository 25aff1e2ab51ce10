import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { runTransaction } from '#core/lab/runs/producer-actions.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import {
  consumeToEnd,
  formatMarkers,
  listDataBatches,
  listMarkers,
  type StoredMarker,
  toBatchRefs,
} from '../../../steps/log-contents.ts';
import {
  createOrders,
  waitForCompletion,
  writeOrdersInTransaction,
} from '../../../steps/transaction-helpers.ts';
import { text } from './text.ts';

const ORDERS_BY_PARTITION = [createOrders(0, 'o-1', 'o-2'), createOrders(1, 'o-3'), []];

/**
 * Claim C36: each partition in a transaction receives a marker, which occupies an offset but is never delivered to
 * applications.
 */
export const markersTakeOffsets: Scenario = {
  id: 'markers-take-offsets',
  chapter: 'transactions',
  claims: ['C36'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1],
  steps: ['write', 'markers', 'gap'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('orders', { partitions: ORDERS_BY_PARTITION.length });
  const transactionalId = context.addPrefix('markers');
  const process = await context.step('write', async () => {
    const started = await context.startReadyProducer({ name: 'producer', topic, transactionalId });
    const orders = ORDERS_BY_PARTITION.flat();
    await runTransaction(started, orders, 'open');
    return started;
  });
  await context.step('markers', () => checkMarkers(context, process));
  await context.step('gap', () => checkOffsetGap(context, process));
}

async function checkMarkers(context: ScenarioContext, process: LabProcess): Promise<void> {
  const { topic } = process.settings;
  const lastOffsets = [0, 1].map(
    (partition) => listDataBatches(context, topic, partition).at(-1)?.lastOffset ?? -1,
  );
  await process.command({ kind: 'commit' });
  await waitForCompletion(context, process);
  for (const partition of [0, 1]) {
    const found = listMarkers(context, topic, partition);
    context.check(`next${partition}`, {
      expected: `COMMIT@${(lastOffsets[partition] ?? 0) + 1}`,
      observed: formatMarkers(found),
      refs: toBatchRefs(
        topic,
        found.map(({ batch }) => batch),
        partition,
      ),
    });
  }
  const [marker] = listMarkers(context, topic, 0);
  const untouched = listMarkers(context, topic, 2);
  context.check('untouched', { expected: '[]', observed: formatMarkers(untouched) });
  context.check('bytes', {
    expected: 'isControl=true, isTransactional=true, baseSequence=-1, count=1',
    observed: marker === undefined ? 'null' : describeMarkerBatch(marker),
    refs: toBatchRefs(topic, [marker?.batch]),
  });
}

function describeMarkerBatch({ batch }: StoredMarker): string {
  return `isControl=${batch.isControl}, isTransactional=${batch.isTransactional}, baseSequence=${batch.baseSequence}, count=${batch.recordCount}`;
}

/**
 * Commits a second transaction. Consumers see an offset gap at the first marker and an end offset beyond the last
 * record.
 */
async function checkOffsetGap(context: ScenarioContext, process: LabProcess): Promise<void> {
  const { topic } = process.settings;
  await writeOrdersInTransaction(context, process, ['o-4']);
  const [first, second] = listMarkers(context, topic, 0);
  const before = (first?.offset ?? 0) - 1;
  const expected = `${before - 1} ${before} ${before + 2}`;
  for (const isolation of ['read_uncommitted', 'read_committed'] as const) {
    const { records, endOffsets, positions } = await consumeToEnd(context, topic, isolation);
    const partitionRecords = records.filter(({ partition }) => partition === 0);
    const id = isolation === 'read_committed' ? 'Committed' : 'Uncommitted';
    context.check(`delivered${id}`, { expected, observed: partitionRecords.map(({ offset }) => offset) });
    context.check(`end${id}`, {
      expected: (second?.offset ?? 0) + 1,
      observed: endOffsets[0],
      ok: endOffsets[0] === (second?.offset ?? 0) + 1 && positions[0] === endOffsets[0],
    });
  }
}
