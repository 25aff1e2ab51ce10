/** The reasons that a recipe's picture gives for its result, live and at an earlier position. */
import { expect, it } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { layoutLane } from '../../../../../renderer/drawings/lane/lane-layout.ts';
import { describeCauses } from '../../../../../renderer/drawings/system/cause-labels.ts';
import { RECIPES, type Recipe } from '../../../../../renderer/features/sandbox/recipes/recipes.ts';
import { createTranslator } from '../../../../../renderer/i18n/messages.svelte.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';
import { RecipeUser } from '../../../../support/recipes/recipe-user.ts';

const [{ t }, ko] = [createTranslator(() => 'en'), createTranslator(() => 'ko')];

const findRecipe = (id: Recipe['id']) =>
  requireNonNull(
    RECIPES.find((each) => each.id === id),
    'the recipe',
  );

/** Follows a recipe to its end. Each step's picture must be the same afterwards, when it is read at its position. */
async function follow(id: Recipe['id'], version: 1 | 2 = 2) {
  const lab = new StepLab(await SimLab.start(1));
  lab.sim.lab.cluster.control?.setTransactionVersion(version);
  const user = await RecipeUser.start(lab, findRecipe(id));
  const { process } = user.run;
  const panels = [{ clientIds: [process.clientId], topics: [process.settings.topic] }];
  async function read(at?: number) {
    const scene = await lab.sim.settle(
      Promise.resolve(lab.calls['story.scene']({ at, figure: { diagram: 'system', panels } })),
    );
    if (scene.diagram !== 'system') throw new Error('The scene has no system view.');
    const { system } = scene;
    const lane = requireNonNull(scene.lanes[0], 'the lane');
    const nodes = [...new Set(system.causes?.map(({ node }) => node))];
    const [notes] = [t, ko.t].map((translate) =>
      nodes.flatMap((node) => describeCauses(system, node, translate)).map((line) => line.join(': ')),
    );
    const { wrongCommits, indexEntry, removedRecords } = lane;
    return { system, lane, shown: { notes, wrongCommits, indexEntry, removedRecords } };
  }
  const steps = [];
  while ((await user.pressNext(1)).status === 'running') steps.push(await read());
  const result = await read();
  const inBroker = result.system.causes?.filter(({ kind }) => /ProducerState|lateEnd/i.test(kind));
  expect((await lab.calls['diagrams.system']({}))?.causes).toEqual(inBroker);
  await lab.press('producers.send', { process: process.id });
  await lab.think(1_000);
  for (const { system, shown } of [...steps, result]) expect((await read(system.seq)).shown).toEqual(shown);
  return { lab, steps, ...result, afterSend: (await read()).shown };
}

it.each([
  [
    'duplicate',
    [
      'value: No producer ID (PID)',
      'caption: No acknowledgement (ACK) arrived, so it retried.',
      'value: No PID, so no producer state',
      'failure: Nothing to compare the retry with: stored again',
    ],
  ],
  [
    'idempotence',
    [
      'value: Producer ID (PID) 0',
      'caption: No acknowledgement (ACK) arrived, so it retried.',
      'value: Producer state: PID 0, last sequence 0',
      'success: Sequence 0 is already stored, so the retry is not stored again',
    ],
  ],
  [
    'loss',
    [
      'value: acks=0: it expects no acknowledgement (ACK)',
      'failure: It cannot detect the loss, so it does not send again',
    ],
  ],
] as const)('explains %s until the next write', async (id, notes) => {
  const { shown, afterSend } = await follow(id);
  expect(shown.notes).toEqual(notes);
  expect(afterSend.notes).toEqual([]);
});

it('drops the explanation of a duplicate when another producer writes to the topic', async () => {
  const lab = new StepLab(await SimLab.start(1));
  const user = await RecipeUser.start(lab, findRecipe('duplicate'));
  while ((await user.pressNext(1)).status === 'running');
  const other = await lab.sim.settle(
    Promise.resolve(lab.calls['producers.start'](user.run.process.settings)),
  );
  await lab.think(1_000);
  expect((await lab.calls['diagrams.system']({}))?.causes).toHaveLength(1);
  await lab.press('producers.send', { process: other.id });
  await lab.think(1_000);
  expect((await lab.calls['diagrams.system']({}))?.causes).toEqual([]);
});

it('draws the commit of a late EndTxn under TV1 as the failure', async () => {
  const { shown, lane, steps } = await follow('lateEndTxn', 1);
  expect(shown.notes).toEqual([
    'value: Protocol TV1: transactions share one epoch',
    'caption: Accepted: request’s epoch 0 = current epoch 0',
    'failure: Wrong commit: the delayed EndTxn was for x-1’s transaction, but it ended x-2’s transaction',
  ]);
  const { blocks } = layoutLane(lane, { size: 'lesson', width: 400, t });
  expect(blocks.map(({ marks }) => JSON.stringify(marks).includes('committed'))).toEqual([
    true,
    true,
    false,
    false,
  ]);
  const overtaken = steps
    .flatMap(({ system }) => system.protocol?.waiting ?? [])
    .filter((each) => each.overtaken);
  expect(new Set(overtaken.map(({ frame }) => frame)).size).toBe(1);
  expect(overtaken.at(-1)).toMatchObject({ api: 'EndTxn', overtaken: { key: 'x-1' } });
});

it('draws its rejection under TV2 as the success', async () => {
  expect((await follow('lateEndTxn', 2)).shown).toEqual({
    notes: [
      'value: Protocol TV2: each transaction has a new epoch',
      'caption: Rejected: request’s epoch 0 < current epoch 1',
      'success: Protected: the delayed EndTxn was for x-1’s transaction, and x-2’s transaction stays open',
    ],
  });
});

it('shows the entry that the .txnindex file has', async () => {
  const { lab, lane, steps } = await follow('segments');
  const entry = { segment: 1, firstOffset: 0, lastOffset: 2 };
  expect(lane.indexEntry).toMatchObject(entry);
  const marker = { topic: lane.topic, partition: 0, baseOffset: 2, transactionalId: null };
  const stored = await lab.sim.settle(Promise.resolve(lab.calls['logs.transaction'](marker)));
  expect(stored).toMatchObject({ producerId: lane.indexEntry?.producerId, indexEntry: entry });
  expect(steps.filter(({ shown }) => shown.indexEntry)).toEqual([]);
});

it('shows the values that compaction removed, and why', async () => {
  const { shown, afterSend } = await follow('compaction');
  expect(shown).toEqual({
    notes: [expect.stringContaining('alice as deleted'), expect.stringContaining('2 older records')],
    removedRecords: [
      { offset: 0, key: 'alice', value: 'v1' },
      { offset: 1, key: 'alice', value: 'v2' },
    ],
  });
  expect(afterSend.notes).toEqual([]);
});
