/** Two pieces of work in one visit, each marked and exported. The second file has the first only if its topic is ticked. */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { sample } from '../support/sample.ts';
import { readEntries } from '../support/snapshot/edit-archive.ts';
import { type LabFixture, test } from './lab-fixture.ts';
import { ExportDialog } from './pages/export-dialog.ts';
import { LabPage } from './pages/lab-page.ts';
import { RecipePage } from './pages/recipe-page.ts';

const KINDS = ['recipe', 'demo', 'hand', 'program'] as const;
/** What happens to the first topic before the second piece of work. A recipe or the demo uses a deleted topic's name again. */
const CHANGES = ['kept', 'unticked', 'deleted', 'created again'] as const;
const MARKS = ['record', 'title', 'description', 'step', 'remark'] as const;
/** The buttons that export a recipe. The second is in the title bar. */
const BUTTONS = ['Export this run', 'Export'] as const;

type Kind = (typeof KINDS)[number];
/** `name` is the prefix of its marks. */
type Work = { readonly kind: Kind; readonly name: 'ONE' | 'TWO'; readonly topic: string };

const isRun = ({ kind }: Work) => kind === 'recipe' || kind === 'demo';

class Author {
  readonly ui: LabPage;
  readonly dialog: ExportDialog;
  readonly #lab: LabFixture;

  constructor(page: Page, lab: LabFixture) {
    this.ui = new LabPage(page);
    this.dialog = new ExportDialog(page);
    this.#lab = lab;
  }

