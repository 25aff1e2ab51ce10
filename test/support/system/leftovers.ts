/** Keeps a test from affecting the later ones, which share its process and its modules. Importing it starts the tracking. */
import type { ChildProcess } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { syncBuiltinESMExports } from 'node:module';
import { vi } from 'vitest';

/** Only ends the wait for a process that nothing has stopped. */
const EXIT_TIMEOUT_MS = 60_000;
/** The built-in modules that tests replace parts of. */
const STUBBED_BUILTINS = ['child_process', 'fs', 'fs/promises', 'net', 'os'];

const processes = new Set<ChildProcess>();
const timers = new Set<NodeJS.Timeout>();

subscribe('child_process', (message) => {
  const child = (message as { readonly process: ChildProcess }).process;
  child.once('spawn', () => processes.add(child)).once('exit', () => processes.delete(child));
});
for (const name of ['setTimeout', 'setInterval'] as const) {
  const apply = (start: typeof setInterval, _: unknown, args: Parameters<typeof setInterval>) => {
    const timer = start(...args);
    timers.add(timer);
    return timer;
  };
  Reflect.set(globalThis, name, new Proxy(globalThis[name], { apply }));
}

/** Returns true if a timer has been started since `endLeftovers`, or a child process is running. */
export function hasLeftovers(): boolean {
  return processes.size + timers.size > 0;
}

/** Undoes the fake timers, spies and stubs of `vi`. */
export function restoreStubs(): void {
  vi.useRealTimers().restoreAllMocks().unstubAllEnvs().unstubAllGlobals();
  syncBuiltinESMExports();
}

/** Waits for the child processes to exit, and cancels the timers. @throws If a process had to be killed. */
export async function endLeftovers(exitTimeoutMs = EXIT_TIMEOUT_MS): Promise<void> {
  const killed: string[] = [];
  const endProcess = async (child: ChildProcess) => {
    const timeout = setTimeout(() => {
      killed.push(child.spawnargs.join(' '));
      child.kill('SIGKILL');
    }, exitTimeoutMs);
    await once(child, 'exit');
    clearTimeout(timeout);
  };
  await Promise.all(processes.values().map(endProcess));
  for (const timer of timers) clearTimeout(timer);
  timers.clear();
  if (killed.length > 0) throw new Error(`The test left a process running: ${killed.join('; ')}`);
}

/** @throws If a function of a built-in module is still replaced. `vi.mock` does that for good, so use `stubBuiltin`. */
export function rejectBuiltinStubs(): void {
  const stubs = STUBBED_BUILTINS.flatMap((module) =>
    Object.entries(Object.getOwnPropertyDescriptors(process.getBuiltinModule(module)))
      .filter(([, { value }]) => vi.isMockFunction(value))
      .map(([name]) => `${module}.${name}`),
  );
  if (stubs.length > 0) throw new Error(`The tests left a stub behind: ${stubs.join(', ')}`);
}
