import { execFile } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { sleep } from '#core/base/clock.ts';
import type { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import { CompatHarness } from '../own-client/compat-harness.ts';
import type { FaultProxy } from './fault-proxy.ts';
import { Program } from './program.ts';

const POLL_INTERVAL_MS = 250;
const OUTPUT_TAIL_LINES = 15;
/** The programs are short-lived, and many run at once. */
const JVM_OPTIONS = '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC';

type Settings = { readonly [key: string]: string };

const classPaths = new Map<string, Promise<string>>();
let trialCount = 0;

/** One run of a check on Apache Kafka. It owns the programs and topics that it creates. */
export class Trial {
  /** True if the program follows the advice. */
  readonly isAdvised: boolean;
  /** Unique among the trials, for the names of topics, groups and transactional IDs. */
  readonly id = `trial-${process.pid}-${++trialCount}`;
  /** The working directory of the programs. It is kept until all checks have ended. */
  readonly directory: string;
  /** The programs reach Kafka through this proxy. */
  readonly proxy: FaultProxy;
  /** Creates clients that bypass the proxy. */
  readonly harness: CompatHarness;
  readonly admin: KafkaAdmin;
  readonly #programs: Program[] = [];
  readonly #topics: string[] = [];
  readonly #cleanups: (() => unknown)[] = [];
  #isClosed = false;

  constructor(isAdvised: boolean, bootstrap: string, proxy: FaultProxy, parentDirectory: string) {
    this.isAdvised = isAdvised;
    this.proxy = proxy;
    this.directory = mkdtempSync(join(parentDirectory, 'trial-'));
    this.harness = new CompatHarness(bootstrap);
    this.admin = this.harness.admin();
  }

  /** The last lines of each program, for the report of a failure. */
  get outputTail(): string {
    return this.#programs.map(({ lines }) => lines.slice(-OUTPUT_TAIL_LINES).join('\n')).join('\n--\n');
  }

  /** Creates a topic and returns its name. */
  async createTopic(name: string, partitions = 1, configs: Settings = {}): Promise<string> {
    await this.admin.createTopics([{ name, partitions, replicationFactor: 1, configs }]);
    this.#topics.push(name);
    return name;
  }

  /** Appends records whose keys equal their values. */
  async write(topic: string, values: readonly string[], partition = 0): Promise<void> {
    const producer = this.harness.producer();
    await Promise.all(values.map((value) => producer.send({ topic, partition, key: value, value })));
    await producer.close();
  }

  /** Returns the values that a `read_committed` consumer receives now. */
  async read(topic: string, partition = 0): Promise<string[]> {
    return (await this.harness.readValues(topic, 'read_committed', partition)).map(String);
  }

  /** Compiles Java sources against a directory of jars, once for all trials, and returns the class path. */
  compile(jars: string, sources: readonly string[]): Promise<string> {
    const key = [jars, ...sources].join();
    let classPath = classPaths.get(key);
    if (classPath === undefined) {
      const classes = mkdtempSync(join(this.directory, 'classes-'));
      const args = [
        '-cp',
        `${jars}/*`,
        '-encoding',
        'UTF-8',
        '-proc:none',
        '-parameters',
        '-d',
        classes,
        ...sources,
      ];
      classPath = promisify(execFile)('javac', args, {
        env: { ...process.env, JAVA_TOOL_OPTIONS: JVM_OPTIONS },
      }).then(() => `${classes}${delimiter}${jars}/*`);
      classPaths.set(key, classPath);
    }
    return classPath;
  }

  /** Starts a program, with the proxy's address in the variables that `fencepost verify` also sets. */
  start(command: readonly string[], variables: Settings = {}): Program {
    this.#requireOpen();
    const env = {
      ...process.env,
      JAVA_TOOL_OPTIONS: JVM_OPTIONS,
      KAFKA_BOOTSTRAP_SERVERS: this.proxy.bootstrap,
      SPRING_KAFKA_BOOTSTRAP_SERVERS: this.proxy.bootstrap,
      ...variables,
    };
    const program = new Program(command, env, this.directory);
    this.#programs.push(program);
    return program;
  }

  /** Polls a condition until it holds or the trial times out. */
  async waitUntil(condition: () => boolean | Promise<boolean>): Promise<void> {
    while (!(await condition())) {
      this.#requireOpen();
      await sleep(this.harness.clock, POLL_INTERVAL_MS);
    }
  }

  /** Registers a function that runs when the trial ends, after its programs have been killed. */
  onClose(cleanup: () => unknown): void {
    this.#cleanups.push(cleanup);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all(this.#programs.map((program) => program.kill()));
    this.proxy.close();
    await Promise.all(this.#cleanups.map((cleanup) => cleanup()));
    if (this.#topics.length > 0) await this.admin.deleteTopics(this.#topics);
    await this.harness.closeAll();
  }

  #requireOpen(): void {
    if (this.#isClosed) throw new Error('The trial has ended.');
  }
}
