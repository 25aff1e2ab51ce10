/**
 * Fills the history with eight transactional producers and reports the lab's memory. It then stops them and measures, in each
 * view, the time from a move of the slider to the next frame that shows the new position. Linux only. Run after `npm run build`:
 *
 *   npx tsx test/bench/rewind.ts [--minutes 5] [--rate 10] [--moves 100]
 *
 * The targets are 100 ms at the 95th percentile, and a lab process that levels off below 300 MB.
 */

import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { Page } from '@playwright/test';
import { SeededRandom } from '#core/sim/seeded-random.ts';
import { LabPage } from '../e2e/pages/lab-page.ts';
import { callLab, withBenchLab } from './window/bench-lab.ts';
import { measureMemory } from './window/memory-watch.ts';
import { formatLoadAverage, formatMs, print, quantile } from './window/report.ts';
import { createSandboxLoad } from './window/sandbox-load.ts';

const MEMORY_SAMPLES = 10;
const RECORDS_PER_TRANSACTION = 3;

const { values: args } = parseArgs({
  options: {
    minutes: { type: 'string', default: '5' },
    // Transactions per second and producer.
    rate: { type: 'string', default: '10' },
    // Moves per view.
    moves: { type: 'string', default: '100' },
  },
});
const random = new SeededRandom(7);
const dataDirectory = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-rewind-'));

/** Moves the slider to a share of its range and returns the time until the result has been painted, in ms. */
function measureMove(page: Page, share: number): Promise<number> {
  return page
    .getByRole('slider', { name: 'Position in the history' })
    .evaluate(async (slider: HTMLInputElement, share) => {
      const nextFrame = () => new Promise(requestAnimationFrame);
      const startMs = performance.now();
      slider.valueAsNumber = Math.floor(
        Number(slider.min) + share * (Number(slider.max) - Number(slider.min)),
      );
      slider.dispatchEvent(new Event('input', { bubbles: true }));
      do await nextFrame();
      while (slider.closest('[aria-busy="true"]') !== null);
      // A task that is queued in an animation frame runs after that frame has been painted.
      await new Promise((resolve) => setTimeout(resolve));
      return performance.now() - startMs;
    }, share);
}

async function reportMoves(page: Page, view: string): Promise<void> {
  const times: number[] = [];
  for (let i = 0; i < Number(args.moves); i++) times.push(await measureMove(page, random.nextFloat()));
  // A move that fails returns quickly, so it would flatter the result.
  const errors = await page.getByRole('alert').filter({ hasText: /./ }).allInnerTexts();
  if (errors.length > 0) throw new Error(errors.join('\n'));
  const [p50, p95, slowest] = [0.5, 0.95, 1].map((share) => formatMs(quantile(times, share)));
  print(`${view}: p50 ${p50}, p95 ${p95}, slowest ${slowest}; load ${formatLoadAverage()}`);
}

try {
  await withBenchLab(
    { dataDirectory, viewport: { width: 1366, height: 768 } },
    async ({ page, osPid, socketUrl }) => {
      await page.getByRole('button', { name: 'Sandbox', exact: true }).click();
      const load = createSandboxLoad(Number(args.rate), RECORDS_PER_TRANSACTION);
      const producers = await callLab(socketUrl, 'sandbox.load', load);
      for (let sample = 1; sample <= MEMORY_SAMPLES; sample++) {
        await sleep((Number(args.minutes) * 60_000) / MEMORY_SAMPLES);
        const { range } = await callLab(socketUrl, 'source.describe', {});
        print(
          `lab: ${measureMemory(osPid).ownMb.toFixed(0)} MB, history from event ${range?.first} to ${range?.last}`,
        );
      }
      for (const { id } of producers) await callLab(socketUrl, 'producers.stopAuto', { process: id });
      for (const name of ['System', 'Sequence', 'Batches']) {
        await page.getByRole('tab', { name }).click();
        await reportMoves(page, `Sandbox, ${name}`);
      }
      for (const name of ['Logs', 'Transactions', 'Groups', 'Requests']) {
        await new LabPage(page).goTo(name);
        await reportMoves(page, name);
      }
      print(`lab after the moves: ${measureMemory(osPid).ownMb.toFixed(0)} MB`);
    },
  );
} finally {
  fs.rmSync(dataDirectory, { recursive: true, force: true });
}
