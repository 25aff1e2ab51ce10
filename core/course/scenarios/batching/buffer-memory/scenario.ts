import { catchFailure, type Load, send, sendLoad } from '#core/lab/runs/producer-actions.ts';
import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import {
  createKeylessRecords,
  holdProduceRequests,
  listTopicEvents,
  markHandled,
} from '../../../steps/producer-helpers.ts';
import { text } from './text.ts';

/** The default buffer.memory, in bytes. */
const BUFFER_MEMORY = 33_554_432;
const VALUE_SIZE = 1_000_000;
/** The number of records that fit in the buffer. */
const FITTING_RECORD_COUNT = Math.floor(BUFFER_MEMORY / (VALUE_SIZE + 100));
const RECORD_COUNT = FITTING_RECORD_COUNT + 1;
const MAX_BLOCK_MS = 500;

const LOAD: Load = {
  count: RECORD_COUNT,
  valueSize: VALUE_SIZE,
  valueKind: 'padded',
  inFlightMax: RECORD_COUNT,
};

/** Claim C09: unsent records occupy buffer memory. When it is exhausted, send() blocks for up to max.block.ms. */
export const bufferMemory: Scenario = {
  id: 'buffer-memory',
  chapter: 'batching',
  claims: ['C09'],
  variants: [KAFKA_4_TV2],
  steps: ['fill', 'freed'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  await context.step('fill', () => exhaustBuffer(context));
  await context.step('freed', () => releaseBuffer(context));
}

/** Stalls the broker, so that the last record cannot allocate memory and fails after max.block.ms. */
async function exhaustBuffer(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('full');
  const process = await context.startReadyProducer({
    name: topic,
    topic,
    config: { 'max.block.ms': `${MAX_BLOCK_MS}` },
  });
  // max.block.ms also limits the wait for metadata, which must therefore be cached before the load starts.
  await context.eventually(
    async () => (await catchFailure(send(process, createKeylessRecords(1)))) === undefined,
    'The producer did not receive the topic metadata.',
  );
  const produceHold = holdProduceRequests(context, process.clientId);
  const mark = context.mark();
  const load = markHandled(sendLoad(process, LOAD));
  const waiting = await context.eventually(
    () => listMemoryWaits(context, mark, 'waiting')[0],
    'No record waited for memory.',
  );
  const exhausted = await context.eventually(
    () => listMemoryWaits(context, mark, 'exhausted')[0],
    'send() did not time out waiting for buffer memory.',
  );
  produceHold.release();
  const result = await load;
  const { availableBytes } = waiting;
  const reserved = listTopicEvents(context, mark, 'producer.batchCreated', topic).map(
    (batch) => batch.reservedBytes,
  );
  context.check('memory', {
    expected: BUFFER_MEMORY,
    observed: availableBytes + reserved.reduce((sum, bytes) => sum + bytes, 0),
  });
  const blockedMs = exhausted.waitedMs;
  context.check('blocked', {
    expected: `≥ ${MAX_BLOCK_MS} ms`,
    observed: `${Math.round(blockedMs)} ms`,
    ok: blockedMs >= MAX_BLOCK_MS,
  });
  context.check('fits', {
    expected: `${FITTING_RECORD_COUNT} / 1`,
    observed: `${result.acknowledged} / ${result.failed}`,
    process,
  });
  context.check('error', {
    expected: 'BufferExhaustedException',
    observed: Object.keys(result.errors).join(', ') || '[]',
  });
}

/** Repeats the load, but releases the broker in time. The first response frees memory and unblocks the last record. */
async function releaseBuffer(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('freed');
  const process = await context.startReadyProducer({ name: topic, topic });
  const produceHold = holdProduceRequests(context, process.clientId);
  const mark = context.mark();
  const load = markHandled(sendLoad(process, LOAD));
  const countMemoryEvents = (phase: string): number => listMemoryWaits(context, mark, phase).length;
  await context.eventually(
    () => countMemoryEvents('waiting') > 0 && produceHold.countHeld() > 0,
    'No record waited for memory.',
  );
  produceHold.release();
  const result = await load;
  context.check('granted', {
    expected: '1 / 1',
    observed: `${countMemoryEvents('waiting')} / ${countMemoryEvents('granted')}`,
  });
  context.check('all', {
    expected: `${RECORD_COUNT} / 0`,
    observed: `${result.acknowledged} / ${result.failed}`,
  });
}

function listMemoryWaits(context: ScenarioContext, mark: number, phase: string) {
  return context
    .events(mark)
    .flatMap(({ type, data }) => (type === 'producer.memoryWaited' && data.what === phase ? [data] : []));
}
