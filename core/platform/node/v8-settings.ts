/** Controls V8's garbage collector. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

let gc: (() => void) | undefined;

/** Runs a full garbage collection. Does nothing in a runtime that cannot expose it. */
export function collectGarbage(): void {
  if (gc === undefined) {
    // The flag adds `gc` to contexts that are created afterwards.
    setFlagsFromString('--expose-gc');
    gc = runInNewContext('globalThis.gc ?? (() => {})') as () => void;
  }
  gc();
}

/**
 * Limits heap growth in a lab. Evicted events and frames are old-generation garbage, and by default V8 lets the heap
 * quadruple before collecting it.
 */
export function limitHeapGrowth(): void {
  setFlagsFromString('--heap-growing-percent=50');
}
