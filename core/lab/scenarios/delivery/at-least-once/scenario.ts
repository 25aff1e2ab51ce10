import { send } from '../../../runs/producer-actions.ts';
import { formatStoredKeys, listBatchRefs } from '../../log-contents.ts';
import { listProducedBatches } from '../../produce-frames.ts';
import { ORDER } from '../../producer-helpers.ts';
import { KAFKA_4_TV2, type Scenario } from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import { loseNextAck, loseNextRequest, SHORT_TIMEOUTS } from '../faults.ts';
import { text } from './text.ts';

/**
 * Claim C17: a producer retries when it receives no response. A lost ACK causes a duplicate; a lost request does not.
 */
export const atLeastOnce: Scenario = {
  id: 'at-least-once',
  chapter: 'delivery',
  claims: ['C17'],
  variants: [KAFKA_4_TV2],
  steps: ['start', 'lostAck', 'lostRequest'],
  question: ['one', 'two', 'none'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topics = {
    ack: await context.createTopic('ack-lost'),
    request: await context.createTopic('request-lost'),
  };
  const config = { ...SHORT_TIMEOUTS, 'enable.idempotence': 'false', acks: 'all', 'retry.backoff.ms': '20' };
  const [first, second] = await context.step('start', () =>
    Promise.all([
      context.startReadyProducer({ name: 'ack-lost', topic: topics.ack, config }),
      context.startReadyProducer({ name: 'request-lost', topic: topics.request, config }),
    ]),
  );
  await context.askQuestion();
  await context.step('lostAck', async () => {
    const mark = context.mark();
    loseNextAck(context, first.clientId);
    const acknowledged = await send(first, [ORDER]);
    const requests = listProducedBatches(context, mark, first.clientId);
    context.setCorrectAnswer('two');
    context.check('sentTwice', { expected: 2, observed: requests.length, requests });
    context.check('duplicate', {
      expected: 'order-1 order-1',
      observed: formatStoredKeys(context, topics.ack),
      refs: listBatchRefs(context, topics.ack),
    });
    context.check('ackedOffset', { expected: 1, observed: acknowledged.map(({ offset }) => offset) });
  });
  await context.step('lostRequest', async () => {
    const mark = context.mark();
    loseNextRequest(context, second.clientId);
    const acknowledged = await send(second, [ORDER]);
    const requests = listProducedBatches(context, mark, second.clientId);
    context.check('sentTwiceToo', { expected: 2, observed: requests.length, requests });
    context.check('once', {
      expected: 'order-1',
      observed: formatStoredKeys(context, topics.request),
      refs: listBatchRefs(context, topics.request),
    });
    context.check('onceOffset', { expected: 0, observed: acknowledged.map(({ offset }) => offset) });
  });
}
