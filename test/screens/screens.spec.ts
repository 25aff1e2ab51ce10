/** Follows each part of the user guide in each language. `npm run screens` also replaces the pictures of the guide and the README. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { test } from '../e2e/lab-fixture.ts';
import { LabPage } from '../e2e/pages/lab-page.ts';
import { LessonPage } from '../e2e/pages/lesson-page.ts';
import { RecipePage } from '../e2e/pages/recipe-page.ts';
import { SEARCH_TIMEOUT_MS } from '../e2e/pages/verify-page.ts';
import { WhatIfPage } from '../e2e/pages/what-if-page.ts';
import { type GuideLanguage, GuidePage, SUFFIXES } from './guide-page.ts';
import { isUpdatingPictures, savePicture, saveRecording } from './pictures.ts';

interface Part {
  readonly page: Page;
  readonly guide: GuidePage;
  /** Returns the text for the window's language. */
  readonly choose: (en: string, ko: string) => string;
  readonly draw: (name: string) => Promise<void>;
}

async function study({ page, guide, choose, draw }: Part): Promise<void> {
  const lesson = new LessonPage(page);
  await guide.goTo('Course');
  const main = page.getByRole('main');
  for (const name of ['Delivery guarantees', 'At least once'])
    await main.getByText(guide.label(name), { exact: true }).click();
  await lesson.waitForPage();
  const next = guide.find('button', 'Next', main);
  await next.click();
  await next.click();
  await page.getByRole('button', { name: choose('It stores it again', '한 번 더 저장한다') }).click();
  await guide.press('Try it');
  await expect(await lesson.tryOption(guide.label('Request'))).toContainText(
    choose('stored once', '한 번 저장'),
  );
  await draw('lesson');
  await guide.press('Summary');
  await main.getByText(guide.label('Go deeper')).click();
  await expect(page.getByRole('article', { name: 'C17' })).toBeVisible();
  await guide.press('Open in Sandbox');
  await expect(new RecipePage(page).next).toContainText(choose('Lose the next ACK', '다음 ACK 유실'));
  await guide.press('Back to the lesson', 'Open in Inspect');
  await expect(main).toContainText('order-1');
  await guide.press('Back to the lesson');
  await guide.press('Delivery guarantees', 'Where Kafka differs from what courses say');
  expect(await guide.runCommands()).toContain('C17');
}

async function solveChallenge({ page, guide, choose, draw }: Part): Promise<void> {
  // The diagram's animation would reach the retry only after the picture is taken.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const main = page.getByRole('main');
  await guide.goTo('Course');
  await guide.press(
    'Delivery guarantees',
    'Challenge: Charge the customer twice',
    'Hint',
    'Lose the response',
  );
  await expect(guide.find('button', 'Undo')).toBeEnabled();
  await draw('challenge');
  await guide.press('Deliver', 'Now fix it');
  await main.getByRole('radio', { name: 'true' }).click();
  await guide.press('Test the fix');
  await expect(main).toContainText(choose('Solved', '해결했습니다'));
  const [download] = await Promise.all([page.waitForEvent('download'), guide.press('Export replay')]);
  expect(download.suggestedFilename()).toBe('challenge-lost-ack.html');
}

async function giveDemo({ page, guide, choose, draw }: Part): Promise<void> {
  const headline = page.getByRole('heading', { level: 1 });
  await guide.goTo('Demo');
  await guide.press('Present', 'Start producer A', 'Kill A', 'Restart A', 'Let A write and commit');
  await expect(headline).toContainText(choose('committed exactly once', '한 번만 커밋'));

  await guide.press('Try pausing A', 'Start producer B', 'Let B write and commit');
  await guide.press('Resume A', 'Let A send');
  await expect(guide.find('button', 'Inspect the rejection')).toBeEnabled();
  await draw('fencing');
  await guide.press('Inspect the rejection');
  await expect(page.getByRole('complementary')).toContainText('INVALID_PRODUCER_EPOCH');
  await guide.press('Run without fencing');
  await expect(headline).toContainText(choose('commit succeeds', '커밋에 성공'));

  await page
    .getByRole('main')
    .getByRole('button', { name: guide.label('Back'), exact: true })
    .click();
  await expect(headline).toContainText(choose('was rejected', '거부되어'));
  await guide.press('More actions', 'Start over');
  await expect(guide.find('button', 'Start producer A')).toBeEnabled();
  await page.keyboard.press('Escape');
  await page.getByRole('radio', { name: guide.label('TV1') }).click();
  await expect(page.getByRole('radio', { name: 'TV1' })).toBeChecked();
  await expect(guide.find('button', 'Start producer A')).toBeEnabled();
  await page.keyboard.press('PageDown');
  await expect(guide.find('button', 'Kill A')).toBeEnabled();
  await guide.press('Details');
  await expect(page.getByRole('main')).toContainText('read_uncommitted');
  expect(await guide.runCommands()).toContain('committed exactly once');
}

