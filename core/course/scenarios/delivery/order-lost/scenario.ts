import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { startOnNewTopic } from '../../../steps/delivery-helpers.ts';
import { listBatchRefs } from '../../../steps/log-contents.ts';
import { formatBatchOrder, sendThreeBatches, THREE_BATCHES_CONFIG } from '../../../steps/three-batches.ts';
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
  steps: ['start', 'fail', 'five', 'one'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const start = (topic: string, inFlight: string) =>
    startOnNewTopic(context, topic, {
      ...THREE_BATCHES_CONFIG,
      'enable.idempotence': 'false',
      'max.in.flight.requests.per.connection': inFlight,
    });
  const { fiveInFlight, oneInFlight } = await context.step('start', async () => ({
    fiveInFlight: await start('five', '5'),
    oneInFlight: await start('one', '1'),
  }));
  const [requests] = await context.step('fail', () =>
    Promise.all([sendThreeBatches(context, fiveInFlight), sendThreeBatches(context, oneInFlight)]),
  );
  const fiveInFlightOrder = formatBatchOrder(context, fiveInFlight.settings.topic);
  const oneInFlightOrder = formatBatchOrder(context, oneInFlight.settings.topic);
  await context.step('five', () => {
    context.check('answers', {
      expected: 'NONE, NOT_ENOUGH_REPLICAS, NONE, NONE',
      observed: requests.map(({ error }) => error ?? 'null').join(', '),
      responses: requests,
    });
    context.check('order', {
      expected: 'B0 B2 B1',
      observed: fiveInFlightOrder,
      refs: listBatchRefs(context, fiveInFlight.settings.topic),
    });
  });
  await context.step('one', () => {
    context.check('orderOfOne', {
      expected: 'B0 B1 B2',
      observed: oneInFlightOrder,
      refs: listBatchRefs(context, oneInFlight.settings.topic),
    });
  });
}
