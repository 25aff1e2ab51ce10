import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, type Locator } from '@playwright/test';
import { LESSONS } from '#core/course/lessons/all-lessons.ts';
import { CHAPTER_LESSONS } from '#core/lab-api/course-outline.ts';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { ExportDialog } from './pages/export-dialog.ts';
import { LabPage, ProcessCard } from './pages/lab-page.ts';
import { LessonPage } from './pages/lesson-page.ts';
import { PresenterPage } from './pages/presenter-page.ts';

const TAB_STOPS_MAX = 100;

/** Moves the focus to a control with the keyboard and presses Enter. */
async function activate(control: Locator, key: 'Tab' | 'Shift+Tab' = 'Tab'): Promise<void> {
  const { keyboard } = control.page();
  const isFocused = () => control.evaluate((element) => element.matches(':focus'));
  for (let i = 0; i < TAB_STOPS_MAX && !(await isFocused()); i++) await keyboard.press(key);
  await expect(control).toBeFocused();
  await keyboard.press('Enter');
}

test.use({ viewport: { width: 1366, height: 768 } });

test('a lesson answers a prediction, compares an edited run and saves the progress', {
  tag: '@quick',
}, async ({ page, lab }) => {
  const [ui, lesson, main] = [new LabPage(page), new LessonPage(page), page.getByRole('main')];
  await ui.open(lab.url);
  await ui.goTo('Course');
  await main.getByRole('button', { name: /^Transactions/ }).click();
  await expect(main.getByRole('button', { name: / optional / })).toHaveText([
    /log on disk/,
    /Replication/,
    /Complete programs/,
    /Consumer groups/,
    /slow listeners/,
  ]);
  await ui.button('Start: Partitions and offsets').click();
  await lesson.waitForFigures();
  await expect(lesson.figures).not.toContainText('read_committed');
  await lesson.steps.nth(3).click();
  await expect(page.getByRole('gridcell', { name: /offset \d/ })).toHaveCount(4);
  await page.keyboard.press('c');
  await expect(lesson.headline).toContainText('m5 gets offset 1');
  await expect(main).toContainText(/Your answer: 4\s*Correct answer: 1/);
  await lesson.skipToExperiment();
  await expect(await lesson.tryOption('1')).toContainText('partition 0, at offset 4');
  await expect(main).toContainText('partition 1, at offset 1');
  await lesson.steps.last().click();
  await expect(main).toContainText('new ProducerRecord');
  await page.reload();
  await expect(main).toContainText('new ProducerRecord');
  await ui.button('Partitioning').click();
  await expect(main).toContainText(
    new RegExp(
      `Predictions to review \\(1\\)\\s*Where does a record go.*1 of ${LESSONS.length} lessons finished`,
      's',
    ),
  );
  await expect(ui.button('Continue: Record keys')).toBeFocused();
});

test('a page plays its new events once, and its sentence points to them', async ({ page, lab }) => {
  const lesson = new LessonPage(page);
  const listPlaying = () =>
    page.evaluate(() =>
      document
        .getAnimations()
        .flatMap(({ effect }) =>
          effect instanceof KeyframeEffect && effect.target?.matches('[data-seq]') ? effect : [],
        )
        .sort((a, b) => (a.getTiming().delay ?? 0) - (b.getTiming().delay ?? 0))
        .map(({ target }) => target?.textContent),
    );
  await new LabPage(page).open(lab.url);
  await lesson.start('lost-records');
  // Stops the animations' clock, so that only input can end them.
  await (await page.context().newCDPSession(page)).send('Animation.setPlaybackRate', { playbackRate: 0 });
  await page.keyboard.press('Space');
  await expect.poll(async () => (await listPlaying()).join()).toMatch(/Produce: m1.*Appended.*ACK/s);
  await page.keyboard.press('Space');
  await expect.poll(async () => (await listPlaying()).join()).toContain('Produce: m2');
  expect((await listPlaying()).join()).not.toContain('m1');
  await page.getByRole('main').getByRole('button', { name: 'Back' }).click();
  await expect(lesson.figures).not.toContainText('m2');
  expect(await listPlaying()).toEqual([]);

  const phrase = lesson.headline.locator('.phrase', { hasText: 'm1' });
  await phrase.hover();
  await expect(lesson.figures.locator('[data-pointed]')).toHaveText([/Produce: m1/, /m1\s+offset 0/]);
  await lesson.figures.getByRole('button', { name: /^m1/ }).hover();
  await expect(lesson.figures.locator('[data-pointed]')).toHaveCount(0);
  await expect(phrase).toHaveClass(/pointed/);
});