async function startRecipe(page: Page, guide: GuidePage, name: string): Promise<RecipePage> {
  await guide.press('Things to try');
  await guide.find('button', name, page.getByRole('dialog')).click();
  return new RecipePage(page);
}

async function killAndFence({ page, guide, choose, draw }: Part): Promise<void> {
  const producers = guide.find('region', 'Producers');
  const a = producers.getByRole('region', { name: / A,/ });
  async function openTransaction(): Promise<void> {
    await guide.press('Send');
    await expect(page.getByRole('region', { name: 'read_committed' })).toContainText('LSO');
  }

  // Otherwise the picture would catch a message on its way.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await guide.goTo('Sandbox');
  await producers.getByText(guide.label('Add'), { exact: true }).click();
  await openTransaction();
  await guide.press('Kill', 'Restart');
  await expect(page.getByRole('gridcell', { name: /ABORT/ })).toBeVisible();
  await openTransaction();
  await guide.press('Second instance');
  await expect(a).toContainText(choose('zombie', '좀비'));
  await guide.find('button', 'Send', a).click();
  await expect(page.getByRole('gridcell', { name: choose('rejected', '거부') })).toBeVisible();
  await draw('sandbox');
  await guide.find('button', 'More', a).click();
  await expect(a.getByRole('button', { name: 'ACK' })).toBeEnabled();
  await guide.find('tab', 'Batches').click();
  await expect(guide.find('button', 'Change settings')).toBeEnabled();
  await (await startRecipe(page, guide, 'Fence a zombie')).finish();
  for (const label of ['Try a change', 'Export this run', 'Redo recipe'])
    await expect(guide.find('button', label)).toBeEnabled();
}

async function useOwnRecords({ page, guide, choose }: Part): Promise<void> {
  const main = page.getByRole('main');
  await guide.goTo('Sandbox');
  await main.getByText(guide.label('Add'), { exact: true }).first().click();
  await main.getByRole('button', { name: /x-1/ }).click();
  await guide.find('radio', 'List').click();
  const buffer = Buffer.from('key,value\nORD-1001,paid\nORD-1002,paid');
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    page.getByRole('button', { name: choose('Open a file', '파일 열기') }).click(),
  ]);
  await chooser.setFiles({ name: 'orders.csv', mimeType: 'text/csv', buffer });
  await expect(page.getByLabel(guide.label('Header row'))).toBeChecked();
  await expect(page.getByText(guide.label('Read as'), { exact: true })).toBeVisible();
  await guide.press('Send');
  await expect(page.getByRole('gridcell', { name: /(offset|오프셋) 0/ })).toHaveCount(1);
  await page.keyboard.press('Escape');
  await main.getByText(guide.label('Compare'), { exact: true }).click();
  await main.getByRole('button', { name: guide.label('Run'), exact: true }).click();
  await expect(guide.find('button', 'Copy as Markdown')).toBeVisible();
  await expect(main).toContainText(choose('2 records', '레코드 2개'));
}

async function stepThroughCommit({ page, guide }: Part): Promise<void> {
  const main = page.getByRole('main');
  await guide.goTo('Sandbox');
  await main.getByText(guide.label('Add'), { exact: true }).first().click();
  for (const count of [1, 2]) {
    await guide.press('Send');
    await expect(page.getByRole('gridcell', { name: /(offset|오프셋) 0/ })).toHaveCount(count);
  }
  await guide.find('switch', 'Step by step').click();
  await guide.press('Commit', 'Deliver next');
  await expect(main).toContainText('PrepareCommit');
  await guide.press('Kill');
  await expect(guide.find('button', 'Kill')).toBeHidden();
  await expect(page.getByRole('gridcell', { name: /COMMIT/ })).toHaveCount(0);
  await guide.press('Deliver next');
  await expect(page.getByRole('article', { name: 'EndTxn' })).toBeHidden();
  await guide.press('Deliver next');
  await expect(page.getByRole('gridcell', { name: /COMMIT/ })).toHaveCount(2);
  await guide.press('Deliver next');
  await expect(main).toContainText('CompleteCommit');
}

