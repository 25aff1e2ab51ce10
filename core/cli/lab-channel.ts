import type { SearchUpdate } from '#core/host/search-process.ts';
import { runInterruptibly } from './command.ts';

/** Sends an update to the lab that started this search, if any. Resolves when it is written or the lab has exited. */
export function sendToLab(update: SearchUpdate): Promise<void> {
  return new Promise((resolve) => {
    if (process.send === undefined) resolve();
    else process.send(update, undefined, undefined, () => resolve());
  });
}

/** Like `runInterruptibly`, but also aborts when the lab that started this search stops it or exits. */
export function runStoppably<T>(action: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const stop = new AbortController();
  process.once('message', () => stop.abort());
  process.once('disconnect', () => stop.abort());
  if (process.connected === false) stop.abort();
  return runInterruptibly((signal) => action(AbortSignal.any([signal, stop.signal])));
}
