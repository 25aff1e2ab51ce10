/** Starts consumer group members as child processes. */
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

/** A program and its arguments. */
export type Command = readonly [program: string, ...args: string[]];

/** Returns the command that runs Fencepost's consumer. See member-process.ts. */
export function buildMemberCommand(config: { readonly [key: string]: string }, topic: string): Command {
  const program = fileURLToPath(new URL('member-process.ts', import.meta.url));
  return [process.execPath, program, JSON.stringify(config), topic];
}

/** Starts a member and parses its output: `ready N` reports an assignment, and any other line is a committed value. */
export function spawnMember([program, ...args]: Command) {
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  const lines: string[] = [];
  createInterface({ input: child.stdout }).on('line', (line) => lines.push(line));
  return {
    values: () => lines.filter((line) => !line.startsWith('ready')),
    assigned: () => lines.findLast((line) => line.startsWith('ready')),
    /** Requests a graceful shutdown. */
    end: () => child.kill('SIGTERM'),
    kill: () => child.kill('SIGKILL'),
  };
}
