/** Checks the order of cause and effect frame by frame. The animations' clock is stopped, so only the test advances the player. */

import { pathToFileURL } from 'node:url';
import { expect, type Page } from '@playwright/test';
import kafkajs from 'kafkajs';
import { CallGate } from './call-gate.ts';
import { test } from './lab-fixture.ts';
import { ExportDialog } from './pages/export-dialog.ts';
import { LabPage, ProcessCard } from './pages/lab-page.ts';
import { LessonPage } from './pages/lesson-page.ts';
import { PresenterPage } from './pages/presenter-page.ts';

test.use({ viewport: { width: 1366, height: 768 } });

async function stopClock(page: Page): Promise<void> {
  await (await page.context().newCDPSession(page)).send('Animation.setPlaybackRate', { playbackRate: 0 });
}

/** Returns the travelling messages, the cells of a topic and any killed card, as in `ABORT → killed open`. */
function readFrame(page: Page, topic: string): Promise<string> {
  return page
    .getByRole('main')
    .getByRole('figure')
    .evaluate((figure, name) => {
      const list = (selector: string) => [...figure.querySelectorAll(selector)];
      const messages = list('.travelling').map(({ textContent }) => `${textContent.trim()} → `);
      const objects = list(`[role="gridcell"][aria-label^="${name}"], section[aria-label$="killed"]`).map(
        ({ ariaLabel }) => /ABORT|COMMIT|open|aborted|committed|killed/.exec(ariaLabel ?? '')?.[0] ?? 'plain',
      );
      return messages.join('') + objects.join(' ');
    }, topic);
}

async function expectFrames(page: Page, topic: string, ...frames: string[]): Promise<void> {
  for (const frame of frames) {
    await expect.poll(() => readFrame(page, topic)).toBe(frame);
    await page
      .getByRole('main')
      .getByRole('figure')
      .evaluate(async (figure) => {
        for (const clock of figure.getAnimations()) clock.finish();
        await new Promise(requestAnimationFrame);
      });
  }
}

test('a processor reads and writes before it is killed, in a lesson and its slides', async ({
  page,
  lab,
}) => {
  const lesson = new LessonPage(page);
  const before = 'committed COMMIT';
  const frames = [`o-2 → ${before}`, `o-2 → ${before}`, `${before} open`];
  await new LabPage(page).open(lab.url);
  await lesson.start('exactly-once');
  await stopClock(page);
  await lesson.steps.nth(2).click();
  await expectFrames(page, 'invoices', ...frames);
  await lesson.steps.nth(1).click();
  await expectFrames(page, 'invoices', before);
  await new PresenterPage(page).open();
  await page.keyboard.press('ArrowRight');
  await expectFrames(page, 'invoices', ...frames);
  const kill = new ProcessCard(page, 'A').button('Kill');
  await kill.click();
  // The first frame of the next step looks like the last frame of this one.
  await expect(kill).toBeHidden();
  await expect
    .poll(() => page.getByRole('figure').evaluate((figure) => figure.getAnimations().length))
    .toBeGreaterThan(0);
  await expectFrames(page, 'invoices', `${before} open`, `killed ${before} open`);
});

test('a new instance’s request precedes the abort, in a lesson and its page', async ({
  page,
  lab,
}, testInfo) => {
  const [lesson, dialog] = [new LessonPage(page), new ExportDialog(page)];
  const frames = ['InitProducerId → open', 'ABORT → open', 'InitProducerId → aborted ABORT'];
  const expectTakeover = async () => {
    await expect(page.getByRole('figure')).toContainText('starting');
    await expectFrames(page, 'orders', ...frames);
  };
  await new LabPage(page).open(lab.url);
  await lesson.start('zombie-producer');
  await stopClock(page);
  await lesson.steps.nth(2).click();
  await expectTakeover();
  await dialog.open();
  await dialog.root.getByRole('radio', { name: 'Web page' }).click();
  const file = testInfo.outputPath('lesson.html');
  await (await dialog.download()).saveAs(file);
  await page.goto(pathToFileURL(file).href);
  await stopClock(page);
  for (const _ of ['pause', 'takeover']) await page.keyboard.press('ArrowRight');
  await expectTakeover();
});

test('the sandbox draws a record after its message, and its controls do not wait', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const [ui, a] = [new LabPage(page), new ProcessCard(page, 'A')];
  await ui.open(lab.url);
  await ui.openSandbox();
  await ui.button('Add producer').click();
  await a.expectState('running');
  await stopClock(page);
  await a.button('Send').click();
  await expect(a.button('Commit')).toBeEnabled();
  await expectFrames(page, 'payments', 'x-1, e0 → ', 'open');
  await a.button('Abort').click();
  await expectFrames(page, 'payments', 'EndTxn, e0 → open', 'ABORT → open', 'aborted ABORT');
  await a.button('Send').click();
  await expect(page.locator('.travelling')).toHaveText('x-2, e1');
  await a.button('Kill').click();
  await expectFrames(page, 'payments', 'killed aborted ABORT open');
  await a.button('Restart').click();
  await lab.call('producers.setRecords', { process: 'A', perSecond: 5 });
  await lab.call('producers.startAuto', { process: 'A' });
  await expect.poll(() => readFrame(page, 'payments')).toMatch(/^[^→]*COMMIT/);
});

test('the sandbox shows the result as soon as an external program has left', async ({ page, lab }) => {
  const [ui, topic] = [new LabPage(page), 'payments'];
  await ui.open(lab.url);
  await ui.openSandbox();
  await lab.call('topics.create', { topic, partitions: 1 });
  await expect(ui.lane(`${topic}-0`)).toBeAttached();
  await stopClock(page);
  const kafka = new kafkajs.Kafka({ brokers: [await ui.readBootstrap()], connectionTimeout: 30_000 });
  const producer = kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
  await producer.connect();
  await producer.send({ topic, messages: [{ value: 'a' }, { value: 'b' }] });
  await expect(page.locator('.travelling')).toHaveText('batch of 2');
  await producer.disconnect();
  await expectFrames(page, topic, 'plain plain');
});

test('the demo’s cards are never ahead of its log', async ({ page, lab }) => {
  const [ui, gate] = [new LabPage(page), await CallGate.install(page)];
  await ui.open(lab.url);
  for (const name of ['Start producer A', 'Pause A']) await ui.step(name).click();
  await expect(ui.step('Start producer B')).toBeEnabled();
  gate.hold('lanes.');
  await ui.step('Start producer B').click();
  await new ProcessCard(page, 'B').expectState('running');
  expect(await readFrame(page, 'demo-orders')).toMatch(/aborted ABORT$/);
});
