/**
 * Benchmarks the log inspector's UI: scrolls and seeks through 1,000,000 records, then computes the offset summary of a
 * 1 GiB segment. Reports how long the renderer and the lab block, and the lab's peak memory. Run after `npm run build`:
 *
 *   npx tsx test/bench/window-at-scale.ts [--records-mb 123] [--segment-mb 1024] [--jumps 30]
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import type { Locator, Page } from '@playwright/test';
import { SeededRandom } from '#core/sim/seeded-random.ts';
import { type LargeSegment, writeLargeSegment } from './large-segment.ts';
import { type BenchLab, withBenchLab } from './window/bench-lab.ts';
import { watchMemory } from './window/memory-watch.ts';
import { measurePage, measureSeek, type PageMetrics, startWatching } from './window/page-watch.ts';
import { formatLoadAverage, formatMs, print, quantile } from './window/report.ts';

const MB = 1024 * 1024;

const { values: args } = parseArgs({
  options: {
    // 1,000,000 records of 112 bytes in batches of 15 KB.
    'records-mb': { type: 'string', default: '123' },
    'segment-mb': { type: 'string', default: '1024' },
    jumps: { type: 'string', default: '30' },
  },
});
const random = new SeededRandom(7);

function report(
  label: string,
  { frames, longestFrameMs, lateFrames, longTasksMs, longestTaskCpuMs }: PageMetrics,
): void {
  const tasks =
    longTasksMs.length === 0 ? 'none' : longTasksMs.map((durationMs) => durationMs.toFixed(0)).join(' ');
  print(
    `${label}: longest frame ${formatMs(longestFrameMs)} of ${frames}, ${lateFrames} above 50 ms; tasks above 50 ms: ${tasks}; longest task ${formatMs(longestTaskCpuMs)} of CPU time; load ${formatLoadAverage()}`,
  );
}

async function measureOpen(page: Page, folder: string, { nextOffset }: LargeSegment): Promise<number> {
  await page.keyboard.press('4');
  await page.getByRole('button', { name: 'Open a directory or file' }).click();
  const field = page.getByRole('textbox', { name: 'path on this machine' });
  await field.fill(folder);
  const start = performance.now();
  await field.press('Enter');
  await page.getByRole('row', { name: new RegExp(`^${nextOffset - 1} `) }).waitFor();
  return performance.now() - start;
}

async function scrollThrough(page: Page, grid: Locator, records: number): Promise<void> {
  const box = await grid.boundingBox();
  if (box === null) throw new Error('the table is not drawn');
  await page.mouse.move(box.x + 300, box.y + 100);
  const scrollWheel = async (px: number, steps: number): Promise<void> => {
    for (let i = 0; i < steps; i++) await page.mouse.wheel(0, px);
  };
  report('wheel scrolling, 30,000 records', await measurePage(page, () => scrollWheel(840, 1000)));
  const px = 84_000;
  const steps = Math.ceil((records * 28) / px);
  report('wheel scrolling, all records', await measurePage(page, () => scrollWheel(px, steps)));
  report(
    'scrollbar dragging',
    await measurePage(page, async () => {
      const panel = await grid.evaluate((table) => {
        let at: HTMLElement = table as HTMLElement;
        while (at.scrollHeight <= at.clientHeight * 2 && at.parentElement !== null) at = at.parentElement;
        const { right, top, bottom } = at.getBoundingClientRect();
        return { x: right - 5, top: top + 8, bottom: bottom - 8 };
      });
      await page.mouse.move(panel.x, panel.bottom);
      await page.mouse.down();
      await page.mouse.move(panel.x, panel.top, { steps: 400 });
      await page.mouse.move(panel.x, panel.bottom, { steps: 400 });
      await page.mouse.up();
    }),
  );
}

async function measureSeeks(page: Page, { nextOffset, firstTimestamp }: LargeSegment): Promise<void> {
  const byOffset: number[] = [];
  const byTime: number[] = [];
  const seen = await measurePage(page, async () => {
    for (let i = 0; i < Number(args.jumps); i++) {
      const offset = random.nextInt(nextOffset - 1);
      byOffset.push(await measureSeek(page, String(offset), offset));
    }
  });
  report(
    `jumps by offset, p50 ${formatMs(quantile(byOffset, 0.5))}, slowest ${formatMs(Math.max(...byOffset))}`,
    seen,
  );
  const seenByTime = await measurePage(page, async () => {
    for (let i = 0; i < Number(args.jumps); i++) {
      // A block is 63 batches of 130 records plus one marker, and spans 64 × 130 ms. Seek to the start of a random
      // block.
      const block = random.nextInt(Math.floor(nextOffset / (63 * 130 + 1)));
      const offset = block * (63 * 130 + 1);
      byTime.push(await measureSeek(page, `@${firstTimestamp + block * 64 * 130}`, offset));
    }
  });
  report(
    `jumps by time, p50 ${formatMs(quantile(byTime, 0.5))}, slowest ${formatMs(Math.max(...byTime))}`,
    seenByTime,
  );
}

async function measureOffsetSummary(page: Page): Promise<void> {
  await page.getByRole('radio', { name: 'Offset summary' }).click();
  const start = performance.now();
  const seen = await measurePage(page, async () => {
    await page.getByRole('button', { name: 'Scan all offsets' }).click();
    await page.getByText(/offsets from \d+ to/).waitFor({ timeout: 600_000 });
  });
  report(`offset summary in the window, ${((performance.now() - start) / 1000).toFixed(1)} s`, seen);
}

const parent = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-scale-'));
const resolveFolder = (name: string): string => path.join(parent, name);
const records = writeLargeSegment(resolveFolder('records'), Number(args['records-mb']) * MB);
const segment = writeLargeSegment(resolveFolder('segment'), Number(args['segment-mb']) * MB);

async function runBenchmark({ page, osPid, collectLatencies }: BenchLab): Promise<void> {
  await page.waitForTimeout(2_000);
  const endMemory = watchMemory(osPid);
  print(
    `node ${process.version}, ${os.cpus().length} CPUs, load ${formatLoadAverage()}; before: ${await collectLatencies()}`,
  );
  const grid = page.getByRole('grid', { name: 'Records of big-0' });
  print(
    `${records.nextOffset} offsets: first screen after ${formatMs(await measureOpen(page, resolveFolder('records'), records))}`,
  );
  await startWatching(page);
  await page.waitForTimeout(1_000);
  await collectLatencies();
  await scrollThrough(page, grid, records.nextOffset);
  print(`  meanwhile ${await collectLatencies()}`);
  await measureSeeks(page, records);
  print(`  meanwhile ${await collectLatencies()}`);
  print(
    `${args['segment-mb']} MiB: first screen after ${formatMs(await measureOpen(page, resolveFolder('segment'), segment))}`,
  );
  print(`  meanwhile ${await collectLatencies()}`);
  await measureOffsetSummary(page);
  print(`  meanwhile ${await collectLatencies()}`);
  const { ownMb, treeMb } = endMemory();
  print(
    `peak lab memory ${ownMb.toFixed(0)} MB, with its processes ${treeMb.toFixed(0)} MB; load ${formatLoadAverage()}`,
  );
}

try {
  await withBenchLab(
    { dataDirectory: resolveFolder('lab'), viewport: { width: 1440, height: 900 } },
    runBenchmark,
  );
} finally {
  fs.rmSync(parent, { recursive: true, force: true });
}
