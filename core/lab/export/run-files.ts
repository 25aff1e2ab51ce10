/** The files of the saved runs. Their names and topics are cached, so that a launch reads only the files that were changed or added by hand. */
import * as v from 'valibot';
import { ignoreDiskError, isDiskError } from '#core/base/disk-error.ts';
import { findFreeName } from '#core/base/free-name.ts';
import { NewerRevisionError } from '#core/base/stored-format.ts';
import { Task } from '#core/base/task.ts';
import { baseName } from '#core/inspect/read/partition-files.ts';
import { RECORDED_RUN } from '#core/lab-api/recorded-run-schema.ts';
import { DEMO_ENDINGS, listDrawnTopics, nameRun } from '#core/lab-api/run-name.ts';
import { MOMENT_TEXT, RUN_ORIGIN, STORY_TEXT } from '#core/lab-api/story-schema.ts';
import { type NameSample, SAVED_BYTES_MAX, type SavedRunView } from '#core/lab-api/views/snapshot-views.ts';
import { hasText, type Note, toArchiveDraftKey } from '#core/lab-api/views/story-views.ts';
import { crc32c } from '#core/protocol/records/checksum.ts';
import { describeArchive } from '#core/snapshot/archive/read-archive.ts';
import { InvalidSnapshotError } from '#core/snapshot/invalid-snapshot-error.ts';
import { readPrefix, sumSizeBytes } from '#core/snapshot/source/log-snapshot.ts';
import { listDrafts, type RunText, setTitle } from '../notes/drafts.ts';
import type { LabContext } from '../runs/lab-context.ts';
import type { SnapshotPlatform } from '../sources/capture/export-source.ts';
import { StateStore } from '../storage/state-store.ts';
import type { SnapshotServiceContext } from './snapshot-service.ts';

/** Version 0.6.0 appended a demo's ending, and renamed a corrupt file. */
const RUN_FILE = /^fencepost-(run|demo|copy)-(\d{1,9})(?:-[a-z]+)?\.fence(?:\.corrupt)?$/;
/** The files of a run whose visit has not ended: its last background save, and its latest text. */
const UNFINISHED_FILE = /^(fencepost-(run|demo|copy)-\d{1,9})\.unfinished\.(?:fence|json)$/;
/** The files that a kill can leave half written. */
const TEMPORARY_FILE = /^fencepost-[\w.-]+\.(?:fence|json|zip)\.tmp$/;
/** Exists while a run in progress is at risk (see `CurrentRun`). It is empty, so that it can also be created on a full disk. */
const UNSAVED_FILE = 'fencepost-run.unsaved';
const RUN_TEXT = v.object({
  ...STORY_TEXT,
  recipes: v.optional(v.array(RECORDED_RUN)),
  origin: v.optional(RUN_ORIGIN),
});
const TEXT_KEY = 'text';
const CACHE_FILE = 'fencepost-runs';
const CACHE_KEY = 'summaries';
/** The number of topics that a text about a run names. */
export const SAMPLE_NAMES_MAX = 4;
const SMALL_RUN_BYTES = 1024 * 1024;

/** The schema of `NameSample`. */
export const NAME_SAMPLE = v.object({ names: v.array(v.string()), more: v.number() });
const SUMMARY = v.object({
  name: v.object({
    title: v.string(),
    ending: v.nullable(v.picklist(DEMO_ENDINGS)),
    isMixed: v.boolean(),
    recipes: v.array(v.string()),
    recipeTitles: v.optional(v.array(v.string())),
    moment: v.nullable(v.object(MOMENT_TEXT)),
  }),
  origin: v.optional(RUN_ORIGIN),
  savedAtMs: v.number(),
  topics: NAME_SAMPLE,
  omittedLogs: NAME_SAMPLE,
  hasText: v.boolean(),
  isCorrupt: v.boolean(),
  hasExperiment: v.optional(v.boolean()),
  /** See `digestNote`. A summary without it is from an earlier version, and is not used. */
  noteDigests: v.optional(v.array(v.string())),
});
/** The schema of `SavedRunView`. */
export const SAVED_RUN = v.object({ ...SUMMARY.entries, path: v.string(), sizeBytes: v.number() });

type Contents = Awaited<ReturnType<typeof describeArchive>>;
type Summary = Omit<SavedRunView, 'path' | 'sizeBytes'> & Pick<v.InferOutput<typeof SUMMARY>, 'noteDigests'>;

/** The path to export a file to, and the receiver of its contents if it is a log snapshot. */
export interface RunTarget {
  readonly path: string;
  readonly onWritten: (contents: Contents) => void;
}

