import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { listBatchRefs } from '../../../steps/log-contents.ts';
import {
  formatBatchOrder,
  listBatchNames,
  sendThreeBatches,
  THREE_BATCHES_CONFIG,
} from '../../../steps/three-batches.ts';
import { text } from './text.ts';

/** Claim C22: an idempotent producer preserves ordering with several requests in flight. */
export const orderKept: Scenario = {
  id: 'order-kept',
  chapter: 'delivery',
  claims: ['C22'],
  variants: [KAFKA_4_TV2],
  steps: ['start', 'first', 'send', 'disk'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('orders');
  const process = await context.step('start', () =>
    context.startReadyProducer({
      name: 'producer',
      topic,
      config: {
        ...THREE_BATCHES_CONFIG,
        'enable.idempotence': 'true',
        'max.in.flight.requests.per.connection': '5',
      },
    }),
  );
  const requests = await context.step('first', () => sendThreeBatches(context, process));
  await context.step('send', () => {
    context.check('sequences', {
      expected: '0 11 21 11 21',
      observed: requests.map(({ batch }) => batch.baseSequence),
      requests,
    });
    const names = requests.map(({ batch }) => listBatchNames(batch)[0]);
    const acknowledged = requests.findIndex(({ error }, i) => names[i] === 'B1' && error === 'NONE');
    const ahead = names.slice(0, acknowledged).filter((name) => name === 'B2');
    context.check('ahead', { expected: 'B2', observed: ahead, supportsMisconception: ahead.length === 0 });
    context.check('answers', {
      expected: 'NONE, NOT_ENOUGH_REPLICAS, OUT_OF_ORDER_SEQUENCE_NUMBER, NONE, NONE',
      observed: requests.map(({ error }) => error ?? 'null').join(', '),
      responses: requests,
    });
  });
  await context.step('disk', () => {
    const order = formatBatchOrder(context, topic);
    context.check('order', {
      expected: 'B0 B1 B2',
      observed: order,
      refs: listBatchRefs(context, topic),
    });
    context.check('offsets', {
      expected: '0 11 21',
      observed: context.batches(topic, 0).map(({ baseOffset }) => baseOffset),
    });
  });
}
