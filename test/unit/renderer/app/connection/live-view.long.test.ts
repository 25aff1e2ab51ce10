/** Runs `LiveView` on Svelte's browser runtime. It is bundled first, because Vitest would load the server runtime, which has no effects. */
import { runInNewContext } from 'node:vm';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { build, type Rolldown } from 'vite';
import { beforeAll, expect, test, vi } from 'vitest';
import type { PAGE } from '../../../../support/live-view-page.svelte.ts';
import { ROOT } from '../../../../support/system/files.ts';

const INTERVAL_MS = 80;
const BUSY_INTERVAL_MS = 400;
let bundle: string;

beforeAll(async () => {
  const [{ output }] = (await build({
    root: ROOT,
    configFile: false,
    logLevel: 'error',
    plugins: [svelte({ configFile: false })],
    resolve: { conditions: ['browser', 'production'] },
    build: {
      write: false,
      minify: false,
      lib: { entry: 'test/support/live-view-page.svelte.ts', formats: ['iife'], name: 'bundled' },
    },
  })) as [Rolldown.RolldownOutput];
  bundle = output[0].code;
});

const advance = (ms = 0) => vi.advanceTimersByTimeAsync(ms);

/** Creates a view in a new page. The test ends each load with `finish`. */
function createView() {
  vi.useFakeTimers();
  const document = Object.assign(new EventTarget(), { visibilityState: 'visible' });
  const globals = { document, setTimeout, queueMicrotask, performance, Date, Error, URL, URLSearchParams };
  const page: typeof PAGE = runInNewContext(`${bundle}; bundled.PAGE`, globals);
  const loads: ((result: string | Error) => void)[] = [];
  const load = () =>
    new Promise<string>((resolve, reject) => {
      loads.push((result) => (result instanceof Error ? reject(result) : resolve(result)));
    });
  const view = new page.SourceView({ ref: {} }, 'initial', load, INTERVAL_MS);
  /** The values that the page has drawn. */
  const drawn: string[] = [];
  page.startLoading();
  return {
    page,
    document,
    view,
    loads,
    drawn,
    async show() {
      const hide = page.show(() => void drawn.push(view.value));
      await advance();
      return hide;
    },
    async finish(index: number, result: string | Error) {
      await advance();
      expect(loads.length, 'the number of loads').toBeGreaterThan(index);
      loads[index]?.(result);
      await advance();
    },
  };
}

async function showLoadedView() {
  const context = createView();
  const hide = await context.show();
  await context.finish(0, 'first');
  return { ...context, hide };
}

test('loads only once it is shown, and once for all readers', async () => {
  const { view, loads, drawn, show, finish } = createView();
  view.invalidate();
  await advance(INTERVAL_MS);
  expect([view.value, loads.length]).toEqual(['initial', 0]);
  await show();
  await show();
  await finish(0, 'first');
  expect([drawn, loads.length]).toEqual([['initial', 'initial', 'first', 'first'], 1]);
});

test('loads again if it is cleared while it loads, and ignores the abandoned load', async () => {
  const { view, drawn, show, finish } = createView();
  await show();
  view.clear();
  await finish(0, 'abandoned');
  await finish(1, 'second');
  expect(drawn).toEqual(['initial', 'second']);
});

test('shows its initial value and loads again if it is cleared later', async () => {
  const { view, drawn, finish } = await showLoadedView();
  view.clear();
  await finish(1, 'second');
  expect(drawn).toEqual(['initial', 'first', 'initial', 'second']);
});

test('combines invalidations, and repeats a load that was invalidated without overlapping it', async () => {
  const { view, loads, drawn, finish } = await showLoadedView();
  view.invalidate();
  await advance(INTERVAL_MS - 1);
  view.invalidate();
  expect(loads).toHaveLength(1);
  await advance(1);
  view.invalidate();
  await advance(10 * INTERVAL_MS);
  expect(loads).toHaveLength(2);
  await finish(1, 'second');
  await advance(INTERVAL_MS);
  await finish(2, 'third');
  expect([drawn, vi.getTimerCount()]).toEqual([['initial', 'first', 'second', 'third'], 0]);
});

test('slows down while invalidations continue', async () => {
  const { view, finish } = await showLoadedView();
  const delaysMs: number[] = [];
  for (let index = 1; index <= 40; index++) {
    const startMs = Date.now();
    view.invalidate();
    await vi.advanceTimersToNextTimerAsync();
    await finish(index, 'next');
    delaysMs.push(Date.now() - startMs);
  }
  expect([delaysMs[10], delaysMs.at(-1)]).toEqual([INTERVAL_MS, BUSY_INTERVAL_MS]);
});

test('waits while the window is hidden', async () => {
  const { document, view, loads } = await showLoadedView();
  document.visibilityState = 'hidden';
  view.invalidate();
  await advance(10 * INTERVAL_MS);
  expect(loads).toHaveLength(1);
  document.visibilityState = 'visible';
  document.dispatchEvent(new Event('visibilitychange'));
  expect(loads).toHaveLength(2);
});

test.each([
  ['unchanged', 'first', 1],
  ['invalidated before', 'initial', 2],
  ['invalidated meanwhile', 'initial', 2],
  ['changing silently', 'initial', 2],
] as const)('a view that is %s returns to the screen with the %s value', async (change, value, loadCount) => {
  const { view, loads, drawn, show, hide } = await showLoadedView();
  view.changesSilently = change === 'changing silently';
  if (change === 'invalidated before') view.invalidate();
  hide();
  await advance();
  if (change === 'invalidated meanwhile') view.invalidate();
  await show();
  expect([drawn.at(-1), loads.length]).toEqual([value, loadCount]);
});

test('keeps its value as stale after a failure, until a retry succeeds', async () => {
  const { page, view, finish } = await showLoadedView();
  void view.reload();
  await finish(1, new Error('failed'));
  expect([view.known, page.refreshFailures.size]).toMatchObject([{ is: 'stale', value: 'first' }, 1]);
  void page.retryFailedRefreshes();
  await finish(2, 'second');
  expect([view.known, page.refreshFailures.size]).toEqual([{ is: 'current', value: 'second' }, 0]);
});

test('shows evicted history as unknown, without reporting a failure', async () => {
  const { page, view, finish } = await showLoadedView();
  void view.reload();
  await finish(1, Object.assign(new Error('evicted'), { failure: { code: 'EVICTED' } }));
  expect([view.known, page.refreshFailures.size]).toEqual([{ is: 'unknown', why: 'evicted' }, 0]);
});

test('loads for a command without being shown, even if it is cleared meanwhile', async () => {
  const { page, view, finish } = createView();
  const command = page.loadViews(view).then(() => view.value);
  await advance();
  view.clear();
  await finish(0, 'abandoned');
  await finish(1, 'second');
  expect(await command).toBe('second');
  view.invalidate();
  expect(view.known).toBeNull();
});

test('shows another position only when the move is applied, and repeats a reload requested during the move', async () => {
  const { view, drawn, finish } = await showLoadedView();
  const prepared = view.prepare({ at: 5 });
  void view.reload();
  await finish(1, 'moved');
  expect(view.value).toBe('first');
  (await prepared)();
  await finish(2, 'abandoned');
  await finish(3, 'reloaded');
  expect(drawn).toEqual(['initial', 'first', 'moved', 'reloaded']);
});
