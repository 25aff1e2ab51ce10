import { chmodSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { LAB_SETTINGS } from '#core/base/broker-directory.ts';
import { describeDiskError, findStorageError, ignoreDiskError } from '#core/base/disk-error.ts';
import { describeError } from '#core/base/message.ts';
import type { Platform } from '#core/base/platform.ts';
import { withTimeoutSignal } from '#core/base/task.ts';
import { resolveProfile } from '#core/broker/directory-profile.ts';
import { DEFAULT_PORT } from '#core/config/broker/listeners.ts';
import { LESSONS } from '#core/course/lessons/all-lessons.ts';
import { CATALOGUE } from '#core/course/scenarios/catalogue.ts';
import type { EventPayload } from '#core/events/events.ts';
import { Lab, type LabOptions } from '#core/lab/lab.ts';
import { SearchService } from '#core/lab/runs/verify/search-service.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { BrokerCount, TransactionVersion } from '#core/lab-api/views/lab-views.ts';
import { NodeArchiveCodecs } from '#core/platform/node/node-archive-codecs.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { findSocketOwners } from '#core/platform/node/socket-owners.ts';
import {
  createTemporaryDirectory,
  removeStaleTemporaryDirectories,
  removeTemporaryDirectory,
} from '#core/platform/node/temporary-directory.ts';
import { limitHeapGrowth } from '#core/platform/node/v8-settings.ts';
import { describeInstallation } from './installation.ts';
import { ProcessHost } from './process-host.ts';
import { ProcessScanWorker } from './process-scan-worker.ts';
import { isListenError, RunningLab } from './running-lab.ts';
import { createSearchHost } from './search-process.ts';
import { simulateInChildProcess } from './simulate-in-child-process.ts';

const PROBE_TIMEOUT_MS = 250;

/** Progress of log recovery. */
export type LogRecoveryEvent = EventPayload<'log.recovering'>;

export interface StartLabOptions {
  /** Defaults to the Node.js platform. */
  readonly platform?: Platform;
  /** The data directory. Defaults to a temporary one that is removed when the lab stops. */
  readonly data?: string | undefined;
  /** Defaults to the user's last choice in the window, or else to the count that the data directory was created with. */
  readonly brokerCount?: BrokerCount | undefined;
  /** The first broker's port, or 0 for any. Defaults to 9092, or to any free port if 9092 is unavailable. */
  readonly port?: number | undefined;
  /** Additional listeners, in the syntax of Kafka's `listeners`. */
  readonly listeners?: string | undefined;
  /** The addresses to report on those listeners, in the syntax of `advertised.listeners`. */
  readonly advertisedListeners?: string | undefined;
  /** Defaults to the profile of the data directory. */
  readonly profile?: LabOptions['profile'];
  readonly transactionVersion?: TransactionVersion | undefined;
  /** Receives the progress of log recovery after an unclean shutdown. */
  readonly onRecovering?: (recovering: LogRecoveryEvent) => void;
}

/**
 * Starts a lab with real OS processes.
 *
 * @throws If the port or the data directory cannot be used.
 */
export async function startLab(options: StartLabOptions = {}): Promise<RunningLab> {
  const temporary = options.data === undefined ? createTemporaryDirectory('lab') : undefined;
  const host = options.platform ?? createNodePlatform();
  const searches = new SearchService(host.disk, createSearchHost());
  const onStopped = async (): Promise<void> => {
    await searches.close();
    if (temporary !== undefined) removeTemporaryDirectory(temporary);
  };
  // A subdirectory, so that the sibling for another broker count is removed with it.
  const directory = temporary === undefined ? resolve(options.data ?? '.') : join(temporary, 'data');
  try {
    const running = await RunningLab.start({
      disk: host.disk,
      directory,
      brokerCount: options.brokerCount,
      startLab: (launch) => startWithProcesses(options, { ...launch, platform: host, directory, searches }),
      async checkPorts(from, to) {
        // Without a fixed port, the brokers fall back to free ones.
        if (!options.port) return;
        for (let port = options.port + from; port < options.port + to; port++)
          await (await host.network.listen(port, (socket) => socket.destroy())).close();
      },
      onStopped,
    });
    // The settings hold Verify's commands, which can contain passwords. Releases up to 0.9.0 let everyone read the file.
    for (const { name } of ignoreDiskError(() => host.disk.list(directory)) ?? [])
      if (name.startsWith(LAB_SETTINGS)) restrictToOwner(join(directory, name));
    removeStaleTemporaryDirectories();
    return running;
  } catch (error) {
    await onStopped();
    throw error;
  }
}

/** Removes the permissions of other users, if the path exists and its file system allows it. Windows inherits permissions instead. */
function restrictToOwner(path: string): void {
  if (process.platform !== 'win32') ignoreDiskError(() => chmodSync(path, statSync(path).mode & 0o700));
}

async function startWithProcesses(
  options: StartLabOptions,
  launch: Pick<
    LabOptions,
    'platform' | 'directory' | 'brokerCount' | 'copy' | 'previous' | 'restart' | 'diskReserve' | 'searches'
  >,
): Promise<Lab> {
  const launcher = new ProcessHost();
  const scanWorker = new ProcessScanWorker();
  const installation = describeInstallation();
  try {
    const { listeners = '', advertisedListeners = '' } = options;
    const { disk } = launch.platform;
    const clusterDirectory = Lab.getClusterDirectory(disk, launch.directory, launch.brokerCount ?? 1);
    const profile = resolveProfile(
      disk,
      clusterDirectory,
      resolveProfile(disk, launch.directory, options.profile),
    );
    // Use any free port if one of the user's listeners has the default port. The lab's clients need their own listener,
    // which advertises a loopback address.
    const isDefaultTaken = listeners.includes(`:${DEFAULT_PORT}`);
    return await startOnPort(launch.platform, options.port ?? (isDefaultTaken ? 0 : undefined), (port) =>
      Lab.start({
        ...launch,
        launcher,
        scenarios: CATALOGUE,
        lessons: LESSONS,
        scanWorker,
        simulate: simulateInChildProcess,
        findSocketOwners,
        createClusterDirectory() {
          const path = createTemporaryDirectory('broker');
          return { path, remove: () => removeTemporaryDirectory(path) };
        },
        installation,
        port,
        brokerConfig: listeners === '' ? {} : { listeners, 'advertised.listeners': advertisedListeners },
        snapshotPlatform: {
          codecs: new NodeArchiveCodecs(),
          createTempDirectory: () => createTemporaryDirectory('pack').replaceAll('\\', '/'),
          writtenBy: `Fencepost ${installation.about.version}`,
        },
        keepsSandbox: options.data !== undefined,
        onRecovering: options.onRecovering,
        profile,
        transactionVersion: options.transactionVersion,
      }),
    );
  } catch (error) {
    await launcher.close();
    throw error;
  }
}

async function startOnPort(
  platform: Platform,
  port: number | undefined,
  start: (port: number) => Promise<Lab>,
): Promise<Lab> {
  if (port !== undefined) return start(port);
  let takenPort = DEFAULT_PORT;
  try {
    if (!(await isDefaultPortServed(platform))) return await start(DEFAULT_PORT);
  } catch (error) {
    // Fall back on any listen error, not only EADDRINUSE: ports reserved by Hyper-V, WSL 2 or Docker fail with EACCES.
    if (!isListenError(error)) throw error;
    takenPort = error.port ?? takenPort;
  }
  const lab = await start(0);
  lab.portFallback = labMessage('lab.portFallback', {
    port: String(takenPort),
    bootstrap: lab.cluster.bootstrap,
  });
  return lab;
}

/** Listening does not detect a server on ::1, to which `localhost` can resolve, or on a wildcard address on macOS and Windows. */
function isDefaultPortServed({ clock, network }: Platform): Promise<boolean> {
  const probe = async (host: string) => {
    const socket = await withTimeoutSignal(clock, PROBE_TIMEOUT_MS, (signal) =>
      network.connect(host, DEFAULT_PORT, { signal }),
    );
    socket.destroy();
    return true;
  };
  return Promise.any(['127.0.0.1', '::1'].map(probe)).catch(() => false);
}

/** Returns the per-user data directory, following the conventions of the operating system. */
export function getDefaultDataDirectory(profile: StartLabOptions['profile'] = '4.x'): string {
  const name = profile === '4.x' ? 'data' : `data-kafka-${profile}`;
  switch (process.platform) {
    case 'win32':
      // Use the local profile, because the roaming profile is copied over the network at every logon.
      return join(resolveBaseDirectory('LOCALAPPDATA', 'AppData/Local'), 'Fencepost', name);
    case 'darwin':
      return join(homedir(), 'Library', 'Application Support', 'Fencepost', name);
    default:
      return join(resolveBaseDirectory('XDG_DATA_HOME', '.local/share'), 'fencepost', name);
  }
}

function resolveBaseDirectory(variable: string, relativeToHome: string): string {
  const value = process.env[variable] ?? '';
  return isAbsolute(value) ? value : join(homedir(), relativeToHome);
}

/** Returns the directory chosen with `--data` or FENCEPOST_DATA, or undefined if both are missing or empty. */
export function getChosenDataDirectory(option: string | undefined): string | undefined {
  return option || process.env['FENCEPOST_DATA'] || undefined;
}

/**
 * Starts a lab in `options.data`, or else in the per-user data directory. If the per-user directory is locked or unusable, the lab
 * starts in a temporary directory and reports the reason in `lab.dataFallback`, so the application always opens.
 *
 * @throws If a port or directory that the user chose cannot be used.
 */
export async function startUserLab(options: StartLabOptions): Promise<RunningLab> {
  limitHeapGrowth();
  if (options.data !== undefined) return startLab(options);
  const directory = getDefaultDataDirectory(options.profile);
  // Releases before 0.8.0 let everyone read it. Its parent also holds the directories of other profiles and broker counts.
  for (const path of [dirname(directory), directory]) restrictToOwner(path);
  try {
    return await startLab({ ...options, data: directory });
  } catch (error) {
    if (!(error instanceof Error) || isListenError(error)) throw error;
    const cause = findStorageError(error);
    const isLocked = 'problem' in error && error.problem === 'locked';
    const reason = isLocked ? 'locked' : cause === undefined ? 'unusable' : 'unwritable';
    const running = await startLab(options);
    running.lab.dataFallback = {
      directory,
      reason,
      detail: cause === undefined ? describeError(error) : describeDiskError(cause),
    };
    return running;
  }
}
