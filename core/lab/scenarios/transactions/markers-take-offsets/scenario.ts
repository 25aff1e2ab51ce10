import type { LabProcess } from '../../../producers/lab-process.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import { consumeToEnd, formatOffsets } from '../consume-to-end.ts';
import {
  createOrders,
  formatMarkers,
  listDataBatches,
  listMarkers,
  runTransaction,
  type StoredMarker,
  toBatchRef,
  waitForCompletion,
} from '../transaction-helpers.ts';
import { text } from './text.ts';

const PARTITIONS = 3;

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
  question: ['two', 'three', 'none'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = context.createTopic('orders', { partitions: PARTITIONS });
  const transactionalId = context.reserveTransactionalId('markers');
  await context.askQuestion();
  const process = await context.step('write', async () => {
    const started = await context.startReadyProducer({ name: 'orders', topic, transactionalId });
    await runTransaction(started, [...createOrders(0, 'o-1', 'o-2'), ...createOrders(1, 'o-3')], 'open');
    return started;
  });
  await context.step('markers', () => checkMarkers(context, process, transactionalId));
  await context.step('gap', () => checkOffsetGap(context, process, transactionalId));
}

async function checkMarkers(
  context: ScenarioContext,
  process: LabProcess,
  transactionalId: string,
): Promise<void> {
  const { topic } = process.settings;
  const lastOffsets = [0, 1].map(
    (partition) => listDataBatches(context, topic, partition).at(-1)?.lastOffset ?? -1,
  );
  await process.command({ kind: 'commit' });
  await waitForCompletion(context, transactionalId, 'CompleteCommit');
  for (const partition of [0, 1]) {
    const found = listMarkers(context, topic, partition);
    context.check({
      claim: 'C36',
      id: `next${partition}`,
      expected: `COMMIT@${(lastOffsets[partition] ?? 0) + 1}`,
      observed: formatMarkers(found),
      refs: found.map(({ batch }) => toBatchRef(topic, partition, batch)),
    });
  }
  const [marker] = listMarkers(context, topic, 0);
  const untouched = listMarkers(context, topic, 2);
  context.check({ claim: 'C36', id: 'untouched', expected: '[]', observed: formatMarkers(untouched) });
  context.setCorrectAnswer('two');
  context.check({
    claim: 'C36',
    id: 'bytes',
    expected: 'isControl=true, isTransactional=true, baseSequence=-1, count=1',
    observed: marker === undefined ? 'null' : describeMarkerBatch(marker),
    refs: marker === undefined ? [] : [toBatchRef(topic, 0, marker.batch)],
  });
  context.textParams['markerOffset'] = marker?.offset ?? -1;
}

function describeMarkerBatch({ batch }: StoredMarker): string {
  return `isControl=${batch.isControl}, isTransactional=${batch.isTransactional}, baseSequence=${batch.baseSequence}, count=${batch.recordCount}`;
}

/**
 * Commits a second transaction. Consumers see an offset gap at the first marker and an end offset beyond the last
 * record.
 */
async function checkOffsetGap(
  context: ScenarioContext,
  process: LabProcess,
  transactionalId: string,
): Promise<void> {
  const { topic } = process.settings;
  await runTransaction(process, createOrders(0, 'o-4'), 'commit');
  await waitForCompletion(context, transactionalId, 'CompleteCommit');
  const [first, second] = listMarkers(context, topic, 0);
  const before = (first?.offset ?? 0) - 1;
  const expected = `${before - 1} ${before} ${before + 2}`;
  for (const isolation of ['read_uncommitted', 'read_committed'] as const) {
    const { records, endOffsets, positions } = await consumeToEnd(context, topic, isolation);
    const partitionRecords = records.filter(({ partition }) => partition === 0);
    const id = isolation === 'read_committed' ? 'Committed' : 'Uncommitted';
    context.check({
      claim: 'C36',
      id: `delivered${id}`,
      expected,
      observed: formatOffsets(partitionRecords),
    });
    context.check({
      claim: 'C36',
      id: `end${id}`,
      expected: String((second?.offset ?? 0) + 1),
      observed: String(endOffsets[0]),
      ok: endOffsets[0] === (second?.offset ?? 0) + 1 && positions[0] === endOffsets[0],
    });
  }
  context.textParams['gap'] = first?.offset ?? -1;
}
