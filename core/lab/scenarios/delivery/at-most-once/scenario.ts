import type { LabProcess } from '../../../producers/lab-process.ts';
import { KAFKA_4_TV2, type Scenario } from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import { catchFailure } from '../catch-failure.ts';
import { loseNextRequest, SHORT_TIMEOUTS } from '../faults.ts';
import { formatStoredKeys, listBatchRefs } from '../log-contents.ts';
import { listProducedBatches } from '../produce-frames.ts';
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
  const topics = { retries: context.createTopic('retries-0'), acks: context.createTopic('acks-0') };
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
    await send(noRetries, 'A');
    loseNextRequest(context, noRetries.clientId);
    const failure = await catchFailure(send(noRetries, 'B'));
    await send(noRetries, 'C');
    context.setCorrectAnswer('ac');
    context.check({
      claim: 'C18',
      id: 'toldOfLoss',
      expected: 'NETWORK_EXCEPTION',
      observed: failure?.code ?? 'NONE',
    });
    checkLoss(context, mark, { process: noRetries, topic: topics.retries, suffix: '' });
  });
  await context.step('noAcks', async () => {
    const mark = context.mark();
    await send(noAcks, 'A');
    await context.eventually(
      () => formatStoredKeys(context, topics.acks) === 'A',
      'The record A of the producer with acks=0 did not arrive.',
    );
    const connections = await countConnections(noAcks);
    loseNextRequest(context, noAcks.clientId);
    const failure = await catchFailure(send(noAcks, 'B'));
    // Until the producer detects the disconnect, it would write C to the closed connection and lose that too.
    await context.eventually(
      async () => (await countConnections(noAcks)) < connections,
      'The producer did not detect the disconnect.',
    );
    await send(noAcks, 'C');
    await context.eventually(
      () => formatStoredKeys(context, topics.acks).includes('C'),
      'The record C did not arrive.',
    );
    context.check({ claim: 'C18', id: 'toldNothing', expected: 'NONE', observed: failure?.code ?? 'NONE' });
    checkLoss(context, mark, { process: noAcks, topic: topics.acks, suffix: 'NoAcks' });
  });
}

function send(process: LabProcess, key: string): Promise<unknown> {
  return process.command({ kind: 'send', count: 1, records: [{ partition: 0, key, value: key }] });
}

async function countConnections(process: LabProcess): Promise<number> {
  const metrics = (await process.request({ kind: 'metrics' })) as { readonly 'connection-count': number };
  return metrics['connection-count'];
}

function checkLoss(
  context: ScenarioContext,
  mark: number,
  run: { readonly process: LabProcess; readonly topic: string; readonly suffix: '' | 'NoAcks' },
): void {
  const requests = listProducedBatches(context, mark, run.process.clientId);
  context.check({
    claim: 'C18',
    id: `requests${run.suffix}`,
    expected: '3',
    observed: String(requests.length),
    refs: requests.map(({ frame }) => ({ kind: 'frame', frame, side: 'request' })),
  });
  context.check({
    claim: 'C18',
    id: `log${run.suffix}`,
    expected: 'A C',
    observed: formatStoredKeys(context, run.topic),
    refs: listBatchRefs(context, run.topic),
  });
}
