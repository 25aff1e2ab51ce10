import { expect, test, vi } from 'vitest';
import { Ticker } from '../../../../../renderer/app/connection/ticker.svelte.ts';

const rerunEffect = vi.hoisted(() => vi.fn());
// Each read subscribes, as the first one in an effect does.
vi.mock('svelte/reactivity', () => ({
  createSubscriber: (start: (update: () => void) => void) => () => start(rerunEffect),
}));

test('updates once per second, has no timer while hidden, and catches up when shown', () => {
  const page = Object.assign(new EventTarget(), { visibilityState: 'visible' });
  const setVisibility = (visibilityState: string) =>
    Object.assign(page, { visibilityState }).dispatchEvent(new Event('visibilitychange'));
  vi.useFakeTimers().stubGlobal('document', page);
  vi.stubGlobal('$state', (value: unknown) => value);
  const ticker = new Ticker(() => null);
  ticker.start();
  expect(ticker.nowMs).toBe(Date.now());
  vi.advanceTimersByTime(60_000);
  expect(rerunEffect).toHaveBeenCalledTimes(60);

  setVisibility('hidden');
  expect(vi.getTimerCount()).toBe(0);
  setVisibility('visible');
  expect(rerunEffect).toHaveBeenCalledTimes(61);
});
