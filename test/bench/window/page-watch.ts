import type { Page } from '@playwright/test';

/** Responsiveness of the renderer's main thread. Only the CPU time is independent of other load on the machine. */
export interface PageMetrics {
  readonly frames: number;
  readonly longestFrameMs: number;
  /** Frames that came more than 50 ms after the one before. */
  readonly lateFrames: number;
  /** Tasks above 50 ms, as the browser reports them. */
  readonly longTasksMs: readonly number[];
  /** CPU time of the longest task, or 0 if the browser does not report it. */
  readonly longestTaskCpuMs: number;
}

interface TraceEvent {
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  readonly args: { readonly name?: string };
  /** CPU time in microseconds. */
  readonly tdur?: number;
}

function findLongestTaskMs(trace: Buffer): number {
  const { traceEvents } = JSON.parse(trace.toString()) as { readonly traceEvents: readonly TraceEvent[] };
  const toThreadKey = ({ pid, tid }: TraceEvent): string => `${pid} ${tid}`;
  const windows = new Set(
    traceEvents
      .filter(({ name, args }) => name === 'thread_name' && args.name === 'CrRendererMain')
      .map(toThreadKey),
  );
  return traceEvents
    .filter((event) => event.name.endsWith('RunTask') && windows.has(toThreadKey(event)))
    .reduce((longest, { tdur = 0 }) => Math.max(longest, tdur / 1000), 0);
}

interface Watch {
  last: number;
  gaps: number[];
  tasks: number[];
}

declare global {
  interface Window {
    watch?: Watch;
  }
}

/** Starts recording frame intervals and long tasks in the page. */
export async function startWatching(page: Page): Promise<void> {
  await page.evaluate(() => {
    const watch: Watch = { last: performance.now(), gaps: [], tasks: [] };
    window.watch = watch;
    new PerformanceObserver((list) => {
      for (const { duration } of list.getEntries()) watch.tasks.push(duration);
    }).observe({ entryTypes: ['longtask'] });
    const onFrame = (): void => {
      const now = performance.now();
      watch.gaps.push(now - watch.last);
      watch.last = now;
      requestAnimationFrame(onFrame);
    };
    requestAnimationFrame(onFrame);
  });
}

/** Returns the renderer's metrics for the duration of `act`. */
export async function measurePage(page: Page, act: () => Promise<void>): Promise<PageMetrics> {
  const browser = page.context().browser();
  await browser?.startTracing(page, { categories: ['toplevel'] });
  await page.evaluate(() => {
    const { watch } = window;
    if (watch) Object.assign(watch, { last: performance.now(), gaps: [], tasks: [] });
  });
  await act();
  // Long tasks are reported a little later.
  await page.waitForTimeout(200);
  const trace = await browser?.stopTracing();
  const longestTaskCpuMs = trace === undefined ? 0 : findLongestTaskMs(trace);
  const seen = await page.evaluate(() => {
    const { gaps = [], tasks = [] } = window.watch ?? {};
    return {
      frames: gaps.length,
      longestFrameMs: Math.max(0, ...gaps),
      lateFrames: gaps.filter((gap) => gap > 50).length,
      longTasksMs: tasks,
    };
  });
  return { ...seen, longestTaskCpuMs };
}

/** Returns the CPU time of the page's main thread and the frames drawn in a period. Unlike tracing, it adds no work. */
export async function measurePageCpu(page: Page, durationMs: number) {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const sample = async () => {
    const frames = await page.evaluate(() => window.watch?.gaps.splice(0).length ?? 0);
    const { metrics } = await session.send('Performance.getMetrics');
    const read = (wanted: string) => metrics.find(({ name }) => name === wanted)?.value ?? Number.NaN;
    return { frames, read };
  };
  const before = await sample();
  await page.waitForTimeout(durationMs);
  const { frames, read } = await sample();
  await session.detach();
  return {
    frames,
    cpuMs: (read('ThreadTime') - before.read('ThreadTime')) * 1000,
    elapsedMs: (read('Timestamp') - before.read('Timestamp')) * 1000,
    heapMb: read('JSHeapUsedSize') / 2 ** 20,
  };
}

/** Enters a seek target and returns the milliseconds from pressing Enter until the row for `offset` is rendered. */
export async function measureSeek(page: Page, to: string, offset: number): Promise<number> {
  const field = page.getByRole('searchbox', { name: 'Jump to an offset or a time' });
  await field.fill(to);
  const drawn = page.evaluate(
    (text) =>
      new Promise<number>((resolve) => {
        document.addEventListener(
          'keydown',
          () => {
            const start = performance.now();
            const poll = (): void => {
              const cells = [...document.querySelectorAll('[role="grid"] tbody tr td:first-child')];
              const isShown = cells.some(({ textContent }) => textContent.trim() === text);
              if (isShown) resolve(performance.now() - start);
              else requestAnimationFrame(poll);
            };
            requestAnimationFrame(poll);
          },
          { capture: true, once: true },
        );
      }),
    String(offset),
  );
  await field.press('Enter');
  return drawn;
}
