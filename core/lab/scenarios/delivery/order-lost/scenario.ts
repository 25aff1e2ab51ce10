import { listBatchRefs } from '../../log-contents.ts';
import { KAFKA_4_TV2, type Scenario } from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import { formatBatchOrder, sendThreeBatches, startWarmProducer } from '../three-batches.ts';
import { text } from './text.ts';

/**
 * Claim C23: without idempotence, a retried batch is appended after later batches, unless only one request may be in
 * flight.
 */
export const orderLost: Scenario = {
  id: 'order-lost',
  chapter: 'delivery',
  claims: ['C23'],
  variants: [KAFKA_4_TV2],
  steps: ['start', 'five', 'one'],
  question: ['inOrder', 'swapped', 'lost'],
  text,
  run,
};

const CONFIG = { 'enable.idempotence': 'false' };

async function run(context: ScenarioContext): Promise<void> {
  const topics = {
    five: await context.createTopic('in-flight-5', { partitions: 2 }),
    one: await context.createTopic('in-flight-1', { partitions: 2 }),
  };
  const [fiveInFlight, oneInFlight] = await context.step('start', () =>
    Promise.all([
      startWarmProducer(context, { name: 'in-flight-5', topic: topics.five, config: CONFIG }),
      startWarmProducer(context, {
        name: 'in-flight-1',
        topic: topics.one,
        config: { ...CONFIG, 'max.in.flight.requests.per.connection': '1' },
      }),
    ]),
  );
  await context.askQuestion();
  await context.step('five', async () => {
    const requests = await sendThreeBatches(context, fiveInFlight);
    context.setCorrectAnswer('swapped');
    context.check('answers', {
      expected: 'NONE, NOT_ENOUGH_REPLICAS, NONE, NONE',
      observed: requests.map(({ error }) => error ?? 'null').join(', '),
      responses: requests,
    });
    context.check('order', {
      expected: 'B0 B2 B1',
      observed: formatBatchOrder(context, topics.five),
      refs: listBatchRefs(context, topics.five),
    });
  });
  await context.step('one', async () => {
    await sendThreeBatches(context, oneInFlight);
    context.check('orderOfOne', {
      expected: 'B0 B1 B2',
      observed: formatBatchOrder(context, topics.one),
      refs: listBatchRefs(context, topics.one),
    });
  });
}
