/** The questions that change a topic or a step, the parts of an experiment, and the questions that a run keeps. */
import { expect, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { carryQuestions } from '#core/lab/commands/plan-rerun.ts';
import { toStepRef } from '#core/lab-api/experiment/experiment-parts.ts';
import type { WhatIf } from '#core/lab-api/experiment/what-if.ts';
import { toVisitDraftKey } from '#core/lab-api/views/story-views.ts';
import { DEFAULT_SETTINGS } from '../../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { RECIPES } from '../../../../../renderer/features/sandbox/recipes/recipes.ts';
import { answer, listQuestions } from '../../../../support/lab/ask-what-if.ts';
import { startRerun } from '../../../../support/lab/experiment-user.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { A, B, readSteps, startShop } from '../../../../support/lab/shop-lab.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';
import { RecipeUser } from '../../../../support/recipes/recipe-user.ts';
import { readEntries, writeEntries } from '../../../../support/snapshot/edit-archive.ts';
import { readReplayPage } from '../../../../support/snapshot/replay-page.ts';
import { toNativePath } from '../../../../support/system/files.ts';

const OWN = { topic: 'shop.orders', settings: [] };
const OTHER_ID = { ...OWN, settings: [{ ...B, key: 'transactional.id', value: 'SECRET-ID' }] };
const NO_TEXT = { title: '', description: '', notes: [] };

/** B sends again what the paused A has not committed. A then tries to commit, and to send an order that is new. */
async function fenceZombie(brokers: 1 | 3 = 1): Promise<StepLab> {
  const lab = await startShop({}, brokers);
  for (const name of ['send', 'commit', 'send', 'pause', 'startSecondInstance'] as const)
    await lab.press(`producers.${name}`, A);
  for (const name of ['send', 'commit'] as const) await lab.press(`producers.${name}`, B);
  for (const name of ['resume', 'commit'] as const) await lab.press(`producers.${name}`, A);
  return lab;
}

test.each([1, 3] as const)(
  'plays more partitions of a client’s topic live, on %i brokers',
  async (brokers) => {
    const lab = await fenceZombie(brokers);
    const question = { ...OWN, partitions: { topic: 'shop.orders', count: 5 } };
    const { sim, play } = await startRerun(lab.sim, question);
    const { verdict, text } = await play();
    expect([verdict, text]).toEqual([
      'differs',
      expect.stringMatching(/^With 5 partitions in shop.orders, .* another partition/),
    ]);
    const partitions = sim.lab.cluster.metadata.partitions('shop.orders');
    expect(partitions.map(({ replicas }) => replicas.length)).toEqual(Array(5).fill(brokers));
    const { questions } = await listQuestions(new StepLab(sim));
    expect(questions.at(-1)?.title.en).toBe('it runs with 5 partitions in shop.orders?');
  },
);

test('compares a run with one that leaves out a step, and names that step without a number', async () => {
  const lab = await fenceZombie();
  const steps = readSteps(lab);
  const commit = requireNonNull(
    steps.find(({ call }) => call === 'producers.commit'),
    'a commit',
  );
  const { text } = await answer(lab, { ...OWN, omitted: toStepRef(steps, commit) });
  expect(text.en.headline).toBe('With “A commits” left out, ORD-1002 is not committed.');
  const played = await (await startRerun(lab.sim, { ...OWN, omitted: toStepRef(steps, commit) })).play();
  expect([played.verdict, played.stepCount]).toEqual(['differs', steps.length - 1]);
});

test('a kept question stays about its step when an earlier one is unticked', async () => {
  const lab = await startShop({ transactionalId: null });
  for (const _ of [1, 2, 3]) await lab.press('producers.send', A);
  const experiment = lab.sim.lab.recorder.read();
  const unticked = [experiment.steps.findIndex(({ call }) => call === 'producers.send') + 1];
  const askAbout = (ordinal: number): WhatIf[] => [
    { ...OWN, omitted: { call: 'producers.send', ...A, ordinal } },
    { ...OWN, kill: { ...A, transaction: ordinal } },
  ];
  const { player } = await startRerun(lab.sim, { unticked });
  expect(carryQuestions([0, 2].flatMap(askAbout), experiment, { unticked }, player.plan)).toEqual(
    askAbout(1),
  );
});

test('asks about each of several recipes alone, although their clients have the same letters', async () => {
  const lab = new StepLab(await SimLab.start());
  for (const wanted of ['zombie', 'duplicate']) {
    const user = await RecipeUser.start(
      lab,
      requireNonNull(
        RECIPES.find(({ id }) => id === wanted),
        'a recipe',
      ),
    );
    await user.pressNext();
    await user.leave();
  }
  const { topics, questions } = await listQuestions(lab);
  const first = await listQuestions(lab, { topic: topics[0] ?? '' });
  expect(topics).toHaveLength(2);
  expect(questions[1]?.title.en).toMatch(/^A has .*idempotence/);
  expect(first.questions[1]?.title.en).toBe('B has its own transactional.id?');
  for (const topic of topics)
    expect((await answer(lab, { topic, settings: [] })).text.en.body).toContain(
      'the same as in the original run',
    );
});

/** Returns what an export with these kept questions has of them. */
async function exportKept(
  lab: StepLab,
  questions: readonly WhatIf[],
  input: Parameters<ReplayLab['export']>[0] = {},
) {
  const driver = new ReplayLab(lab.sim);
  const story = { ...NO_TEXT, questions };
  const [path, page] = [
    await driver.export({ ...input, story }),
    await driver.export({ ...input, story, format: 'html' }),
  ];
  const { archiveId: source, checks } = await driver.calls['snapshots.open']({
    path: toNativePath(path),
    upload: null,
  });
  const replay = readReplayPage(page);
  return {
    ...{ driver, path, source },
    questions: (await driver.calls['story.read']({ source }))?.questions ?? [],
    omitted: checks.find(({ check }) => check === 'questionsOmitted')?.params['count'] ?? 0,
    slides: replay.steps.flatMap(({ narration }) => (narration?.kind === 'text' ? narration : [])),
    contents: [...(await readEntries(path)).values(), JSON.stringify(replay)].join(),
  };
}

test('stores a kept question in a snapshot, and its answer in both languages only in the page', async () => {
  const lab = await fenceZombie();
  const { questions, slides, path, source } = await exportKept(lab, [OTHER_ID]);
  expect(questions).toEqual([OTHER_ID]);
  expect(slides).toEqual([{ kind: 'text', ...(await answer(lab, OTHER_ID)).text, isAnswer: true }]);
  expect(slides[0]).toMatchObject((await answer(lab, OTHER_ID, source)).text);
  expect([slides[0]?.en.headline, slides[0]?.ko.headline].join()).toMatch(/stored twice.*2번 저장/);
  expect([...(await readEntries(path)).values()].join()).not.toContain('stored twice');
});

test('leaves out the questions about an unticked topic, and all of them under redaction', async () => {
  const lab = await fenceZombie();
  await lab.press('producers.start', { ...DEFAULT_SETTINGS, topic: 'audit' });
  await lab.press('producers.send', { process: 'C' });
  const kept = [OTHER_ID, { topic: 'audit', settings: [] }];
  const selected = await exportKept(lab, kept, { topics: ['audit'] });
  expect([selected.questions, selected.slides.length, selected.omitted]).toEqual([[kept[1]], 1, 1]);
  const redacted = await exportKept(lab, kept, { redact: true });
  expect([redacted.questions, redacted.slides, redacted.omitted]).toEqual([[], [], 2]);
  for (const { contents } of [selected, redacted]) expect(contents).not.toMatch(/SECRET-ID|ORD-1002/);
});

test('leaves out a question that needs a record which was never sent', async () => {
  const lab = await startShop();
  for (const name of ['send', 'abort', 'kill', 'restart', 'send', 'commit'] as const)
    await lab.press(`producers.${name}`, A);
  const question = { ...OWN, settings: [{ ...A, key: 'transactional.id', value: null }] };
  expect(JSON.stringify(await answer(lab, question))).toContain('ORD-1002');
  const { questions, omitted, contents } = await exportKept(lab, [question]);
  expect([questions, omitted]).toEqual([[], 1]);
  expect(contents).not.toContain('ORD-1002');
});

test('keeps a question in the saved run', async () => {
  const { sim, calls } = await fenceZombie();
  const key = toVisitDraftKey('lab', sim.lab.startedAtMs);
  await calls['snapshots.saveDraft']({
    ...NO_TEXT,
    key,
    questions: [OTHER_ID],
    editedAtMs: 0,
    isExported: false,
  });
  const driver = new ReplayLab(sim);
  await driver.relaunch();
  const { lastVisit } = await driver.calls['snapshots.listSavedRuns'](null);
  const story = await driver.calls['story.read'](await driver.open(lastVisit?.path ?? ''));
  expect([story?.questions, lastVisit?.hasText]).toEqual([[OTHER_ID], true]);
});

test('reads only the first questions of a file that has 10,000, and reports the others', async () => {
  const { driver, path } = await exportKept(await fenceZombie(), [OWN]);
  const entries = await readEntries(path);
  const story = JSON.parse(String(entries.get('story.json')));
  entries.set('story.json', Buffer.from(JSON.stringify({ ...story, questions: Array(10_000).fill(OWN) })));
  writeEntries(`${path}.many.fence`, entries);
  const { archiveId: source, checks } = await driver.calls['snapshots.open']({
    path: toNativePath(`${path}.many.fence`),
    upload: null,
  });
  expect((await driver.calls['story.read']({ source }))?.questions).toHaveLength(20);
  expect(checks).toContainEqual(
    expect.objectContaining({ check: 'itemsSkipped', params: { file: 'story.json', count: 9_980 } }),
  );
});

test('keeps its answers while a pattern stays unsent and the lab records other events', async () => {
  const lab = await fenceZombie();
  const template = { key: null, value: 'ORD-{n}', headers: [] };
  await lab.press('producers.setRecords', { ...B, records: { template } });
  const { version } = await listQuestions(lab);
  await lab.think(1_000);
  await lab.sim.settle(lab.sim.lab.createTopic('audit', 1));
  expect((await listQuestions(lab)).version).toBe(version);
});
