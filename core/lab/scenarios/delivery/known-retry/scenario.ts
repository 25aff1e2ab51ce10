import type { ProducerState } from '#core/client/admin/admin.ts';
import type { LabProcess } from '../../../producers/lab-process.ts';
import type { PlannedRecord } from '../../../producers/producer-messages.ts';
import { KAFKA_4_TV2, type Scenario } from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import { loseNextAck, SHORT_TIMEOUTS } from '../faults.ts';
import { formatStoredKeys, listBatchRefs } from '../log-contents.ts';
import { listProducedBatches } from '../produce-frames.ts';
import { text } from './text.ts';

const RECORD: PlannedRecord = { partition: 0, key: 'order-1', value: '{"eur":40}' };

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
  const topic = context.createTopic('orders');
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
    context.check({ claim: 'C20', id: 'before', expected: '[]', observed });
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
  const sent = process.command({ kind: 'send', count: 1, records: [RECORD] });
  // Prevents an unhandled rejection if the run is cancelled before this is awaited.
  sent.catch(() => undefined);
  await context.step('write', async () => {
    await Promise.race([written, sent]);
    context.check({ claim: 'C20', id: 'firstAnswer', expected: '0', observed: String(lostOffset) });
    context.check({
      claim: 'C20',
      id: 'afterWrite',
      expected: `PID=${findProducerId(context, startMark, process)}, epoch=0, sequence=0`,
      observed: formatProducerStates(stateAfterWrite),
    });
  });
  await context.step('again', async () => {
    const acknowledged = await sent;
    const requests = listProducedBatches(context, mark, process.clientId);
    context.setCorrectAnswer('acknowledged');
    context.textParams['producerId'] = requests[0]?.producerId ?? -1;
    context.check({
      claim: 'C20',
      id: 'sameSequence',
      expected: '0 0',
      observed: requests.map(({ baseSequence }) => baseSequence).join(' '),
      refs: requests.map(({ frame }) => ({ kind: 'frame', frame, side: 'request' })),
    });
    context.check({
      claim: 'C20',
      id: 'secondAnswer',
      expected: 'NONE 0',
      observed: requests
        .slice(1)
        .map(({ error, baseOffset }) => `${error} ${baseOffset}`)
        .join(' '),
      refs: requests.slice(1).map(({ frame }) => ({ kind: 'frame', frame, side: 'response' })),
    });
    context.check({
      claim: 'C20',
      id: 'acked',
      expected: '0',
      observed: acknowledged.map(({ offset }) => offset).join(' '),
    });
    context.check({
      claim: 'C20',
      id: 'onDisk',
      expected: 'order-1',
      observed: formatStoredKeys(context, topic),
      refs: listBatchRefs(context, topic),
    });
    context.check({
      claim: 'C20',
      id: 'afterRetry',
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
