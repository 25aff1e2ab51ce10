import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { send } from '#core/lab/runs/producer-actions.ts';
import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { readStoredRecords } from '../../../steps/log-contents.ts';
import {
  BATCH_SIZE,
  createKeylessRecords,
  LONG_LINGER_MS,
  listTopicEvents,
  markHandled,
  waitForClosedBatches,
} from '../../../steps/producer-helpers.ts';
import { text } from './text.ts';

const VALUE_SIZE = 100;
/** Enough for about three full batches and a partial one. */
const RECORD_COUNT = 500;
const RECORD_BYTES_MAX = 130;
/** A value size larger than batch.size, in bytes. */
const LARGE_VALUE_SIZE = 20_000;

/**
 * Claims C10 and C12: batch.size limits how many records share a batch. A larger record is sent at once in its own
 * batch, not split.
 */
export const batchSizeBound: Scenario = {
  id: 'batch-size-bound',
  chapter: 'batching',
  claims: ['C10', 'C12'],
  variants: [KAFKA_4_TV2],
  steps: ['many', 'single', 'large'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  await context.step('many', () => sendManyRecords(context));
  await context.step('single', () => sendSingleRecord(context));
  await context.step('large', () => sendLargeRecord(context));
}

/** Starts a producer with a one-minute linger.ms, so that batches close only because of their size. */
async function startLingeringProducer(context: ScenarioContext, name: string): Promise<[LabProcess, string]> {
  const topic = await context.createTopic(name);
  const config = { 'linger.ms': String(LONG_LINGER_MS) };
  const process = await context.startReadyProducer({ name, topic, config });
  return [process, topic];
}

async function sendManyRecords(context: ScenarioContext): Promise<void> {
  const [process, topic] = await startLingeringProducer(context, 'many');
  const mark = context.mark();
  const sent = markHandled(send(process, createKeylessRecords(RECORD_COUNT, VALUE_SIZE)));
  const full = await context.eventually(() => {
    const written = listTopicEvents(context, mark, 'log.appended', topic);
    const remaining = RECORD_COUNT - written.reduce((sum, { recordCount }) => sum + recordCount, 0);
    return remaining * VALUE_SIZE < BATCH_SIZE && written;
  }, 'Full batches were not sent.');
  const reasons = (await waitForClosedBatches(context, mark, topic, full.length)).map(({ reason }) => reason);
  const sizes = full.map(({ size }) => size);
  context.check('bound', {
    claim: 'C10',
    expected: `${BATCH_SIZE - RECORD_BYTES_MAX}–${BATCH_SIZE}`,
    observed: sizes,
    ok: sizes.length > 1 && sizes.every((size) => size <= BATCH_SIZE && size > BATCH_SIZE - RECORD_BYTES_MAX),
    refs: full.map(({ partition, baseOffset }) => ({ kind: 'batch', topic, partition, baseOffset })),
  });
  context.check('reasons', {
    claim: 'C10',
    expected: reasons.length,
    observed: reasons.filter((reason) => reason === 'noRoom').length,
  });
  await process.command({ kind: 'flush' });
  await sent;
  checkPartialBatch(context, 'flushed', listTopicEvents(context, mark, 'log.appended', topic)[full.length]);
}

/** Sends one record and nothing after it, so that only linger.ms can close its batch. */
async function sendSingleRecord(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('single');
  const process = await context.startReadyProducer({ name: 'single', topic, config: { 'linger.ms': '100' } });
  const mark = context.mark();
  await send(process, createKeylessRecords(1, VALUE_SIZE));
  checkPartialBatch(context, 'single', listTopicEvents(context, mark, 'log.appended', topic)[0]);
}

function checkPartialBatch(
  context: ScenarioContext,
  id: string,
  batch?: { readonly size: number; readonly recordCount: number },
): void {
  const { size = 0, recordCount = 0 } = batch ?? {};
  context.check(id, {
    expected: `< ${BATCH_SIZE - RECORD_BYTES_MAX}`,
    observed: [size, recordCount],
    ok: size > 0 && size < BATCH_SIZE - RECORD_BYTES_MAX,
    ...(id === 'single' && { supportsMisconception: recordCount !== 1 }),
  });
}

async function sendLargeRecord(context: ScenarioContext): Promise<void> {
  const [process, topic] = await startLingeringProducer(context, 'large');
  const mark = context.mark();
  const records = createKeylessRecords(3, VALUE_SIZE).map((record, i) =>
    i === 1 ? { ...record, value: record.value?.padEnd(LARGE_VALUE_SIZE) ?? null } : record,
  );
  const sent = markHandled(send(process, records));
  await context.eventually(
    () => listTopicEvents(context, mark, 'log.appended', topic).length >= 2,
    'The large record was not sent.',
  );
  const batchesBeforeFlush = listTopicEvents(context, mark, 'log.appended', topic);
  await process.command({ kind: 'flush' });
  await sent;
  const all = listTopicEvents(context, mark, 'log.appended', topic);
  const [, largeBatch] = all;
  context.check('counts', {
    claim: 'C12',
    expected: '1 1 1',
    observed: all.map(({ recordCount }) => recordCount),
    refs: all.map(({ partition, baseOffset }) => ({ kind: 'batch', topic, partition, baseOffset })),
  });
  context.check('larger', {
    claim: 'C12',
    expected: `> ${LARGE_VALUE_SIZE}`,
    observed: largeBatch?.size ?? 0,
    ok: (largeBatch?.size ?? 0) > LARGE_VALUE_SIZE,
  });
  // The large record was sent immediately, while the record after it lingered.
  context.check('atOnce', { claim: 'C12', expected: 2, observed: batchesBeforeFlush.length });
  const sizes = readStoredRecords(context, topic).map(({ value }) => value.length);
  context.check('whole', {
    claim: 'C12',
    expected: `${VALUE_SIZE} ${LARGE_VALUE_SIZE} ${VALUE_SIZE}`,
    observed: sizes,
  });
}
