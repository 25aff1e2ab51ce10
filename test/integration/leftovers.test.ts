import childProcess, { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { endLeftovers, hasLeftovers, rejectBuiltinStubs } from '../support/system/leftovers.ts';
import { stubBuiltin } from '../support/system/stub-builtin.ts';

async function startIdleProcess() {
  const child = spawn(process.execPath, ['-e', 'process.stdin.resume()']);
  await once(child, 'spawn');
  return child;
}

test('waits for a process that is exiting', async () => {
  const child = await startIdleProcess();
  child.stdin.end();
  await endLeftovers();
  expect([child.exitCode, hasLeftovers()]).toEqual([0, false]);
});

test('kills and reports a process that keeps running', async () => {
  const child = await startIdleProcess();
  await expect(endLeftovers(0)).rejects.toThrow(/left a process running: .*stdin\.resume/);
  expect(child.signalCode).toBe('SIGKILL');
});

test('cancels the timers', async () => {
  const task = vi.fn();
  setTimeout(task, 1);
  setInterval(task, 1);
  await endLeftovers();
  await sleep(2);
  expect(task).not.toHaveBeenCalled();
});

test('reports a stub of a built-in module', () => {
  stubBuiltin(childProcess, 'spawnSync');
  expect(rejectBuiltinStubs).toThrow('left a stub behind: child_process.spawnSync');
});
