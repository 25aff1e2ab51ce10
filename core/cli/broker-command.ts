/**
 * `fencepost broker --port P --data DIR [--brokers 1|3] [--control-stdin] [--adopt] [--set key=value]…`: runs headless brokers.
 *
 * Without `--events` or `--control-stdin`, the only stdout output is `ready` and the brokers' addresses, such as
 * `ready 127.0.0.1:P`, printed when they accept connections. SIGTERM, SIGINT and SIGHUP trigger a clean shutdown. Log truncations, load failures and disk failures go to stderr.
 */

import path from 'node:path';
import type { Disk } from '#core/base/disk.ts';
import { findDiskError } from '#core/base/disk-error.ts';
import type { Platform } from '#core/base/platform.ts';
import { BrokerCluster, type BrokerClusterOptions } from '#core/broker/broker-cluster.ts';
import { requireOwnDirectory } from '#core/broker/directory-ownership.ts';
import { resolveProfile } from '#core/broker/directory-profile.ts';
import type { TransactionVersion } from '#core/broker/settings/finalized-features.ts';
import type { ProfileName } from '#core/broker/version-profile.ts';
import { VERSION_PROFILES } from '#core/broker/version-profile.ts';
import { BROKER_CONFIG } from '#core/config/broker/broker-config.ts';
import { DEFAULT_PORT, findListenerPort, LISTENER_KEYS, PORT_MAX } from '#core/config/broker/listeners.ts';
import { ConfigException } from '#core/config/definition/config-exception.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { FaultInjector } from '#core/faults/fault-injector.ts';
import { formatCommandLine } from '#core/host/command-line.ts';
import { formatStartFailure } from '#core/host/start-failure.ts';
import { ForeignDirectoryError, LogDirectoryError } from '#core/log/directory/log-directory-error.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import {
  CommandError,
  EXIT_FAILED,
  EXIT_OK,
  parsePair,
  parsePortOption,
  printError,
  printLine,
  UsageError,
  warnIfExposed,
} from './command.ts';
import { ProgressLine } from './progress-line.ts';
import { StartupReporter } from './startup-reporter.ts';
import { awaitShutdown, printStorageChange } from './storage-failures.ts';

/** Options of `fencepost broker`. */
export interface BrokerArguments {
  readonly port?: string | undefined;
  readonly data: string;
  /** Whether a single broker may write to logs that Fencepost did not create in the directory. */
  readonly adopt?: boolean | undefined;
  readonly brokers?: '1' | '3' | undefined;
  /** Whether to read commands that kill, stop, start, pause and resume brokers from stdin. */
  readonly controlStdin?: boolean | undefined;
  readonly transactionVersion?: `${TransactionVersion}` | undefined;
  /** Kafka release to emulate: 2.x, 3.x or 4.x. */
  readonly profile?: ProfileName | undefined;
  /** Path of a JSON file with fault rules. */
  readonly faults?: string | undefined;
  /** Whether to print the broker's events to stdout. */
  readonly events?: boolean | undefined;
  /** Broker configs as `key=value` pairs. */
  readonly set: readonly string[];
}

/** Overrides of Kafka's defaults for the headless broker. `--set` takes precedence. */
const HEADLESS_DEFAULTS: { readonly [key: string]: string } = { 'num.partitions': '3' };

/** Runs a broker until a termination signal arrives. Returns the exit status. */
export async function runBroker(args: BrokerArguments): Promise<number> {
  // Install the signal handlers first, because a script may send a signal as soon as it reads `ready`. A signal that
  // arrives during startup is handled once the broker has started.
  const terminationSignal = waitForSignal();
  const platform = createNodePlatform();
  let cluster: BrokerCluster;
  try {
    checkDirectory(platform.disk, args);
    const options = toBrokerOptions(platform, args);
    if (args.events) options.bus.subscribe((event) => printLine(JSON.stringify(event)));
    const rules =
      args.faults === undefined
        ? []
        : await (await import('./read-fault-rules.ts')).readFaultRules(args.faults);
    const progress = new ProgressLine(process.stderr);
    const reporter = new StartupReporter(options.bus, options.directory, {
      print: (line) => {
        progress.clear();
        printError('broker', line);
      },
      show: (line) => progress.show(line),
    });
    cluster = await BrokerCluster.start(options).finally(() => progress.clear());
    const faults = new FaultInjector({
      interceptor: cluster.interceptor,
      bus: options.bus,
      topics: {
        findName: (id) => cluster.nodes.map(({ broker }) => broker.metadata.findName(id)).find(Boolean),
      },
    });
    for (const rule of rules) faults.add(rule);
    reporter.awaitLoads(
      cluster.nodes
        .flatMap(({ broker }) => [...broker.logs.partitions()])
        .map((log) => log.topicPartition)
        .filter(({ topic }) => isInternalTopic(topic)),
    );
  } catch (error) {
    throw toStartupError(error, args);
  }
  for (const { broker } of cluster.nodes) {
    for (const warning of broker.warnings) printError('broker', `warning: ${warning}`);
    warnIfExposed('broker', broker.exposedAddresses);
  }
  printLine(`ready ${cluster.nodes.map(({ port }) => `127.0.0.1:${port}`).join(',')}`);
  if (args.controlStdin)
    void (await import('./broker-control.ts')).serveControlCommands(cluster, () =>
      checkDirectory(platform.disk, args),
    );
  await terminationSignal;
  // A second signal exits immediately.
  void waitForSignal().then(() => process.exit(EXIT_FAILED));
  await awaitShutdown(cluster.close(), args.data);
  return EXIT_OK;
}