/** Checks only the window's part, because the program needs Java. */
async function runOwnProducer({ page, guide }: Part): Promise<void> {
  const dialog = page.getByRole('dialog');
  await guide.goTo('Course');
  for (const name of ['Transactions', 'All or nothing'])
    await page.getByRole('main').getByText(guide.label(name), { exact: true }).click();
  await new LessonPage(page).waitForPage();
  await guide.press('Summary', 'Run it in Java');
  await expect(dialog.getByRole('textbox')).not.toHaveValue('');
  await dialog.getByRole('textbox').fill(test.info().outputPath());
  await guide.press('Save project');
  await expect(dialog).toContainText('exec:java@transaction');
  await guide.press('Go to the sandbox');
  await guide.find('switch', 'Step by step').click();
  await expect(guide.find('button', 'Deliver next')).toBeVisible();
}

async function inspectSegments({ page, guide, choose, draw }: Part): Promise<void> {
  await guide.goTo('Sandbox');
  await (await startRecipe(page, guide, 'Abort across two segments')).finish();
  await guide.press('Show the marker');
  await page.getByRole('complementary').getByRole('button', { name: '0..2, LSO 3' }).click();
  await expect(page.getByRole('option', { name: /lastOffset int64 2$/ })).toBeVisible();
  await expect(page.getByRole('main')).toContainText(choose('across 2 files', '파일 2개에 걸친'));
  await expect(guide.find('tab', 'Logs')).toHaveAttribute('aria-selected', 'true');
  await draw('segments');
  await guide.goTo('Sandbox');
  await guide.press('Edit topic');
  await page.getByRole('radio', { name: 'compact', exact: true }).click();
  await guide.press('Save', 'Roll segment', 'Clean up');
  await expect(page.getByRole('region', { name: 'read_uncommitted' })).toContainText(
    choose('0 records', '레코드 0개'),
  );
  expect(await guide.runCommands()).toMatch(/endTxnMarker: ABORT.*firstOffset: 6 lastOffset: 11/s);
}

async function killLeader({ page, guide, choose, draw }: Part): Promise<void> {
  const diagram = page.getByRole('figure');
  await guide.goTo('Sandbox');
  const recipe = await startRecipe(page, guide, 'Lose an acknowledged record');
  await expect(guide.find('tab', 'Replicas')).toHaveAttribute('aria-selected', 'true');
  await guide.press('Send');
  await expect(diagram.getByText('HW = LEO 1')).toHaveCount(3);
  await recipe.press(choose('Hold', '보류'), choose('Send', '전송'));
  await expect(diagram).toContainText(choose('2 records acknowledged', 'ACK를 받은 레코드 2개'));
  await recipe.finish();
  await expect(diagram.getByText('HW = LEO 1')).toHaveCount(3);
  await expect(diagram).toContainText(choose('acknowledged, then lost', '유실'));
  await draw('replicas');
  expect(await guide.runCommands()).toContain('C44');
}

async function giveOwnTalk({ page, guide, choose }: Part): Promise<void> {
  const [dialog, bar] = [page.getByRole('dialog'), new RecipePage(page)];
  const { clients } = new LabPage(page);
  await guide.goTo('Sandbox');
  await page.getByText(guide.label('Add'), { exact: true }).first().click();
  await guide.press('Send');
  await expect(page.getByRole('gridcell', { name: /x-1/ })).toBeVisible();
  await guide.press('Second instance');
  await expect(clients.first()).toContainText(choose('zombie', '좀비'));
  await guide.find('button', 'Commit', clients.first()).click();
  await expect(page.getByRole('main')).toContainText('PRODUCER_FENCED');

  await guide.press('Run again');
  await guide.find('button', 'Start', dialog).click();
  await bar.finish();
  await guide.press('Export this run');
  await guide.find('textbox', 'Title').fill('My talk');
  await Promise.all([page.waitForEvent('download'), guide.press('Save')]);
  await page.keyboard.press('Escape');
  await Promise.all([page.waitForEvent('load'), guide.press('Return to my lab')]);

  await guide.press('Source');
  await page.getByRole('menuitem', { name: /^My talk/ }).click();
  await expect(page.getByRole('heading', { name: 'My talk' })).toBeVisible();
  await guide.press('Run again');
  await guide.find('button', 'Start', dialog).click();
  await bar.hasStep();
  await guide.press('Present');
  await bar.finish();
  await bar.showResults();
}

