import { KAFKA_4_TV2, type Scenario } from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import { formatStoredKeys, listBatchRefs } from '../log-contents.ts';
import { formatRawResponse, RawProducer } from '../raw-producer.ts';
import { text } from './text.ts';

/**
 * Claim C21: the broker accepts only the next sequence number. Uses raw requests, because no client skips one on
 * purpose.
 */
export const nextSequenceOnly: Scenario = {
  id: 'next-sequence-only',
  chapter: 'delivery',
  claims: ['C21'],
  variants: [KAFKA_4_TV2],
  steps: ['next', 'gap', 'unknown'],
  question: ['stored', 'refused', 'held'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const { platform, bootstrap } = context.lab;
  const topic = context.createTopic('orders');
  const clientId = context.lab.workspaces.registerClient(`${topic}-raw`);
  const producer = new RawProducer({ platform, bootstrap, clientId });
  const other = new RawProducer({
    platform,
    bootstrap,
    clientId: context.lab.workspaces.registerClient(`${topic}-unknown`),
  });
  try {
    await context.step('next', async () => {
      await producer.init();
      context.textParams['producerId'] = producer.producerId;
      const responses = [
        await producer.produce(topic, 0, ['s0', 's1']),
        await producer.produce(topic, 2, ['s2']),
      ];
      context.check({
        claim: 'C21',
        id: 'inOrder',
        expected: 'NONE 0, NONE 2',
        observed: responses.map(formatRawResponse).join(', '),
      });
    });
    await context.askQuestion();
    await context.step('gap', async () => {
      const mark = context.mark();
      const gap = await producer.produce(topic, 4, ['s4']);
      const [frame] = context.frames(mark, { clientId, api: 'Produce' });
      context.setCorrectAnswer('refused');
      context.check({
        claim: 'C21',
        id: 'gap',
        expected: 'OUT_OF_ORDER_SEQUENCE_NUMBER -1',
        observed: formatRawResponse(gap),
        refs: frame === undefined ? [] : [{ kind: 'frame', frame: frame.frame, side: 'response' }],
      });
      const next = await producer.produce(topic, 3, ['s3']);
      context.check({ claim: 'C21', id: 'next', expected: 'NONE 3', observed: formatRawResponse(next) });
      context.check({
        claim: 'C21',
        id: 'onDisk',
        expected: 's0 s1 s2 s3',
        observed: formatStoredKeys(context, topic),
        refs: listBatchRefs(context, topic),
      });
    });
    await context.step('unknown', async () => {
      await other.init();
      const first = await other.produce(topic, 7, ['t7']);
      context.check({ claim: 'C21', id: 'unknown', expected: 'NONE 4', observed: formatRawResponse(first) });
      const gap = await other.produce(topic, 9, ['t9']);
      context.check({
        claim: 'C21',
        id: 'unknownGap',
        expected: 'OUT_OF_ORDER_SEQUENCE_NUMBER -1',
        observed: formatRawResponse(gap),
      });
    });
  } finally {
    producer.close();
    other.close();
  }
}