test('the learner makes a zombie in the figure, and sees what fencing prevents', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const [lesson, a] = [new LessonPage(page), new ProcessCard(page, 'A')];
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await new LabPage(page).open(lab.url);
  await lesson.start('zombie-producer');
  await a.button('Pause').click();
  await expect(a.button('Second instance')).toBeVisible();
  await activate(a.button('Second instance'));
  await expect(lesson.headline).toHaveText('B takes over with epoch 2');
  for (const key of ['Space', 'Space', 'a']) await page.keyboard.press(key);
  await expect(page.getByText('Now press “Resume” in the figure.')).toBeVisible();
  await expect(page.getByRole('main')).not.toContainText(/correct/i);
  await a.button('Resume').click();
  await expect(page.getByText('Correct answer: It is not stored')).toBeVisible();
  await expect(lesson.figures).toContainText(/epoch 0 < epoch 2 stored for this PID/);
  await expect(lesson.figures.locator('.lane .edge'), 'The log is whole').toHaveCount(0);
  await lesson.skipToExperiment();
  await expect(await lesson.tryOption('shop-2')).toContainText(/delivered twice.*o-1 again.*o-2 again/s);
});

test('the learner chooses where the producer dies, and returns there', async ({ page, lab }) => {
  const [ui, lesson, main] = [new LabPage(page), new LessonPage(page), page.getByRole('main')];
  const press = (name: string) => lesson.figures.getByRole('button', { name, exact: true }).click();
  await ui.open(lab.url);
  await lesson.start('transaction-protocol');
  await lesson.steps.nth(3).click();
  await press('Kill');
  await main.getByRole('button', { name: 'It is committed' }).click();
  await expectNoViolations(page, 'a kill');
  await press('Deliver');
  await expect(main).toContainText('Correct answer: It is aborted');
  await expect(main.getByRole('gridcell', { name: /ABORT/ })).toBeVisible();
  await ui.button('Back to before the kill').click();
  await press('Deliver');
  await expect(lesson.figures).toContainText('ACK');
  await press('Deliver');
  await expect(lesson.figures).toContainText('EndTxn COMMIT');
  const presenter = new PresenterPage(page);
  await presenter.open();
  await press('Kill');
  await expect(presenter.headline).toContainText('A is dead.');
  await presenter.expectLegible();
  await press('Deliver');
  await expect(presenter.headline).toHaveText('o-1 is committed, although A is dead');
  await presenter.expectLegible();
  await page.keyboard.press('PageDown');
  await expect(presenter.headline).toContainText('with EndTxn');
  expect(await lab.call('lessons.progress', null)).toEqual({});
});

test('the first lesson saves the starter project, and gives commands that reach this lab', async ({
  page,
  lab,
}, testInfo) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  const bootstrap = await ui.readBootstrap();
  await new LessonPage(page).start('partitions-and-offsets');
  await ui.button('Summary').click();
  await ui.button('Run it in Java').click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByLabel('Save in')).not.toHaveValue('');
  await dialog.getByLabel('Save in').fill(testInfo.outputPath());
  await ui.button('Save project').click();
  await dialog.getByRole('radio', { name: 'Transactional producer' }).click();
  const command = dialog.locator('.command');
  await expect(command).toContainText(`exec:java@transaction "-Dbootstrap.servers=${bootstrap}"`);
  await expect(command).toContainText(testInfo.outputPath('kafka-starter'));
  expect(readFileSync(testInfo.outputPath('kafka-starter/pom.xml'), 'utf8')).toContain(
    '<id>transaction</id>',
  );
  await expectNoViolations(page, 'starter project');
  await lab.quit();
  await lab.launch();
  await ui.open(lab.url);
  await ui.goTo('Sandbox');
  await page.getByRole('tab', { name: 'Batches' }).click();
  await new LessonPage(page).start('record-keys');
  await ui.button('Summary').click();
  await ui.button('Whole program').click();
  await expect(dialog.locator('mark')).toContainText('// [send]');
  await expect(command).toContainText('exec:java@producer');
  await expect(dialog.getByText('Try it: lose an ACK')).toBeVisible();
  await ui.button('Go to the sandbox').click();
  await expect(dialog).toBeHidden();
  await expect(page.getByRole('tab', { name: 'System' })).toHaveAttribute('aria-selected', 'true');
  await ui.stepSwitch.click();
  await ui.button('Back to the lesson').click();
  await expect(dialog.getByRole('listitem').first()).toBeVisible();
});

