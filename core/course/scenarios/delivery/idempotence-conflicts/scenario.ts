import { catchFailure } from '#core/lab/runs/producer-actions.ts';
import { createVariant, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { text } from './text.ts';

const EXPLICIT_IDEMPOTENCE = { 'enable.idempotence': 'true' };
const ACKS_CONFLICT_MESSAGE =
  'Must set acks to all in order to use the idempotent producer. Otherwise we cannot guarantee idempotence.';

/** Settings that conflict with idempotence, by check ID. */
const CONFLICTS = {
  acks0: { acks: '0' },
  acks1: { acks: '1' },
  retries0: { retries: '0' },
  inFlight6: { 'max.in.flight.requests.per.connection': '6' },
} as const satisfies { readonly [check: string]: { readonly [key: string]: string } };

type Conflict = keyof typeof CONFLICTS;

/** Claim C26: if idempotence is enabled explicitly, a conflicting setting causes a ConfigException. */
export const idempotenceConflicts: Scenario = {
  id: 'idempotence-conflicts',
  chapter: 'delivery',
  claims: ['C26'],
  variants: [KAFKA_4_TV2, createVariant('3.x', 2)],
  steps: ['agree', 'conflict', 'ended'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('orders');
  const mark = context.mark();
  await context.step('agree', async () => {
    const process = await context.startReadyProducer({
      name: 'compatible',
      topic,
      config: { ...EXPLICIT_IDEMPOTENCE, acks: 'all', 'max.in.flight.requests.per.connection': '5' },
    });
    context.check('starts', { expected: 1, observed: process.state === 'running' ? '1' : '0', process });
  });
  const rejected = await context.step('conflict', async () => {
    const conflicts = Object.keys(CONFLICTS) as Conflict[];
    const attempts = await Promise.all(conflicts.map((id) => tryStart(context, topic, id)));
    for (const { id, process, observed } of attempts) {
      context.check(id, {
        expected: `ConfigException: ${getExpectedMessage(id, context.variant.profile)}`,
        observed,
        process,
      });
    }
    return attempts.filter(({ observed }) => observed !== 'NONE').map(({ process }) => process);
  });
  await context.step('ended', async () => {
    await context.eventually(
      () => rejected.every(({ state }) => state === 'dead'),
      'A producer with conflicting settings did not exit.',
    );
    const clients = new Set(rejected.map(({ clientId }) => clientId));
    const frames = context.frames(mark).filter(({ clientId }) => clients.has(clientId ?? ''));
    context.check('frames', { expected: 0, observed: frames.length });
  });
}

/** Starts a producer with a conflicting setting and returns the result. */
async function tryStart(context: ScenarioContext, topic: string, id: Conflict) {
  const config = { ...EXPLICIT_IDEMPOTENCE, ...CONFLICTS[id] };
  const { process, ready } = await context.startProducer({ name: id, topic, config });
  const failure = await catchFailure(ready);
  const observed = failure === undefined ? 'NONE' : `${failure.exception}: ${failure.exceptionMessage}`;
  return { id, process, observed };
}

/** Returns the Java client's error message. The one about in-flight requests was reworded in 4.0. */
function getExpectedMessage(conflict: Conflict, profile: ScenarioContext['variant']['profile']): string {
  switch (conflict) {
    case 'acks0':
    case 'acks1':
      return ACKS_CONFLICT_MESSAGE;
    case 'retries0':
      return 'Must set retries to non-zero when using the idempotent producer.';
    case 'inFlight6':
      return profile === '4.x'
        ? 'To use the idempotent producer, max.in.flight.requests.per.connection must be set to at most 5. Current value is 6.'
        : 'Must set max.in.flight.requests.per.connection to at most 5 to use the idempotent producer.';
  }
}
