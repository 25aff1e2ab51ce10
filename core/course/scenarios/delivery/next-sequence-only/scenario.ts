import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { formatStoredKeys, listBatchRefs } from '../../../steps/log-contents.ts';
import { startRawProducer } from '../raw-producer.ts';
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
  steps: ['next', 'gap', 'fill', 'unknown'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('orders');
  const producer = await context.step('next', async () => {
    const started = await startRawProducer(context, topic);
    const responses = [await started.produce(0, ['s0', 's1']), await started.produce(2, ['s2'])];
    context.check('inOrder', { expected: 'offset=0, offset=2', observed: responses.join(', ') });
    return started;
  });
  await context.step('gap', async () => {
    const mark = context.mark();
    const sequence = 4;
    const gap = await producer.produce(sequence, [`s${sequence}`]);
    const [frame] = context.frames(mark, { clientId: producer.clientId, api: 'Produce' });
    context.check('gap', { expected: 'OUT_OF_ORDER_SEQUENCE_NUMBER', observed: gap, responses: [frame] });
  });
  await context.step('fill', async () => {
    const next = await producer.produce(3, ['s3']);
    context.check('next', { expected: 'offset=3', observed: next });
    context.check('onDisk', {
      expected: 's0 s1 s2 s3',
      observed: formatStoredKeys(context, topic),
      refs: listBatchRefs(context, topic),
    });
  });
  await context.step('unknown', async () => {
    const other = await startRawProducer(context, topic, 'raw-new-pid');
    const first = await other.produce(7, ['t7']);
    context.check('unknown', { expected: 'offset=4', observed: first });
    const gap = await other.produce(9, ['t9']);
    context.check('unknownGap', { expected: 'OUT_OF_ORDER_SEQUENCE_NUMBER', observed: gap });
  });
}
