import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { listBatchRefs } from '../../log-contents.ts';
import { endStepAtRequest } from '../../step-positions.ts';
import { startComparedProducer } from '../delivery-helpers.ts';
import { formatBatchOrder, sendThreeBatches, THREE_BATCHES_CONFIG } from '../three-batches.ts';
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
  lesson: { diagram: 'sequence', settings: { 'enable.idempotence': 'false' } },
  question: ['inOrder', 'swapped', 'lost'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const start = (panel: string, inFlight: string) =>
    startComparedProducer(context, panel, {
      topicName: panel,
      settings: { 'max.in.flight.requests.per.connection': inFlight },
      config: THREE_BATCHES_CONFIG,
    });
  const { fiveInFlight, oneInFlight } = await context.step('start', async () => ({
    fiveInFlight: await start('five', '5'),
    oneInFlight: await start('one', '1'),
  }));
  const [requests, oneInFlightRequests] = await context.step('fail', () =>
    Promise.all([sendThreeBatches(context, fiveInFlight), sendThreeBatches(context, oneInFlight)]),
  );
  endStepAtRequest(context, 'fail', requests[1], 'five');
  for (const step of ['fail', 'five']) endStepAtRequest(context, step, oneInFlightRequests[1], 'one');
  const fiveInFlightOrder = formatBatchOrder(context, fiveInFlight.settings.topic);
  const oneInFlightOrder = formatBatchOrder(context, oneInFlight.settings.topic);
  Object.assign(context.textParams, { fiveInFlightOrder, oneInFlightOrder });
  context.askQuestion();
  await context.step('five', () => {
    context.setCorrectAnswer('swapped');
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
