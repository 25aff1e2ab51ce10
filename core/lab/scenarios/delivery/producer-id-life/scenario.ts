import { requireNonNull } from '#core/base/assert.ts';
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
  const topic = await context.createTopic('orders');
  await context.step('plain', async () => {
    const [first, second] = await startTwice(context, { name: 'plain', topic, transactionalId: null });
    context.textParams['firstId'] = first.producerId;
    context.textParams['secondId'] = second.producerId;
    context.check('newId', {
      expected: `≠ ${first.producerId}`,
      observed: second.producerId,
      ok: first.producerId !== second.producerId,
      responses: [first, second],
    });
    const onDisk = context.batches(topic, 0).map(({ producerId }) => producerId);
    context.check('onDisk', { expected: `${first.producerId} ${second.producerId}`, observed: onDisk });
  });
  await context.askQuestion();
  await context.step('transactional', async () => {
    const transactionalId = context.reserveTransactionalId('producer-id-life');
    const [first, second] = await startTwice(context, { name: 'transactional', topic, transactionalId });
    context.textParams['sameId'] = second.producerId;
    context.setCorrectAnswer('nextEpoch');
    context.check('sameId', {
      expected: first.producerId,
      observed: second.producerId,
      responses: [first, second],
    });
    context.check('nextEpoch', {
      expected: first.producerEpoch + 1,
      observed: second.producerEpoch,
      transactionalId,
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
