import * as v from 'valibot';
import type { Disk } from '#core/base/disk.ts';
import { ignoreDiskError } from '#core/base/disk-error.ts';
import { toArchiveDraftKey } from '#core/lab-api/views/story-views.ts';
import type { LogSourceRegistry } from '../backends/files/log-source-registry.ts';
import type { LabContext } from '../runs/lab-context.ts';
import { readOtherState } from '../storage/state-store.ts';
import type { SavedRuns } from './saved-runs.ts';

type TickedLab = Pick<LabContext, 'cluster' | 'copy' | 'state' | 'workspaces'> & {
  readonly opened: LogSourceRegistry;
  readonly savedRuns: SavedRuns | undefined;
};

const STATE_KEY = 'untickedTopics';
/** The set of the topics that were unticked when the lab was emptied. Its saved runs, and the temporary labs that repeat them, still have those. */
const EMPTIED_KEY = 'emptied';
const STORED = v.array(v.tuple([v.string(), v.array(v.string())]));

/** Returns the topics that are unticked for the saved runs of another lab's data directory. */
export function readUntickedOfRuns(disk: Disk, directory: string): readonly string[] {
  const stored = readOtherState(disk, directory, STATE_KEY, STORED) ?? [];
  return stored.flatMap(([key, topics]) => (key === '' || key === EMPTIED_KEY ? topics : []));
}

/** Keeps the topics that the user has unticked in the Export dialog, by source. A choice that cannot be stored holds until quitting. */
export class UntickedTopics {
  readonly #lab: TickedLab;
  readonly #local: TickedLab | undefined;
  readonly #bySource: Map<string, Set<string>>;

  /**
   * @param local The lab of the embedded broker, if `lab` runs on a remote cluster.
   * @param earlier Those of another lab of this process, which are shared.
   */
  constructor(lab: TickedLab, local: TickedLab | undefined, earlier: UntickedTopics | undefined) {
    this.#lab = lab;
    this.#local = local;
    this.#bySource = earlier
      ? earlier.#bySource
      : new Map(lab.state.read(STATE_KEY, STORED)?.map(([key, topics]) => [key, new Set(topics)]));
  }

  /**
   * Returns the unticked topics of a source. The built-in brokers and their saved runs share one set, because the same programs write to
   * them. Another file has its own, however often it is opened.
   */
  get(source: string | undefined): ReadonlySet<string> {
    return new Set(this.#listSets(source).flatMap((topics) => [...topics]));
  }

  /** @throws The disk's error. */
  setTicked(source: string | undefined, topics: readonly string[], isTicked: boolean): void {
    for (const unticked of this.#listSets(source).slice(0, isTicked ? undefined : 1))
      for (const topic of topics) unticked[isTicked ? 'delete' : 'add'](topic);
    this.#store();
  }

  #listSets(source: string | undefined): readonly Set<string>[] {
    const { opened, cluster, copy } = this.#lab;
    const { archive, path } = opened.list().find(({ id }) => id === source) ?? {};
    const isSavedRun =
      source && archive && (this.#local ?? this.#lab).savedRuns?.has(opened.get(source).filePath);
    if (isSavedRun || (source === undefined && copy)) return [this.#getSet(''), this.#getSet(EMPTIED_KEY)];
    const fileKey = archive ? toArchiveDraftKey(archive.createdAtMs, archive.sizeBytes) : path;
    return [this.#getSet(fileKey ?? source ?? (this.#local ? cluster.metadata.clusterId() : ''))];
  }

  #getSet(key: string): Set<string> {
    return this.#bySource.getOrInsert(key, new Set());
  }

  #store(): void {
    const stored = [...this.#bySource].flatMap(([key, names]) => (names.size > 0 ? [[key, [...names]]] : []));
    this.#lab.state.write(STATE_KEY, stored);
  }

  /** Returns a function that leaves the choices for the lab's own topics to its saved runs. Call it once the present topics have been deleted. */
  prepareReset(): () => void {
    const { cluster, workspaces, savedRuns } = this.#lab;
    // A program creates its topic again, with the same private data. The lab's next topic of a name is unrelated to the last one.
    const programTopics = cluster.metadata
      .topics()
      .flatMap(({ id, name }) =>
        workspaces.isForeign('topicId', id) || savedRuns?.externalTopicIds.has(id) ? name : [],
      );
    return () => {
      const [unticked] = this.#listSets(undefined);
      const own = [...(unticked ?? [])].filter((name) => !programTopics.includes(name));
      for (const name of own) {
        unticked?.delete(name);
        this.#getSet(EMPTIED_KEY).add(name);
      }
      if (own.length > 0) ignoreDiskError(() => this.#store());
    };
  }
}
