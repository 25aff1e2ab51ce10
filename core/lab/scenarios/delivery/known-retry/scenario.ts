import type { ProducerState } from '#core/client/admin/kafka-admin.ts';
import type { LabProcess } from '../../../producers/lab-process.ts';
import { send } from '../../../runs/producer-actions.ts';
import { formatStoredKeys, listBatchRefs } from '../../log-contents.ts';
import { listProducedBatches } from '../../produce-frames.ts';
import { markHandled, ORDER } from '../../producer-helpers.ts';
import { KAFKA_4_TV2, type Scenario } from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import { loseNextAck, SHORT_TIMEOUTS } from '../faults.ts';
import { text } from './text.ts';

/**
 * Claim C20: the broker tracks sequence numbers per producer ID and partition, and recognises a retried batch as a
 * duplicate.
 */
export const knownRetry: Scenario = {
  id: 'known-retry',
  chapter: 'delivery',
  claims: ['C20'],
  variants: [KAFKA_4_TV2],
  steps: ['start', 'write', 'again'],
  question: ['stored', 'refused', 'acknowledged'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('orders');
  const admin = context.createAdmin();
  const describeProducers = async (): Promise<readonly ProducerState[]> =>
    (await admin.describeProducers([{ topic, partition: 0 }]))[0] ?? [];
  const startMark = context.mark();
  const process = await context.step('start', async () => {
    const started = await context.startReadyProducer({
      name: 'idempotent',
      topic,
      config: { ...SHORT_TIMEOUTS, 'retry.backoff.ms': '20' },
    });
    const observed = formatProducerStates(await describeProducers());
    context.check('before', { expected: '[]', observed });
    return started;
  });
  await context.askQuestion();
  const mark = context.mark();
  let lostOffset = Number.NaN;
  let stateAfterWrite: readonly ProducerState[] = [];
  const written = new Promise<void>((resolve) => {
    loseNextAck(context, process.clientId, async (baseOffset) => {
      lostOffset = baseOffset;
      stateAfterWrite = await describeProducers();
      resolve();
    });
  });
  const sent = markHandled(send(process, [ORDER]));
  await context.step('write', async () => {
    await Promise.race([written, sent]);
    context.check('firstAnswer', { expected: 0, observed: lostOffset });
    context.check('afterWrite', {
      expected: `PID=${findProducerId(context, startMark, process)}, epoch=0, sequence=0`,
      observed: formatProducerStates(stateAfterWrite),
    });
  });
  await context.step('again', async () => {
    const acknowledged = await sent;
    const requests = listProducedBatches(context, mark, process.clientId);
    context.setCorrectAnswer('acknowledged');
    context.textParams['producerId'] = requests[0]?.batch.producerId ?? -1;
    context.check('sameSequence', {
      expected: '0 0',
      observed: requests.map(({ batch }) => batch.baseSequence),
      requests,
    });
    context.check('secondAnswer', {
      expected: 'NONE 0',
      observed: requests.slice(1).map(({ error, baseOffset }) => `${error} ${baseOffset}`),
      responses: requests.slice(1),
    });
    context.check('acked', { expected: 0, observed: acknowledged.map(({ offset }) => offset) });
    context.check('onDisk', {
      expected: 'order-1',
      observed: formatStoredKeys(context, topic),
      refs: listBatchRefs(context, topic),
    });
    context.check('afterRetry', {
      expected: `PID=${findProducerId(context, startMark, process)}, epoch=0, sequence=0`,
      observed: formatProducerStates(await describeProducers()),
    });
  });
}

/** Returns the producer ID in the process's InitProducerId response, or -1 if there is none. */
function findProducerId(context: ScenarioContext, mark: number, { clientId }: LabProcess): number {
  const [initFrame] = context.frames(mark, { clientId, api: 'InitProducerId' });
  return initFrame?.producerId ?? -1;
}

/** Formats the producer states returned by DescribeProducers. */
function formatProducerStates(states: readonly ProducerState[]): string {
  if (states.length === 0) return '[]';
  return states
    .map(
      ({ producerId, producerEpoch, lastSequence }) =>
        `PID=${producerId}, epoch=${producerEpoch}, sequence=${lastSequence}`,
    )
    .join('; ');
}
