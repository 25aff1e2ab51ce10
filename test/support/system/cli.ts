import { spawn } from 'node:child_process';
import { resolveChildProgram } from '#core/host/entries.ts';

const { execArgv, path } = resolveChildProgram('cli');

/** The arguments that make Node run the `fencepost` command: its bundle under `npm test`, otherwise its sources. */
export const CLI_ARGS = [...execArgv, path];

/** Runs the `fencepost` command to its end. */
export function runCli(
  ...args: readonly string[]
): Promise<{ readonly status: number | null; readonly out: string; readonly err: string }> {
  const child = spawn(process.execPath, [...CLI_ARGS, ...args]);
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