/** What is stored of a run whose lab was killed, or could not save it. */
export interface UnfinishedRun {
  readonly kind: string;
  /** The path that the finished run gets. */
  readonly path: string;
  /** The path of its last save, if there was one. */
  readonly steps: string | undefined;
  readonly text: RunText | undefined;
  readonly editedAtMs: number;
}

/** Returns true if a path has the name of a saved run. */
export function isRunFile(path: string): boolean {
  return RUN_FILE.test(baseName(path));
}

/** Returns the path of a run's background save. */
export function toUnfinishedPath(path: string, extension: 'fence' | 'json' = 'fence'): string {
  return path.replace(/\.fence$/, `.unfinished.${extension}`);
}

/** Returns a short text that identifies a note by its words. Its pin can differ between a draft and a file. */
export function digestNote({ text }: Note): string {
  return `${text.length} ${crc32c(Buffer.from(text))}`;
}

/** Returns the first distinct names, and the number of the others. */
export function toNameSample(all: readonly string[]): NameSample {
  const names = [...new Set(all)];
  return { names: names.slice(0, SAMPLE_NAMES_MAX), more: Math.max(0, names.length - SAMPLE_NAMES_MAX) };
}

/** The saved runs of both broker counts, because a recipe can switch the count in the middle of a talk. */
export class RunFiles {
  /** The real paths of the clusters' directories, by which an opened log snapshot is identified. New runs go into the first. */
  readonly directories: readonly string[];
  readonly #lab: LabContext & SnapshotServiceContext;
  readonly #cache: StateStore;
  readonly #host: SnapshotPlatform;
  readonly #onCorrupt: (run: SavedRunView) => void;

