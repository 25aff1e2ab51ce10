import { listBatchRefs } from '../../log-contents.ts';
import { KAFKA_4_TV2, type Scenario } from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import { formatBatchOrder, sendThreeBatches, startWarmProducer } from '../three-batches.ts';
import { text } from './text.ts';

/** Claim C22: an idempotent producer preserves ordering with several requests in flight. */
export const orderKept: Scenario = {
  id: 'order-kept',
  chapter: 'delivery',
  claims: ['C22'],
  variants: [KAFKA_4_TV2],
  steps: ['start', 'send', 'disk'],
  question: ['stored', 'refused', 'held'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('orders', { partitions: 2 });
  const process = await context.step('start', () =>
    startWarmProducer(context, { name: 'idempotent', topic }),
  );
  await context.askQuestion();
  await context.step('send', async () => {
    const requests = await sendThreeBatches(context, process);
    context.setCorrectAnswer('refused');
    context.check('sequences', {
      expected: '0 11 21 11 21',
      observed: requests.map(({ batch }) => batch.baseSequence),
      requests,
    });
    context.check('answers', {
      expected: 'NONE, NOT_ENOUGH_REPLICAS, OUT_OF_ORDER_SEQUENCE_NUMBER, NONE, NONE',
      observed: requests.map(({ error }) => error ?? 'null').join(', '),
      responses: requests,
    });
  });
  await context.step('disk', () => {
    context.check('order', {
      expected: 'B0 B1 B2',
      observed: formatBatchOrder(context, topic),
      refs: listBatchRefs(context, topic),
    });
    context.check('offsets', {
      expected: '0 11 21',
      observed: context.batches(topic, 0).map(({ baseOffset }) => baseOffset),
    });
  });
}
