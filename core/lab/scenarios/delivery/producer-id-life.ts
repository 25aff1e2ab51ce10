import { present } from '#core/base/assert.ts';
import type { FactRef } from '#core/lab-api/scenario-views.ts';
import { BEFORE_KIP_890, type Scenario, TODAY } from '../scenario.ts';
import type { FrameFact, ScenarioStage } from '../scenario-stage.ts';

/** C28: who has no transactional id is somebody else after each start. */
export const producerIdLife: Scenario = {
  id: 'producer-id-life',
  chapter: 'delivery',
  claims: ['C28'],
  variants: [TODAY, BEFORE_KIP_890],
  steps: ['plain', 'transactional'],
  question: ['newId', 'sameEpoch', 'nextEpoch'],
  run,
};

async function run(stage: ScenarioStage): Promise<void> {
  const topic = stage.topic('orders');
  await stage.step('plain', async () => {
    const [first, second] = await startTwice(stage, { name: 'plain', topic, transactionalId: null });
    stage.facts['firstId'] = first.producerId;
    stage.facts['secondId'] = second.producerId;
    stage.check({
      claim: 'C28',
      id: 'newId',
      expected: 'different',
      observed: first.producerId === second.producerId ? 'same' : 'different',
      refs: refsTo([first, second]),
    });
    const onDisk = stage.batches(topic, 0).map(({ producerId }) => producerId);
    stage.check({
      claim: 'C28',
      id: 'onDisk',
      expected: `${first.producerId} ${second.producerId}`,
      observed: onDisk.join(' '),
    });
  });
  await stage.ask();
  await stage.step('transactional', async () => {
    const transactionalId = stage.unique('producer-id-life');
    const [first, second] = await startTwice(stage, { name: 'transactional', topic, transactionalId });
    stage.facts['sameId'] = second.producerId;
    stage.answerIs('nextEpoch');
    stage.check({
      claim: 'C28',
      id: 'sameId',
      expected: String(first.producerId),
      observed: String(second.producerId),
      refs: refsTo([first, second]),
    });
    stage.check({
      claim: 'C28',
      id: 'nextEpoch',
      expected: String(first.producerEpoch + 1),
      observed: String(second.producerEpoch),
      refs: [{ kind: 'transaction', transactionalId }],
    });
  });
}

type Settings = { readonly name: string; readonly topic: string; readonly transactionalId: string | null };

async function startTwice(stage: ScenarioStage, settings: Settings): Promise<[FrameFact, FrameFact]> {
  return [await startAndClose(stage, settings), await startAndClose(stage, settings)];
}

/** Starts and closes a producer, and returns its successful InitProducerId exchange. A non-transactional one writes a record. */
async function startAndClose(stage: ScenarioStage, settings: Settings): Promise<FrameFact> {
  const mark = stage.mark();
  const process = await stage.producer(settings);
  if (settings.transactionalId === null) await process.command({ kind: 'send', count: 1, records: null });
  await process.command({ kind: 'close' });
  const frames = stage.frames(mark, { clientId: process.clientId, api: 'InitProducerId' });
  return present(
    frames.find(({ errorCode }) => errorCode === 0),
    'a successful InitProducerId',
  );
}

function refsTo(frames: readonly FrameFact[]): readonly FactRef[] {
  return frames.map(({ frame }) => ({ kind: 'frame', frame, side: 'response' }));
}