  /** @param onCorrupt Called when a file is first found to be corrupt. */
  constructor(
    lab: LabContext & SnapshotServiceContext,
    host: SnapshotPlatform,
    directories: readonly string[],
    onCorrupt: (run: SavedRunView) => void,
  ) {
    this.#lab = lab;
    this.#cache = new StateStore(lab.platform.disk, lab.directory, CACHE_FILE);
    this.#host = host;
    this.#onCorrupt = onCorrupt;
    this.directories = [
      ...new Set(directories.map((path) => ignoreDiskError(() => lab.platform.disk.realPath(path)) ?? path)),
    ];
    for (const { name, path } of this.#listEntries())
      if (TEMPORARY_FILE.test(name)) ignoreDiskError(() => lab.platform.disk.remove(path));
  }

  /** Returns the runs, latest first. A title that the user has since given to an opened run replaces its own. */
  async list(signal?: AbortSignal): Promise<readonly (SavedRunView & Summary)[]> {
    const { platform, state } = this.#lab;
    const cached = this.#readCache();
    const summaries: Record<string, Summary> = {};
    const drafts = listDrafts(state);
    const task = new Task({ clock: platform.clock, signal });
    const runs: (SavedRunView & Summary)[] = [];
    for (const { key, kind, path, sizeBytes, modifiedMs } of this.listFiles()) {
      const known = cached[key];
      // A file that could not be read is tried again, because a virus scanner may only have locked it.
      const summary =
        known?.isCorrupt === false && known.noteDigests ? known : await this.#read(path, modifiedMs, task);
      summaries[key] = summary;
      const run = { ...summary, path, sizeBytes, ...(kind === 'copy' && { isFromTemporaryLab: true }) };
      if (summary.isCorrupt && known === undefined) this.#onCorrupt(run);
      const draft = drafts.find((each) => each.key === toArchiveDraftKey(summary.savedAtMs, sizeBytes));
      runs.push(
        draft
          ? {
              ...run,
              name: { ...run.name, title: draft.title.trim() },
              hasText: run.hasText || hasText(draft),
            }
          : run,
      );
    }
    if (JSON.stringify(summaries) !== JSON.stringify(cached)) this.#cache.tryWrite(CACHE_KEY, summaries);
    return runs.sort((a, b) => b.savedAtMs - a.savedAtMs);
  }

  /** Returns the files without reading them, highest number first. */
  listFiles(directories = this.directories) {
    const { disk } = this.#lab.platform;
    return this.#listEntries(directories)
      .flatMap(({ name, path }) => {
        const [, kind, number] = RUN_FILE.exec(name) ?? [];
        const stat = kind && ignoreDiskError(() => disk.stat(path));
        if (!stat) return [];
        const { size: sizeBytes, modifiedMs } = stat;
        return {
          name,
          path,
          key: `${name} ${sizeBytes} ${modifiedMs}`,
          kind,
          number: Number(number),
          sizeBytes,
          modifiedMs,
        };
      })
      .sort((a, b) => b.number - a.number);
  }

  #listEntries(directories = this.directories) {
    return directories.flatMap((directory) =>
      (ignoreDiskError(() => this.#lab.platform.disk.list(directory)) ?? []).map(({ name }) => ({
        name,
        directory,
        path: `${directory}/${name}`,
      })),
    );
  }

  /** Returns the runs that have a background save or a stored text. */
  listUnfinished(directories = this.directories): readonly UnfinishedRun[] {
    const { disk } = this.#lab.platform;
    const kinds = new Map<string, string>();
    for (const { name, directory } of this.#listEntries(directories)) {
      const [, stem, kind] = UNFINISHED_FILE.exec(name) ?? [];
      if (kind) kinds.set(`${directory}/${stem}.fence`, kind);
    }
    return Array.from(kinds, ([path, kind]) => ({
      kind,
      path,
      // A run is also saved whole before a reset, which the user can then cancel.
      steps: [toUnfinishedPath(path), path].find((each) => disk.exists(each)),
      editedAtMs: Math.floor(
        ignoreDiskError(() => disk.stat(toUnfinishedPath(path, 'json')))?.modifiedMs ?? 0,
      ),
      text: this.#openText(path).read(TEXT_KEY, RUN_TEXT),
    }));
  }

  /** Stores the latest text of an unfinished run, and returns true if it has changed. @throws The disk's error. */
  writeText(path: string, text: RunText): boolean {
    const store = this.#openText(path);
    const isChanged = JSON.stringify(text) !== JSON.stringify(store.peek(TEXT_KEY));
    if (isChanged) store.write(TEXT_KEY, text);
    return isChanged;
  }

  #openText(path: string): StateStore {
    const name = baseName(toUnfinishedPath(path, 'json'));
    return new StateStore(
      this.#lab.platform.disk,
      path.slice(0, path.lastIndexOf('/')),
      name.slice(0, -'.json'.length),
    );
  }

  /** Stores whether a kill would cost steps, so that the next launch can report that. */
  setUnsaved(isUnsaved: boolean): void {
    const { disk } = this.#lab.platform;
    const path = `${this.directories[0]}/${UNSAVED_FILE}`;
    ignoreDiskError(() => (isUnsaved ? disk.open(path, 'write').close() : disk.remove(path)));
  }

  /** Returns the directories whose last lab ended with steps that were not saved. It reports each loss once. */
  takeUnsaved(): readonly string[] {
    const markers = this.#listEntries().filter(({ name }) => name === UNSAVED_FILE);
    for (const { path } of markers) ignoreDiskError(() => this.#lab.platform.disk.remove(path));
    return markers.map(({ directory }) => directory);
  }

  /** Deletes the background save and the stored text of a run. */
  removeUnfinished(path: string): void {
    for (const extension of ['fence', 'json'] as const)
      ignoreDiskError(() => this.#lab.platform.disk.remove(toUnfinishedPath(path, extension)));
  }

  /** Returns the path for a new run. */
  choosePath(kind: 'run' | 'demo' | 'copy'): string {
    const numbers = this.#listEntries().map(({ name }) => {
      const [, found, number] = RUN_FILE.exec(name.replace(/\.unfinished\.\w+$/, '.fence')) ?? [];
      return found === kind ? Number(number) : 0;
    });
    return `${this.directories[0]}/fencepost-${kind}-${numbers.reduce((a, b) => Math.max(a, b), 0) + 1}.fence`;
  }

  /** Returns an unused path beside the saved runs, for a file that is neither listed nor ever deleted. */
  chooseKeptPath(name: string, extension: 'fence' | 'zip'): string {
    const { disk } = this.#lab.platform;
    const stem = `${this.directories[0]}/fencepost-kept-${name}`;
    return `${findFreeName(stem, (each) => disk.exists(`${each}.${extension}`))}.${extension}`;
  }

  /** Replaces `target` atomically with the file that `write` exports, without blocking. @throws The error of `write` or of the disk. */
  async write<T>(
    target: string,
    signal: AbortSignal | undefined,
    write: (target: RunTarget) => Promise<T>,
  ): Promise<T> {
    const { disk } = this.#lab.platform;
    // An export cannot be written into a log directory.
    const folder = this.#host.createTempDirectory();
    const path = `${folder}/${baseName(target)}`;
    const temporary = `${target}.tmp`;
    let contents: Contents | undefined;
    try {
      const result = await write({
        path,
        onWritten: (written) => {
          contents = written;
        },
      });
      const file = disk.open(temporary, 'write');
      try {
        for (const chunk of readPrefix(disk, path, disk.stat(path)?.size ?? 0))
          await file.writeAsync(file.size(), chunk);
        await file.sync();
      } finally {
        file.close();
      }
      signal?.throwIfAborted();
      disk.rename(temporary, target);
      await disk.syncDirectory(target.slice(0, target.lastIndexOf('/')));
      const listed = this.listFiles().find((each) => each.path === target);
      if (listed)
        this.#cache.tryWrite(CACHE_KEY, {
          ...this.#readCache(),
          [listed.key]: summarize(contents, listed.modifiedMs),
        });
      return result;
    } finally {
      ignoreDiskError(() => disk.remove(temporary));
      // After a kill, a folder is only removed if it still has its marker file, so that goes last.
      await disk.removeAsync(path).finally(() => disk.removeAsync(folder));
    }
  }

  /** Gives a run a title in its draft, so its file stays as it is. @throws If the file cannot be read, or the disk's error. */
  async rename(path: string, title: string): Promise<void> {
    const { disk, clock } = this.#lab.platform;
    const { codecs } = this.#host;
    const { manifest, story } = await describeArchive({ disk, codecs, path, task: new Task({ clock }) });
    setTitle(this.#lab, toArchiveDraftKey(manifest.createdAtMs, disk.stat(path)?.size ?? 0), title, story);
  }

  /** Closes and deletes a run. @throws The disk's error. */
  remove(path: string): void {
    const { opened, platform } = this.#lab;
    for (const { id } of opened.list()) if (opened.get(id).filePath === path) opened.close(id);
    platform.disk.remove(path);
  }

  /** Returns the runs to delete to stay within `SAVED_BYTES_MAX`: the largest, but never the latest of a kind or one with the user's text. */
  async listExcess(signal?: AbortSignal): Promise<readonly SavedRunView[]> {
    const files = this.listFiles();
    let totalBytes = sumSizeBytes(files);
    if (totalBytes <= SAVED_BYTES_MAX) return [];
    const latest = [...new Map(files.toReversed().map(({ kind, path }) => [kind, path])).values()];
    const candidates = (await this.list(signal))
      .filter((run) => !run.hasText && !run.isCorrupt && !latest.includes(run.path))
      .sort((a, b) => b.sizeBytes - a.sizeBytes || a.savedAtMs - b.savedAtMs);
    // If the protected runs alone exceed the limit, no deletion can meet it, so the small runs are kept.
    const bytesMin = totalBytes - sumSizeBytes(candidates) > SAVED_BYTES_MAX ? SMALL_RUN_BYTES : 0;
    return candidates.filter(({ sizeBytes }) => {
      if (totalBytes <= SAVED_BYTES_MAX || sizeBytes < bytesMin) return false;
      totalBytes -= sizeBytes;
      return true;
    });
  }

  #readCache(): Readonly<Record<string, Summary>> {
    return this.#cache.read(CACHE_KEY, v.record(v.string(), SUMMARY)) ?? {};
  }

  async #read(path: string, modifiedMs: number, task: Task): Promise<Summary> {
    try {
      const { disk } = this.#lab.platform;
      return summarize(await describeArchive({ disk, codecs: this.#host.codecs, path, task }), modifiedMs);
    } catch (error) {
      const unread = summarize(undefined, modifiedMs);
      if (error instanceof InvalidSnapshotError || isDiskError(error)) return unread;
      if (!(error instanceof NewerRevisionError)) throw error;
      // It may hold the user's text, so it is never deleted for space. Without `noteDigests`, its cached summary is not used.
      return { ...unread, noteDigests: undefined, isCorrupt: false, hasText: true };
    }
  }
}

function summarize(read: Contents | undefined, modifiedMs: number): Summary {
  const story = read?.story ?? null;
  const { partitions = [], checks = [], createdAtMs = modifiedMs } = read?.manifest ?? {};
  return {
    name: nameRun(story),
    ...(story?.origin && { origin: story.origin }),
    savedAtMs: createdAtMs,
    topics: toNameSample([
      ...(story?.steps.flatMap(listDrawnTopics) ?? []),
      ...partitions.flatMap(({ topic, isInternal }) => (isInternal ? [] : topic)),
    ]),
    omittedLogs: toNameSample(
      checks.flatMap(({ check, params }) => (check === 'logOmitted' ? String(params['topic']) : [])),
    ),
    hasText: story !== null && hasText(story),
    isCorrupt: read === undefined,
    hasExperiment: read && read.manifest.missingExperiment === undefined,
    noteDigests: story?.notes.map(digestNote) ?? [],
  };
}
