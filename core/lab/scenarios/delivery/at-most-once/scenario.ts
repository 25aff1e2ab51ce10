import type { LabProcess } from '../../../producers/lab-process.ts';
import { awaitOutcome, send } from '../../../runs/producer-actions.ts';
import { formatStoredKeys, listBatchRefs } from '../../log-contents.ts';
import { listProducedBatches } from '../../produce-frames.ts';
import { KAFKA_4_TV2, type Scenario } from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import { loseNextRequest, SHORT_TIMEOUTS } from '../faults.ts';
import { text } from './text.ts';

/** Claim C18: without retries, the records of a lost request are lost. */
export const atMostOnce: Scenario = {
  id: 'at-most-once',
  chapter: 'delivery',
  claims: ['C18'],
  variants: [KAFKA_4_TV2],
  steps: ['start', 'noRetries', 'noAcks'],
  question: ['abc', 'ac', 'acb'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topics = {
    retries: await context.createTopic('retries-0'),
    acks: await context.createTopic('acks-0'),
  };
  const [noRetries, noAcks] = await context.step('start', () =>
    Promise.all([
      context.startReadyProducer({
        name: 'retries-0',
        topic: topics.retries,
        config: { ...SHORT_TIMEOUTS, retries: '0', acks: '1', 'enable.idempotence': 'false' },
      }),
      context.startReadyProducer({
        name: 'acks-0',
        topic: topics.acks,
        config: { ...SHORT_TIMEOUTS, acks: '0', 'enable.idempotence': 'false' },
      }),
    ]),
  );
  await context.askQuestion();
  await context.step('noRetries', async () => {
    const mark = context.mark();
    await sendKey(noRetries, 'A');
    loseNextRequest(context, noRetries.clientId);
    const outcome = await awaitOutcome(sendKey(noRetries, 'B'));
    await sendKey(noRetries, 'C');
    context.setCorrectAnswer('ac');
    context.check('toldOfLoss', { expected: 'NETWORK_EXCEPTION', observed: outcome });
    checkLoss(context, mark, noRetries, '');
  });
  await context.step('noAcks', async () => {
    const mark = context.mark();
    await sendKey(noAcks, 'A');
    await context.eventually(
      () => formatStoredKeys(context, topics.acks) === 'A',
      'The record A of the producer with acks=0 did not arrive.',
    );
    const connections = await countConnections(noAcks);
    loseNextRequest(context, noAcks.clientId);
    const outcome = await awaitOutcome(sendKey(noAcks, 'B'));
    // Until the producer detects the disconnect, it would write C to the closed connection and lose that too.
    await context.eventually(
      async () => (await countConnections(noAcks)) < connections,
      'The producer did not detect the disconnect.',
    );
    await sendKey(noAcks, 'C');
    await context.eventually(
      () => formatStoredKeys(context, topics.acks).includes('C'),
      'The record C did not arrive.',
    );
    context.check('toldNothing', { expected: 'NONE', observed: outcome });
    checkLoss(context, mark, noAcks, 'NoAcks');
  });
}

function sendKey(process: LabProcess, key: string): Promise<unknown> {
  return send(process, [{ partition: 0, key, value: key }]);
}

async function countConnections(process: LabProcess): Promise<number> {
  return (await process.request({ kind: 'connectionCount' })) as number;
}

function checkLoss(context: ScenarioContext, mark: number, process: LabProcess, suffix: string): void {
  const { topic } = process.settings;
  const requests = listProducedBatches(context, mark, process.clientId);
  context.check(`requests${suffix}`, { expected: 3, observed: requests.length, requests });
  context.check(`log${suffix}`, {
    expected: 'A C',
    observed: formatStoredKeys(context, topic),
    refs: listBatchRefs(context, topic),
  });
}