/**
 * Checks the directory as the lab does. `--adopt` is not remembered, because the lab deletes the logs in a directory that counts as
 * Fencepost's. Several brokers never adopt logs: they would delete them as strays.
 */
function checkDirectory(disk: Disk, args: BrokerArguments): void {
  try {
    requireOwnDirectory(disk, path.resolve(args.data));
  } catch (error) {
    if (!(error instanceof ForeignDirectoryError)) throw error;
    const isSingle = args.brokers !== '3';
    if (isSingle && args.adopt) return;
    const command = formatCommandLine(['fencepost', ...process.argv.slice(2), '--adopt']);
    const remedy = isSingle
      ? `To only read the logs, use fencepost inspect. If they are a copy that may change, run: ${command}`
      : 'Use a directory without these logs, because --adopt works with only one broker.';
    throw new CommandError(`${error.message}. Nothing was changed. ${remedy}`);
  }
}

function toBrokerOptions(platform: Platform, args: BrokerArguments): BrokerClusterOptions {
  const directory = path.resolve(args.data);
  const version =
    args.transactionVersion === undefined
      ? undefined
      : (Number(args.transactionVersion) as TransactionVersion);
  const profile = resolveProfile(platform.disk, directory, args.profile) ?? '4.x';
  const { transactionVersionMax } = VERSION_PROFILES[profile];
  if (version !== undefined && version > transactionVersionMax) {
    throw new UsageError(
      `--transaction-version ${version}: a broker of release ${profile} supports at most ${transactionVersionMax}`,
    );
  }
  const config = { ...HEADLESS_DEFAULTS, ...parseSettings(args.set) };
  const port = parsePortOption('--port', args.port ?? String(findListenerPort(config) ?? DEFAULT_PORT));
  const brokerCount = Number(args.brokers ?? 1);
  if (port + brokerCount - 1 > PORT_MAX)
    throw new UsageError(`--port ${port}: ${brokerCount} brokers need consecutive ports up to ${PORT_MAX}`);
  return {
    brokerCount,
    platform,
    bus: new EventBus(platform.clock),
    config,
    directory,
    port,
    profile,
    onStorageChanged: (failure) => printStorageChange('broker', failure),
    ...(version === undefined ? {} : { transactionVersion: version }),
  };
}

function parseSettings(pairs: readonly string[]): { [key: string]: string } {
  const settings = new Map<string, string>();
  for (const pair of pairs) {
    const [key, value] = parsePair('--set', pair);
    settings.set(key, value);
    // Kafka ignores unknown keys. Ignore them too, but warn the user.
    if (!Object.hasOwn(BROKER_CONFIG, key) && !LISTENER_KEYS.some((known) => known === key)) {
      printError('broker', `--set ${key} has no effect: this broker has no such setting`);
    }
  }
  return Object.fromEntries(settings);
}

/** Converts an expected startup failure to a `CommandError`, and returns any other error unchanged. */
function toStartupError(error: unknown, args: BrokerArguments): unknown {
  if (error instanceof ConfigException) return new UsageError(error.message);
  const isExpected =
    error instanceof LogDirectoryError ||
    (error instanceof Error && 'code' in error) ||
    findDiskError(error) !== undefined;
  return isExpected ? new CommandError(formatStartFailure(error, args)) : error;
}

function waitForSignal(): Promise<void> {
  return new Promise((resolve) => {
    for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const) process.once(signal, () => resolve());
  });
}
