import type { Cancel, Clock } from '#core/base/clock.ts';
import type { Disk } from '#core/base/disk.ts';
import { describeDiskError, isDiskError } from '#core/base/disk-error.ts';
import { normalizeSeparators } from '#core/base/normalize-separators.ts';
import { Task, TaskCancelledError, type TaskProgress } from '#core/base/task.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import { resolveLogPath } from '#core/inspect/read/nested-log-directory.ts';
import { NotALogError, UnreadableError } from '#core/inspect/read/partition-files.ts';
import { pathMessage } from '#core/inspect/read/path-messages.ts';
import { createSourceDisk } from '#core/inspect/read/source-disk.ts';
import type { ScanWorker } from '#core/inspect/scan/scan-worker.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { LogSourceView } from '#core/lab-api/views/log-source-views.ts';
import { DirectoryLogSource, type ExtractedFile } from './directory-log-source.ts';
import type { OpenedArchive } from './opened-archive.ts';

const POLL_INTERVAL_MS = 2_000;
/** Limits polling to about 1/20 of the elapsed time for directories that are slow to list. */
const POLL_DELAY_FACTOR = 20;

interface LogSourceRegistryOptions {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly bus: EventBus;
  readonly scanWorker: ScanWorker;
}

/** The opened log sources, by ID. Polls them for changes and never writes or locks their files. */
export class LogSourceRegistry {
  readonly #options: LogSourceRegistryOptions;
  readonly #sources = new Map<string, DirectoryLogSource>();
  /** Pending opens by path, so that concurrent calls share one source. */
  readonly #opening = new Map<string, Promise<DirectoryLogSource>>();
  readonly #pollTimers = new Map<string, Cancel>();
  #nextId = 1;

  constructor(options: LogSourceRegistryOptions) {
    this.#options = options;
  }

  /** Returns the sources in the order in which they were opened. */
  list(): readonly LogSourceView[] {
    return [...this.#sources.values()].map((source) => source.view());
  }

  /** @throws {LabError} NOT_OPENED */
  get(id: string): DirectoryLogSource {
    const source = this.#sources.get(id);
    if (source === undefined)
      throw labError('NOT_OPENED', labMessage('lab.sourceNotOpen', { id }), 'hint.reopen');
    return source;
  }

  /**
   * Opens a path, or returns its source if it is already open. If the path contains exactly one log directory, that
   * directory is opened.
   * @throws {LabError} If the path is unreadable or contains no Kafka files.
   */
  open(path: string): Promise<DirectoryLogSource> {
    return withUserErrors(path, async () => {
      const { disk, clock } = this.#options;
      const chosenPath = normalizeAbsolutePath(path);
      const normalizedPath = await resolveLogPath(
        createSourceDisk(disk, chosenPath),
        chosenPath,
        new Task({ clock }),
      );
      const existing = [...this.#sources.values()].find((source) => source.path === normalizedPath);
      if (existing !== undefined) return existing;
      const opening = this.#opening.getOrInsertComputed(normalizedPath, () =>
        this.#openNow(this.reserveId(), normalizedPath),
      );
      return opening.finally(() => this.#opening.delete(normalizedPath));
    });
  }

  /** Returns an unused source ID. */
  reserveId(): string {
    return `o${this.#nextId++}`;
  }

  /** Adds an extracted log snapshot, whose `archiveId` must come from `reserveId`. */
  async addArchive(archive: OpenedArchive): Promise<void> {
    const { path, folder, view } = archive;
    await this.#openNow(view.archiveId, view.directory, { path, folder, name: view.name }, archive);
  }

  /**
   * Adds the logs at `path`, which were extracted from an archive.
   * @throws {NotALogError} If there are none.
   */
  addExtracted(path: string, extracted: ExtractedFile): Promise<DirectoryLogSource> {
    return this.#openNow(this.reserveId(), path, extracted);
  }

  async #openNow(
    id: string,
    path: string,
    extracted?: ExtractedFile,
    archive?: OpenedArchive,
  ): Promise<DirectoryLogSource> {
    const { disk, clock, scanWorker, bus } = this.#options;
    const onChange = (what: string): void => this.#publish(id, what);
    const onProgress = ({ doneBytes, totalBytes }: TaskProgress): void =>
      bus.publish('inspect.progress', { opened: id, doing: 'check', doneBytes, totalBytes });
    const source = await DirectoryLogSource.open(
      { id, extracted, archive, disk, clock, scanWorker, onChange, onProgress },
      path,
    );
    this.#sources.set(id, source);
    this.#publish(id, 'opened');
    if (extracted === undefined) this.#schedulePoll(source, POLL_INTERVAL_MS);
    return source;
  }

  close(id: string): void {
    const source = this.get(id);
    this.#pollTimers.get(id)?.();
    this.#pollTimers.delete(id);
    source.close();
    if (source.temporaryFolder !== undefined) this.#options.disk.removeDirectory(source.temporaryFolder);
    this.#sources.delete(id);
    this.#options.bus.publish('opened.changed', { opened: id, what: 'closed', revision: source.revision });
  }

  async closeAll(): Promise<void> {
    for (const id of [...this.#sources.keys()]) this.close(id);
    await this.#options.scanWorker.close();
  }

  #publish(id: string, what: string): void {
    const revision = this.#sources.get(id)?.revision;
    // The source is still being opened and has not been announced yet.
    if (revision === undefined) return;
    this.#options.bus.publish('opened.changed', { opened: id, what, revision });
  }

  #schedulePoll(source: DirectoryLogSource, delayMs: number): void {
    const { clock } = this.#options;
    const poll = async (): Promise<void> => {
      const startMs = clock.monotonicMs();
      // Keep polling: the directory may become readable again.
      await source.refresh().catch(() => false);
      const tookMs = clock.monotonicMs() - startMs;
      if (this.#sources.get(source.id) === source) {
        this.#schedulePoll(source, Math.max(POLL_INTERVAL_MS, tookMs * POLL_DELAY_FACTOR));
      }
    };
    this.#pollTimers.set(
      source.id,
      clock.schedule(delayMs, () => void poll()),
    );
  }
}

/**
 * Normalises a path and removes its trailing slash.
 * @throws {LabError} If the path is not absolute.
 */
function normalizeAbsolutePath(path: string): string {
  const normalized = normalizeSeparators(path);
  if (!/^(\/|[A-Za-z]:\/)/.test(normalized)) {
    throw labError('BAD_INPUT', labMessage('lab.relativePath', { path }), 'hint.fullPath');
  }
  return normalized.length > 1 && normalized.endsWith('/') ? normalized.slice(0, -1) : normalized;
}

/** Runs `read` and converts cancellation, format and disk errors to user-facing `LabError`s. */
export async function withUserErrors<T>(path: string, read: () => Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (error) {
    if (error instanceof TaskCancelledError) throw labError('CANCELLED', labMessage('lab.cancelled'));
    if (error instanceof UnreadableError) throw labError('CANNOT_READ', error.description);
    if (error instanceof NotALogError) throw labError('NOT_A_LOG', error.description);
    if (isDiskError(error)) {
      throw labError(
        'CANNOT_READ',
        pathMessage('path.unreadable', { path, reason: describeDiskError(error) }),
      );
    }
    throw error;
  }
}
