import type { EventPayload } from '#core/events/events.ts';
import type { AcknowledgedRecord } from '#core/lab/clients/producers/producer-messages.ts';
import { send, sendLoad } from '#core/lab/runs/producer-actions.ts';
import type { Run } from '#core/lab/runs/runner.ts';
import { createVariant, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { assignReplicas } from '#core/lab/runs/temporary-lab.ts';
import type { ScenarioVariant } from '#core/lab-api/views/scenario-views.ts';
import {
  BATCH_SIZE,
  createKeylessRecords,
  LONG_LINGER_MS,
  listTopicEvents,
  markHandled,
  waitForClosedBatches,
} from '../../../steps/producer-helpers.ts';
import { createBar } from '../../benchmark-helpers.ts';
import { text } from './text.ts';

const PARTITIONS = 3;
const VALUE_SIZE = 100;
/**
 * Fills about thirty batches, so it is practically impossible that all are assigned to the same partition by chance.
 */
const RECORD_COUNT = 4_800;
/** An upper bound on the encoded size of one record. */
const RECORD_BYTES_MAX = 130;
const DISTRIBUTION_RECORD_COUNT = 10_000;
/** Yields at least 5,000 random partition choices, which puts `DEVIATION_MAX` five standard deviations from the mean. */
const SMALL_BATCH_SIZE = 100;
/** The largest allowed deviation from an even share, as a fraction of that share. */
const DEVIATION_MAX = 0.1;

/** Claim C06: sticky partitioning fills batches, both as introduced in 2.4 and as revised in 3.3. */
export const stickyFillsBatches: Scenario = {
  id: 'sticky-fills-batches',
  chapter: 'partitioner',
  claims: ['C06'],
  variants: [KAFKA_4_TV2, createVariant('2.x', 2)],
  // With fewer brokers than partitions, sending one full batch would also send another partition's unfilled batch.
  brokerCount: PARTITIONS,
  steps: ['fill', 'rest', 'spread'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('sticky', { partitions: PARTITIONS });
  const process = await context.startReadyProducer({
    name: 'sticky',
    topic,
    config: { 'linger.ms': String(LONG_LINGER_MS), 'batch.size': String(BATCH_SIZE) },
  });
  const mark = context.mark();
  let sent: Promise<readonly AcknowledgedRecord[]> = Promise.resolve([]);
  await context.step('fill', async () => {
    sent = markHandled(send(process, createKeylessRecords(RECORD_COUNT, VALUE_SIZE)));
    await checkFullBatches(context, mark, topic);
  });
  await context.step('rest', async () => {
    await process.command({ kind: 'flush' });
    const closed = listTopicEvents(context, mark, 'producer.batchClosed', topic);
    checkRunLengths(context, await sent, closed);
    checkFlushedBatches(context, closed);
  });
  await context.step('spread', () => checkEvenDistribution(context));
  context.setConclusion('C06', { kind: 'since', version: '2.4' });
}

/** Checks the batches that are sent before linger.ms expires and before any flush. */
async function checkFullBatches(context: ScenarioContext, mark: number, topic: string): Promise<void> {
  const full = await context.eventually(() => {
    const written = listTopicEvents(context, mark, 'log.appended', topic);
    // In each partition one batch may still have room.
    const remaining = RECORD_COUNT - countRecords(written);
    return remaining * VALUE_SIZE < PARTITIONS * BATCH_SIZE && written;
  }, 'Full batches were not sent.');
  const closed = await waitForClosedBatches(context, mark, topic, full.length);
  const closedBySize = closed.filter(({ reason }) => reason === 'full' || reason === 'noRoom');
  const sizes = full.map(({ size }) => size);
  const [smallest = 0, largest = 0] = [Math.min(...sizes), Math.max(...sizes)];
  context.check('reasons', {
    expected: closed.length,
    observed: closedBySize.length,
    ok: closed.length > 0 && closedBySize.length === closed.length,
    supportsClaim: closedBySize.length === closed.length,
  });
  context.check('sizes', {
    expected: `${BATCH_SIZE - RECORD_BYTES_MAX}–${BATCH_SIZE}`,
    observed: `${smallest}–${largest}`,
    ok: smallest >= BATCH_SIZE - RECORD_BYTES_MAX && largest <= BATCH_SIZE,
    refs: full.map(({ partition, baseOffset }) => ({ kind: 'batch', topic, partition, baseOffset })),
  });
}

type ClosedBatch = Pick<EventPayload<'producer.batchClosed'>, 'reason' | 'partition' | 'recordCount'>;

function countRecords(batches: readonly { readonly recordCount: number }[]): number {
  return batches.reduce((sum, { recordCount }) => sum + recordCount, 0);
}

/** Checks how many consecutive records went to the same partition, ignoring the last, unfinished run. */
function checkRunLengths(
  context: ScenarioContext,
  acknowledged: readonly AcknowledgedRecord[],
  closed: readonly ClosedBatch[],
): void {
  const runLengths: number[] = [];
  for (const [i, { partition }] of acknowledged.entries()) {
    if (partition !== acknowledged[i - 1]?.partition) runLengths.push(0);
    runLengths.push((runLengths.pop() ?? 0) + 1);
  }
  const completedRuns = runLengths.slice(0, -1);
  if (context.variant.profile === '2.x') {
    // The 2.4 partitioner always switches partition on a new batch, so each run is exactly one batch.
    const full = closed.filter(({ reason }) => reason !== 'flush');
    context.check('rowsAreBatches', {
      expected: full.map(({ recordCount }) => recordCount),
      observed: completedRuns,
    });
    return;
  }
  const minRunLength = Math.floor((BATCH_SIZE - RECORD_BYTES_MAX) / RECORD_BYTES_MAX);
  context.check('rows', {
    expected: `≥ ${minRunLength}`,
    observed: completedRuns,
    ok: completedRuns.length > 0 && completedRuns.every((length) => length >= minRunLength),
  });
}

/** Checks that only the partial batches waited for the flush. */
function checkFlushedBatches(context: ScenarioContext, closed: readonly ClosedBatch[]): void {
  const flushed = closed.filter(({ reason }) => reason === 'flush');
  const full = closed.filter(({ reason }) => reason !== 'flush');
  context.check('flushed', { expected: RECORD_COUNT - countRecords(full), observed: countRecords(flushed) });
  const partitions = new Set(full.map(({ partition }) => partition));
  context.check('moves', { expected: '≥ 2', observed: partitions.size, ok: partitions.size >= 2 });
}

/** Sends many small batches, and returns the number of acknowledged records and the number stored in each partition. */
async function measureDistribution(run: Run, { profile, release }: ScenarioVariant) {
  const { admin, metadata } = run.lab.cluster;
  const topic = 'spread';
  const replicas = assignReplicas(PARTITIONS, PARTITIONS);
  await admin.createTopic({ name: topic, partitions: PARTITIONS, overrides: {}, replicas });
  const { process, ready } = await run.startProducer({
    name: 'spread',
    profile,
    release,
    topic,
    // Disable adaptive partitioning, which weights partitions by queue length and so makes the result depend on timing.
    config: { 'batch.size': String(SMALL_BATCH_SIZE), 'partitioner.adaptive.partitioning.enable': 'false' },
    reportsBatches: false,
  });
  await run.task.race(ready);
  // A short queue keeps records from reaching delivery.timeout.ms on an overloaded machine.
  const load = { count: DISTRIBUTION_RECORD_COUNT, valueSize: 50, inFlightMax: 200 };
  const { acknowledged } = await run.task.race(sendLoad(process, load));
  return { acknowledged, counts: metadata.partitions(topic).map(({ logEndOffset }) => logEndOffset) };
}

async function checkEvenDistribution(context: ScenarioContext): Promise<void> {
  // On the scenario's cluster, this load would evict the events that its log snapshot includes.
  const { acknowledged, counts } = await context.measure(
    (run, variant: ScenarioVariant) =>
      run.withCluster({ brokerCount: PARTITIONS }, (other) => measureDistribution(other, variant)),
    context.variant,
  );
  const share = DISTRIBUTION_RECORD_COUNT / PARTITIONS;
  const deviation = Math.max(...counts.map((count) => Math.abs(count - share) / share));
  context.addChart(
    'spread',
    counts.map((count, partition) => createBar(`P${partition}`, count)),
  );
  context.check('acknowledged', { expected: DISTRIBUTION_RECORD_COUNT, observed: acknowledged });
  context.check('spread', {
    expected: `≤ ${DEVIATION_MAX * 100}%`,
    observed: `${(deviation * 100).toFixed(1)}%`,
    ok: deviation <= DEVIATION_MAX,
  });
}
