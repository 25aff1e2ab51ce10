import { KAFKA_4_TV2, type Scenario } from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import { listBatchRefs } from '../log-contents.ts';
import {
  formatBaseOffsets,
  formatBatchOrder,
  sendThreeBatches,
  startWarmProducer,
} from '../three-batches.ts';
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
  const topic = context.createTopic('orders', { partitions: 2 });
  const process = await context.step('start', () =>
    startWarmProducer(context, { name: 'idempotent', topic, config: {} }),
  );
  await context.askQuestion();
  await context.step('send', async () => {
    const { requests } = await sendThreeBatches(context, process);
    context.setCorrectAnswer('refused');
    context.check({
      claim: 'C22',
      id: 'sequences',
      expected: '0 11 21 11 21',
      observed: requests.map(({ baseSequence }) => baseSequence).join(' '),
      refs: requests.map(({ frame }) => ({ kind: 'frame', frame, side: 'request' })),
    });
    context.check({
      claim: 'C22',
      id: 'answers',
      expected: 'NONE, NOT_ENOUGH_REPLICAS, OUT_OF_ORDER_SEQUENCE_NUMBER, NONE, NONE',
      observed: requests.map(({ error }) => error ?? 'null').join(', '),
      refs: requests.map(({ frame }) => ({ kind: 'frame', frame, side: 'response' })),
    });
  });
  await context.step('disk', () => {
    context.check({
      claim: 'C22',
      id: 'order',
      expected: 'B0 B1 B2',
      observed: formatBatchOrder(context, topic),
      refs: listBatchRefs(context, topic),
    });
    context.check({
      claim: 'C22',
      id: 'offsets',
      expected: '0 11 21',
      observed: formatBaseOffsets(context, topic),
    });
  });
}
