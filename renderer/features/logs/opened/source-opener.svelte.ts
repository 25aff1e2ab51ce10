import type { LabFailure, LabView } from '#core/lab-api/views/lab-views.ts';
import type { SnapshotArchiveView } from '#core/lab-api/views/snapshot-views.ts';
import { desktop } from '../../../app/connection/desktop.ts';
import { toLabFailure } from '../../../app/connection/lab-session.svelte.ts';
import type { SelectionStore } from '../../../app/selection/selection-store.svelte.ts';
import type { SnapshotsStore } from '../../snapshots/snapshots-store.svelte.ts';
import type { LogsStore } from '../logs-store.svelte.ts';
import type { OpenedGroup, OpenedLogsStore } from './opened-logs-store.svelte.ts';

/** The kind of source opened, which determines the area that shows it. */
export type OpenedKind = 'logs' | 'archive';

const ARCHIVE_EXTENSION = /\.fence$/i;

/**
 * Opens a typed, chosen or dropped path. Browsers do not expose a dropped file's path, so there a snapshot archive is
 * uploaded and any other file prompts for its path.
 */
export class SourceOpener {
  isDialogOpen = $state(false);
  path = $state('');
  isBusy = $state(false);
  failure: LabFailure | null = $state.raw(null);
  /** Name of a dropped file whose path is unavailable. */
  droppedName: string | null = $state(null);

  /** Tail of the queue that serialises open operations. */
  #queue: Promise<void> = Promise.resolve();
  #startQueue: () => void = () => undefined;
  readonly #logs: LogsStore;
  readonly #opened: OpenedLogsStore;
  readonly #snapshots: SnapshotsStore;
  readonly #selection: SelectionStore;
  readonly #onOpened: (kind: OpenedKind) => void;

  constructor(options: {
    readonly logs: LogsStore;
    readonly opened: OpenedLogsStore;
    readonly snapshots: SnapshotsStore;
    readonly selection: SelectionStore;
    readonly onOpened: (kind: OpenedKind) => void;
  }) {
    this.#logs = options.logs;
    this.#opened = options.opened;
    this.#snapshots = options.snapshots;
    this.#selection = options.selection;
    this.#onOpened = options.onOpened;
    this.#queue = new Promise((resolve) => {
      this.#startQueue = resolve;
    });
    desktop?.onOpen((path) => void this.open(path));
  }

  /** Starts the queued open operations once the lab is connected. */
  start(): void {
    this.#startQueue();
  }

  /** Shows the source that the lab was started with, unless it has been closed. */
  async showStartupSource({ kind, id }: NonNullable<LabView['given']>): Promise<void> {
    const group = kind === 'opened' ? this.#opened.find(id) : null;
    if (group !== null) await this.#showLogs(group);
    const archive =
      kind === 'archive' ? this.#snapshots.archives.value.find((item) => item.archiveId === id) : undefined;
    if (archive !== undefined) await this.#showArchive(async () => archive);
  }

  /** Shows the dialog that prompts for a path. */
  showDialog(droppedName: string | null = null): void {
    this.isDialogOpen = true;
    this.failure = null;
    this.droppedName = droppedName;
    if (droppedName !== null) this.path = '';
  }

  /** Opens a path chosen in the native file dialog. Desktop only. */
  async choose(kind: 'file' | 'directory'): Promise<void> {
    const path = await desktop?.choosePath(kind);
    if (path == null) return;
    this.failure = null;
    await this.open(path);
  }

  /** Opens the path that was typed. */
  async submit(): Promise<void> {
    const path = this.path.trim();
    if (path === '' || this.isBusy) return;
    this.failure = null;
    await this.open(path);
  }

  /** Queues a path to be opened and shown. A failure is displayed in the dialog. */
  open(path: string): Promise<void> {
    return this.#enqueue(path, async () => {
      if (ARCHIVE_EXTENSION.test(path)) await this.#showArchive(() => this.#snapshots.openPath(path));
      else {
        await this.#showLogs(await this.#opened.open(path));
        // Clear any earlier failure to open an archive.
        this.#snapshots.opening.clearResult();
      }
    });
  }

  /** Opens the files dropped on the window. */
  async drop(files: readonly File[]): Promise<void> {
    for (const file of files) {
      const path = desktop?.pathOf(file) ?? '';
      if (path !== '') await this.open(path);
      else if (ARCHIVE_EXTENSION.test(file.name)) {
        await this.#enqueue('', () => this.#showArchive(() => this.#snapshots.openUpload(file)));
      } else {
        this.showDialog(file.name);
        return;
      }
    }
  }

  async close(id: string): Promise<void> {
    this.deselect(id);
    await this.#opened.close(id);
  }

  /** Removes a source from the selection and the log explorer. */
  deselect(id: string): void {
    this.#selection.removeWhere((item) => item.kind === 'batch' && item.opened === id);
    this.#logs.handleSourceClosed(id);
  }

  /** Opens a snapshot archive's extracted log directory in Logs. */
  async openArchiveLogs(archiveId: string): Promise<void> {
    const view = this.#snapshots.archives.value.find((item) => item.archiveId === archiveId);
    if (view !== undefined) await this.#showLogs(await this.#opened.open(view.directory));
  }

  async #showLogs({ view, partitions }: OpenedGroup): Promise<void> {
    this.#onOpened('logs');
    const first = partitions.find((item) => !item.isInternal) ?? partitions[0];
    const [file] = view.files;
    if (first !== undefined) await this.#logs.openPartition(first);
    else if (file !== undefined) await this.#logs.openStandaloneFile({ opened: view.id, file: file.name });
  }

  async #showArchive(open: () => Promise<SnapshotArchiveView | null>): Promise<void> {
    this.#onOpened('archive');
    const archive = await open();
    if (archive !== null) this.#selection.select({ kind: 'archive', archiveId: archive.archiveId });
  }

  #enqueue(path: string, open: () => Promise<void>): Promise<void> {
    this.#queue = this.#queue.then(() => this.#runOpen(path, open));
    return this.#queue;
  }

  async #runOpen(path: string, open: () => Promise<void>): Promise<void> {
    this.isBusy = true;
    try {
      await open();
      // When several paths are opened together, keep an earlier failure visible.
      if (this.isDialogOpen && this.failure !== null) return;
      this.failure = null;
      this.isDialogOpen = false;
      this.path = '';
    } catch (error) {
      this.path = path;
      this.failure = toLabFailure(error);
      this.isDialogOpen = true;
    } finally {
      this.isBusy = false;
    }
  }
}
