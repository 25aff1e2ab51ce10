/**
 * Solves every challenge in a browser, and reports the time from a click to the frame that shows its result. Run after `npm run build`:
 *
 *   npx tsx test/bench/challenges.ts
 *
 * The targets are 300 ms for a move, 2 s for Undo and 20 s for the test of a fix.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { Locator } from '@playwright/test';
import { ChallengePage } from '../e2e/pages/challenge-page.ts';
import { SOLUTIONS } from '../support/challenge-solutions.ts';
import { withBenchLab } from './window/bench-lab.ts';
import { formatLoadAverage, formatMs, print, quantile } from './window/report.ts';

/** Clicks a button and returns the time until the screen is no longer busy, in ms. */
function measureClick(button: Locator): Promise<number> {
  return button.evaluate(async (element: HTMLElement) => {
    const startMs = performance.now();
    element.click();
    do await new Promise(requestAnimationFrame);
    while (document.querySelector('main [aria-busy="true"]') !== null);
    return performance.now() - startMs;
  });
}

const dataDirectory = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-challenges-'));
await withBenchLab(
  { dataDirectory, viewport: { width: 1366, height: 768 } },
  async ({ page, collectLatencies }) => {
    const timesMs: Record<'move' | 'undo' | 'search', number[]> = { move: [], undo: [], search: [] };
    await collectLatencies();
    for (const { id, attack, fix } of SOLUTIONS) {
      const game = new ChallengePage(page, id);
      await game.open();
      for (const move of attack) timesMs.move.push(await measureClick(game.button(`challenge.move.${move}`)));
      timesMs.undo.push(await measureClick(game.button('challenge.undo')));
      await game.play(attack.slice(-1));
      await game.button('challenge.toFix').click();
      await game.edit(fix);
      timesMs.search.push(await measureClick(game.button('challenge.test')));
    }
    for (const [name, times] of Object.entries(timesMs))
      print(
        `${name}: median ${formatMs(quantile(times, 0.5))}, slowest ${formatMs(quantile(times, 1))} (${times.length})`,
      );
    print(`${await collectLatencies()}; load average ${formatLoadAverage()}`);
  },
).finally(() => fs.rmSync(dataDirectory, { recursive: true, force: true }));