test('the last page saves an example once, and fills in the Verify form for it', async ({
  page,
  lab,
}, testInfo) => {
  const ui = new LabPage(page);
  const directory = testInfo.outputPath('java-processor-without-rewind');
  const submit = async () => {
    // The default folder loads later, and could arrive in the middle of `fill`.
    await expect(page.getByLabel('Save in')).not.toHaveValue('');
    await page.getByLabel('Save in').fill(testInfo.outputPath());
    await ui.button('Save project').click();
  };
  const save = async () => {
    await ui.goTo('Course');
    await page.getByRole('button', { name: /Complete programs/ }).click();
    await page.getByRole('button', { name: /Test a real program/ }).click();
    await submit();
  };
  await ui.open(lab.url);
  await save();
  await expect(page.getByText(`The project is in ${directory}.`)).toBeVisible();
  expect(existsSync(join(directory, 'src/main/java/example/Billing.java'))).toBe(true);
  await expectNoViolations(page, 'last page');
  writeFileSync(join(directory, 'pom.xml'), 'edited');
  await page.reload();
  await save();
  await ui.button('Open in Verify').click();
  await expect(page.getByLabel('Working folder')).toHaveValue(directory);
  await expect(page.getByLabel('Command', { exact: true })).toHaveValue('java -jar target/app.jar');
  expect(readFileSync(join(directory, 'pom.xml'), 'utf8')).toBe('edited');
  await ui.goTo('Course');
  await page.getByRole('radio', { name: 'Then pass a full search' }).click();
  await submit();
  await ui.button('Open in Verify').click();
  await expect(page.getByLabel('Working folder')).toHaveValue(testInfo.outputPath('java-processor'));
});

test('stays on the page that the learner opened while an edited run was in progress', {
  tag: '@long',
}, async ({ page, lab }) => {
  const [ui, lesson] = [new LabPage(page), new LessonPage(page)];
  const [socket] = await Promise.all([page.waitForEvent('websocket'), ui.open(lab.url)]);
  await lesson.start('duplicates');
  await lesson.skipToExperiment();
  const response = socket.waitForEvent('framereceived', ({ payload }) =>
    payload.includes('"choice":"request"'),
  );
  await page.getByRole('radio', { name: 'Request' }).click();
  await lesson.steps.last().dispatchEvent('click');
  await response;
  await page.getByRole('main').getByRole('button', { name: 'Back' }).click();
  await expect(lesson.headline).toHaveText('Could the producer have known not to retry?');
  await lesson.waitForFigures(2);
});

test('continues after the latest lesson, although a later one is finished', async ({ page, lab }) => {
  const [ui, lesson] = [new LabPage(page), new LessonPage(page)];
  await ui.open(lab.url);
  for (const id of ['record-keys', 'duplicates', 'record-keys'] as const) {
    await lesson.start(id);
    await lesson.steps.last().click();
  }
  await ui.button('Partitioning').click();
  await expect(ui.button('Continue: Adding partitions')).toBeVisible();
});

test('a chapter can be taken with the keyboard alone', async ({ page, lab }) => {
  const [ui, lesson, { keyboard }] = [new LabPage(page), new LessonPage(page), page];
  await ui.open(lab.url);
  const lessons = LESSONS.filter(({ id }) => CHAPTER_LESSONS.fencing.some((each) => each === id));
  await keyboard.press('1');
  await activate(page.getByRole('button', { name: /^Zombie fencing/ }));
  await activate(page.getByRole('button', { name: /^A crashed producer/ }));
  for (const { text, prediction, actions } of lessons) {
    await expect(lesson.headline).toHaveText(text.en.question);
    await lesson.waitForFigures();
    for (const step of Object.keys(text.en.steps)) {
      await keyboard.press('Space');
      if (step !== prediction.step) continue;
      await activate(page.getByRole('button', { name: text.en.prediction.options[prediction.answer] ?? '' }));
      if (actions?.[step]) await keyboard.press('Space');
      await expect(page.getByText('Correct', { exact: true })).toBeVisible();
    }
    await keyboard.press('Space');
    await activate(page.getByRole('main').getByRole('radio', { checked: true }));
    await keyboard.press('ArrowRight');
    await lesson.waitForFigures(2);
    await activate(page.getByRole('main').getByRole('button', { name: /^Next/ }), 'Shift+Tab');
    await expect(lesson.headline).toHaveText(text.en.takeaway[0]);
    await keyboard.press('Space');
  }
  await expect(lesson.headline).toHaveText('Let a zombie commit');
  await expect(page.getByRole('button', { name: 'Deliver' })).toBeFocused();
  await activate(page.getByRole('button', { name: 'Zombie fencing' }), 'Shift+Tab');
  await expect(page.getByRole('button', { name: /^A crashed producer.*finished/ })).toBeVisible();
  await expect(ui.button('Continue: Let a zombie commit')).toBeVisible();
});

