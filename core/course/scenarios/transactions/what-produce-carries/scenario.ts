import { requireNonNull } from '#core/base/assert.ts';
import { runTransaction } from '#core/lab/runs/producer-actions.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { ScenarioFailure } from '#core/lab/runs/scenarios/scenario-run.ts';
import { listDataBatches, toBatchRefs } from '../../../steps/log-contents.ts';
import { listProducedBatches, type ProducedBatch } from '../../../steps/produce-frames.ts';
import { createOrders, formatProducer, listStateRecords } from '../../../steps/transaction-helpers.ts';
import { text } from './text.ts';

/** Claim C41: a Produce request contains the transactional ID (since 0.11, Produce v3), but its batches do not. */
export const whatProduceCarries: Scenario = {
  id: 'what-produce-carries',
  chapter: 'transactions',
  claims: ['C41'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1],
  steps: ['produce', 'frame', 'batch'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('orders');
  const transactionalId = context.addPrefix('shop');
  const sent = await context.step('produce', () => produce(context, topic, transactionalId));
  await context.step('frame', () => checkRequest(context, sent, transactionalId));
  await context.step('batch', () => checkStoredBatch(context, sent, { topic, transactionalId }));
}

async function produce(
  context: ScenarioContext,
  topic: string,
  transactionalId: string,
): Promise<ProducedBatch> {
  const process = await context.startReadyProducer({ name: 'producer', topic, transactionalId });
  const mark = context.mark();
  await runTransaction(process, createOrders(0, 'o-1', 'o-2'), 'commit');
  const sent = requireNonNull(listProducedBatches(context, mark, process.clientId)[0], 'a Produce request');
  const isTv2 = context.variant.transactionVersion === 2;
  context.check('version', {
    expected: isTv2 ? '≥ 12' : '< 12',
    observed: sent.version,
    ok: sent.version >= 12 === isTv2,
    requests: [sent],
  });
  return sent;
}

function checkRequest(context: ScenarioContext, sent: ProducedBatch, transactionalId: string): void {
  const idPosition = sent.requestBytes.indexOf(transactionalId);
  const batchPosition = sent.requestBytes.indexOf(sent.batch.batchBytes);
  context.check('field', {
    expected: transactionalId,
    observed: sent.transactionalId,
    supportsClaim: !sent.transactionalId,
    requests: [sent],
  });
  // The transactional ID field precedes the batches.
  context.check('place', {
    expected: `1–${batchPosition - 1}`,
    observed: idPosition,
    ok: idPosition > 0 && idPosition < batchPosition,
    requests: [sent],
  });
}

/** Checks that the stored batch has the producer ID, epoch and sequence number, but not the transactional ID. */
function checkStoredBatch(
  context: ScenarioContext,
  { batch }: ProducedBatch,
  { topic, transactionalId }: { readonly topic: string; readonly transactionalId: string },
): void {
  // The producer ID and epoch that the coordinator stored on InitProducerId must match both the request and the log.
  const assigned = listStateRecords(context, transactionalId)[0]?.value;
  const [stored] = listDataBatches(context, topic, 0);
  if (stored === undefined) throw new ScenarioFailure('The broker did not store the batch.');
  const refs = toBatchRefs(topic, [stored]);
  context.check('idInBatch', {
    expected: [],
    observed: stored.batchBytes.includes(transactionalId) ? transactionalId : [],
    refs,
  });
  context.check('sent', {
    expected: `${formatProducer(assigned)}, sequence=0`,
    observed: `${formatProducer(batch)}, sequence=${batch.baseSequence}`,
  });
  context.check('numbers', {
    expected: `${formatProducer(assigned)}, sequence=0`,
    observed: `${formatProducer(stored)}, sequence=${stored.baseSequence}`,
    refs,
  });
}
