import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { type SentRecord, sendRecord, startOnNewTopic } from '../../../steps/delivery-helpers.ts';
import { loseNextAck, loseNextRequest } from '../../../steps/faults.ts';
import { formatStoredKeys, listBatchRefs } from '../../../steps/log-contents.ts';
import { ORDER_RECORD } from '../../../steps/producer-helpers.ts';
import { text } from './text.ts';

const CONFIG = { 'enable.idempotence': 'false', acks: 'all' };

/**
 * Claim C17: a producer retries when it receives no response. A lost ACK causes a duplicate; a lost request does not.
 */
export const atLeastOnce: Scenario = {
  id: 'at-least-once',
  chapter: 'delivery',
  claims: ['C17'],
  variants: [KAFKA_4_TV2],
  steps: ['start', 'lostAck', 'lostRequest', 'retry'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const { lostAckProducer, lostRequestProducer } = await context.step('start', async () => ({
    lostAckProducer: await startOnNewTopic(context, 'ack', CONFIG),
    lostRequestProducer: await startOnNewTopic(context, 'request', CONFIG),
  }));
  const lostAck = await context.step('lostAck', () => {
    loseNextAck(context, lostAckProducer.clientId);
    return sendRecord(context, lostAckProducer, ORDER_RECORD);
  });
  const lostRequest = await context.step('lostRequest', () => {
    loseNextRequest(context, lostRequestProducer.clientId);
    return sendRecord(context, lostRequestProducer, ORDER_RECORD);
  });
  await context.step('retry', () => {
    checkStoredTwice(context, lostAckProducer.settings.topic, lostAck);
    checkStoredOnce(context, lostRequestProducer.settings.topic, lostRequest);
  });
}

function checkStoredTwice(context: ScenarioContext, topic: string, { requests, offset }: SentRecord): void {
  context.check('sentTwice', { expected: 2, observed: requests.length, requests });
  context.check('duplicate', {
    expected: 'order-1 order-1',
    observed: formatStoredKeys(context, topic),
    refs: listBatchRefs(context, topic),
  });
  context.check('ackedOffset', { expected: 1, observed: offset });
}

function checkStoredOnce(context: ScenarioContext, topic: string, { requests, offset }: SentRecord): void {
  context.check('sentTwiceToo', { expected: 2, observed: requests.length, requests });
  context.check('once', {
    expected: 'order-1',
    observed: formatStoredKeys(context, topic),
    refs: listBatchRefs(context, topic),
  });
  context.check('onceOffset', { expected: 0, observed: offset });
}
