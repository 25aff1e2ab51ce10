/**
 * `fencepost broker --port P --data DIR [--transaction-version 0|1|2] [--set key=value]…`: runs a headless broker.
 *
 * The only stdout output is `ready 127.0.0.1:P`, printed when it accepts connections. SIGTERM, SIGINT and SIGHUP
 * trigger a clean shutdown. Log truncations and load failures go to stderr, one line per partition.
 */
import path from 'node:path';
import { describeDiskError, findDiskError } from '#core/base/disk-error.ts';
import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { Broker } from '#core/broker/broker.ts';
import type { BrokerOptions } from '#core/broker/broker-options.ts';
import type { TransactionVersion } from '#core/broker/settings/finalized-features.ts';
import type { ProfileName } from '#core/broker/version-profile.ts';
import { isProfileName, VERSION_PROFILES } from '#core/broker/version-profile.ts';
import { BROKER_CONFIG } from '#core/config/broker/broker-config.ts';
import { ConfigException } from '#core/config/definition/config-exception.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { formatStartFailure } from '#core/host/start-failure.ts';
import { LogDirectoryError } from '#core/log/directory/log-directory-error.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { CONSUMER_OFFSETS, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { ProgressLine } from './progress-line.ts';
import { StartupReporter } from './startup-reporter.ts';

/** Unparsed options of `fencepost broker`. */
export interface BrokerArguments {
  readonly port: string;
  readonly data: string;
  readonly transactionVersion?: string | undefined;
  /** Kafka release to emulate: 2.x, 3.x or 4.x. */
  readonly profile?: string | undefined;
  /** Broker configs as `key=value` pairs. */
  readonly set: readonly string[];
}

/** Overrides of Kafka's defaults for the headless broker. `--set` takes precedence. */
const HEADLESS_DEFAULTS: { readonly [key: string]: string } = { 'num.partitions': '3' };

/** Topics that the coordinators must load before they serve requests. */
const COORDINATOR_TOPICS = [TRANSACTION_STATE, CONSUMER_OFFSETS];

const EXIT_OK = 0;
const EXIT_FAILED = 1;
const EXIT_USAGE = 2;

class UsageError extends Error {
  override readonly name = 'UsageError';
}

/** Runs a broker until a termination signal arrives. Returns the exit status. */
export async function runBroker(args: BrokerArguments): Promise<number> {
  // Install the handlers first: a script may signal as soon as it reads `ready`. An earlier signal is handled after
  // startup.
  const signal = waitForSignal();
  let broker: Broker;
  try {
    const options = toBrokerOptions(args);
    const progress = new ProgressLine(process.stderr);
    const report = new StartupReporter(options.bus, options.directory, {
      print: (line) => {
        progress.clear();
        printError(line);
      },
      show: (line) => progress.show(line),
    });
    broker = await Broker.start(options).finally(() => progress.clear());
    report.awaitLoads(listCoordinatorPartitions(broker));
  } catch (error) {
    return reportStartupError(error, args);
  }
  for (const warning of broker.warnings) printError(`warning: ${escapeUnprintable(warning)}`);
  process.stdout.write(`ready 127.0.0.1:${broker.port}\n`);
  await signal;
  // A second signal exits immediately.
  void waitForSignal().then(() => process.exit(EXIT_FAILED));
  try {
    await broker.stop();
  } catch (error) {
    const cause = findDiskError(error);
    if (cause === undefined) throw error;
    const failure = escapeUnprintable(`${args.data}: ${describeDiskError(cause).text}`);
    printError(`clean shutdown failed: ${failure}. The logs will be recovered at the next start`);
    return EXIT_FAILED;
  }
  return EXIT_OK;
}

function* listCoordinatorPartitions(broker: Broker): Generator<TopicPartition, void> {
  for (const { topicPartition } of broker.logs.partitions()) {
    if (COORDINATOR_TOPICS.includes(topicPartition.topic)) yield topicPartition;
  }
}

function toBrokerOptions(args: BrokerArguments): BrokerOptions {
  const platform = createNodePlatform();
  const version = parseTransactionVersion(args.transactionVersion);
  const profile = parseProfile(args.profile);
  const { transactionVersionMax } = VERSION_PROFILES[profile];
  if (version !== undefined && version > transactionVersionMax) {
    throw new UsageError(
      `--transaction-version ${version}: a broker of release ${profile} supports at most ${transactionVersionMax}`,
    );
  }
  return {
    platform,
    bus: new EventBus(platform.clock),
    config: { ...HEADLESS_DEFAULTS, ...parseSettings(args.set) },
    directory: path.resolve(args.data),
    port: parsePort(args.port),
    profile,
    ...(version === undefined ? {} : { transactionVersion: version }),
  };
}

function parsePort(text: string): number {
  const port = Number(text);
  if (!/^[0-9]+$/.test(text) || port > 65535) {
    throw new UsageError(`--port ${text}: a port is a number from 0 (any free one) to 65535`);
  }
  return port;
}

function parseProfile(text: string | undefined): ProfileName {
  if (text === undefined) return '4.x';
  if (isProfileName(text)) return text;
  throw new UsageError(`--profile ${text}: expected 2.x, 3.x or 4.x`);
}

function parseTransactionVersion(text: string | undefined): TransactionVersion | undefined {
  switch (text) {
    case undefined:
      return undefined;
    case '0':
      return 0;
    case '1':
      return 1;
    case '2':
      return 2;
    default:
      throw new UsageError(`--transaction-version ${text}: expected 0, 1 or 2`);
  }
}

function parseSettings(pairs: readonly string[]): { [key: string]: string } {
  const settings = new Map<string, string>();
  for (const pair of pairs) {
    const equals = pair.indexOf('=');
    if (equals <= 0) throw new UsageError(`--set ${pair}: expected key=value`);
    const key = pair.slice(0, equals);
    settings.set(key, pair.slice(equals + 1));
    // Kafka ignores unknown keys. Ignore them too, but warn the user.
    if (!Object.hasOwn(BROKER_CONFIG, key)) {
      process.stderr.write(`broker: --set ${key} has no effect: this broker has no such setting\n`);
    }
  }
  return Object.fromEntries(settings);
}

function printError(line: string): void {
  process.stderr.write(`broker: ${line.replaceAll('\n', ' ')}\n`);
}

/** Prints a one-line startup error and returns the exit status. */
function reportStartupError(error: unknown, { port, data }: BrokerArguments): number {
  if (error instanceof UsageError || error instanceof ConfigException) {
    printError(error.message);
    return EXIT_USAGE;
  }
  const isExpected = error instanceof LogDirectoryError || (error instanceof Error && 'code' in error);
  if (!isExpected && findDiskError(error) === undefined) throw error;
  printError(formatStartFailure(error, { port, data }));
  return EXIT_FAILED;
}

function waitForSignal(): Promise<void> {
  return new Promise((resolve) => {
    for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const) process.once(signal, () => resolve());
  });
}