async function askWhatIf({ page, guide, choose, draw }: Part): Promise<void> {
  const whatIf = new WhatIfPage(page);
  await guide.goTo('Sandbox');
  await page.getByText(guide.label('Add'), { exact: true }).first().click();
  await guide.press('Send', 'Send');
  await expect(page.getByRole('gridcell', { name: /x-2/ })).toBeVisible();
  await guide.press('Commit');
  await expect(page.getByRole('gridcell', { name: /COMMIT/ })).toHaveCount(2);
  await guide.find('tab', 'What if').click();
  await whatIf.select(
    new RegExp(choose('^A is killed at any moment of a transaction', '^A가 트랜잭션 도중')),
  );
  await guide.find('checkbox', 'Keep as a slide').check();
  await expect(page.getByRole('progressbar')).toBeHidden();
  await draw('what-if');
  await expect(guide.find('button', 'Change something else')).toBeEnabled();
  await guide.press('Play it live');
  await guide.find('button', 'Start', page.getByRole('dialog')).click();
  await new RecipePage(page).finish();
}

async function exportRun({ page, guide, draw }: Part): Promise<void> {
  const dialog = page.getByRole('dialog');
  await guide.goTo('Sandbox');
  await (await startRecipe(page, guide, 'Fence a zombie')).finish();
  await expect(guide.find('button', 'Export', page.getByRole('banner'))).toBeEnabled();
  await guide.press('Export this run');
  await expect(guide.find('radio', 'Web page')).toBeEnabled();
  await guide.find('radio', 'Log snapshot').click();
  await expect(dialog.getByRole('checkbox', { checked: true })).toHaveCount(1);
  await draw('export');
  await guide.find('textbox', 'Title').fill('handout');
  await guide.find('switch', 'Redact keys, values and headers').click();
  const [download] = await Promise.all([page.waitForEvent('download'), guide.press('Save')]);
  expect(download.suggestedFilename()).toMatch(/handout.*\.fence$/);

  await guide.runCommands((argument) =>
    argument.startsWith('talk') ? test.info().outputPath(argument) : argument,
  );
  for (const file of ['talk.html', 'talk/README.md', 'talk/logs', 'talk/story.json', 'talk/frames.pcap'])
    expect(existsSync(test.info().outputPath(file)), file).toBe(true);
}

/** Runs the guide's client program during `use`, which enters order IDs with `send`. */
async function runClient(code: string, use: (send: (key: string) => Promise<void>) => Promise<void>) {
  const child = spawn(process.execPath, ['--input-type=module', '--eval', code]);
  const exit = once(child, 'exit');
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk));
  try {
    await expect.poll(() => output).toContain('Type an order ID');
    await use(async (key) => {
      child.stdin.write(`${key}\n`);
      await expect.poll(() => output).toContain(`Sent ${key}`);
    });
  } finally {
    child.kill('SIGINT');
    await exit;
  }
}

async function testApplication({ page, guide, choose, draw }: Part): Promise<void> {
  const code = guide.readCode('js').replace('127.0.0.1:9092', await new LabPage(page).readBootstrap());
  const main = page.getByRole('main');
  async function loseNextAck(): Promise<void> {
    await guide.press('Lose next ACK');
    await expect(guide.find('button', 'Lose next ACK')).toHaveAttribute('aria-pressed', 'true');
  }

  await guide.goTo('Sandbox');
  await runClient(code, async (send) => {
    await send('order-1');
    await guide.find('button', 'More', new LabPage(page).clients.filter({ hasText: 'payments' })).click();
    await loseNextAck();
    await send('order-2');
    await guide.find('tab', 'Sequence').click();
    await expect(main).toContainText(choose('Likely duplicate', '중복 추정'));
    await draw('lost-ack');
  });
  await runClient(code.replace('idempotent: false', 'idempotent: true'), async (send) => {
    await loseNextAck();
    await send('order-3');
    await expect(main).toContainText(
      choose('idempotence prevented a duplicate', '멱등성 덕분에 중복 저장되지 않았습니다'),
    );
  });

  for (const label of ['More faults', 'Crash broker'])
    await expect(guide.find('button', label)).toBeEnabled();
  await guide.goTo('Inspect', 'Requests');
  await expect(page.getByRole('row', { name: /Produce/ }).first()).toBeVisible();
}