  /** Does the work, and gives it a marked record and two notes. A recipe and the demo choose their own topic. */
  async work(kind: Kind, name: Work['name'], wantedTopic: string): Promise<Work> {
    const { ui } = this;
    const before = await this.#listTopics();
    await ui.goTo(kind === 'demo' ? 'Demo' : 'Sandbox');
    if (kind === 'demo') {
      await ui.step('Start producer A').click();
      await expect(ui.step('Pause A')).toBeEnabled();
    } else if (kind === 'recipe') {
      const recipe = new RecipePage(ui.page);
      await recipe.choose(name === 'ONE' ? 'Fence a zombie' : 'Cause a duplicate');
      await recipe.finish();
    } else if (kind === 'hand') {
      const producer = await ui.addProducer({ guarantee: 'Idempotent', topic: wantedTopic });
      await producer.editRecord('Value', `${name}-record`);
      for (const button of ['Send', 'Flush']) await producer.press(button);
    }
    const topic = (await this.#listTopics()).find((each) => !before.includes(each)) ?? wantedTopic;
    if (kind !== 'hand') await this.produce(topic, `${name}-record`);
    // A note that is written in Inspect has no area from which its run could be guessed.
    await ui.goTo('Logs');
    await ui.addNote('Add a note at this position', `${name}-step`);
    await this.#noteRecord(topic, name);
    await ui.goTo(kind === 'demo' ? 'Demo' : 'Sandbox');
    return { kind, name, topic };
  }

  async produce(topic: string, value: string): Promise<void> {
    const producer = new KafkaProducer(await this.#configure());
    await producer.send({ topic, partition: 0, value });
    await producer.close();
  }

  async deleteTopic({ kind, topic }: Work): Promise<void> {
    if (kind !== 'demo') await this.#lab.call('topics.delete', { topic });
    else {
      const admin = new KafkaAdmin(await this.#configure());
      await this.#lab.call('demo.reset', null);
      await admin.deleteTopics([topic]).finally(() => admin.close());
    }
  }

  async openDialog({ kind }: Work, button: (typeof BUTTONS)[number] = 'Export this run'): Promise<void> {
    if (kind === 'recipe' && button === 'Export this run') await this.ui.button('Export this run').click();
    else await this.dialog.open();
    await expect(this.dialog.root.getByText(/ of \d+ topics?, \d+ steps?/)).toBeVisible();
  }

  async write({ name }: Work): Promise<void> {
    await this.dialog.root.getByLabel('Title').fill(`${name}-title`);
    await this.dialog.expand();
    await this.dialog.root.getByLabel('Description').fill(`${name}-description`);
  }

  /** Returns the marks in the web page and those in the log snapshot. */
  async save(): Promise<readonly string[][]> {
    const found: string[][] = [];
    for (const format of ['Web page', 'Log snapshot']) {
      await this.dialog.root.getByRole('radio', { name: format }).click();
      const path = await (await this.dialog.download()).path();
      const bytes =
        format === 'Web page' ? readFileSync(path) : Buffer.concat([...(await readEntries(path)).values()]);
      found.push([...new Set(String(bytes).match(new RegExp(`(ONE|TWO)-(${MARKS.join('|')})`, 'g')))].sort());
    }
    return found;
  }

  row(topic: string) {
    return this.dialog.topics
      .locator('label')
      .filter({ has: this.ui.page.getByText(topic, { exact: true }) });
  }

  async #noteRecord(topic: string, name: string): Promise<void> {
    const { page } = this.ui;
    const { value: lanes } = await this.#lab.call('lanes.list', { topics: [topic], recordsMax: 20 });
    const { partition } = lanes.find((lane) => JSON.stringify(lane).includes(`${name}-record`)) ?? {};
    await page
      .getByRole('toolbar', { name: 'Partitions' })
      .getByTitle(`${topic}-${partition}`, { exact: true })
      .click();
    await page.getByRole('row', { name: `${name}-record` }).click();
    await this.ui.addNote('Add note', `${name}-remark`);
  }

  async #listTopics(): Promise<readonly string[]> {
    return (await this.#lab.call('lab.ownership', {})).topics.map(({ name }) => name);
  }

  async #configure() {
    const { bootstrap } = await this.#lab.call('lab.describe', null);
    return { platform: createNodePlatform(), config: { 'bootstrap.servers': bootstrap } };
  }
}

function listMarks({ name }: Work, marks: readonly string[] = MARKS): string[] {
  return marks.map((mark) => `${name}-${mark}`).sort();
}

const PAIRS = KINDS.flatMap((first) =>
  KINDS.filter((second) => second !== first || first === 'recipe').map((second) => [first, second] as const),
);
const CASES = CHANGES.flatMap((change) =>
  PAIRS.flatMap(([first, second]) =>
    BUTTONS.slice(0, first === 'recipe' ? 2 : 1).map((button) => ({ first, second, change, button })),
  ),
);

for (const { first, second, change, button } of sample(CASES, { long: 3 }))
  test(`${first}${button === 'Export' ? ' from the title bar' : ''}, whose topic is ${change}, and then ${second}`, {
    tag: '@long',
  }, async ({ page, lab }) => {
    const author = new Author(page, lab);
    const { ui, dialog } = author;
    await ui.open(lab.url);
    const one = await author.work(first, 'ONE', second === 'demo' ? 'demo-orders' : 'payments');
    await author.openDialog(one, button);
    await author.write(one);
    expect(await author.save()).toEqual([listMarks(one), listMarks(one)]);
    if (change === 'unticked') await author.row(one.topic).getByRole('checkbox').uncheck();
    await dialog.close();
    const isRemoved = change === 'deleted' || change === 'created again';
    if (isRemoved) await author.deleteTopic(one);
    if (change === 'created again') await author.produce(one.topic, 'harmless');
    if (isRemoved) await expect(ui.button('Export this run')).toBeHidden();
    // The choice must outlast the page.
    if (change === 'unticked') await page.reload();

    const two = await author.work(second, 'TWO', 'customers');
    await author.openDialog(two);
    const isShared = !isRun(one) && !isRun(two);
    await expect(dialog.root.getByLabel('Title')).toHaveValue(isShared ? 'ONE-title' : '');
    expect(await dialog.root.getByText(/, a description/).isVisible()).toBe(isShared);
    expect(await dialog.root.getByText('ONE-description').isVisible()).toBe(isShared);
    await author.write(two);
    const row = author.row(one.topic);
    const isTicked = !isRun(two) && change === 'kept' && first !== 'demo';
    const own = isRemoved ? row.filter({ hasText: 'deleted' }) : row;
    if (isRemoved || one.topic !== two.topic)
      await expect(own.getByRole('checkbox')).toBeChecked({ checked: isTicked });
    if (change === 'created again')
      await expect(row.filter({ hasNotText: 'deleted' }).getByRole('checkbox')).toBeChecked({
        checked: !isRun(two),
      });
    // An earlier demo has no steps.
    const earlier = ['record', 'remark', ...(first === 'demo' ? [] : ['step'])];
    const expected = [...(isTicked ? listMarks(one, earlier) : []), ...listMarks(two)];
    const notes = expected.filter((mark) => /step|remark/.test(mark));
    await expect(dialog.root.getByText(new RegExp(`, ${notes.length} notes`))).toBeVisible();
    if (change === 'unticked') await expect(dialog.root.getByText('(2 notes left out)')).toBeVisible();
    // A page draws only the records of its steps.
    const drawn = expected.filter((mark) => first !== 'demo' || mark !== 'ONE-record');
    expect(await author.save()).toEqual([drawn, expected]);
    await dialog.close();

    await lab.quit();
    await lab.launch();
    const { runs } = await lab.call('snapshots.listSavedRuns', null);
    for (const { name } of isShared ? [two] : [one, two])
      expect(
        runs.filter((run) => run.hasText && JSON.stringify(run.name).includes(`${name}-title`)),
      ).toHaveLength(1);
  });

test('pins a note to the step on screen, although other work has followed that step', async ({
  page,
  lab,
}) => {
  const author = new Author(page, lab);
  const { ui, dialog } = author;
  const recipe = new RecipePage(page);
  await ui.open(lab.url);
  await ui.step('Start producer A').click();
  await expect(ui.step('Pause A')).toBeEnabled();
  const other = await lab.user.startProducer();
  await ui.openSandbox();
  await recipe.choose('Fence a zombie');
  await recipe.finish();
  await lab.user.commitRoutinely(other, 1);
  await ui.addNote('Add a note at this position', 'ONE-step');
  await ui.button('Export this run').click();
  expect(await author.save()).toEqual([['ONE-step'], ['ONE-step']]);
  await dialog.close();
  await ui.goTo('Demo');
  await ui.addNote('Add a note at this position', 'TWO-step');
  await dialog.open();
  expect(await author.save()).toEqual([['TWO-step'], ['TWO-step']]);
  const { notes } = (await lab.call('story.read', { subject: 'sandbox' })) ?? {};
  expect(notes?.map(({ text }) => text)).toEqual(['ONE-step']);
});

test('exports a recipe’s handout again after a reload', async ({ page, lab }) => {
  const author = new Author(page, lab);
  const recipe = new RecipePage(page);
  const work = { kind: 'recipe', name: 'ONE', topic: 'payments' } as const;
  await author.ui.open(lab.url);
  await author.ui.openSandbox();
  await recipe.choose('Compact a key away');
  await recipe.finish();
  await author.openDialog(work);
  await author.write(work);
  const marks = await author.save();
  expect(marks[0]).toEqual(listMarks(work, ['title', 'description']));
  await page.reload();
  await author.dialog.open();
  await expect(author.dialog.root.getByLabel('Title')).toHaveValue('ONE-title');
  await expect(author.dialog.root).toContainText(', a description');
  expect(await author.save()).toEqual(marks);
});

test('edits a recipe’s own text from the title bar, and shows the description that the file will have', async ({
  page,
  lab,
}) => {
  const author = new Author(page, lab);
  const { ui, dialog } = author;
  const title = dialog.root.getByLabel('Title');
  await ui.open(lab.url);
  const one = await author.work('recipe', 'ONE', 'payments');
  const bar = (await page.getByRole('status', { name: 'Recipe' }).textContent()) ?? '';
  await author.openDialog(one, 'Export');
  await expect(dialog.root).toContainText(bar.replace('Fence a zombie', '').trim());
  await author.write(one);
  await dialog.close();
  await author.openDialog(one);
  await expect(title).toHaveValue('ONE-title');
  await expect(dialog.root.getByText('ONE-description')).toBeVisible();
  await dialog.close();

  const two = await author.work('recipe', 'TWO', 'customers');
  await author.openDialog(two);
  await title.fill('TWO-title');
  await dialog.close();
  await author.openDialog(two, 'Export');
  await expect(title).toHaveValue('');
  await author.row(one.topic).getByRole('checkbox').uncheck();
  await expect(title).toHaveValue('TWO-title');
  const marks = listMarks(two, ['record', 'title', 'step', 'remark']);
  expect(await author.save()).toEqual([marks, marks]);
});

test('keeps the text that is typed before the ticks change, without replacing another text', async ({
  page,
  lab,
}) => {
  const author = new Author(page, lab);
  const { ui, dialog } = author;
  const title = dialog.root.getByLabel('Title');
  const untick = async ({ topic }: Work) => {
    await author.row(topic).getByRole('checkbox').uncheck();
    await expect(dialog.root.getByText(/1 of \d+ topics/)).toBeVisible();
  };
  await ui.open(lab.url);
  const one = await author.work('recipe', 'ONE', 'payments');
  const two = await author.work('recipe', 'TWO', 'customers');
  await author.openDialog(two, 'Export');
  await author.write(two);
  await untick(one);
  expect(await author.save()).toEqual([listMarks(two), listMarks(two)]);
  // The text now belongs to the saved file's recipe alone.
  await author.row(one.topic).getByRole('checkbox').check();
  await expect(title).toHaveValue('');

  await title.fill('ONE-title');
  await untick(one);
  const marks = ['ONE-title', ...listMarks(two, ['record', 'step', 'remark'])];
  expect(await author.save()).toEqual([marks, marks]);
  await dialog.close();
  await author.openDialog(two);
  await expect(title).toHaveValue('TWO-title');
});

test('keeps typed text when the dialog is reopened, and when a topic is ticked and unticked again', {
  tag: '@long',
}, async ({ page, lab }) => {
  const author = new Author(page, lab);
  const { ui, dialog } = author;
  const title = dialog.root.getByLabel('Title');
  await ui.open(lab.url);
  const one = await author.work('recipe', 'ONE', 'payments');
  const two = await author.work('recipe', 'TWO', 'customers');
  const tickOne = async (isTicked: boolean) => {
    await author.row(one.topic).getByRole('checkbox').setChecked(isTicked);
    await expect(dialog.root.getByText(`, ${isTicked ? 4 : 2} notes`)).toBeVisible();
  };
  await author.openDialog(two, 'Export');
  await author.write(two);
  await dialog.close();
  await author.openDialog(two, 'Export');
  await tickOne(false);
  expect(await author.save()).toEqual([listMarks(two), listMarks(two)]);

  await title.fill('TWO-title, corrected');
  await tickOne(true);
  // The correction stays with its recipe, so that a title for the larger file cannot replace it.
  await expect(title).toHaveValue('');
  await tickOne(false);
  expect(await author.save()).toEqual([listMarks(two), listMarks(two)]);
  await dialog.close();
  await author.openDialog(two);
  await expect(title).toHaveValue('TWO-title, corrected');

  // Text that was typed for a recipe in an earlier dialog is that recipe's own.
  await title.fill('TWO-title, final');
  await dialog.close();
  await author.openDialog(two, 'Export');
  await expect(title).toHaveValue('TWO-title, final');
  await tickOne(true);
  await expect(title).toHaveValue('');
});

test('does not give a recipe the text that was typed for earlier work and never exported', {
  tag: '@long',
}, async ({ page, lab }) => {
  const author = new Author(page, lab);
  await author.ui.open(lab.url);
  const one = await author.work('hand', 'ONE', 'payments');
  await author.openDialog(one);
  await author.write(one);
  await author.row(one.topic).getByRole('checkbox').uncheck();
  await author.dialog.close();
  const two = await author.work('recipe', 'TWO', 'customers');
  await author.openDialog(two, 'Export');
  const marks = listMarks(two, ['record', 'step', 'remark']);
  expect(await author.save()).toEqual([marks, marks]);
});
