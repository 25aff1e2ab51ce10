import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { measureAcks } from '#core/lab/runs/benchmarks/acks.ts';
import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { sendRecord } from '../../../steps/delivery-helpers.ts';
import { formatStoredKeys } from '../../../steps/log-contents.ts';
import type { ProducedBatch } from '../../../steps/produce-frames.ts';
import { ORDER_RECORD } from '../../../steps/producer-helpers.ts';
import { checkBenchmarkRuns } from '../../benchmark-helpers.ts';
import { text } from './text.ts';

/** The acks values, with the expected Produce response count. */
const ACKS_CASES = [
  { acks: '0', check: 'answers0', responses: '0' },
  { acks: '1', check: 'answers1', responses: '1' },
  { acks: 'all', check: 'answersAll', responses: '1' },
] as const;

/**
 * A small load, so that all runs finish within seconds. The rate is low because a broker handles a connection's requests
 * one at a time: on a busy machine, a higher rate would measure queueing instead of the round trip.
 */
const LOAD = { rounds: 3, count: 10_000, runMsMax: 120, ratePerSecond: 100, durationMs: 250 } as const;

/** Claim C19: with acks=0, the broker sends no response and the producer does not wait. */
export const acksZero: Scenario = {
  id: 'acks-zero',
  chapter: 'delivery',
  claims: ['C19'],
  variants: [KAFKA_4_TV2],
  steps: ['frames', 'load'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  await context.step('frames', async () => {
    const sent = await Promise.all(
      ACKS_CASES.map(async (setting) => ({ ...setting, ...(await sendOne(context, setting.acks)) })),
    );
    for (const { check, responses, requests } of sent) {
      context.check(check, {
        expected: responses,
        observed: requests.filter(({ error }) => error !== undefined).length,
        requests,
      });
    }
    context.check('stored', { expected: 'order-1 order-1 order-1', observed: sent.map(({ keys }) => keys) });
  });
  await context.step('load', () => measure(context));
}

/** Starts a producer, sends one record and waits until the broker has handled it. */
async function sendOne(
  context: ScenarioContext,
  acks: string,
): Promise<{
  readonly process: LabProcess;
  readonly requests: readonly ProducedBatch[];
  readonly keys: string;
}> {
  const topic = await context.createTopic(`acks-${acks}`);
  const process = await context.startReadyProducer({
    name: 'producer',
    topic,
    config: { 'enable.idempotence': 'false', acks },
  });
  const { requests } = await sendRecord(context, process, ORDER_RECORD);
  return { process, requests, keys: formatStoredKeys(context, topic) };
}

async function measure(context: ScenarioContext): Promise<void> {
  const { throughput, latency } = await context.measure(measureAcks, LOAD);
  checkBenchmarkRuns(context, [...throughput, ...latency], LOAD.rounds);
  context.addChart(
    'throughput',
    throughput.map(({ config, summary }) => ({
      label: `acks=${config['acks']}`,
      stats: summary.recordsPerSecond,
    })),
  );
  context.addChart(
    'latency',
    latency.map(({ config, summary }) => ({ label: `acks=${config['acks']}`, stats: summary.p50Ms })),
  );
  const rates = throughput.map(({ summary }) => Math.round(summary.recordsPerSecond.median));
  context.observe('throughput', { observed: rates.join(' / ') });
  const times = latency.map(({ summary }) => summary.p50Ms.median);
  context.observe('latency', { observed: times.map((ms) => ms.toFixed(2)).join(' / ') });
}
