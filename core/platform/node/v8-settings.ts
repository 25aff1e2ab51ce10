/**
 * Runtime V8 settings. V8 rejects a code cache that was created with other flags, so the CLI's launcher applies a
 * command's settings before it loads the command.
 */
import { createRequire } from 'node:module';

/** Loads built-in modules on first use, because node:v8 adds to the start-up time. */
const requireBuiltin = (specifier: string): unknown => createRequire(import.meta.url)(specifier);
/** The V8 of Node 24, which enables the Maglev compiler by default. */
const MAGLEV_SINCE_V8 = 13;

let gc: (() => void) | undefined;

/** Runs a full garbage collection. Does nothing in a runtime that cannot expose it. */
export function collectGarbage(): void {
  if (gc === undefined) {
    // The flag adds `gc` to contexts that are created afterwards.
    setFlags('--expose-gc');
    const { runInNewContext } = requireBuiltin('node:vm') as typeof import('node:vm');
    gc = runInNewContext('globalThis.gc ?? (() => {})') as () => void;
  }
  gc();
}

/**
 * Limits heap growth in a lab. Evicted events and frames are old-generation garbage, and by default V8 lets the heap
 * quadruple before collecting it.
 */
export function limitHeapGrowth(): void {
  setFlags('--heap-growing-percent=50');
}

/**
 * Trades peak speed for resident memory: the young generation does not grow, garbage is collected sooner, and Maglev
 * without inlining replaces TurboFan where it is available. See docs/performance.md.
 */
export function optimizeForMemory(): void {
  setFlags('--semi-space-growth-factor=1 --optimize-for-size');
  if (Number.parseInt(process.versions.v8, 10) >= MAGLEV_SINCE_V8)
    setFlags('--no-turbofan --no-maglev-inlining');
}

function setFlags(flags: string): void {
  (requireBuiltin('node:v8') as typeof import('node:v8')).setFlagsFromString(flags);
}
