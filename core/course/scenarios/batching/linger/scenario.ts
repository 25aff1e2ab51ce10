import { send } from '#core/lab/runs/producer-actions.ts';
import { createVariant, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import { formatValue, type ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { BatchingExample } from '../../../steps/batching-example.ts';
import {
  createKeylessRecords,
  holdProduceRequests,
  listTopicEvents,
  VISIBLE_VALUE_SIZE,
} from '../../../steps/producer-helpers.ts';
import { text } from './text.ts';

const LINGER_MS = 300;
const RECORD_COUNT = 3;
const KAFKA_4_DEFAULT_LINGER_MS = 5;
const SINGLE_SEND_COUNT = 20;
/** The number of records sent while the first request is still in flight. */
const QUEUED_RECORD_COUNT = 9;
const QUEUED_VALUE_BYTES = 1_000;

/** Claims C11 and C14: the effect of linger.ms and its default value. */
export const linger: Scenario = {
  id: 'linger',
  chapter: 'batching',
  claims: ['C11', 'C14'],
  variants: [KAFKA_4_TV2, createVariant('3.x', 2)],
  steps: ['expires', 'default', 'busy'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  await context.step('expires', () => checkLingerExpiry(context));
  await context.step('default', () => checkDefaultLinger(context));
  await context.step('busy', () => checkBatchingUnderBackpressure(context));
  context.setConclusion('C14', { kind: 'until', version: '4.0' });
}

/** Sends less than batch.size, and checks that the records leave in one batch when linger.ms expires. */
async function checkLingerExpiry(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('expires');
  const process = await context.startReadyProducer({
    name: 'expires',
    topic,
    config: { 'linger.ms': String(LINGER_MS) },
  });
  const mark = context.mark();
  await send(process, createKeylessRecords(RECORD_COUNT, VISIBLE_VALUE_SIZE));
  const [closed] = listTopicEvents(context, mark, 'producer.batchClosed', topic);
  const written = listTopicEvents(context, mark, 'log.appended', topic);
  context.check('batch', {
    claim: 'C11',
    expected: RECORD_COUNT,
    observed: written.map(({ recordCount }) => recordCount),
    refs: [{ kind: 'batch', topic, partition: 0, baseOffset: 0 }],
  });
  context.check('reason', {
    claim: 'C11',
    expected: 'linger.ms',
    observed: closed?.reason === 'linger' ? 'linger.ms' : '?',
  });
  context.check('waited', {
    claim: 'C11',
    expected: `≥ ${LINGER_MS} ms`,
    observed: `${(closed?.waitedMs ?? 0).toFixed(1)} ms`,
    ok: (closed?.waitedMs ?? 0) >= LINGER_MS,
  });
}

/**
 * Sends single records with the default settings. Uses the shortest wait, because machine load can only lengthen a
 * wait.
 */
async function checkDefaultLinger(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('default');
  const process = await context.startReadyProducer({ name: 'default', topic });
  await send(process, createKeylessRecords(1));
  const mark = context.mark();
  for (const record of createKeylessRecords(SINGLE_SEND_COUNT, VISIBLE_VALUE_SIZE))
    await send(process, [record]);
  const closed = listTopicEvents(context, mark, 'producer.batchClosed', topic);
  const shortestWaitMs = Math.min(...closed.map(({ waitedMs }) => waitedMs));
  const hasZeroDefault = context.variant.profile !== '4.x';
  const hasLingered = shortestWaitMs >= KAFKA_4_DEFAULT_LINGER_MS;
  const measurement = {
    claim: 'C14',
    observed: `${shortestWaitMs.toFixed(2)} ms`,
    supportsClaim: !hasLingered,
  } as const;
  // A busy machine can lengthen a wait but never shorten it, so only the minimum of 5 ms is a check that can fail.
  if (hasZeroDefault)
    context.observe('shortest', {
      ...measurement,
      expected: `< ${KAFKA_4_DEFAULT_LINGER_MS} ms`,
      isInRange: !hasLingered,
    });
  else
    context.check('shortest', {
      ...measurement,
      expected: `≥ ${KAFKA_4_DEFAULT_LINGER_MS} ms`,
      ok: hasLingered,
    });
  context.check('single', {
    claim: 'C14',
    expected: `${SINGLE_SEND_COUNT} × 1`,
    observed: `${closed.length} × ${formatValue([...new Set(closed.map(({ recordCount }) => recordCount))])}`,
  });
}

/** Checks that, even with linger.ms=0, records sent while the only in-flight request is pending form one batch. */
async function checkBatchingUnderBackpressure(context: ScenarioContext): Promise<void> {
  const settings = { 'linger.ms': '0', 'max.in.flight.requests.per.connection': '1' };
  const example = await BatchingExample.start(context, settings);
  const { process } = example;
  const { countHeld, release } = holdProduceRequests(context, process.clientId);
  const mark = context.mark();
  await example.append({ size: QUEUED_VALUE_BYTES });
  await context.eventually(() => countHeld() === 1, 'The first record was not sent.');
  await example.append({ count: QUEUED_RECORD_COUNT, size: QUEUED_VALUE_BYTES });
  release();
  await example.finish();
  const { topic } = process.settings;
  const batches = listTopicEvents(context, mark, 'log.appended', topic).map(({ recordCount }) => recordCount);
  context.check('behind', { claim: 'C14', expected: `1 ${QUEUED_RECORD_COUNT}`, observed: batches });
}
