import type { TaskControl } from '#core/base/task.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import { isLogArchiveName } from '#core/lab-api/views/log-source-views.ts';
import type { SavedRunsView, SavedRunView } from '#core/lab-api/views/snapshot-views.ts';
import type { Area } from '../../app/areas.ts';
import { BackgroundJob } from '../../app/connection/background-job.svelte.ts';
import { desktop } from '../../app/connection/desktop.ts';
import { type LabSession, toLabFailure } from '../../app/connection/lab-session.svelte.ts';
import { LiveView, loadViews } from '../../app/connection/live-view.svelte.ts';
import { uploadFile } from '../snapshots/file-transfer.ts';
import type { SourceStore } from './source-store.svelte.ts';
import { unquotePath } from './unquote-path.ts';

/** The parts of `LabWindow` that the opener uses. */
interface OpenerContext {
  readonly session: LabSession;
  readonly source: SourceStore;
  readonly area: Area;
  goTo(area: Area): void;
}

const AREAS_KEPT_ON_OPEN: readonly Area[] = ['transactions', 'groups', 'doctor'];
const SNAPSHOT_EXTENSION = /\.fence$/i;

/**
 * Opens the log file, directory, archive or log snapshot that the user types, chooses or drops on the window.
 *
 * A browser does not expose the path of a dropped file. In a browser, a dropped `.fence` file or archive is therefore uploaded,
 * and dropping any other file shows a dialog in which the user types its path.
 */
