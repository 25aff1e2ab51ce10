import { requireNonNull } from '#core/base/assert.ts';
import type { CheckLink } from '#core/lab-api/views/scenario-views.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '../../runner/scenario.ts';
import type { JournalFrame, ScenarioContext } from '../../runner/scenario-context.ts';
import { text } from './text.ts';

/** Claim C28: a producer without a transactional ID receives a new producer ID each time it starts. */
export const producerIdLife: Scenario = {
  id: 'producer-id-life',
  chapter: 'delivery',
  claims: ['C28'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1],
  steps: ['plain', 'transactional'],
  question: ['newId', 'sameEpoch', 'nextEpoch'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = context.createTopic('orders');
  await context.step('plain', async () => {
    const [first, second] = await startTwice(context, { name: 'plain', topic, transactionalId: null });
    context.textParams['firstId'] = first.producerId;
    context.textParams['secondId'] = second.producerId;
    context.check({
      claim: 'C28',
      id: 'newId',
      expected: `≠ ${first.producerId}`,
      observed: String(second.producerId),
      ok: first.producerId !== second.producerId,
      refs: toResponseRefs([first, second]),
    });
    const onDisk = context.batches(topic, 0).map(({ producerId }) => producerId);
    context.check({
      claim: 'C28',
      id: 'onDisk',
      expected: `${first.producerId} ${second.producerId}`,
      observed: onDisk.join(' '),
    });
  });
  await context.askQuestion();
  await context.step('transactional', async () => {
    const transactionalId = context.reserveTransactionalId('producer-id-life');
    const [first, second] = await startTwice(context, { name: 'transactional', topic, transactionalId });
    context.textParams['sameId'] = second.producerId;
    context.setCorrectAnswer('nextEpoch');
    context.check({
      claim: 'C28',
      id: 'sameId',
      expected: String(first.producerId),
      observed: String(second.producerId),
      refs: toResponseRefs([first, second]),
    });
    context.check({
      claim: 'C28',
      id: 'nextEpoch',
      expected: String(first.producerEpoch + 1),
      observed: String(second.producerEpoch),
      refs: [{ kind: 'transaction', transactionalId }],
    });
  });
}

type Settings = { readonly name: string; readonly topic: string; readonly transactionalId: string | null };

async function startTwice(
  context: ScenarioContext,
  settings: Settings,
): Promise<[JournalFrame, JournalFrame]> {
  return [await startAndClose(context, settings), await startAndClose(context, settings)];
}

/** Starts and closes a producer, and returns its successful InitProducerId exchange. A non-transactional one writes a record. */
async function startAndClose(context: ScenarioContext, settings: Settings): Promise<JournalFrame> {
  const mark = context.mark();
  const process = await context.startReadyProducer(settings);
  if (settings.transactionalId === null) await process.command({ kind: 'send', count: 1, records: null });
  await process.command({ kind: 'close' });
  const frames = context.frames(mark, { clientId: process.clientId, api: 'InitProducerId' });
  return requireNonNull(
    frames.find(({ errorCode }) => errorCode === 0),
    'a successful InitProducerId',
  );
}

function toResponseRefs(frames: readonly JournalFrame[]): readonly CheckLink[] {
  return frames.map(({ frame }) => ({ kind: 'frame', frame, side: 'response' }));
}
