import { type SavedRunKind, SELECTION_WITH_DELETED } from '#core/lab-api/views/snapshot-views.ts';
import { type RunText, readRunText } from '../notes/drafts.ts';
import type { SnapshotPlatform } from '../sources/capture/export-source.ts';
import type { RunFiles } from './run-files.ts';
import { readRunVersion, type VersionedLab } from './run-version.ts';
import { SnapshotService, type SnapshotServiceContext } from './snapshot-service.ts';

/** The parts of `Lab` from which a run is saved. */
export type SavingLab = VersionedLab & SnapshotServiceContext;

/**
 * | State       | The run has                                  | Next                                                 |
 * | ----------- | -------------------------------------------- | ---------------------------------------------------- |
 * | `unused`    | No step                                      | `annotated` at an edit, `unsaved` at a step          |
 * | `annotated` | No step, but the user has edited a draft     | `unsaved` at a step                                  |
 * | `unsaved`   | Steps that no file has                       | `saving`                                             |
 * | `saving`    | Steps that only the file being written has   | `saved`, or `unsaved` at a step or if the save fails |
 * | `saved`     | All its steps in a file                      | `unsaved` at a step                                  |
 */
export type RunState = 'unused' | 'annotated' | 'unsaved' | 'saving' | 'saved';

/** The run in progress of the sandbox or of the demo. It keeps the path of its first save, so a later save replaces its file. */
export class CurrentRun {
  readonly kind: SavedRunKind;
  readonly #lab: SavingLab;
  readonly #host: SnapshotPlatform;
  readonly #files: RunFiles;
  readonly #onChange: () => void;
  #state: RunState = 'unused';
  #path: string | undefined;
  /** The version that was last written whole, with the size and the time of its file. */
  #written: string | undefined;
  /** The run's version and its text without the words, at the last edit. */
  #edited: string | undefined;

  /** @param onChange Called after each change of the state. */
  constructor(
    kind: SavedRunKind,
    {
      lab,
      host,
      files,
    }: { readonly lab: SavingLab; readonly host: SnapshotPlatform; readonly files: RunFiles },
    onChange: () => void,
  ) {
    this.kind = kind;
    this.#lab = lab;
    this.#host = host;
    this.#files = files;
    this.#onChange = onChange;
  }

  get state(): RunState {
    return this.#state;
  }

  set state(state: RunState) {
    if (state === this.#state) return;
    this.#state = state;
    this.#onChange();
  }

  get hasSteps(): boolean {
    return this.#state !== 'unused' && this.#state !== 'annotated';
  }

  /** True if a kill would cost steps. */
  get isAtRisk(): boolean {
    return this.#state === 'unsaved' || this.#state === 'saving';
  }

  /** Undefined until something of the run has been stored. */
  get path(): string | undefined {
    return this.#path;
  }

  /** Returns the path of the saved run, and chooses it at the first call. */
  choosePath(): string {
    this.#path ??= this.#files.choosePath(this.kind === 'demo' ? 'demo' : this.#lab.copy ? 'copy' : 'run');
    return this.#path;
  }

  readText(): RunText {
    const lab = this.#lab;
    const origin = this.kind === 'sandbox' ? lab.rerun?.plan.origin : undefined;
    return { ...readRunText(lab, this.kind, lab.demo), ...(origin && { origin }) };
  }

  /**
   * Stores the text, and returns true if the steps that it is about must be saved too. That is so after every edit, unless only words
   * have changed since the previous one. Typing therefore causes one save, however large the run is.
   * @throws The disk's error.
   */
  storeText(): boolean {
    const text = this.readText();
    if (!this.#files.writeText(this.choosePath(), text)) return false;
    const previous = this.#edited;
    this.#edited =
      readRunVersion(this.#lab) +
      JSON.stringify(text, (_, value) => (typeof value === 'string' ? '' : value));
    return this.#edited !== previous;
  }

  /** Calls a function that stores all steps so far, and sets the state by its result. */
  async track<T>(save: () => Promise<T>): Promise<T> {
    const move = (from: RunState, to: RunState) => {
      if (this.#state === from) this.state = to;
    };
    move('unsaved', 'saving');
    try {
      const result = await save();
      move('saving', 'saved');
      return result;
    } finally {
      move('saving', 'unsaved');
    }
  }

  /** Writes the saved run unless its file is up to date, deletes its unfinished files, and returns its path. */
  async writeWhole(omittedLogs: readonly string[], signal?: AbortSignal): Promise<string> {
    const path = this.choosePath();
    // Read before the export, so that a change during it causes another.
    const version = readRunVersion(this.#lab) + JSON.stringify([omittedLogs, this.readText()]);
    const describe = () => version + JSON.stringify([path, this.#lab.platform.disk.stat(path)]);
    if (this.#written !== describe()) {
      await this.exportTo(path, omittedLogs, signal);
      this.#written = describe();
    }
    this.removeUnfinished();
    return path;
  }

  /** Writes the run as a log snapshot. @throws If that fails or `signal` cancels it. */
  async exportTo(path: string, omittedLogs: readonly string[], signal?: AbortSignal): Promise<void> {
    const lab = this.#lab;
    await this.#files.write(path, signal, (target) =>
      // The lab's own service closes with it.
      new SnapshotService(lab, this.#host).export(SELECTION_WITH_DELETED, {
        ...target,
        control: { signal },
        run: this.kind,
        omittedLogs,
        originMs: this.kind === 'demo' ? lab.demo.currentRun?.startedAtMs : undefined,
        story: this.readText(),
        scenario: null,
      }),
    );
  }

  removeUnfinished(): void {
    if (this.#path !== undefined) this.#files.removeUnfinished(this.#path);
  }

  /** Begins the next run, and leaves the files of this one. */
  reset(): void {
    this.#path = undefined;
    this.state = 'unused';
  }
}