async function searchForFaults({ page, guide, draw }: Part): Promise<void> {
  test.setTimeout(SEARCH_TIMEOUT_MS);
  await guide.goTo('Verify');
  for (const label of ['Command', 'Working folder', 'Database'])
    await expect(guide.find('textbox', label)).toBeEmpty();
  await expect(guide.find('button', 'Start search')).toBeEnabled();
  await guide.press('Run the faulty example');
  await expect(guide.find('region', 'Cause')).toContainText('OffsetCommit', { timeout: SEARCH_TIMEOUT_MS });
  await guide.press('Stop');
  await expect(guide.find('button', 'Save results')).toBeEnabled();
  await expect(guide.find('button', 'Run again')).toBeEnabled();
  await expect(page.getByRole('figure')).toBeVisible();
  await draw('verify');
  await guide.press('Change application');
  for (const label of ['Consumes and stores', 'Takes requests and produces'])
    await expect(guide.find('radio', label)).toBeVisible();
}

async function investigate({ page, guide, draw }: Part): Promise<void> {
  await guide.press('Source');
  for (const label of ['Open a directory or file', 'Connect to a remote cluster'])
    await expect(guide.find('menuitem', label)).toBeVisible();
  await guide.find('menuitem', 'Open the sample logs').click();
  await expect(page.getByRole('button', { name: /^orders-2,/ })).toBeVisible();
  await expect(guide.find('tab', 'Logs')).toHaveAttribute('aria-selected', 'true');
  await guide.goTo('Inspect', 'Doctor');
  const finding = guide.find('article', 'Blocked LSO');
  await expect(finding).toContainText(/orders-2.*tx-open|tx-open.*orders-2/);
  await draw('doctor');

  await guide.find('button', 'First record', finding).click();
  await expect(page.getByRole('complementary')).toContainText('tx-open');
  // The map has room for the whole open transaction, which ends in the next segment.
  await expect(page.getByRole('group', { name: /orders-2/ }).getByText('syrup')).toBeVisible();
  await draw('logs');
  await guide.press('Show transaction details');
  await expect(page.getByRole('main')).toContainText('Ongoing');
  expect(await guide.runCommands()).toContain('tx-open');
}

/** The steps of each part, by its heading in the English guide. */
const PARTS = {
  Study: study,
  'Solve a challenge': solveChallenge,
  'Give the demo': giveDemo,
  'Use the sandbox': killAndFence,
  'Use your own records': useOwnRecords,
  'Step through a commit': stepThroughCommit,
  'Run your own producer': runOwnProducer,
  'Inspect segments and markers': inspectSegments,
  'Kill a leader': killLeader,
  'Give your own talk': giveOwnTalk,
  'Ask what if': askWhatIf,
  'Export a run': exportRun,
  'Test your application': testApplication,
  'Search for faults': searchForFaults,
  'Investigate an incident': investigate,
};

for (const language of Object.keys(SUFFIXES) as GuideLanguage[]) {
  test.describe(language, () => {
    test.use({ locale: language });
    test.beforeEach(({ page, lab }) => page.goto(lab.url));

    for (const [heading, follow] of Object.entries(PARTS)) {
      test(`follows the guide: ${heading}`, {
        tag: language === 'ko' && heading === 'Step through a commit' ? '@long' : [],
      }, async ({ page }) => {
        const guide = new GuidePage(page, language, heading);
        await follow({
          page,
          guide,
          choose: (en, ko) => ({ en, ko })[language],
          draw: (name) => savePicture(page, name + SUFFIXES[language]),
        });
        expect(guide.unusedLabels, 'labels that the test did not check').toEqual([]);
      });
    }

    test('records the sandbox', async ({ page }) => {
      test.skip(!isUpdatingPictures(), 'only npm run screens records');
      const guide = new GuidePage(page, language, 'Step through a commit');
      const findButtons = (...labels: readonly string[]) =>
        labels.map((label) => guide.find('button', label));
      await page.emulateMedia({ colorScheme: 'dark' });
      await guide.goTo('Sandbox');
      await page.getByText(guide.label('Add'), { exact: true }).first().click();
      await saveRecording(page, `kill-in-commit${SUFFIXES[language]}`, [
        ...findButtons('Send', 'Send'),
        guide.find('switch', 'Step by step'),
        ...findButtons('Commit', 'Deliver next', 'Kill', 'Deliver next', 'Deliver next', 'Deliver next'),
        page.getByRole('gridcell', { name: /COMMIT/ }).last(),
        page.getByRole('complementary'),
      ]);
    });
  });
}
