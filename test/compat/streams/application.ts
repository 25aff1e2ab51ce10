import type { ChildProcess } from 'node:child_process';
import { execFileSync, spawn } from 'node:child_process';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { fetchJars, KAFKA_RELEASE } from '../support/java.ts';

const SOURCE = fileURLToPath(new URL('../java/StreamsApp.java', import.meta.url));

/** Downloads Kafka Streams and compiles the application in the user's cache. Returns the class path. */
export function buildApplication(): string {
  const jars = fetchJars(`kafka-streams-${KAFKA_RELEASE}`, [
    `org.apache.kafka:kafka-streams:${KAFKA_RELEASE}`,
  ]);
  const classes = join(jars, '../classes');
  execFileSync('javac', ['-cp', `${jars}/*`, '-d', classes, SOURCE], {
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  return `${classes}${delimiter}${jars}/*`;
}

export interface StreamsOptions {
  readonly bootstrap: string;
  readonly input: string;
  readonly output: string;
  readonly stateDirectory: string;
}

/** Runs the Kafka Streams test application as a child process. */
export class StreamsApplication {
  readonly #classPath: string;
  readonly #args: readonly string[];
  #process: ChildProcess | undefined;
  readonly outputLines: string[] = [];

  constructor(classPath: string, { bootstrap, input, output, stateDirectory }: StreamsOptions) {
    this.#classPath = classPath;
    this.#args = [bootstrap, input, output, stateDirectory];
  }

  start(): void {
    const started = spawn('java', ['-Xmx256m', '-cp', this.#classPath, 'StreamsApp', ...this.#args], {
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    started.stdout.on('data', (text: Buffer) =>
      this.outputLines.push(...text.toString('utf8').trim().split('\n')),
    );
    this.#process = started;
  }

  async kill(): Promise<void> {
    const process = this.#process;
    if (process === undefined) return;
    if (process.exitCode !== null)
      throw new Error(`the application exited unexpectedly: ${this.outputLines.join('; ')}`);
    const ended = new Promise((resolve) => process.once('exit', resolve));
    process.kill('SIGKILL');
    await ended;
    this.#process = undefined;
  }
}
