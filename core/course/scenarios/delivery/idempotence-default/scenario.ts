import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { catchFailure, send } from '#core/lab/runs/producer-actions.ts';
import { createVariant, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { listBatchRefs } from '../../../steps/log-contents.ts';
import { ORDER_RECORD } from '../../../steps/producer-helpers.ts';
import { text } from './text.ts';

type Profile = ScenarioContext['variant']['profile'];

const HAS_PRODUCER_ID = '≥ 0';
const NO_PRODUCER_ID = '-1';
const NONE = 'NONE';
const ACKS_LOG_MESSAGE = "Idempotence will be disabled because acks is set to 1, not set to 'all'.";
/**
 * The first release in which the default takes effect. In 3.0.0 and 3.1.0, idempotence had to be set explicitly.
 * @see KAFKA-13598
 */
const DEFAULT_EFFECTIVE_RELEASE = '3.0.1';

/** The expected producer IDs, and the log message about acks=1, for each client generation. */
const EXPECTED: {
  readonly [P in Profile]: { readonly byDefault: string; readonly note: string; readonly inFlight: string };
} = {
  '2.x': { byDefault: NO_PRODUCER_ID, note: NONE, inFlight: NO_PRODUCER_ID },
  '3.x': { byDefault: HAS_PRODUCER_ID, note: ACKS_LOG_MESSAGE, inFlight: NO_PRODUCER_ID },
  '4.x': { byDefault: HAS_PRODUCER_ID, note: ACKS_LOG_MESSAGE, inFlight: 'ConfigException' },
};

/**
 * Claim C27: if idempotence is only enabled by default, a conflicting setting silently disables it. The client logs
 * this at INFO level but throws no exception.
 */
export const idempotenceDefault: Scenario = {
  id: 'idempotence-default',
  chapter: 'delivery',
  claims: ['C27'],
  variants: [KAFKA_4_TV2, createVariant('3.x', 2), createVariant('2.x', 2)],
  steps: ['nothing', 'acks', 'inFlight'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const expected = EXPECTED[context.variant.profile];
  const topics = {
    nothing: await context.createTopic('defaults'),
    acks: await context.createTopic('acks-1'),
    inFlight: await context.createTopic('in-flight-6'),
  };
  await context.step('nothing', async () => {
    const process = await context.startReadyProducer({ name: 'producer', topic: topics.nothing });
    await checkProducerId(context, process, { id: 'default', expected: expected.byDefault });
  });
  await context.step('acks', async () => {
    const config = { acks: '1' };
    const { process, ready } = await context.startProducer({ name: 'producer', topic: topics.acks, config });
    const failure = await catchFailure(ready);
    context.check('told', { expected: NONE, observed: failure?.exception ?? failure?.code ?? NONE, process });
    await checkProducerId(context, process, { id: 'acks', expected: NO_PRODUCER_ID });
    context.check('note', { expected: expected.note, observed: process.configNotes.join(' ') || NONE });
  });
  await context.step('inFlight', async () => {
    const config = { 'max.in.flight.requests.per.connection': '6' };
    const { process, ready } = await context.startProducer({
      name: 'in-flight-6',
      topic: topics.inFlight,
      config,
    });
    const failure = await catchFailure(ready);
    if (failure === undefined) {
      await checkProducerId(context, process, { id: 'inFlight', expected: expected.inFlight });
      return;
    }
    context.check('inFlight', {
      expected: expected.inFlight,
      observed: failure.exception ?? failure.code,
      process,
    });
  });
  context.setConclusion('C27', { kind: 'since', version: DEFAULT_EFFECTIVE_RELEASE });
}

/** Sends a record and checks whether the stored batch has a producer ID. */
async function checkProducerId(
  context: ScenarioContext,
  process: LabProcess,
  { id, expected }: { readonly id: string; readonly expected: string },
): Promise<void> {
  await send(process, [ORDER_RECORD]);
  const { topic } = process.settings;
  const observed = context
    .batches(topic, 0)
    .map(({ hasProducerId, producerId }) => (hasProducerId ? HAS_PRODUCER_ID : String(producerId)))
    .join(' ');
  context.check(id, { expected, observed, refs: listBatchRefs(context, topic) });
}