test('every kind of page passes axe in both themes', async ({ page, lab }) => {
  test.slow();
  const [ui, lesson] = [new LabPage(page), new LessonPage(page)];
  const check = async (name: string): Promise<void> => {
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
      await expectNoViolations(page, `${name}, ${colorScheme}`);
    }
  };
  await ui.open(lab.url);
  await lesson.start('duplicates');
  await lesson.steps.nth(2).click();
  await check('prediction');
  await page.keyboard.press('a');
  await check('answer');
  await lesson.skipToExperiment();
  await lesson.tryOption('Request');
  await check('comparison');
  await lesson.steps.last().click();
  await page.getByText('Go deeper').click();
  await check('summary');
  await ui.button('Delivery guarantees').click();
  await check('chapters');
  await ui.button('Where Kafka differs from what courses say').click();
  await check('claims');
});

test('inspects, presents and exports either of two compared runs', async ({ page, lab }) => {
  const [ui, lesson, dialog] = [new LabPage(page), new LessonPage(page), new ExportDialog(page)];
  const source = page.getByRole('banner').getByRole('button', { name: /^Source/ });
  await ui.open(lab.url);
  await lesson.start('duplicates');
  await lesson.skipToExperiment();
  const edited = await lesson.tryOption('Request');
  await edited.locator('header').getByRole('button').click();
  for (const name of ['Copy as PNG', 'Save as SVG', 'Copy as Mermaid'])
    await expect(ui.button(name)).toBeVisible();
  await page.keyboard.press('Escape');
  // Only the original run has an offset 1.
  await lesson.figures
    .first()
    .getByRole('button', { name: /Appended again/ })
    .click();
  await expect(ui.inspector).toContainText('order-1');
  await ui.inspector.getByRole('button', { name: 'Open in hex view' }).click();
  await expect(page.getByRole('main')).toContainText('partitionLeaderEpoch');
  await ui.goTo('Doctor');
  await expect(page.getByRole('main')).toContainText('Problems ruled out');
  await expect(source).toContainText('Temporary cluster');
  await ui.goTo('Settings');
  await expect(source).toContainText('This lab');
  await ui.goTo('Course');
  await lesson.waitForFigures(2);
  const presenter = new PresenterPage(page);
  await presenter.open();
  await expect(presenter.main.getByRole('radio', { name: 'Request' })).toBeChecked();
  await page.keyboard.press('p');
  await dialog.open();
  const file = test.info().outputPath('lesson.fence');
  await (await dialog.download()).saveAs(file);
  await dialog.close();
  await page.locator('input[type="file"]').setInputFiles(file);
  await expect(source).toContainText('lesson.fence');
  await expect(page.getByRole('main')).toContainText(/At least once.*Is it always safe/s);
});

test('checks a claim, cancels a measurement and links to the lesson', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const ui = new LabPage(page);
  const claim = (name: string) => page.getByRole('article', { name });
  await ui.open(lab.url);
  await ui.goTo('Course');
  await ui.button('Where Kafka differs from what courses say').click();
  await expect(claim('C27')).toContainText(
    /Outdated\s*“The defaults are.*True\s*Idempotence is the default/s,
  );
  await page.getByText(/^The other \d+ claims/).click();
  await claim('C08')
    .getByRole('button', { name: /^Check/ })
    .click();
  await expect(claim('C08').getByRole('progressbar')).toBeVisible();
  await ui.button('Cancel').click();
  await expect(claim('C08').getByRole('progressbar')).toBeHidden();
  await claim('C41')
    .getByRole('button', { name: /^Check/ })
    .first()
    .click();
  await expect(claim('C41')).toContainText(
    /not the transactional.id.”\s*On Kafka 4.3.1 TV2 this does not hold/,
  );
  await claim('C41')
    .getByRole('button', { name: /^Lesson/ })
    .click();
  const lesson = new LessonPage(page);
  await lesson.steps.nth(3).click();
  await expect(lesson.headline).toContainText('AddPartitionsToTxn');
  await page.getByRole('radio', { name: 'TV2' }).click();
  await expect(page.getByRole('main')).toContainText('In TV2, the producer just sends Produce');
});

