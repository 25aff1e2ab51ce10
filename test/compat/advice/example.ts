/** Runs a project from docs/examples in a trial, optionally with changes to its source. */
import { execFile } from 'node:child_process';
import { cp, readdir, readFile, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import type { ExampleProject } from '#core/lab-api/course-outline.ts';
import type { ExampleFile } from '#core/lab-api/views/lesson-views.ts';
import { expect } from '../own-client/compat-harness.ts';
import { findHarm, type Harm } from './advice-check.ts';
import type { Program } from './program.ts';
import type { Trial } from './trial.ts';

/** A substitution that must match in at least one source file. */
export type Edit = readonly [from: string | RegExp, to: string];

const MAIN_CLASSES: Record<ExampleProject, string> = {
  'java-processor': 'example.Billing',
  'spring-processor': 'example.BillingApplication',
  'spring-outbox': 'example.ShopApplication',
};
/** Shortens the wait for a killed instance. */
const SESSION_TIMEOUT_MS = 10_000;
/** The number of failures without any progress that counts as a stall. */
const STALL_FAILURES = 5;
const LAST_ORDER = 'last-';

const run = promisify(execFile);
const dependencies = new Map<string, Promise<string>>();

/** Returns the directory with the jars that a project's pom.xml names, optionally with another version of Spring Boot or kafka-clients. */
export function fetchDependencies(
  project: ExampleFile['project'],
  parent: string,
  version?: string,
): Promise<string> {
  const cwd = join(parent, 'dependencies');
  const pom = join(cwd, 'pom.xml');
  const key = `${project} ${version}`;
  const jars =
    dependencies.get(key) ??
    cp(join('docs/examples', project, 'pom.xml'), pom)
      .then(() =>
        editFiles(
          [pom],
          version ? [[/(?<=(?:starter-parent|kafka-clients)<\/artifactId>\s*<version>)[^<]+/, version]] : [],
        ),
      )
      .then(() => run('mvn', ['-q', '-B', 'dependency:copy-dependencies', '-DoutputDirectory=jars'], { cwd }))
      .then(() => join(cwd, 'jars'));
  dependencies.set(key, jars);
  return jars;
}

/** Applies each edit to every file, in order. @throws {Error} If an edit changes none. */
export async function editFiles(paths: readonly string[], edits: readonly Edit[]): Promise<void> {
  let sources = await Promise.all(paths.map((path) => readFile(path, 'utf8')));
  for (const [from, to] of edits) {
    const edited = sources.map((source) => source.replace(from, to));
    expect(edited.join() !== sources.join(), `No source contains ${from}`);
    sources = edited;
  }
  await Promise.all(paths.map((path, index) => writeFile(path, sources[index] ?? '')));
}

/** Compiles a copy of a project whose topics, group and transactional IDs start with the trial's ID, and returns its command. */
export async function compileExample(
  trial: Trial,
  project: ExampleProject,
  edits: readonly Edit[],
  version?: string,
): Promise<string[]> {
  const root = join(trial.directory, 'main');
  await cp(join('docs/examples', project, 'src/main'), root, { recursive: true });
  const paths = (await readdir(root, { recursive: true }))
    .filter((name) => name.includes('.'))
    .map((name) => join(root, name));
  const session: Edit =
    project === 'java-processor'
      ? ['props.put("group.id"', `props.put("session.timeout.ms", ${SESSION_TIMEOUT_MS}); $&`]
      : ['spring.kafka.consumer.', `$&properties.session.timeout.ms=${SESSION_TIMEOUT_MS}\n$&`];
  const names: Edit = [/(?<=["=])(orders|invoices|billing)/g, `${trial.id}-$1`];
  await editFiles(paths, [...edits, session, names]);
  const jars = await fetchDependencies(project, trial.directory, version);
  const classPath = await trial.compile(
    jars,
    paths.filter((path) => path.endsWith('.java')),
  );
  return ['java', '-cp', `${join(root, 'resources')}${delimiter}${classPath}`, MAIN_CLASSES[project]];
}

/** A processor under a supervisor, with its orders and invoices. */
export class Example {
  readonly trial: Trial;
  /** The orders that must get exactly one invoice. */
  readonly expected: string[] = [];
  readonly #command: readonly string[];
  readonly #programs: Program[] = [];

  constructor(trial: Trial, command: readonly string[]) {
    this.trial = trial;
    this.#command = command;
  }

  /** The process that was started last. */
  get program(): Program {
    return this.#programs.at(-1) as Program;
  }

  /** Returns the trial's name for one of the project's topics, or for its group. */
  name(name: string): string {
    return `${this.trial.id}-${name}`;
  }

  /** Starts an instance, and starts it again whenever it exits until the trial ends. */
  start(instance = 'first'): void {
    void this.startOnce({ INSTANCE_NAME: instance })
      .exited.then(() => this.start(instance))
      .catch(() => undefined);
  }

  startOnce(variables: { readonly [name: string]: string } = {}): Program {
    this.#programs.push(this.trial.start(this.#command, { SERVER_PORT: '0', ...variables }));
    return this.program;
  }

  /** Starts an instance, and waits until it has billed an order. */
  async warmUp(): Promise<void> {
    this.start();
    await this.order('o-1');
    await this.waitForInvoice('o-1');
  }

  /** Places orders that must be billed. */
  order(...ids: readonly string[]): Promise<void> {
    this.expected.push(...ids);
    return this.place(ids);
  }

  place(ids: readonly string[]): Promise<void> {
    return this.trial.write(this.name('orders'), ids);
  }

  /** Returns the order ID of each invoice. */
  async readInvoices(): Promise<string[]> {
    return (await this.trial.read(this.name('invoices'))).map((value) => value.replace('invoice for ', ''));
  }

  waitForInvoice(id: string): Promise<void> {
    return this.trial.waitUntil(async () => (await this.readInvoices()).includes(id));
  }

  /** Counts the matching lines of all its processes. */
  countLines(pattern: RegExp): number {
    return this.#programs.flatMap(({ lines }) => lines).filter((line) => pattern.test(line)).length;
  }

  async hasOpenTransaction(): Promise<boolean> {
    return (await this.trial.admin.listTransactions()).some(
      ({ transactionalId, state }) => transactionalId.startsWith(this.name('billing')) && state === 'Ongoing',
    );
  }

  /**
   * Places further orders until one is billed. It follows all earlier orders in the one partition, so their result is then final.
   * @param failure Matches one line of each failed attempt, if the program can stall.
   */
  async judge(failure?: RegExp): Promise<Harm | 'none'> {
    const isLast = (id: string) => id.startsWith(LAST_ORDER);
    let invoices: string[] = [];
    let failuresAtProgress = 0;
    let count = 0;
    await this.trial.waitUntil(async () => {
      await this.place([`${LAST_ORDER}${count++}`]);
      const failures = failure === undefined ? 0 : this.countLines(failure);
      const previousLength = invoices.length;
      invoices = await this.readInvoices();
      if (invoices.length > previousLength) failuresAtProgress = failures;
      return invoices.some(isLast) || failures - failuresAtProgress >= STALL_FAILURES;
    });
    return invoices.some(isLast)
      ? findHarm(
          invoices.filter((id) => !isLast(id)),
          this.expected,
        )
      : 'stall';
  }
}

/** The project spring-outbox, which takes its orders over HTTP and stores its invoices in SQLite. */
export class Shop extends Example {
  /** Returns the HTTP status of an order, or undefined if the process has ended. */
  async put(id: string, program = this.program): Promise<number | undefined> {
    try {
      const port = /port (\d+)/.exec(await program.waitForLine(/Tomcat started on port/))?.[1];
      return (await fetch(`http://127.0.0.1:${port}/orders/${id}`, { method: 'PUT' })).status;
    } catch {
      return undefined;
    }
  }

  override async place(ids: readonly string[]): Promise<void> {
    for (const id of ids) await this.trial.waitUntil(async () => (await this.put(id)) === 200);
  }

  override readInvoices(): Promise<string[]> {
    return this.sql('SELECT order_id FROM invoices');
  }

  /** Runs statements, and returns their rows. */
  async sql(statements: string): Promise<string[]> {
    const args = ['-cmd', '.timeout 10000', join(this.trial.directory, 'shop.db'), statements];
    return (await run('sqlite3', args)).stdout.match(/.+/g) ?? [];
  }
}