export class SourceOpener {
  isDialogOpen = $state(false);
  path = $state('');
  isBusy = $state(false);
  failure: LabFailure | null = $state.raw(null);
  /** Name of a dropped file whose path is unavailable. */
  droppedName: string | null = $state(null);
  /** The hidden `<input type="file">` that shows the file chooser for a `.fence` file when the app runs in a browser. */
  picker: HTMLInputElement | undefined = $state();
  /** The upload and extraction of a log snapshot or another archive, whose progress the dialog shows. */
  readonly extraction = new BackgroundJob();
  /** The recently opened paths, newest first. The native menu and other windows change them without an event. */
  readonly recent = new LiveView<readonly string[]>([], () => this.#window.session.call('recent.list', null));
  /** The saved runs of the sandbox and the demo. */
  readonly savedRuns = new LiveView<SavedRunsView | null>(null, () =>
    this.#window.session.call('snapshots.listSavedRuns', null),
  );

  readonly #started = Promise.withResolvers<void>();
  /** Tail of the queue that serialises open operations. */
  #queue = this.#started.promise;
  readonly #window: OpenerContext;

  constructor(labWindow: OpenerContext) {
    this.#window = labWindow;
    this.recent.changesSilently = true;
    desktop?.onOpen((path) => void this.open(path));
  }

  /** Starts the queued open operations once the lab is connected. */
  start(): void {
    this.#started.resolve();
  }

  /** Selects a newly opened source and shows it, unless it has been closed. */
  async show(id: string): Promise<void> {
    const { source } = this.#window;
    source.opened.invalidate();
    await loadViews(source.opened);
    if (source.names.has(id)) this.select(id);
  }

  /** Selects a source that is already listed, and shows it. */
  select(id: string): void {
    this.#window.source.select(id);
    this.navigateToSource();
  }

  /**
   * Goes to a log snapshot's replay or, if it has no history, to its findings. For another source it goes to Logs, unless the current
   * area already shows the source's data.
   */
  navigateToSource(): void {
    const archive = this.#window.source.view?.archive;
    if (archive) this.#window.goTo(archive.timeline.events > 0 ? 'replay' : 'doctor');
    else if (!AREAS_KEPT_ON_OPEN.includes(this.#window.area)) this.#window.goTo('logs');
  }

  /** Prompts for a `.fence` file. */
  chooseSnapshot(): void {
    if (desktop === undefined) this.picker?.click();
    else void this.choose('file');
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
    if (path != null) await this.open(path);
  }

  /** Opens the path that was typed. */
  async submit(): Promise<void> {
    const path = unquotePath(this.path);
    if (path === '' || this.isBusy) return;
    await this.open(path);
  }

  /** Queues a path to be opened and shown. A failure is displayed in the dialog. */
  open(path: string): Promise<void> {
    return this.#enqueue(path, async () => {
      const openLogs = async (control?: TaskControl) =>
        (await this.#window.session.call('opened.open', { path }, control)).id;
      if (SNAPSHOT_EXTENSION.test(path))
        await this.#extract((control) => this.#openSnapshot({ path, upload: null }, control));
      else if (isLogArchiveName(path)) await this.#extract(openLogs);
      else await this.show(await openLogs());
    });
  }

  /** Shows a saved run, opening it if necessary. */
  async showSavedRun(file: SavedRunView): Promise<void> {
    const { source } = this.#window;
    await loadViews(source.opened);
    const opened = source.opened.value.find(({ filePath }) => filePath === file.path);
    await (opened ? this.show(opened.id) : this.open(file.path));
  }

  /** Deletes a saved run. The caller must have obtained confirmation. */
  async deleteSavedRun(path: string): Promise<void> {
    const { source, session } = this.#window;
    if (source.view?.filePath === path) source.select(undefined);
    await session.call('snapshots.deleteSavedRun', { path });
    await this.savedRuns.reload();
  }

  /** Opens and shows the bundled sample log directory. */
  openSample(): Promise<void> {
    return this.#enqueue('', async () =>
      this.show((await this.#window.session.call('opened.openSample', null)).id),
    );
  }

  async clearRecent(): Promise<void> {
    await this.#window.session.call('recent.clear', null);
    await this.recent.reload();
  }

  /** Opens the files dropped on the window or selected with `picker`. */
  async openDroppedFiles(files: readonly File[]): Promise<void> {
    for (const file of files) {
      const path = desktop?.pathOf(file) ?? '';
      if (path !== '') void this.open(path);
      else if (SNAPSHOT_EXTENSION.test(file.name) || isLogArchiveName(file.name)) {
        void this.#enqueue('', () => this.#extract((control) => this.#openUpload(file, control)));
      } else {
        await this.#queue;
        this.showDialog(file.name);
        return;
      }
    }
    await this.#queue;
  }

  async #openUpload(file: File, control: TaskControl): Promise<string> {
    const { session } = this.#window;
    const upload = await uploadFile(session, file, (progress) => this.extraction.report(progress));
    if (SNAPSHOT_EXTENSION.test(file.name)) return this.#openSnapshot({ path: null, upload }, control);
    return (await session.call('opened.openUpload', { upload }, control)).id;
  }

  async #openSnapshot(file: InputOf<'snapshots.open'>, control: TaskControl): Promise<string> {
    return (await this.#window.session.call('snapshots.open', file, control)).archiveId;
  }

  /** Shows the progress of `open`, and then the source whose ID it returns. */
  async #extract(open: (control: TaskControl) => Promise<string>): Promise<void> {
    this.droppedName = null;
    this.isDialogOpen = true;
    const id = await this.extraction.run(open);
    if (this.extraction.failure !== null) throw new LabError(this.extraction.failure);
    if (id !== null) await this.show(id);
  }

  /** A request clears the last failure. Paths that are opened together are queued at once, so the failure of one stays visible. */
  #enqueue(path: string, open: () => Promise<void>): Promise<void> {
    this.failure = null;
    this.#queue = this.#queue.then(() => this.#runOpen(path, open));
    return this.#queue;
  }

  async #runOpen(path: string, open: () => Promise<void>): Promise<void> {
    this.isBusy = true;
    if (!this.isDialogOpen) this.failure = null;
    try {
      await open();
      if (this.failure !== null) return;
      this.isDialogOpen = false;
      this.path = '';
    } catch (error) {
      this.path = path;
      this.failure = toLabFailure(error);
      this.isDialogOpen = true;
    } finally {
      this.isBusy = false;
      void this.recent.reload();
    }
  }
}
