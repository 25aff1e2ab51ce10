import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { listBatchRefs } from '../../../steps/log-contents.ts';
import { type RawProducer, startRawProducer } from '../raw-producer.ts';
import { text } from './text.ts';

const RECORDS_PER_BATCH = 2;

/**
 * Claim C24: a partition retains metadata for the last five batches per producer ID. A retry of an older batch is
 * rejected as out of order.
 */
export const fiveBatches: Scenario = {
  id: 'five-batches',
  chapter: 'delivery',
  claims: ['C24'],
  variants: [KAFKA_4_TV2],
  steps: ['write', 'fifth', 'sixth'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const batches = 6;
  const topic = await context.createTopic('orders');
  const producer = await context.step('write', async () => {
    const started = await startRawProducer(context, topic);
    const responses: string[] = [];
    for (let index = 0; index < batches; index++) responses.push(await sendBatch(started, index));
    context.check('six', {
      expected: 'offset=0, offset=2, offset=4, offset=6, offset=8, offset=10',
      observed: responses.join(', '),
      refs: listBatchRefs(context, topic),
    });
    return started;
  });
  await context.step('fifth', async () => {
    const mark = context.mark();
    const response = await sendBatch(producer, 1);
    const duplicates = context.events(mark).filter(({ type }) => type === 'log.duplicate');
    context.check('fifth', { expected: 'offset=2', observed: response });
    context.check('recognised', { expected: 1, observed: duplicates.length });
  });
  await context.step('sixth', async () => {
    const response = await sendBatch(producer, 0);
    context.check('sixth', { expected: 'OUT_OF_ORDER_SEQUENCE_NUMBER', observed: response });
    context.check('endOffset', { expected: batches * RECORDS_PER_BATCH, observed: context.endOffset(topic) });
  });
}

function sendBatch(producer: RawProducer, index: number): Promise<string> {
  return producer.produce(index * RECORDS_PER_BATCH, [`${index + 1}a`, `${index + 1}b`]);
}
