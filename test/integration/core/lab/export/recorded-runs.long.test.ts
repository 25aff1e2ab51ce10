/** The file of a recipe or the demo holds its own run, although names are used again and other clients are busy. */
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import type { LabEvent } from '#core/events/event-bus.ts';
import { RECENT_DRAFTS_MAX, readRunText } from '#core/lab/notes/drafts.ts';
import { findStepRecipe } from '#core/lab-api/run-name.ts';
import { type Scene, toRunDraftKey, toVisitDraftKey } from '#core/lab-api/views/story-views.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { RECIPES } from '../../../../../renderer/features/sandbox/recipes/recipes.ts';
import { formatRunName } from '../../../../../renderer/features/snapshots/format-run.ts';
import { listNotes, type RecordNote } from '../../../../../renderer/features/story/step-notes.ts';
import { createTranslator } from '../../../../../renderer/i18n/messages.svelte.ts';
import { replayHistory } from '../../../../support/history/events.ts';
import { startProgramLab } from '../../../../support/lab/external-programs.ts';
import { EVERYTHING, ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';
import { RecipeUser } from '../../../../support/recipes/recipe-user.ts';
import { readEntries } from '../../../../support/snapshot/edit-archive.ts';

const { t } = createTranslator(() => 'en');
const NO_TEXT = { title: '', description: '', notes: [] };

async function runRecipe({ sim }: ReplayLab, id: string): Promise<RecipeUser> {
  const recipe = requireNonNull(
    RECIPES.find((each) => each.id === id),
    id,
  );
  const user = await RecipeUser.start(new StepLab(sim), recipe);
  await user.pressNext();
  return user;
}

async function findTopic({ calls }: ReplayLab, name: string, source?: string) {
  return (await calls['snapshots.listTopics']({ source })).find((topic) => topic.name === name);
}

test.each([
  ['recipe', 'payments'],
  ['demo', 'demo-orders'],
] as const)(
  'leaves out all names and records of an earlier topic named like that of the %s',
  async (run, topic) => {
    const { driver, sim, launch } = await startProgramLab();
    const producer = await launch().openTransaction('MARKED-id', topic);
    await sim.settle(producer.send({ topic, partition: 0, key: 'MARKED-key', value: 'MARKED-value' }));
    const group = { groupId: 'MARKED-group', generationId: -1, memberId: '', groupInstanceId: null };
    await sim.settle(
      producer.sendOffsetsToTransaction([{ topic, partition: 0, offset: 1, metadata: 'MARKED' }], group),
    );
    await sim.settle(producer.commitTransaction());
    const lab = new StepLab(sim);
    await lab.press('topics.delete', { topic });
    expect(await findTopic(driver, topic)).toMatchObject({ isDeleted: true });
    await lab.think(10);
    const recorded = run === 'recipe' ? (await runRecipe(driver, 'duplicate')).run.recorded : undefined;
    if (run === 'demo') await driver.user.playDemo('kill');
    const rows = (await driver.calls['snapshots.listTopics']({})).filter(({ name }) => name === topic);
    expect(rows.map(({ isDeleted }) => isDeleted)).toEqual([false, true]);
    const search = async (input: Parameters<ReplayLab['export']>[0]) => [
      [...(await readEntries(await driver.export(input)))].join().includes('MARKED'),
      readFileSync(await driver.export({ ...input, format: 'html' }), 'utf8').includes('MARKED'),
    ];
    expect(await search({ run: recorded ?? 'demo', topics: recorded?.topics ?? [] })).toEqual([false, false]);
    expect(await search({ topics: [topic] })).toEqual([false, false]);
    expect(await search({ topics: rows.map(({ key }) => key) })).toEqual([true, true]);
  },
);

test('names and outlines two recipes on topics of one name, and saves the text of each', async () => {
  const driver = await ReplayLab.start();
  const { sim, calls } = driver;
  const first = await runRecipe(driver, 'zombie');
  const key = toRunDraftKey(toVisitDraftKey('lab', sim.lab.startedAtMs), first.run.recorded);
  const draft = { ...NO_TEXT, editedAtMs: 0, isExported: true };
  await calls['snapshots.saveDraft']({ ...draft, key, title: 'Part 1', description: 'A is replaced.' });
  for (let index = 0; index < RECENT_DRAFTS_MAX; index++)
    await calls['snapshots.saveDraft']({ ...draft, key: `/logs/${index}` });
  await new StepLab(sim).press('topics.delete', { topic: 'payments' });
  const second = (await runRecipe(driver, 'duplicate')).run.recorded;
  const { topics } = second;
  expect(topics).toEqual(['payments']);
  const { name } = await calls['snapshots.plan']({ ...EVERYTHING, run: second, topics });
  expect(formatRunName(name, t)).toBe('Cause a duplicate');

  await driver.relaunch();
  const saved = requireNonNull(
    (await driver.calls['snapshots.listSavedRuns'](null)).lastVisit,
    'the saved run',
  );
  expect([formatRunName(saved.name, t), saved.hasText]).toEqual(['Part 1, Cause a duplicate', true]);
  const opened = await driver.open(saved.path);
  const story = requireNonNull(await driver.calls['story.read'](opened), 'a story');
  expect(story.recipes?.[0]).toMatchObject({ title: 'Part 1', description: 'A is replaced.' });
  expect([...new Set(story.steps.map((step) => findStepRecipe(step, story.recipes)?.id))]).toEqual([
    'zombie',
    'duplicate',
  ]);
  expect(await driver.calls['snapshots.listTopics'](opened)).toMatchObject([
    { key: 'payments' },
    { name: 'payments', isDeleted: true },
  ]);
  // The Export dialog does not show that text, so another file must not have it.
  expect([...(await readEntries(await driver.export(opened)))].join()).not.toMatch(/Part 1|A is replaced/);
});

test('exports a note exactly when it exports the note’s step, also from a log snapshot', async () => {
  const driver = await ReplayLab.start();
  const { sim, calls } = driver;
  const notes: { seq: number; text: string }[] = [];
  const note = (text: string) => notes.push({ seq: sim.lab.history.last, text });
  const zombie = await runRecipe(driver, 'zombie');
  note('zombie');
  await sim.settle(sim.lab.demo.reset());
  note('introduction');
  await sim.settle(sim.lab.demo.act({ kind: 'start', producer: 'A' }));
  note('demo');
  await driver.user.runExternalApp();
  note('program');
  const duplicate = await runRecipe(driver, 'duplicate');
  note('duplicate');
  const story = { ...NO_TEXT, notes };
  const whole = await driver.open(await driver.export({ story }));
  for (const [input, expected, omitted] of [
    [{}, ['zombie', 'introduction', 'demo', 'program', 'duplicate'], 0],
    [{ run: duplicate.run.recorded }, ['duplicate'], 0],
    [{ run: zombie.run.recorded }, ['zombie'], 0],
    [{ run: 'demo' }, ['introduction', 'demo'], 0],
    [{ run: 'sandbox' }, ['zombie', 'program', 'duplicate'], 0],
    [{ topics: ['payments'] }, ['zombie'], 4],
    [{ topics: ['PRIVATE-topic'], redact: true }, ['program'], 4],
    [{ ...whole, topics: ['payments2'], story: undefined }, ['duplicate'], 4],
  ] as const) {
    const path = await driver.export({ story, ...input });
    const opened = await calls['snapshots.open']({ path, upload: null });
    const stored = await calls['story.read']({ source: opened.archiveId });
    const reported = opened.checks.find(({ check }) => check === 'notesOmitted')?.params['count'] ?? 0;
    const plan = await calls['snapshots.plan']({ ...EVERYTHING, notes, ...input });
    expect
      .soft(
        [stored?.notes.map(({ text }) => text), reported, plan.omittedNotes.length],
        JSON.stringify(input),
      )
      .toEqual([expected, omitted, notes.length - expected.length]);
  }
});

test('keeps the note on a record with its own topic, although the name is used again', async () => {
  const driver = await ReplayLab.start();
  const { sim } = driver;
  const pin = { topic: 'payments', partition: 0, offset: 0 };
  const runAndNote = async (id: string) => {
    const { recorded } = (await runRecipe(driver, id)).run;
    const topics = await driver.calls['snapshots.listNoteTopics'](null);
    const { key = '' } = topics.findLast(({ topic }) => topic === pin.topic) ?? {};
    const notes = [{ ...pin, text: id }];
    await driver.calls['snapshots.saveDraft']({ ...NO_TEXT, key, notes, editedAtMs: 0, isExported: true });
    return recorded;
  };
  await runAndNote('zombie');
  await new StepLab(sim).press('topics.delete', { topic: pin.topic });
  const run = await runAndNote('duplicate');
  const { notes } = readRunText(sim.lab, 'sandbox', sim.lab.demo);
  const plan = await driver.calls['snapshots.plan']({ ...EVERYTHING, run, notes });
  expect(plan.omittedNotes.map(({ text }) => text)).toEqual(['zombie']);

  await driver.relaunch();
  const { lastVisit } = await driver.calls['snapshots.listSavedRuns'](null);
  const opened = await driver.open(lastVisit?.path ?? '');
  const story = requireNonNull(await driver.calls['story.read'](opened), 'a story');
  const lanes = [{ ...pin, batches: [{ baseOffset: 0, lastOffset: 0 }] }];
  const scene = { diagram: 'system', lanes } as unknown as Scene;
  const shown = story.steps.flatMap((step, index) => {
    const { id } = findStepRecipe(step, story.recipes) ?? {};
    return id ? `${id}: ${listNotes(story, index, scene).map(({ text }) => text)}` : [];
  });
  expect([...new Set(shown)]).toEqual(['zombie: zombie', 'duplicate: duplicate']);
});

test('leaves a note on the introduction of an earlier demo out of every later file', async () => {
  const driver = await ReplayLab.start();
  const { sim, calls } = driver;
  const { recorded } = (await runRecipe(driver, 'zombie')).run;
  await sim.settle(sim.lab.demo.reset());
  const notes = [{ seq: sim.lab.history.last, text: 'introduction' }];
  await sim.settle(sim.lab.demo.reset());
  await driver.user.playDemo('kill');
  for (const run of [undefined, 'sandbox', 'demo', recorded] as const)
    expect((await calls['snapshots.plan']({ ...EVERYTHING, run, notes })).omittedNotes).toEqual(notes);
});

test('lists a topic whose deletion has left the recording', async () => {
  const driver = await ReplayLab.start();
  const { lab } = driver.sim;
  await driver.user.runExternalApp();
  await (await runRecipe(driver, 'zombie')).leave();
  lab.stateReporter.flush();
  const events = lab.listEvents();
  await new StepLab(driver.sim).press('topics.delete', { topic: 'payments' });
  await driver.sim.settle(lab.createTopic('payments', 1));
  lab.stateReporter.flush();
  // Only the events before the deletion are left, as an excerpt.
  lab.history.trim(lab.history.last);
  lab.journal.clear();
  vi.spyOn(lab, 'excerpts', 'get').mockReturnValue([{ history: replayHistory(events), events }]);
  expect(await driver.calls['snapshots.listTopics']({})).toMatchObject([
    { name: 'PRIVATE-topic', isDeleted: false },
    { name: 'payments', isDeleted: false },
    { name: 'payments', isDeleted: true },
  ]);
  expect([...(await readEntries(await driver.export({ topics: ['payments'] })))].join()).not.toContain(
    'shop',
  );
});

test('keeps the unticked topics of each source, also of a file that is opened again, and after quitting', async () => {
  const driver = await ReplayLab.start();
  await driver.user.runExternalApp();
  const path = await driver.export();
  const opened = await driver.open(path);
  await driver.calls['snapshots.setTicked']({ topics: ['a', 'b'], isTicked: false });
  await driver.calls['snapshots.setTicked']({ topics: ['a'], isTicked: true });
  await driver.calls['snapshots.setTicked']({ ...opened, topics: ['c'], isTicked: false });
  await driver.calls['opened.close']({ id: opened.source });
  for (const _ of ['before', 'after']) {
    expect(await driver.calls['snapshots.listUnticked']({})).toEqual(['b']);
    expect(await driver.calls['snapshots.listUnticked'](await driver.open(path))).toEqual(['c']);
    await driver.relaunch();
  }
});

test('keeps only a program’s topic unticked once the lab is emptied', async () => {
  const driver = await ReplayLab.start();
  await driver.user.runExternalApp();
  await runRecipe(driver, 'zombie');
  await driver.calls['snapshots.setTicked']({ topics: ['payments', 'PRIVATE-topic'], isTicked: false });
  await driver.sim.settle(driver.sim.lab.empty(() => undefined));
  expect(await driver.calls['snapshots.listUnticked']({})).toEqual(['PRIVATE-topic']);
  await driver.relaunch();
  expect(await driver.calls['snapshots.listUnticked']({})).toEqual(['PRIVATE-topic']);
});

test('keeps a topic unticked in the run that Start afresh has saved', async () => {
  const driver = await ReplayLab.start();
  await runRecipe(driver, 'zombie');
  await driver.calls['snapshots.setTicked']({ topics: ['payments'], isTicked: false });
  await driver.sim.startAfresh();
  await driver.relaunch();
  const saved = await driver.open((await driver.calls['snapshots.listSavedRuns'](null)).runs[0]?.path ?? '');
  expect(await driver.calls['snapshots.listUnticked'](saved)).toEqual(['payments']);
  await driver.calls['snapshots.setTicked']({ ...saved, topics: ['payments'], isTicked: true });
  expect(await driver.calls['snapshots.listUnticked'](saved)).toEqual([]);
});

test('offers a recipe’s text for its topics alone or for a saved run, which shares the unticked topics', async () => {
  const driver = await ReplayLab.start();
  const { sim, calls } = driver;
  const first = await runRecipe(driver, 'zombie');
  const key = toRunDraftKey(toVisitDraftKey('lab', sim.lab.startedAtMs), first.run.recorded);
  const text = { title: 'Part 1', description: 'A is replaced.' };
  await calls['snapshots.saveDraft']({ ...NO_TEXT, ...text, key, editedAtMs: 0, isExported: true });
  await first.leave();
  await runRecipe(driver, 'duplicate');
  await driver.user.runExternalApp();
  await calls['snapshots.setTicked']({ topics: ['PRIVATE-topic'], isTicked: false });
  await sim.settle(sim.lab.savedRuns?.saveBeforeRestart() ?? Promise.resolve());
  const saved = await driver.open((await calls['snapshots.listSavedRuns'](null)).runs[0]?.path ?? '');
  expect(await calls['snapshots.listUnticked'](saved)).toEqual(['PRIVATE-topic']);
  const none = { title: '', description: '' };
  for (const source of [{}, saved]) {
    const plan = (...topics: string[]) => calls['snapshots.plan']({ ...EVERYTHING, ...source, topics });
    const { recipe, recipeText } = await plan('payments');
    // The dialog edits the recipe's draft in the lab, whereas an opened file has a single draft.
    expect(source === saved ? recipeText : recipe).toMatchObject(text);
    expect(recipe?.id).toBe(source === saved ? undefined : 'zombie');
    expect((await plan('payments2')).recipeText).toEqual(none);
    for (const topics of [[], ['payments', 'PRIVATE-topic']])
      expect(await plan(...topics)).toMatchObject({
        recipe: null,
        recipeText: source === saved ? text : none,
      });
  }
});

test('offers a recipe’s text although its topic was used after it, also from the saved run', async () => {
  const { driver, launch } = await startProgramLab();
  const user = await runRecipe(driver, 'zombie');
  const key = toRunDraftKey(toVisitDraftKey('lab', driver.sim.lab.startedAtMs), user.run.recorded);
  const text = { title: 'Part 1', description: 'A is replaced.' };
  await driver.calls['snapshots.saveDraft']({ ...NO_TEXT, ...text, key, editedAtMs: 0, isExported: true });
  await user.leave();
  await driver.sim.settle((await launch().openTransaction('later', 'payments')).commitTransaction());
  const plan = () =>
    driver.calls['snapshots.plan']({ ...EVERYTHING, includesDeleted: false, topics: ['payments'] });
  expect((await plan()).recipe).toMatchObject(text);
  await new StepLab(driver.sim).press('topics.delete', { topic: 'payments' });
  await driver.sim.settle(driver.sim.lab.createTopic('payments', 1));
  expect((await plan()).recipe).toBeNull();
  await driver.relaunch();
  const { lastVisit } = await driver.calls['snapshots.listSavedRuns'](null);
  const saved = await driver.open(lastVisit?.path ?? '');
  expect((await driver.calls['snapshots.plan']({ ...EVERYTHING, ...saved })).recipeText).toEqual(text);
});

test('exports a note on a transaction’s state exactly when it exports that record', async () => {
  const driver = await ReplayLab.start();
  const { sim, calls } = driver;
  const topic = TRANSACTION_STATE;
  const notes: RecordNote[] = [];
  const noteLatestState = (text: string) => {
    const { data } = requireNonNull(
      sim.lab.listEvents().findLast((event) => event.type === 'log.appended' && event.data.topic === topic),
      'a state record',
    ) as LabEvent<'log.appended'>;
    notes.push({ topic, partition: data.partition, offset: data.baseOffset, text: `NOTE-${text}` });
  };
  const { recorded } = (await runRecipe(driver, 'zombie')).run;
  noteLatestState('recipe');
  await driver.user.playDemo('kill');
  noteLatestState('demo');
  await driver.user.runExternalApp();
  noteLatestState('private');
  const story = { ...NO_TEXT, notes };
  const findNotes = (contents: unknown) => [...new Set(String(contents).match(/(?<=NOTE\\?-)[a-z]+/g))];
  const whole = await driver.open(await driver.export({ story }));
  for (const [input, expected] of [
    [{}, ['recipe', 'demo', 'private']],
    [{ run: recorded }, ['recipe']],
    [{ run: 'demo' }, ['demo']],
    [{ topics: ['payments'] }, ['recipe']],
    [{ topics: ['PRIVATE-topic'], redact: true }, ['private']],
    [{ ...whole, topics: ['PRIVATE-topic'], story: undefined }, ['private']],
  ] as const) {
    const entries = await readEntries(await driver.export({ story, ...input }));
    const page = readFileSync(await driver.export({ story, ...input, format: 'html' }));
    const { omittedNotes } = await calls['snapshots.plan']({ ...EVERYTHING, notes, ...input });
    const planned = notes.flatMap((note) => (omittedNotes.includes(note) ? [] : note.text));
    for (const contents of [entries.get('story.json'), entries.get('README.md'), page, planned])
      expect.soft(findNotes(contents), JSON.stringify(input)).toEqual(expected);
  }

  const { key = '' } =
    (await calls['snapshots.listNoteTopics'](null)).find((each) => each.topic === topic) ?? {};
  await calls['snapshots.saveDraft']({ ...story, key, editedAtMs: 0, isExported: true });
  await driver.relaunch();
  const { runs } = await driver.calls['snapshots.listSavedRuns'](null);
  const saved = await Promise.all(runs.map(async ({ path }) => (await readEntries(path)).get('README.md')));
  expect(saved.map(findNotes).sort()).toEqual([['demo'], ['recipe', 'private']]);
  expect(saved.join()).not.toContain('omitted for');
});
