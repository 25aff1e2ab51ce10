import { spawn } from 'node:child_process';
import { resolveChildProgram } from '#core/host/entries.ts';

/** The path of the `fencepost` command: its bundle under `npm test`, otherwise its sources. */
export const CLI_PATH = resolveChildProgram('cli');

/** Runs the `fencepost` command to its end. */
export function runCli(
  ...args: readonly string[]
): Promise<{ readonly status: number | null; readonly out: string; readonly err: string }> {
  const child = spawn(process.execPath, [CLI_PATH, ...args]);
  let out = '';
  let err = '';
  child.stdout.on('data', (chunk) => {
    out += chunk;
  });
  child.stderr.on('data', (chunk) => {
    err += chunk;
  });
  return new Promise((resolve) => child.once('close', (status) => resolve({ status, out, err })));
}
