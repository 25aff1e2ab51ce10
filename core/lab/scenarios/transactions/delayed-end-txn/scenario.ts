import { awaitOutcome, runTransaction } from '../../../runs/producer-actions.ts';
import {
  consumeKeys,
  formatMarkers,
  listBatchRefs,
  listDataBatches,
  listMarkers,
} from '../../log-contents.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario, usesKip890 } from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import { checkResponse, completeOrders, createOrders, waitForCompletion } from '../transaction-helpers.ts';
import { text } from './text.ts';

/**
 * Claim C40: if consecutive transactions share an epoch, a delayed EndTxn of the first ends the second. KIP-890 gives each transaction
 * its own epoch.
 * @see KAFKA-17754
 */
export const delayedEndTxn: Scenario = {
  id: 'delayed-end-txn',
  chapter: 'transactions',
  claims: ['C40'],
  variants: [KAFKA_4_TV1, KAFKA_4_TV2],
  steps: ['first', 'second', 'arrive', 'abort'],
  lesson: { diagram: 'sequence', settings: {} },
  question: ['commits', 'rejected'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const isTv2 = usesKip890(context.variant);
  const topic = await context.createTopic('orders');
  const transactionalId = context.reserveTransactionalId('delayed');
  const config = { 'request.timeout.ms': '2000' };
  const process = await context.startReadyProducer({ name: 'producer', topic, transactionalId, config });
  const { exchange } = await context.step('first', async () => {
    const id = context.addFault({
      match: { api: 'EndTxn', clientId: process.clientId },
      action: { kind: 'hold' },
    });
    await completeOrders(context, process, ['o-1']);
    return context.waitForHeld(id);
  });
  await context.step('second', async () => {
    await runTransaction(process, createOrders(0, 'o-2'), 'open');
    const [firstEpoch = -1, secondEpoch = -1] = listDataBatches(context, topic, 0).map(
      (batch) => batch.producerEpoch,
    );
    Object.assign(context.textParams, {
      firstEpoch,
      secondEpoch,
      version: context.variant.transactionVersion,
    });
    context.check('epoch', {
      expected: firstEpoch + (isTv2 ? 1 : 0),
      observed: secondEpoch,
      transactionalId,
    });
  });
  context.askQuestion();
  await context.step('arrive', async () => {
    const mark = context.mark();
    context.faults.release(exchange.frame, 'released');
    const late = await context.eventually(
      () => context.frames(mark).find(({ frame }) => frame === exchange.frame),
      'The broker did not handle the delayed EndTxn request.',
    );
    const outcome = late.errorCode === 0 ? 'commits' : 'rejected';
    context.textParams['outcome'] = outcome;
    context.setCorrectAnswer(outcome);
    checkResponse(context, 'late', late, isTv2 ? 'PRODUCER_FENCED' : 'NONE');
    if (outcome === 'commits') await waitForCompletion(context, process);
  });
  await context.step('abort', async () => {
    const error = await awaitOutcome(process.command({ kind: 'abort' }));
    context.check('abort', { expected: isTv2 ? 'NONE' : 'INVALID_TXN_STATE', observed: error, process });
    if (error === 'NONE') await waitForCompletion(context, process, 'CompleteAbort');
    context.check('markers', {
      expected: isTv2 ? 'COMMIT@1 ABORT@3' : 'COMMIT@1 COMMIT@3',
      observed: formatMarkers(listMarkers(context, topic, 0)),
      refs: listBatchRefs(context, topic),
    });
    context.check('consumed', {
      expected: isTv2 ? 'o-1' : 'o-1 o-2',
      observed: await consumeKeys(context, topic, 'read_committed'),
    });
  });
  if (isTv2) context.setConclusion('C40', { kind: 'doesNotHold' });
}
