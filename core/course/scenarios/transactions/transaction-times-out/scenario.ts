import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { awaitOutcome, runTransaction } from '#core/lab/runs/producer-actions.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import {
  consumeKeys,
  formatMarkers,
  listDataBatches,
  listMarkers,
  toBatchRefs,
} from '../../../steps/log-contents.ts';
import {
  checkResponse,
  createOrders,
  findLastFrame,
  formatStates,
  listStateRecords,
  waitForCompletion,
} from '../../../steps/transaction-helpers.ts';
import { text } from './text.ts';

const TIMEOUT_MS = 2_000;

/** Claim C34: the coordinator aborts a transaction that exceeds its timeout. */
export const transactionTimesOut: Scenario = {
  id: 'transaction-times-out',
  chapter: 'transactions',
  claims: ['C34'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1],
  steps: ['open', 'wait', 'afterwards'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('orders');
  const transactionalId = context.addPrefix('times-out');
  const process = await context.step('open', async () => {
    const started = await context.startReadyProducer({
      name: 'producer',
      topic,
      transactionalId,
      transactionTimeoutMs: TIMEOUT_MS,
    });
    await runTransaction(started, createOrders(0, 'o-1', 'o-2'), 'open');
    return started;
  });
  await context.step('wait', () => waitForTimeout(context, process, transactionalId));
  await context.step('afterwards', () => continueAfterTimeout(context, process));
}

/** Waits for the coordinator's periodic timeout check, because forcing the abort would prove nothing. */
async function waitForTimeout(
  context: ScenarioContext,
  process: LabProcess,
  transactionalId: string,
): Promise<void> {
  const { topic } = process.settings;
  const data = listDataBatches(context, topic, 0).at(-1);
  const marker = await context.eventually(
    () => listMarkers(context, topic, 0)[0],
    'The coordinator did not end the transaction.',
  );
  const last = data?.lastOffset ?? -1;
  context.check('marker', {
    expected: `ABORT@${last + 1}`,
    observed: formatMarkers(listMarkers(context, topic, 0)),
    refs: toBatchRefs(topic, [marker.batch]),
  });
  context.check('epoch', {
    expected: (data?.producerEpoch ?? -2) + 1,
    observed: marker.batch.producerEpoch,
    refs: toBatchRefs(topic, [marker.batch]),
  });
  await waitForCompletion(context, process, 'CompleteAbort');
  context.check('states', {
    expected: 'Empty Ongoing PrepareAbort CompleteAbort',
    observed: formatStates(listStateRecords(context, transactionalId)),
    transactionalId,
  });
  const keys = await consumeKeys(context, topic, 'read_committed');
  context.check('delivered', { expected: '[]', observed: keys });
}

/**
 * Aborts after the timeout. Before KIP-890 the producer is fenced; with KIP-890 it receives the new epoch and can
 * continue.
 */
async function continueAfterTimeout(context: ScenarioContext, process: LabProcess): Promise<void> {
  const mark = context.mark();
  const isTv2 = context.variant.transactionVersion === 2;
  const abortResult = await awaitOutcome(process.command({ kind: 'abort' }));
  const frame = findLastFrame(context, mark, { process, api: 'EndTxn' });
  checkResponse(context, 'endTxn', frame, isTv2 ? 'NONE' : 'PRODUCER_FENCED');
  const next =
    abortResult === 'NONE'
      ? await awaitOutcome(runTransaction(process, createOrders(0, 'o-3'), 'commit'))
      : abortResult;
  if (next === 'NONE') await waitForCompletion(context, process);
  context.check('next', {
    expected: isTv2 ? 'NONE' : 'PRODUCER_FENCED',
    observed: next,
    ok: isTv2 ? next === 'NONE' : next === 'PRODUCER_FENCED' && process.state === 'fenced',
    process,
  });
}
