import * as v from 'valibot';
import { requireNonNull } from '#core/base/assert.ts';
import type { Cancel } from '#core/base/clock.ts';
import type { Disk } from '#core/base/disk.ts';
import { describeDiskError, findStorageError, ignoreDiskError } from '#core/base/disk-error.ts';
import { describeError, type Message } from '#core/base/message.ts';
import { Scope } from '#core/base/scope.ts';
import { SerialQueue } from '#core/base/serial-queue.ts';
import { withTimeoutSignal } from '#core/base/task.ts';
import { requireOwnDirectory } from '#core/broker/directory-ownership.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import type { SnapshotCopy } from '#core/lab/lab.ts';
import { Lab, type LabOptions } from '#core/lab/lab.ts';
import { inheritNotes } from '#core/lab/notes/drafts.ts';
import { Player } from '#core/lab/player/player.ts';
import { serveWindow } from '#core/lab/serve-window.ts';
import { rejectUnreadableState, StateStore } from '#core/lab/storage/state-store.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { LabTransport } from '#core/lab-api/transport.ts';
import { BROKER_COUNTS, type BrokerCount } from '#core/lab-api/views/lab-views.ts';
import type { KeptWorkNotice } from '#core/lab-api/views/snapshot-views.ts';
import { lockDirectory } from '#core/log/directory/log-directory.ts';
import { DiskReserve } from './disk-reserve.ts';
import { QUIT_SAVE_TIMEOUT_MS } from './termination.ts';

/** The name of the settings file that is read before the lab starts. */
const LAUNCH_SETTINGS = 'fencepost-launch';
const BROKER_COUNT_KEY = 'brokerCount';
const DISK_FULL_CODES = ['ENOSPC', 'EDQUOT'];
const KEPT_WORK = {
  keptSearch: 'the results of the last fault search are kept in',
  keptCopy: 'the temporary lab is kept with all its logs in',
};

type OnKept = (notice: KeptWorkNotice) => void;

interface RunningLabOptions {
  readonly disk: Disk;
  readonly directory: string;
  /**
   * Defaults to the user's last choice in the window, or else to the count that the directory was created
   * with.
   */
  readonly brokerCount: BrokerCount | undefined;
  startLab(
    options: Pick<LabOptions, 'brokerCount' | 'copy' | 'previous' | 'restart' | 'diskReserve'>,
  ): Promise<Lab>;
  /** Rejects with the listen error if a port that a switch from `from` to `to` brokers needs is unavailable. */
  checkPorts(from: BrokerCount, to: BrokerCount): Promise<void>;
  onStopped(): Promise<void> | void;
}

/**
 * A lab on this machine, and its windows. Changing the number of brokers, continuing from a log snapshot or running an experiment again
 * replaces the `Lab`; the windows stay connected.
 */
export class RunningLab {
  /** False once stopping has failed to save the run's last steps. */
  isRunSaved = true;
  readonly #options: RunningLabOptions;
  readonly #windows = new Scope();
  readonly #queue = new SerialQueue();
  #lab: Lab | undefined;
  /** The broker count of the user's data, to which the lab returns from a copy. */
  #brokerCount: BrokerCount = 1;
  #stopped: Promise<void> | undefined;

  /**
   * @throws {ForeignDirectoryError} Before anything is written.
   * @throws {LogDirectoryError} If the directory holds a link. Nothing is written in that case either.
   * @throws {NewerRevisionError} Likewise.
   * @throws {Error} With `code` ENOTUTF8, likewise.
   * @throws The error of `options.startLab`.
   */
  static async start(options: RunningLabOptions): Promise<RunningLab> {
    const { disk, directory, brokerCount } = options;
    requireOwnDirectory(disk, directory);
    Lab.rejectLinkedSiblings(disk, directory);
    rejectUnreadableState(disk, directory);
    const running = new RunningLab(options);
    const chosen = new StateStore(disk, directory, LAUNCH_SETTINGS).read(
      BROKER_COUNT_KEY,
      v.picklist(BROKER_COUNTS),
    );
    const fallback = brokerCount ?? Lab.readBrokerCount(disk, directory) ?? 1;
    await running.#launch(brokerCount ?? chosen ?? fallback, fallback);
    return running;
  }

  private constructor(options: RunningLabOptions) {
    this.#options = options;
  }

