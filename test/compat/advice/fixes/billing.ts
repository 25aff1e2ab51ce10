/**
 * Drives the billing programs in this folder. Each takes a name and flags, and copies the topic NAME-orders to NAME-invoices or, with the
 * flag `sink`, to a table. The Java programs print each point that they reach, and wait for a line at the one in BREAKPOINT.
 */
import { execFile } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { findConfluentKafka, PYTHON } from '../../../support/verify/applications.ts';
import { fetchJars, KAFKA_RELEASE, SPRING_BOOT } from '../../support/java.ts';
import type { Program } from '../program.ts';
import type { Trial } from '../trial.ts';

/** The order that meets the fault. */
export const TARGET = 'order-2';
/** The orders that exist before the program starts. */
export const ORDERS = ['order-1', TARGET, 'order-3'];

const SQLITE = 'org.xerial:sqlite-jdbc:3.55.0.0';
const EXAMPLE = resolve('docs/examples/spring-processor/src/main/java/example');
/** For Python, because node:sqlite would block the fault proxy while it waits for a lock. */
const CONNECT = 'import sqlite3; db = sqlite3.connect("shop.db", timeout=60)';
const SCHEMA = 'CREATE TABLE invoices (key UNIQUE, id); CREATE TABLE seen (id); CREATE TABLE outbox (id)';

const locate = (name: string) => join(import.meta.dirname, name);

const COMMANDS = {
  async Java(trial: Trial) {
    const jars = fetchJars(`kafka-clients-${KAFKA_RELEASE}-sqlite`, [
      `org.apache.kafka:kafka-clients:${KAFKA_RELEASE}`,
      SQLITE,
    ]);
    return toJavaCommand(await trial.compile(jars, [locate('PlainBilling.java')]), 'PlainBilling');
  },
  async Spring(trial: Trial) {
    const jars = fetchJars(`spring-boot-${SPRING_BOOT}-kafka-sqlite`, [
      `org.springframework.boot:spring-boot-starter-kafka:${SPRING_BOOT}`,
      SQLITE,
    ]);
    const sources = [
      locate('SpringBilling.java'),
      ...readdirSync(EXAMPLE).map((name) => join(EXAMPLE, name)),
    ];
    return toJavaCommand(await trial.compile(jars, sources), 'example.SpringBilling');
  },
  librdkafka: async () => [PYTHON, locate('billing.py'), await findConfluentKafka()],
  KafkaJS: () => [process.execPath, locate('billing.cjs')],
};

/** The client library of a billing program. */
export type Library = keyof typeof COMMANDS;

/** A killed program leaves SQLite's native library in its temporary directory. */
function toJavaCommand(classPath: string, mainClass: string): string[] {
  return ['java', '-Djava.io.tmpdir=.', '-cp', classPath, mainClass];
}

/** The instances of one billing program, with their topics and database. */
export class Billing {
  readonly trial: Trial;
  readonly orders: string;
  readonly #invoices: string;
  readonly #command: readonly string[];
  readonly #instances: Program[] = [];

  private constructor(trial: Trial, command: readonly string[]) {
    this.trial = trial;
    this.orders = `${trial.id}-orders`;
    this.#invoices = `${trial.id}-invoices`;
    this.#command = command;
  }

  /** Creates the topics and tables, and writes `ORDERS`. */
  static async prepare(trial: Trial, library: Library, flags: readonly string[]): Promise<Billing> {
    const billing = new Billing(trial, [...(await COMMANDS[library](trial)), trial.id, ...flags]);
    await billing.#runPython(`db.executescript("${SCHEMA}")`);
    await trial.createTopic(billing.#invoices);
    await trial.write(await trial.createTopic(billing.orders), ORDERS);
    return billing;
  }

  get isRunning(): boolean {
    return this.#instances.some(({ hasExited }) => !hasExited);
  }

  /** The number of failed attempts to bill `TARGET`. */
  get failureCount(): number {
    return this.#instances.flatMap(({ lines }) => lines).filter((line) => line.startsWith(`failed ${TARGET}`))
      .length;
  }

  start(breakpoint = ''): Program {
    const instance = this.trial.start(this.#command, { BREAKPOINT: breakpoint, TRIAL: this.trial.id });
    this.#instances.push(instance);
    return instance;
  }

  /** Starts an instance, and returns it when it waits at a breakpoint. */
  async runTo(breakpoint: string): Promise<Program> {
    const instance = this.start(breakpoint);
    await instance.waitForLine(new RegExp(`^${breakpoint}$`));
    return instance;
  }

  /** Waits until the group has committed an offset past `TARGET`, or `isOver` returns true. */
  waitForCommit(isOver = () => false): Promise<void> {
    const consumer = this.trial.harness.consumer({ 'group.id': this.trial.id });
    return this.trial.waitUntil(async () => {
      if (isOver()) return true;
      const [committed] = await consumer.committed([{ topic: this.orders, partition: 0 }]);
      return (committed?.offset ?? 0) > ORDERS.indexOf(TARGET);
    });
  }

  /** Makes every write to the database fail until the returned program is killed. */
  async lockDatabase(): Promise<Program> {
    const lock = this.trial.start([
      PYTHON,
      '-uc',
      `${CONNECT}; db.execute("BEGIN IMMEDIATE"); print("locked"); input()`,
    ]);
    await lock.waitForLine(/^locked$/);
    return lock;
  }

  async readInvoices(): Promise<string[]> {
    if (!this.#command.includes('sink')) return this.trial.read(this.#invoices);
    const ids = await this.#runPython('print(*(id for id, in db.execute("SELECT id FROM invoices")))');
    return ids.match(/\S+/g) ?? [];
  }

  async #runPython(code: string): Promise<string> {
    return (await promisify(execFile)(PYTHON, ['-c', `${CONNECT}; ${code}`], { cwd: this.trial.directory }))
      .stdout;
  }
}
