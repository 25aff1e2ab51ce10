import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { countConnections, sendRecord, startOnNewTopic } from '../../../steps/delivery-helpers.ts';
import { loseNextRequest } from '../../../steps/faults.ts';
import { formatStoredKeys, listBatchRefs } from '../../../steps/log-contents.ts';
import { listProducedBatches } from '../../../steps/produce-frames.ts';
import { text } from './text.ts';

/** Claim C18: without retries, the records of a lost request are lost. */
export const atMostOnce: Scenario = {
  id: 'at-most-once',
  chapter: 'delivery',
  claims: ['C18'],
  variants: [KAFKA_4_TV2],
  steps: ['start', 'first', 'noRetries', 'noAcks', 'last'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const config = { 'enable.idempotence': 'false' };
  const { noRetries, noAcks } = await context.step('start', async () => ({
    noRetries: await startOnNewTopic(context, 'ack', {
      ...config,
      acks: '1',
      retries: '0',
    }),
    noAcks: await startOnNewTopic(context, 'no-ack', {
      ...config,
      // Retries stay enabled, to show that acks=0 alone loses the record.
      acks: '0',
      retries: '2147483647',
    }),
  }));
  const mark = context.mark();
  const sendFromBoth = (key: string) =>
    Promise.all([noRetries, noAcks].map((process) => sendKey(context, process, key)));
  await context.step('first', () => sendFromBoth('m1'));
  await context.step('noRetries', async () => {
    loseNextRequest(context, noRetries.clientId);
    context.check('toldOfLoss', {
      expected: 'NetworkException',
      observed: await sendKey(context, noRetries, 'm2'),
    });
  });
  await context.step('noAcks', async () => {
    const connections = await countConnections(noAcks);
    loseNextRequest(context, noAcks.clientId);
    context.check('toldNothing', { expected: 'NONE', observed: await sendKey(context, noAcks, 'm2') });
    // Until the producer detects the disconnect, it would write m3 to the closed connection and lose that too.
    await context.eventually(
      async () => (await countConnections(noAcks)) < connections,
      'The producer did not detect the disconnect.',
    );
  });
  await context.step('last', async () => {
    await sendFromBoth('m3');
    checkLoss(context, mark, noRetries, '');
    checkLoss(context, mark, noAcks, 'NoAcks');
  });
}

/** Returns the name of the error from send(), or `NONE`. */
async function sendKey(context: ScenarioContext, process: LabProcess, key: string): Promise<string> {
  return (await sendRecord(context, process, { partition: 0, key, value: key })).outcome;
}

/** Checks that m2 was sent once and is not in the log. */
function checkLoss(context: ScenarioContext, mark: number, process: LabProcess, checkIdSuffix: string): void {
  const { topic } = process.settings;
  const keys = formatStoredKeys(context, topic);
  const requests = listProducedBatches(context, mark, process.clientId);
  context.check(`requests${checkIdSuffix}`, { expected: 3, observed: requests.length, requests });
  context.check(`log${checkIdSuffix}`, {
    expected: 'm1 m3',
    observed: keys,
    refs: listBatchRefs(context, topic),
  });
}
