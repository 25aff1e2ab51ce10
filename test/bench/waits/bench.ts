import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { print, quantile } from '../support/report.ts';

interface BenchOptions {
  readonly checkout: string;
  /** An empty directory for all inputs and outputs. */
  readonly directory: string;
  readonly rounds: number;
  readonly seed: number;
  readonly scale: number;
}

/** A running `fencepost lab` or `fencepost broker`. */
export interface Server {
  /** The lab's URL, or the broker's `host:port`. */
  readonly address: string;
  readonly data: string;
  /** Resolves when the process has exited. */
  readonly quit: () => Promise<void>;
}

/** Runs the programs of one checkout, and collects their times. */
export class Bench {
  readonly options: BenchOptions;
  readonly #cli: string;
  /** The times of each wait in milliseconds, or the reason why it has none. */
  readonly #results = new Map<string, number[] | string>();

  constructor(options: BenchOptions) {
    this.options = options;
    this.#cli = join(options.checkout, 'dist', 'cli.cjs');
  }

  /** Returns a size at the chosen scale. */
  scale(size: number): number {
    return Math.ceil(size * this.options.scale);
  }

  /** Returns a path in a new directory. */
  createPath(name: string): string {
    return join(mkdtempSync(join(this.options.directory, 'd')), name);
  }

  /** Returns true if the checkout has a command, and so the feature of that name. */
  has(command: 'compare' | 'rerun' | 'what-if'): boolean {
    const { stdout } = spawnSync(process.execPath, [this.#cli, '--help'], { encoding: 'utf8' });
    return new RegExp(`^ +${command} `, 'm').test(stdout);
  }

  /** Runs an action once for each round. */
  async repeat(action: () => Promise<void>): Promise<void> {
    for (let round = 0; round < this.options.rounds; round++) await action();
  }

  async time(name: string, action: () => Promise<unknown>): Promise<void> {
    const startMs = performance.now();
    await action();
    this.addTime(name, performance.now() - startMs);
  }

  addTime(name: string, durationMs: number): void {
    const earlier = this.#results.get(name);
    this.#results.set(name, [...(Array.isArray(earlier) ? earlier : []), durationMs]);
  }

  skip(name: string, reason = 'this build lacks it'): void {
    this.#results.set(name, reason);
  }

  /** Times a `fencepost` command. */
  timeCommand(name: string, ...args: readonly string[]): Promise<void> {
    return this.timeProgram(name, process.execPath, [this.#cli, ...args]);
  }

  /** Times a program whose output goes to a file. @throws If it fails. */
  async timeProgram(name: string, program: string, args: readonly string[]): Promise<void> {
    const output = openSync(join(this.options.directory, 'output'), 'w');
    try {
      await this.time(name, async () => {
        const child = spawn(program, args, { stdio: ['ignore', output, 'pipe'] });
        let errors = '';
        child.stderr?.on('data', (chunk) => (errors += chunk));
        const [status] = await once(child, 'close');
        if (status !== 0) throw new Error(`${name} ended with status ${status}:\n${errors}`);
      });
    } finally {
      closeSync(output);
    }
  }

  /** Runs an action while a lab or a broker runs on a new data directory. */
  async withServer<T>(command: 'lab' | 'broker', action: (server: Server) => Promise<T>): Promise<T> {
    const data = this.createPath('data');
    const args = [command, '--port', '0', '--data', data];
    if (command === 'lab') args.push('--no-open', '--ui-port', '0');
    const child = spawn(process.execPath, [this.#cli, ...args], { stdio: ['ignore', 'pipe', 'inherit'] });
    const exited = once(child, 'exit');
    const quit = async (): Promise<void> => {
      child.kill();
      await exited;
    };
    try {
      const address = await new Promise<string>((resolve, reject) => {
        let output = '';
        child.stdout.on('data', (chunk) => {
          output += chunk;
          const found = /^(?:open|ready) (\S+)\s/m.exec(output)?.[1];
          if (found !== undefined) resolve(found);
        });
        exited.then(() => reject(new Error(`fencepost ${command} did not start:\n${output}`)), reject);
      });
      return await action({ address, data, quit });
    } finally {
      await quit();
    }
  }

  /** Prints the waits since the last call. */
  printResults(): void {
    for (const [name, result] of this.#results) {
      const figure = Array.isArray(result) ? `${Math.round(quantile(result, 0.5))} ms` : '–';
      print(`${figure.padStart(9)}  ${name}${Array.isArray(result) ? '' : ` (not available: ${result})`}`);
    }
    this.#results.clear();
  }
}
