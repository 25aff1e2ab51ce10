/** The files of the saved runs. Their names and topics are cached, so that a launch reads only the files that were changed or added by hand. */
import * as v from 'valibot';
import type { ArchiveCodecs } from '#core/base/archive-codecs.ts';
import { ignoreDiskError, isDiskError } from '#core/base/disk-error.ts';
import { Task } from '#core/base/task.ts';
import { DEMO_ENDINGS, listDrawnTopics, nameRun } from '#core/lab-api/run-name.ts';
import { MOMENT_TEXT } from '#core/lab-api/story-schema.ts';
import { type NameSample, SAVED_BYTES_MAX, type SavedRunView } from '#core/lab-api/views/snapshot-views.ts';
import { hasText, toArchiveDraftKey } from '#core/lab-api/views/story-views.ts';
import { describeArchive } from '#core/snapshot/archive/read-archive.ts';
import { InvalidSnapshotError } from '#core/snapshot/invalid-snapshot-error.ts';
import { sumSizeBytes } from '#core/snapshot/source/log-snapshot.ts';
import type { LabContext } from '../runs/lab-context.ts';
import { StateStore } from '../state-store.ts';
import { listDrafts } from './drafts.ts';
import type { SnapshotServiceContext } from './snapshot-service.ts';

/** Version 0.6.0 appended a demo's ending, and renamed a corrupt file. */
const RUN_FILE = /^fencepost-(run|demo|copy)-(\d{1,9})(?:-[a-z]+)?\.fence(?:\.corrupt)?$/;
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
  savedAtMs: v.number(),
  topics: NAME_SAMPLE,
  omittedLogs: NAME_SAMPLE,
  hasText: v.boolean(),
  isCorrupt: v.boolean(),
});
/** The schema of `SavedRunView`. */
export const SAVED_RUN = v.object({ ...SUMMARY.entries, path: v.string(), sizeBytes: v.number() });

type Contents = Awaited<ReturnType<typeof describeArchive>>;
type Summary = Omit<SavedRunView, 'path' | 'sizeBytes'>;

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
  readonly #codecs: ArchiveCodecs;
  readonly #onCorrupt: (run: SavedRunView) => void;

  /** @param onCorrupt Called when a file is first found to be corrupt. */
  constructor(
    lab: LabContext & SnapshotServiceContext,
    codecs: ArchiveCodecs,
    directories: readonly string[],
    onCorrupt: (run: SavedRunView) => void,
  ) {
    this.#lab = lab;
    this.#cache = new StateStore(lab.platform.disk, lab.directory, CACHE_FILE);
    this.#codecs = codecs;
    this.#onCorrupt = onCorrupt;
    this.directories = [
      ...new Set(directories.map((path) => ignoreDiskError(() => lab.platform.disk.realPath(path)) ?? path)),
    ];
  }

  /** Returns the runs, latest first. A title that the user has since given to an opened run replaces its own. */
  async list(signal?: AbortSignal): Promise<readonly SavedRunView[]> {
    const { platform, state } = this.#lab;
    const cached = this.#readCache();
    const summaries: Record<string, Summary> = {};
    const drafts = listDrafts(state);
    const task = new Task({ clock: platform.clock, signal });
    const runs: SavedRunView[] = [];
    for (const { key, path, sizeBytes, modifiedMs } of this.listFiles()) {
      const known = cached[key];
      // A file that could not be read is tried again, because a virus scanner may only have locked it. Version 0.7.0 omits the titles.
      const summary =
        known?.isCorrupt === false && known.name.recipeTitles
          ? known
          : summarize(await this.#read(path, task), modifiedMs);
      summaries[key] = summary;
      const run = { ...summary, path, sizeBytes };
      if (summary.isCorrupt && known === undefined) this.#onCorrupt(run);
      const draft = drafts.find((each) => each.key === toArchiveDraftKey(summary.savedAtMs, sizeBytes));
      runs.push(
        draft && hasText(draft)
          ? { ...run, name: { ...run.name, title: draft.title.trim() }, hasText: true }
          : run,
      );
    }
    if (JSON.stringify(summaries) !== JSON.stringify(cached)) this.#cache.tryWrite(CACHE_KEY, summaries);
    return runs.sort((a, b) => b.savedAtMs - a.savedAtMs);
  }

  /** Returns the files without reading them, highest number first. */
  listFiles(directories = this.directories) {
    const { disk } = this.#lab.platform;
    return directories
      .flatMap((directory) =>
        (ignoreDiskError(() => disk.list(directory)) ?? []).flatMap(({ name }) => {
          const path = `${directory}/${name}`;
          const [, kind, number] = RUN_FILE.exec(name) ?? [];
          const stat = kind && ignoreDiskError(() => disk.stat(path));
          return stat
            ? {
                name,
                path,
                key: `${name} ${stat.size} ${stat.modifiedMs}`,
                kind,
                number: Number(number),
                sizeBytes: stat.size,
                modifiedMs: stat.modifiedMs,
              }
            : [];
        }),
      )
      .sort((a, b) => b.number - a.number);
  }

  /** Returns the path for a new run. */
  choosePath(kind: 'run' | 'demo' | 'copy'): string {
    const latest = this.listFiles().find((file) => file.kind === kind);
    return `${this.directories[0]}/fencepost-${kind}-${(latest?.number ?? 0) + 1}.fence`;
  }

  /** Writes a run atomically. @throws The disk's error. */
  write(path: string, bytes: Buffer, contents: Contents): void {
    this.#lab.platform.disk.replace(path, bytes);
    const file = this.listFiles().find((each) => each.path === path);
    if (file)
      this.#cache.tryWrite(CACHE_KEY, {
        ...this.#readCache(),
        [file.key]: summarize(contents, file.modifiedMs),
      });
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

  /** Returns undefined for a corrupt or unreadable file. */
  #read(path: string, task: Task): Promise<Contents | undefined> {
    return describeArchive({ disk: this.#lab.platform.disk, codecs: this.#codecs, path, task }).catch(
      (error: unknown) => {
        if (error instanceof InvalidSnapshotError || isDiskError(error)) return undefined;
        throw error;
      },
    );
  }
}

function summarize(read: Contents | undefined, modifiedMs: number): Summary {
  const story = read?.story ?? null;
  const { partitions = [], checks = [], createdAtMs = modifiedMs } = read?.manifest ?? {};
  return {
    name: nameRun(story),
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
  };
}