  /** The current lab. */
  get lab(): Lab {
    return requireNonNull(this.#lab, 'the lab');
  }

  /** Serves one window's calls until it disconnects, the lab stops or the returned function is called. */
  readonly serveWindow = (transport: LabTransport): Cancel => {
    const disconnect = serveWindow(() => this.lab, transport);
    this.#windows.add(disconnect);
    return disconnect;
  };

  /** Stops the processes and the brokers and removes temporary files. Idempotent. */
  readonly stop = (): Promise<void> => this.#stop();

  /** Like `stop`, for when the user cannot be asked. It keeps the work that stopping would delete, and prints where it is. */
  async terminate(print: (line: string) => void): Promise<void> {
    await this.#stop(({ kind, path }) => print(`${KEPT_WORK[kind]} ${path}`));
    if (!this.isRunSaved)
      print('the run could not be saved, so its last steps cannot be replayed; the disk may be full');
  }

  #stop(onKept?: OnKept): Promise<void> {
    this.#stopped ??= this.#queue.enqueue(async () => {
      try {
        this.isRunSaved = await withTimeoutSignal(this.lab.platform.clock, QUIT_SAVE_TIMEOUT_MS, (signal) =>
          stopAndSave(this.lab, signal, onKept),
        );
      } finally {
        this.lab.copy?.remove();
        this.#windows.close();
        await this.#options.onStopped();
      }
    });
    return this.#stopped;
  }

  /**
   * Starts a lab with `brokerCount` brokers, on `copy` if it is given. If that fails, starts one with `fallback` brokers that
   * reports the reason.
   */
  async #launch(brokerCount: BrokerCount, fallback: BrokerCount, copy?: SnapshotCopy): Promise<void> {
    try {
      this.#lab = await this.#startLab(brokerCount, copy);
    } catch (error) {
      copy?.remove();
      if (fallback === brokerCount && copy === undefined) throw error;
      this.#lab = await this.#startLab(fallback);
      this.#lab.brokerFallback = { brokerCount, reason: describeLaunchFailure(error) };
    }
    if (this.#lab.copy === undefined) this.#brokerCount = this.#lab.brokerCount;
  }

  async #startLab(brokerCount: BrokerCount, copy?: SnapshotCopy): Promise<Lab> {
    const { disk, directory } = this.#options;
    const clusterDirectory = copy?.path ?? Lab.getClusterDirectory(disk, directory, brokerCount);
    requireOwnDirectory(disk, clusterDirectory);
    rejectUnreadableState(disk, clusterDirectory);
    const diskReserve = new DiskReserve(disk, directory);
    const start = () =>
      this.#options.startLab({
        brokerCount,
        copy,
        previous: this.#lab,
        restart: (next, discardsRun) => this.#restart(next, discardsRun),
        diskReserve,
      });
    const lab = await start().catch((error: unknown) => {
      if (!DISK_FULL_CODES.includes(findStorageError(error)?.code ?? '')) throw error;
      // Otherwise the user could not reach Reset lab to free the space.
      diskReserve.release();
      return start();
    });
    diskReserve.restore();
    if (copy) ignoreDiskError(() => inheritNotes(lab, copy));
    if (copy?.rerun) lab.rerun = new Player(lab, createLabHandlers(lab), copy.rerun);
    return lab;
  }

  #restart(target: BrokerCount | SnapshotCopy | null, discardsRun = false): Promise<void> {
    return this.#queue.enqueue(async () => {
      const previous = this.lab;
      const copy = typeof target === 'number' ? undefined : (target ?? undefined);
      const copyCount = copy && (copy.rerun?.experiment.brokerCount ?? 1);
      const brokerCount = typeof target === 'number' ? target : (copyCount ?? this.#brokerCount);
      if (this.#stopped !== undefined) return copy?.remove();
      if (previous.brokerCount === brokerCount && previous.copy === copy) return;
      await this.#options.checkPorts(previous.brokerCount, brokerCount).catch((error: unknown) => {
        copy?.remove();
        throw labError('FAILED', describeLaunchFailure(error));
      });
      if (!discardsRun)
        await previous.savedRuns?.saveBeforeRestart().catch((error: unknown) => {
          copy?.remove();
          throw error;
        });
      const { bus } = previous.remote.selected;
      // After a failed shutdown, the next start of those brokers runs log recovery.
      await stopAndSave(previous).catch(() => undefined);
      previous.copy?.remove();
      await this.#launch(brokerCount, this.#brokerCount, copy);
      const { disk, directory } = this.#options;
      new StateStore(disk, directory, LAUNCH_SETTINGS).tryWrite(BROKER_COUNT_KEY, this.#brokerCount);
      // The windows are still subscribed to the previous lab's events.
      bus.publish('lab.reset', { startedAtMs: this.lab.startedAtMs });
    });
  }
}

/** The brokers shut down first, so that a slow or failed save cannot affect the logs. Returns false if steps are lost. */
async function stopAndSave(lab: Lab, signal?: AbortSignal, onKept?: OnKept): Promise<boolean> {
  const stopping = lab.stop();
  await Promise.allSettled([stopping]);
  const isSaved = await saveRun(lab, signal, onKept).catch(() => false);
  return stopping.then(() => isSaved);
}

/** Locks the data directory again, so that no other lab starts on the logs while they are read. */
async function saveRun(
  { savedRuns, searches, platform, directory }: Lab,
  signal?: AbortSignal,
  onKept?: OnKept,
): Promise<boolean> {
  if (savedRuns === undefined) return true;
  const lock = lockDirectory(platform.disk, directory);
  try {
    const kept = onKept ? await savedRuns.keepWork(searches, signal) : [];
    for (const notice of kept) onKept?.(notice);
    return await savedRuns.save(signal, kept);
  } finally {
    lock.release();
  }
}

/**
 * Returns whether an error came from binding a port. The error code alone is ambiguous, because file
 * operations also report EACCES.
 */
export function isListenError(error: unknown): error is Error & { readonly port?: number } {
  return error instanceof Error && 'syscall' in error && error.syscall === 'listen';
}

function describeLaunchFailure(error: unknown): Message {
  if (isListenError(error)) return labMessage('lab.portUnavailable', { port: String(error.port) });
  const cause = findStorageError(error);
  return cause === undefined ? describeError(error) : describeDiskError(cause);
}