test('search opens a claim, and passes a pasted error to Doctor', async ({ page, lab }) => {
  const ui = new LabPage(page);
  const open = async (query: string, name: RegExp) => {
    await page.getByRole('button', { name: /^Search terms/ }).click();
    await page.getByRole('combobox').fill(query);
    await page.getByRole('option', { name }).click();
  };
  await ui.open(lab.url);
  await open('해시 테이블', /hash table/);
  await expect(page.getByRole('article', { name: 'C02' })).toBeInViewport();
  await open(
    'Invalid transition attempted from state IN_TRANSACTION to state IN_TRANSACTION',
    /called twice/,
  );
  await ui.button('Find the cause in Doctor').click();
  await expect(page.getByRole('main')).toContainText('A producer has one transaction at a time');
});

test("shows the results in an earlier version's log snapshot", { tag: '@long' }, async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await page
    .locator('input[type="file"]')
    .setInputFiles(fileURLToPath(new URL('../fixtures/snapshots/zombie-is-fenced.fence', import.meta.url)));
  await ui.button('Snapshot details').click();
  await expect(ui.inspector).toContainText(/C39 “A higher epoch.*this holds.*PRODUCER_FENCED/s);
});

test('a lesson on files ends in Inspect, on the file that it opened', async ({ page, lab }) => {
  const [ui, lesson] = [new LabPage(page), new LessonPage(page)];
  await ui.open(lab.url);
  await lesson.start('transaction-index');
  await lesson.skipToExperiment();
  await expect(lesson.figures).toContainText(
    /aborted transaction, across 2 files.*PID 7 aborted from offset 2/s,
  );
  await expectNoViolations(page, 'a figure of files');
  await lesson.steps.last().click();
  await ui.button('Open in Inspect').click();
  await expect(ui.hexView).toContainText('.txnindex');
  await expect(page.getByRole('group', { name: 'Segments of orders-0' })).toContainText('across 2 files');
  await expectNoViolations(page, 'the segment map');
  await ui.button('Back to the lesson').click();
  await expect(ui.button('Open in Inspect')).toBeVisible();
});

test.describe('in a used lab', () => {
  test.use({ isUsed: true });

  test('a summary opens its recipe once, on new topics, and leads back', async ({ page, lab }) => {
    const [ui, lesson] = [new LabPage(page), new LessonPage(page)];
    const listTopics = async () => (await lab.call('topics.list', {})).map(({ name }) => name);
    const listProcesses = async () => (await lab.call('producers.list', {})).value;
    await lab.call('topics.create', { topic: 'purchases-out', partitions: 1 });
    const [topics, processes] = [await listTopics(), await listProcesses()];
    await ui.open(lab.url);
    await page.getByRole('button', { name: /^Search terms/ }).click();
    await page.getByRole('combobox').fill('정확히 한번');
    await expect(page.getByRole('option').first()).toContainText('committed in one transaction');
    await page.keyboard.press('Enter');
    await expectNoViolations(page, 'glossary');
    await page.getByRole('article').getByRole('button', { name: 'Exactly once' }).click();
    await lesson.waitForPage();
    await lesson.steps.last().click();
    for (let visit = 0; visit < 2; visit++) {
      await ui.button('Open in Sandbox').click();
      await expect(page.getByRole('status', { name: 'Recipe' })).toContainText(
        'Kill a processor Give processor',
      );
      await expect(page.getByRole('main')).toBeFocused();
      await ui.button('Back to the lesson').click();
    }
    await ui.goTo('Sandbox');
    await page.reload();
    await ui.button('Back to the lesson').click();
    await expect(ui.button('Open in Sandbox')).toBeVisible();
    expect(await listTopics()).toEqual([...topics, 'purchases', 'purchases-out-2'].sort());
    const after = await listProcesses();
    expect(after).toHaveLength(processes.length + 2);
    expect(after).toMatchObject([
      ...processes.map(({ id, state, settings }) => ({ id, state, settings })),
      {},
      {},
    ]);
  });
});
