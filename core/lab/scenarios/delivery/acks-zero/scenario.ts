import { measureAcks } from '../../../experiments/acks.ts';
import { send } from '../../../runs/producer-actions.ts';
import { checkRuns } from '../../benchmark-helpers.ts';
import { formatStoredKeys } from '../../log-contents.ts';
import { listProducedBatches, type ProducedBatch } from '../../produce-frames.ts';
import { ORDER } from '../../producer-helpers.ts';
import { KAFKA_4_TV2, type Scenario } from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import { text } from './text.ts';

/** The acks settings to compare, each with its check ID and expected number of responses. */
const SETTINGS = [
  { acks: '0', check: 'answers0', responses: '0' },
  { acks: '1', check: 'answers1', responses: '1' },
  { acks: 'all', check: 'answersAll', responses: '1' },
] as const;

/** A small load, so that all runs finish within seconds. */
const LOAD = { rounds: 3, count: 10_000, runMsMax: 120, ratePerSecond: 500, durationMs: 200 } as const;

/** Claim C19: with acks=0, the broker sends no response and the producer does not wait. */
export const acksZero: Scenario = {
  id: 'acks-zero',
  chapter: 'delivery',
  claims: ['C19'],
  variants: [KAFKA_4_TV2],
  steps: ['frames', 'load'],
  question: ['offset', 'empty', 'nothing'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  await context.askQuestion();
  await context.step('frames', async () => {
    const sent = await Promise.all(
      SETTINGS.map(async (setting) => ({ ...setting, ...(await sendOne(context, setting.acks)) })),
    );
    for (const { check, responses, requests } of sent) {
      context.check(check, {
        expected: responses,
        observed: requests.filter(({ error }) => error !== undefined).length,
        requests,
      });
    }
    context.setCorrectAnswer('nothing');
    context.check('stored', { expected: 'order-1 order-1 order-1', observed: sent.map(({ keys }) => keys) });
  });
  await context.step('load', () => measure(context));
}

/** Starts a producer, sends one record and waits until the broker has handled it. */
async function sendOne(
  context: ScenarioContext,
  acks: string,
): Promise<{ readonly requests: readonly ProducedBatch[]; readonly keys: string }> {
  const topic = await context.createTopic(`acks-${acks}`);
  const config = { acks, 'enable.idempotence': 'false' };
  const process = await context.startReadyProducer({ name: `acks-${acks}`, topic, config });
  const mark = context.mark();
  await send(process, [ORDER]);
  const requests = await context.eventually(() => {
    const produced = listProducedBatches(context, mark, process.clientId);
    return produced.length > 0 && produced;
  }, `The record of the producer with acks=${acks} did not arrive.`);
  return { requests, keys: formatStoredKeys(context, topic) };
}

async function measure(context: ScenarioContext): Promise<void> {
  const { throughput, latency } = await context.measure(measureAcks, LOAD);
  checkRuns(context, [...throughput, ...latency], LOAD.rounds);
  const rates = throughput.map(({ summary }) => Math.round(summary.recordsPerSecond.median));
  context.observe('throughput', { observed: rates.join(' / ') });
  const times = latency.map(({ summary }) => summary.p50Ms.median);
  context.observe('latency', { observed: times.map((ms) => ms.toFixed(2)).join(' / ') });
}
