/** Starts single-node Apache Kafka and Fencepost brokers on loopback, each in a temporary directory. */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { fetchKafka } from './java.ts';

const SHARED_SETTINGS = [
  'node.id=0',
  'num.partitions=3',
  'auto.create.topics.enable=true',
  'offsets.topic.num.partitions=50',
  'offsets.topic.replication.factor=1',
  'transaction.state.log.replication.factor=1',
  'transaction.state.log.min.isr=1',
  'group.initial.rebalance.delay.ms=0',
];
const CLUSTER_ID = 'AAAAAAAAAAAAAAAAAAAAAQ';
const START_TIMEOUT_MS = 180_000;
const OUTPUT_TAIL_LENGTH = 4000;

/** A running broker. */
export interface Cluster {
  readonly name: 'kafka' | 'fencepost';
  readonly bootstrap: string;
  readonly logDirectory: string;
  /** Ends the broker, cleanly by default, and keeps its files. */
  shutDown(signal?: 'SIGTERM' | 'SIGKILL'): Promise<void>;
  /** Starts the broker again after `shutDown`. */
  restart(): Promise<void>;
  signal(name: 'SIGSTOP' | 'SIGCONT'): void;
  /** Kills the broker and deletes its files. */
  stop(): Promise<void>;
}

interface KafkaOptions {
  /** Additional arguments of `kafka-storage format`. */
  readonly formatArguments?: readonly string[];
  /** Called after the log directory is formatted and before Kafka starts. */
  readonly prepare?: (logDirectory: string) => Promise<void>;
  readonly onOutput?: (text: string) => void;
}

/** Starts Apache Kafka in KRaft mode, with its controller on `port + 1`. `settings` are `key=value` pairs. */
export async function startKafka(
  port: number,
  settings: readonly string[] = [],
  { formatArguments = [], prepare, onOutput }: KafkaOptions = {},
): Promise<Cluster> {
  const javaOptions = ['-Xmx512m', '-Dlog4j2.level=INFO', '-cp', `${fetchKafka()}/*`];
  const directory = mkdtempSync(join(tmpdir(), 'compat-kafka-'));
  const logDirectory = join(directory, 'data');
  const bootstrap = `127.0.0.1:${port}`;
  const controller = `127.0.0.1:${port + 1}`;
  const configFile = join(directory, 'server.properties');
  const properties = [
    'process.roles=broker,controller',
    `controller.quorum.voters=0@${controller}`,
    'controller.listener.names=CONTROLLER',
    `listeners=PLAINTEXT://${bootstrap},CONTROLLER://${controller}`,
    `log.dirs=${logDirectory.replaceAll('\\', '/')}`,
    ...SHARED_SETTINGS,
    ...settings,
  ];
  writeFileSync(configFile, properties.join('\n'));
  await promisify(execFile)('java', [
    ...javaOptions,
    'kafka.tools.StorageTool',
    'format',
    '-t',
    CLUSTER_ID,
    '-c',
    configFile,
    ...formatArguments,
  ]);
  await prepare?.(logDirectory);
  const control = await launch(
    ['java', ...javaOptions, 'kafka.Kafka', configFile],
    'Kafka Server started',
    directory,
    onOutput,
  );
  return { name: 'kafka', bootstrap, logDirectory, ...control };
}

/** Starts the Fencepost broker. `cli` is the command line of `fencepost`, and `settings` are `key=value` pairs. */
export async function startBroker(
  cli: readonly string[],
  port: number,
  settings: readonly string[],
): Promise<Cluster> {
  const logDirectory = mkdtempSync(join(tmpdir(), 'compat-fencepost-'));
  const bootstrap = `127.0.0.1:${port}`;
  const overrides = [...SHARED_SETTINGS, ...settings].flatMap((pair) => ['--set', pair]);
  const command = [...cli, 'broker', '--port', `${port}`, '--data', logDirectory, ...overrides];
  const control = await launch(command, `ready ${bootstrap}`, logDirectory);
  return { name: 'fencepost', bootstrap, logDirectory, ...control };
}

/** Starts the built lab with its default settings, in browser mode. */
export async function startLab(port: number): Promise<Cluster> {
  const logDirectory = mkdtempSync(join(tmpdir(), 'compat-lab-'));
  const options = ['--no-open', '--port', `${port}`, '--ui-port', '0', '--data', logDirectory];
  const control = await launch(
    [process.execPath, 'dist/cli.cjs', 'lab', ...options],
    'open http',
    logDirectory,
  );
  return { name: 'fencepost', bootstrap: `127.0.0.1:${port}`, logDirectory, ...control };
}

/** Runs a server until it prints `readyText`. Stopping it deletes `directory`. */
async function launch(
  [program = '', ...args]: readonly string[],
  readyText: string,
  directory: string,
  onOutput?: KafkaOptions['onOutput'],
): Promise<Pick<Cluster, 'shutDown' | 'restart' | 'signal' | 'stop'>> {
  let server: ChildProcess;
  let closed: Promise<false>;
  const shutDown: Cluster['shutDown'] = async (signal = 'SIGTERM') => {
    server.kill(signal);
    await closed;
  };
  const stop = async (): Promise<void> => {
    await shutDown('SIGKILL');
    rmSync(directory, { recursive: true, force: true });
  };
  const start = async (): Promise<void> => {
    server = spawn(program, args, { stdio: ['ignore', 'pipe', 'inherit'] });
    closed = new Promise((resolve) => server.once('close', () => resolve(false)));
    let output = '';
    const ready = new Promise<true>((resolve) => {
      server.stdout?.on('data', (chunk: Buffer) => {
        onOutput?.(chunk.toString());
        output = output.slice(-OUTPUT_TAIL_LENGTH) + chunk.toString();
        if (output.includes(readyText)) resolve(true);
      });
    });
    const timer = setTimeout(() => server.kill('SIGKILL'), START_TIMEOUT_MS);
    const isReady = await Promise.race([ready, closed]);
    clearTimeout(timer);
    if (isReady) return;
    await stop();
    throw new Error(`The broker exited or timed out during startup. Its last output was:\n${output}`);
  };
  await start();
  return { shutDown, restart: start, signal: (name) => server.kill(name), stop };
}
