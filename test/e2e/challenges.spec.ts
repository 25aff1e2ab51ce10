import { pathToFileURL } from 'node:url';
import { expect } from '@playwright/test';
import { CHALLENGES } from '#core/challenge/catalogue.ts';
import { courseEn } from '../../renderer/features/course/en.ts';
import { SOLUTIONS } from '../support/challenge-solutions.ts';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { ChallengePage } from './pages/challenge-page.ts';
import { StepControl } from './pages/step-control.ts';

test.beforeEach(({ page, lab }) => page.goto(lab.url));

for (const [index, { id, attack, fix, wrongFix }] of SOLUTIONS.entries()) {
  test(`breaks and fixes ${id}`, { tag: index === 0 ? '@long' : [] }, async ({ page }) => {
    const game = new ChallengePage(page, id);
    const { main, challenge } = game;
    await game.open();
    await expect(game.button('challenge.move.deliver')).toBeVisible();
    while (await game.button('challenge.move.deliver').isVisible()) await game.play(['deliver']);
    await expect(main).toContainText('the goal was not reached');
    await expect(main.getByRole('button', { name: /Fix it/ })).toBeDisabled();

    await game.press('challenge.startOver');
    await game.play(attack);
    await expect(main).toContainText('You broke it with 1 fault.');
    await game.button('challenge.toFix').click();

    await game.test(wrongFix);
    await expect(main).toContainText(/Not fixed yet: \d+ of \d+ trials failed/);
    await main.getByRole('table').getByRole('button').filter({ hasText: /\w/ }).first().click();
    await expect(game.result).toContainText(
      /duplicated|missing|overtaken|must not be visible|did not finish|stalled|healthy instance/,
    );

    const sends = challenge.statements.flatMap(({ code }, line) => (code.includes('.send(') ? line : []));
    await game.test({ ...fix, toggle: [...(fix.toggle ?? []), ...sends] });
    await expect(main).toContainText('it fails even without a fault');

    await game.test(fix);
    await expect(main).toContainText('Solved: the guarantee held');
    await main.getByRole('button', { name: courseEn[`chapter.${challenge.chapter}`], exact: true }).click();
    await expect(main).toContainText(`1 of ${SOLUTIONS.length} challenges solved`);

    await page.reload();
    await game.open();
    await expect(main).toContainText('Solved: the guarantee held');
    await expect(main).toContainText('Your attack');
    const next = CHALLENGES.find(({ chapter, id: other }) => chapter === challenge.chapter && other !== id);
    await main.getByRole('button', { name: next ? 'Next challenge' : 'Finish chapter' }).click();
    if (next) await expect(main.getByRole('heading', { level: 1 })).toHaveText(next.text.en.title);
  });
}

test('plays by keyboard at 200% zoom, undoes a move, and exports the attack with its program', async ({
  page,
}, testInfo) => {
  const game = new ChallengePage(page, 'lost-ack');
  await game.open();
  await page.setViewportSize({ width: 683, height: 675 });
  await expect(game.button('challenge.move.deliver'), 'in half of a screen').toBeInViewport({ ratio: 1 });
  await page.setViewportSize({ width: 683, height: 384 });
  expect((await game.main.getByRole('figure').boundingBox())?.height, 'at 200% zoom').toBeGreaterThan(250);
  await page.reload();
  await expect(game.button('challenge.move.deliver')).toBeFocused();
  await game.play(['lose-response']);
  await expectNoViolations(page, 'part 1');
  await game.press('challenge.back');
  await expect(game.result).toContainText('receives: none');
  await expect(game.button('challenge.move.deliver')).toBeHidden();
  await game.press('challenge.toLatest');
  await game.button('challenge.move.deliver').press('Enter');
  await expect(game.result).toContainText('charge-1 is duplicated, at offsets 0, 1.');
  await expect(game.button('challenge.toFix')).toBeFocused();
  await game.press('challenge.undo');
  await expect(game.result).toContainText('No violation so far.');
  await game.play(['deliver']);
  await page.keyboard.press('Enter');
  await expect(game.button('challenge.test')).toBeFocused();
  await game.test({});
  await expectNoViolations(page, 'part 2');

  await page.setViewportSize({ width: 1366, height: 768 });
  const download = page.waitForEvent('download');
  await game.button('challenge.export').click();
  const file = testInfo.outputPath('replay.html');
  await (await download).saveAs(file);
  await page.goto(pathToFileURL(file).href);
  await expect(page.getByRole('banner')).toContainText('Store charge-1 twice.');
  await expect(page.getByText('producer.send(record("charge-1")).get();')).toBeVisible();
  await new StepControl(page).show(2);
  await expect(page.getByRole('main')).toContainText('charge-1 is duplicated');
});

test('keeps unfinished work over a reload, a kill and a reset that keeps the progress', {
  tag: '@long',
}, async ({ page, lab }) => {
  const game = new ChallengePage(page, 'lost-ack');
  const { main } = game;
  const noRetries = main
    .getByRole('radiogroup', { name: 'retries' })
    .getByRole('radio', { name: '0', exact: true });
  const readWork = async () => JSON.stringify((await lab.call('lessons.progress', null))['lost-ack']) ?? '';
  await game.open();
  await game.play(['lose-response']);
  await game.button('challenge.hint').click();
  const hint = String(await main.locator('.hint').textContent());
  await page.reload();
  await expect(main.locator('.hint')).toHaveText(hint);
  await game.play(['deliver']);
  await expect(main).toContainText('You broke it with 1 fault.');

  // The attack still unlocks part 2 after its moves are undone.
  await game.press('challenge.startOver');
  await main.getByRole('button', { name: /Fix it/ }).click();
  await game.edit({ settings: { retries: '0' } });
  await expect.poll(readWork).toContain('"retries":"0"');
  lab.process.kill('SIGKILL');
  await lab.quit();
  await lab.launch();
  await page.goto(lab.url);
  await game.open();
  await expect(noRetries).toBeChecked();
  await game.button('challenge.test').click();
  await expect(main).toContainText(/Your attack/);

  for (const includeProgress of [false, true]) {
    const reloaded = page.waitForEvent('load');
    await lab.call('lab.reset', { includeProgress });
    await reloaded;
    await game.open();
    if (includeProgress) await expect(main.getByRole('button', { name: /Fix it/ })).toBeDisabled();
    else await expect(noRetries).toBeChecked();
  }
});

test('shows the longest program to its last statement at 1366×768', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const game = new ChallengePage(page, 'whole-program');
  await game.open();
  await expect(game.main.getByText('producer.abortTransaction();')).toBeInViewport({ ratio: 1 });
});

test('keeps the keyboard focus when the pressed button is disabled or removed', async ({ page }) => {
  const game = new ChallengePage(page, 'lost-ack');
  await game.open();
  for (const key of ['challenge.undo', 'challenge.startOver', 'challenge.retry'] as const) {
    await game.play(['deliver']);
    await game.button(key).press('Enter');
    await expect(game.button('challenge.move.deliver')).toBeFocused();
  }
});

test('ignores the second click of a double click on a button that has changed', { tag: '@long' }, async ({
  page,
}) => {
  const game = new ChallengePage(page, 'lost-ack');
  await game.open();
  await game.button('challenge.hint').dblclick();
  await expect(game.button('challenge.solution')).toBeEnabled();
  await game.play(['lose-response', 'deliver']);
  await game.button('challenge.toFix').dispatchEvent('click', { detail: 2 });
  await game.button('challenge.toFix').click();
  await game.button('challenge.test').dblclick();
  await expect(game.main).toContainText('Not fixed yet');
});
