import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { send } from '#core/lab/runs/producer-actions.ts';
import { createVariant, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { createFirstBatchRef, readStoredRecords } from '../../../steps/log-contents.ts';
import {
  createKeylessRecords,
  listTopicEvents,
  VISIBLE_VALUE_SIZE,
} from '../../../steps/producer-helpers.ts';
import { text } from './text.ts';

const PARTITIONS = 3;
const RECORD_COUNT = 5;
/**
 * The partitions chosen from 2.4 to 3.9.1. Each new batch calls RoundRobinPartitioner twice and discards the first
 * result, so one of the three partitions is skipped.
 */
const PARTITIONS_WITH_SKIP_BUG = 'P1 P0 P1 P0 P1';
/** The last release whose default partitioner is round robin for keyless records. */
const LAST_ROUND_ROBIN_RELEASE = '2.3.1';

/** The expected distribution of the five records. */
interface ExpectedDistribution {
  readonly batches: string;
  /** The distance from each record's partition to the next one's. */
  readonly step: number;
  /** The values of each partition, in order of first use. */
  readonly storedValues: readonly string[];
}
const ROUND_ROBIN: ExpectedDistribution = {
  batches: '2 2 1',
  step: 1,
  storedValues: ['record1 record4', 'record2 record5', 'record3'],
};
const SINGLE_PARTITION: ExpectedDistribution = {
  batches: '5',
  step: 0,
  storedValues: ['record1 record2 record3 record4 record5'],
};

/**
 * Claim C04: keyless records are distributed round robin by default until 2.3, and afterwards only with
 * RoundRobinPartitioner.
 */
export const keylessRoundRobin: Scenario = {
  id: 'keyless-in-turn',
  chapter: 'partitioner',
  claims: ['C04'],
  variants: [
    { ...createVariant('2.x', 2), release: LAST_ROUND_ROBIN_RELEASE },
    createVariant('3.x', 2),
    KAFKA_4_TV2,
  ],
  steps: ['default', 'named'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const isRoundRobin = context.variant.release === LAST_ROUND_ROBIN_RELEASE;
  const topic = await context.createTopic('default', { partitions: PARTITIONS });
  const process = await context.startReadyProducer({
    name: 'default',
    topic,
    config: { 'linger.ms': '100' },
  });
  await context.step('default', async () => {
    const observed = await sendFiveRecords(context, process, topic);
    checkDistribution(context, topic, 'default', isRoundRobin ? ROUND_ROBIN : SINGLE_PARTITION, observed);
  });
  // The class RoundRobinPartitioner was added in 2.4.
  if (!isRoundRobin) await context.step('named', () => checkExplicitPartitioner(context));
  context.setConclusion('C04', { kind: 'until', version: '2.4' });
}

/**
 * Checks an explicitly configured RoundRobinPartitioner. Up to 3.9.1, it skips a partition on each new batch
 * (KAFKA-9965).
 */
async function checkExplicitPartitioner(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('named', { partitions: PARTITIONS });
  const process = await context.startReadyProducer({
    name: 'named',
    topic,
    config: {
      'linger.ms': '100',
      'partitioner.class': 'org.apache.kafka.clients.producer.RoundRobinPartitioner',
    },
  });
  const observed = await sendFiveRecords(context, process, topic);
  if (context.variant.profile === '4.x') {
    checkDistribution(context, topic, 'named', ROUND_ROBIN, observed);
    return;
  }
  context.check('skips', {
    expected: PARTITIONS_WITH_SKIP_BUG,
    observed: formatPartitions(observed.partitions),
  });
}

interface ObservedDistribution {
  /** The partition of each record, in send order. */
  readonly partitions: readonly number[];
  /** The record count of each closed batch, largest first. */
  readonly batches: readonly number[];
  /** The stored values per partition, in order of first use: `P0: record1 record4 | P1: record2 record5 | P2: record3`. */
  readonly storedValues: string;
}

async function sendFiveRecords(
  context: ScenarioContext,
  process: LabProcess,
  topic: string,
): Promise<ObservedDistribution> {
  const mark = context.mark();
  const acknowledged = await send(process, createKeylessRecords(RECORD_COUNT, VISIBLE_VALUE_SIZE));
  const batches = listTopicEvents(context, mark, 'producer.batchClosed', topic).map(
    ({ recordCount }) => recordCount,
  );
  const partitions = acknowledged.map(({ partition }) => partition);
  return {
    partitions,
    batches: batches.toSorted((a, b) => b - a),
    storedValues: formatStoredValues(context, topic, partitions),
  };
}

function formatStoredValues(context: ScenarioContext, topic: string, partitions: readonly number[]): string {
  const records = readStoredRecords(context, topic);
  const valuesIn = (partition: number): string =>
    records
      .filter((record) => record.partition === partition)
      .map(({ value }) => value.trimEnd())
      .join(' ');
  return [...new Set(partitions)].map((partition) => `P${partition}: ${valuesIn(partition)}`).join(' | ');
}

function checkDistribution(
  context: ScenarioContext,
  topic: string,
  step: 'default' | 'named',
  expected: ExpectedDistribution,
  observed: ObservedDistribution,
): void {
  const refs = [...new Set(observed.partitions)].map((partition) => createFirstBatchRef(topic, partition));
  const partitions = formatPartitions(observed.partitions);
  // The first partition is random, except with RoundRobinPartitioner.
  const first = step === 'named' ? 0 : (observed.partitions[0] ?? 0);
  const rotate = (distance: number) =>
    formatPartitions(observed.partitions.map((_, i) => (first + i * distance) % PARTITIONS));
  context.check(`${step}Partitions`, {
    expected: rotate(expected.step),
    observed: partitions,
    ...(step === 'default' && { supportsClaim: partitions === rotate(1) }),
  });
  context.check(`${step}Batches`, { expected: expected.batches, observed: observed.batches, refs });
  const stored = expected.storedValues.map((values, i) => `P${(first + i) % PARTITIONS}: ${values}`);
  context.check(`${step}Disk`, { expected: stored.join(' | '), observed: observed.storedValues, refs });
}

function formatPartitions(partitions: readonly number[]): string {
  return partitions.map((partition) => `P${partition}`).join(' ');
}
