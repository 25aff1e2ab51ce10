import { KAFKA_4_TV2, type Scenario } from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import { listBatchRefs } from '../log-contents.ts';
import { formatRawResponse, RawProducer } from '../raw-producer.ts';
import { text } from './text.ts';

const BATCHES = 6;
const RECORDS = 2;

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
  question: ['acknowledged', 'refused', 'stored'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const { platform, bootstrap } = context.lab;
  const topic = context.createTopic('orders');
  const producer = new RawProducer({
    platform,
    bootstrap,
    clientId: context.lab.workspaces.registerClient(`${topic}-raw`),
  });
  const sendBatch = (index: number): Promise<{ readonly error: string; readonly baseOffset: number }> => {
    const first = index * RECORDS;
    return producer.produce(topic, first, [`s${first}`, `s${first + 1}`]);
  };
  try {
    await context.step('write', async () => {
      await producer.init();
      const responses: string[] = [];
      for (let index = 0; index < BATCHES; index++) responses.push(formatRawResponse(await sendBatch(index)));
      context.check({
        claim: 'C24',
        id: 'six',
        expected: 'NONE 0, NONE 2, NONE 4, NONE 6, NONE 8, NONE 10',
        observed: responses.join(', '),
        refs: listBatchRefs(context, topic),
      });
    });
    await context.step('fifth', async () => {
      const mark = context.mark();
      const response = await sendBatch(BATCHES - 5);
      const duplicates = context.events(mark).filter(({ type }) => type === 'log.duplicate');
      context.check({ claim: 'C24', id: 'fifth', expected: 'NONE 2', observed: formatRawResponse(response) });
      context.check({ claim: 'C24', id: 'recognised', expected: '1', observed: String(duplicates.length) });
    });
    await context.askQuestion();
    await context.step('sixth', async () => {
      const response = await sendBatch(BATCHES - 6);
      context.setCorrectAnswer('refused');
      context.check({
        claim: 'C24',
        id: 'sixth',
        expected: 'OUT_OF_ORDER_SEQUENCE_NUMBER -1',
        observed: formatRawResponse(response),
      });
      context.check({
        claim: 'C24',
        id: 'endOffset',
        expected: String(BATCHES * RECORDS),
        observed: String(context.log(topic, 0).logEndOffset),
      });
    });
  } finally {
    producer.close();
  }
}
