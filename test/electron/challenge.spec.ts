import fs from 'node:fs';
import { expect } from '@playwright/test';
import { ChallengePage } from '../e2e/pages/challenge-page.ts';
import { test } from './desktop-window.ts';

test('solves a challenge and saves its replay', async ({ desktop }) => {
  const window = await desktop.start();
  const { page } = window;
  const game = new ChallengePage(page, 'unreplicated-ack');
  await game.open();
  await game.play(['deliver', 'lose-leader']);
  await game.button('challenge.toFix').click();
  await game.test({ settings: { acks: 'all', 'min.insync.replicas': '2' } });
  await expect(game.main).toContainText('Solved');

  const path = desktop.path('replay.html');
  await window.stubSaveDialog(path);
  await game.button('challenge.export').click();
  await expect
    .poll(() => fs.existsSync(path) && fs.readFileSync(path, 'utf8').includes('// acks=1'))
    .toBe(true);
});
