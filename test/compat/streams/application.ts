import type { ChildProcess } from 'node:child_process';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const SOURCE = fileURLToPath(new URL('../java/StreamsApp.java', import.meta.url));
const POM = fileURLToPath(new URL('../java/pom.xml', import.meta.url));
const CACHE = process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache');

/** Returns a description of the missing prerequisite, or undefined if Java and Maven are installed. */
export function findMissingPrerequisite(): string | undefined {
  const isInstalled = (program: string, option: string): boolean =>
    spawnSync(program, [option], { stdio: 'ignore' }).status === 0;
  if (!isInstalled('javac', '-version')) return 'no Java compiler';
  if (!isInstalled('mvn', '-version')) return 'no Maven';
  return undefined;
}

/** Downloads Kafka Streams and compiles the application in the user's cache. Returns the class path. */
export function buildApplication(): string {
  const directory = join(CACHE, 'fencepost-compat', 'kafka-streams-4.3.1');
  const jars = join(directory, 'jars');
  const stampFile = join(directory, 'fetched');
  mkdirSync(directory, { recursive: true });
  if (!existsSync(stampFile)) {
    cpSync(POM, join(directory, 'pom.xml'));
    const goal = ['dependency:copy-dependencies', `-DoutputDirectory=${jars}`];
    execFileSync('mvn', ['-q', '-B', '-f', join(directory, 'pom.xml'), ...goal], {
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    writeFileSync(stampFile, '');
  }
  const classes = join(directory, 'classes');
  execFileSync('javac', ['-cp', `${jars}/*`, '-d', classes, SOURCE], {
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  return `${classes}:${jars}/*`;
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
      throw new Error(`the application ended by itself: ${this.outputLines.join('; ')}`);
    const ended = new Promise((resolve) => process.once('exit', resolve));
    process.kill('SIGKILL');
    await ended;
    this.#process = undefined;
  }
}
