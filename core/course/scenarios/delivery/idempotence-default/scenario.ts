import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { catchFailure, send } from '#core/lab/runs/producer-actions.ts';
import { createVariant, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { listBatchRefs } from '../../../steps/log-contents.ts';
import { listProducedBatches } from '../../../steps/produce-frames.ts';
import { ORDER_RECORD } from '../../../steps/producer-helpers.ts';
import { text } from './text.ts';

type Profile = ScenarioContext['variant']['profile'];

/** A stored batch has a producer ID only if its producer is idempotent. */
const IDEMPOTENT = 'enable.idempotence=true';
const NOT_IDEMPOTENT = 'enable.idempotence=false';
const NONE = 'NONE';
const ACKS_LOG_MESSAGE = "Idempotence will be disabled because acks is set to 1, not set to 'all'.";
/**
 * The first release in which the default takes effect. In 3.0.0 and 3.1.0, idempotence had to be set explicitly.
 * @see KAFKA-13598
 */
const DEFAULT_EFFECTIVE_RELEASE = '3.0.1';

/** The expected idempotence, and the log message about acks=1, for each client generation. */
const EXPECTED: {
  readonly [P in Profile]: { readonly byDefault: string; readonly note: string; readonly inFlight: string };
} = {
  '2.x': { byDefault: NOT_IDEMPOTENT, note: '[]', inFlight: NOT_IDEMPOTENT },
  '3.x': { byDefault: IDEMPOTENT, note: ACKS_LOG_MESSAGE, inFlight: NOT_IDEMPOTENT },
  '4.x': { byDefault: IDEMPOTENT, note: ACKS_LOG_MESSAGE, inFlight: 'ConfigException' },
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
    const mark = context.mark();
    const { observed, refs } = await observeIdempotence(context, process);
    const acks = listProducedBatches(context, mark, process.clientId)[0]?.acks;
    context.check('defaults', {
      expected: `${expected.byDefault}, acks=${expected.byDefault === IDEMPOTENT ? 'all' : 1}`,
      observed: `${observed}, acks=${acks === -1 ? 'all' : acks}`,
      supportsClaim: observed === IDEMPOTENT,
      supportsMisconception: observed === NOT_IDEMPOTENT && acks === 1,
      refs,
    });
  });
  await context.step('acks', async () => {
    const config = { acks: '1' };
    const { process, ready } = await context.startProducer({ name: 'producer', topic: topics.acks, config });
    const failure = await catchFailure(ready);
    context.check('told', { expected: NONE, observed: failure?.exception ?? failure?.code ?? NONE, process });
    context.check('withAcks1', { expected: NOT_IDEMPOTENT, ...(await observeIdempotence(context, process)) });
    context.check('note', { expected: expected.note, observed: process.configNotes });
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
      context.check('withSixInFlight', {
        expected: expected.inFlight,
        ...(await observeIdempotence(context, process)),
      });
      return;
    }
    context.check('withSixInFlight', {
      expected: expected.inFlight,
      observed: failure.exception ?? failure.code,
      process,
    });
  });
  context.setConclusion('C27', { kind: 'since', version: DEFAULT_EFFECTIVE_RELEASE });
}

/** Sends a record, and returns whether the stored batch is idempotent. */
async function observeIdempotence(context: ScenarioContext, process: LabProcess) {
  await send(process, [ORDER_RECORD]);
  const { topic } = process.settings;
  const observed = context
    .batches(topic, 0)
    .map(({ hasProducerId }) => (hasProducerId ? IDEMPOTENT : NOT_IDEMPOTENT));
  return { observed: observed.join(' '), refs: listBatchRefs(context, topic) };
}
