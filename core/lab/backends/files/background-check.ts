import type { Cancel, Clock } from '#core/base/clock.ts';
import { TaskCancelledError, type TaskProgress } from '#core/base/task.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { parseSegmentFileName } from '#core/format/file-names.ts';
import type { ListedPartition, PathListing } from '#core/inspect/pages/listing.ts';
import { sumSegmentBytes } from '#core/inspect/read/partition-files.ts';
import type { RunningScan, ScanWorker } from '#core/inspect/scan/scan-worker.ts';
import type { CorruptionView } from '#core/inspect/views/corruption-views.ts';
import type { OffsetGap, OffsetSummaryView } from '#core/inspect/views/summary-views.ts';
import type { IntegrityCheckView } from '#core/lab-api/views/log-source-views.ts';

/**
 * The largest source that is checked automatically. Checking this much takes about 30 s on a fast disk and minutes on a
 * slow one.
 */
const CHECK_BYTES_MAX = 4 * 1024 ** 3;
/** The delay before the first check, which leaves the CPU to the window while it first renders the source. */
const START_DELAY_MS = 300;
/** Limits rechecks to about 1/20 of the elapsed time. */
const RECHECK_DELAY_FACTOR = 20;
const RECHECK_DELAY_MIN_MS = 2_000;
/** Offset gaps retained across all partitions. Further gaps are only available from an explicit offset summary. */
const GAPS_MAX = 100_000;

/** The result of checking a partition, with the state of its files at that time. */
interface PartitionCheckResult {
  readonly signatures: SegmentSignatures;
  readonly corruptions: readonly CorruptionView[];
  /** Null after a partial recheck, or if there are too many gaps to retain. */
  readonly gaps: readonly OffsetGap[] | null;
  /** True if the partition could not be read. */
  readonly hasFailed: boolean;
}

interface BackgroundCheckOptions {
  readonly clock: Clock;
  readonly scanWorker: ScanWorker;
  readonly onProgress: (progress: TaskProgress) => void;
  /** Called after each partition is checked. */
  readonly onChange: () => void;
}

/**
 * Verifies every batch of an opened log source on the scan worker.
 *
 * A partition with segments is unchecked until it has a result, which can also record that it was unreadable.
 * A result becomes outdated when the partition's files change, and the partition is then rechecked from its
 * first changed segment. Unchecked partitions come first, starting with the one that the user is viewing.
 * Rechecks are throttled, because a running broker changes its files constantly.
 *
 * `DirectoryLogSource` passes each new listing to `update`, and calls `suspend` while it computes an offset
 * summary, whose findings become results too. No scan starts while the check is suspended, after `close`, or
 * while the source is larger than `CHECK_BYTES_MAX`. Only one loop runs at a time, and it scans one partition
 * at a time. Results are kept only for partitions in the current listing, and each result stores the file
 * signatures from before its scan, so that a change during the scan is detected afterwards.
 */
export class BackgroundCheck {
  readonly #options: BackgroundCheckOptions;
  readonly #results = new Map<string, PartitionCheckResult>();
  /** The partitions of the current listing, by name. */
  #partitions: ReadonlyMap<string, ListedPartition> = new Map();
  /** The partitions that have never been checked, in listing order. */
  readonly #unchecked = new Map<string, ListedPartition>();
  #listing: PathListing;
  #running: RunningScan<OffsetSummaryView> | undefined;
  #isLooping = false;
  /** True if the check was resumed before the cancelled loop had exited. */
  #needsRestart = false;
  #isClosed = false;
  /** Number of explicit offset summaries in progress. The check is suspended while this is positive. */
  #suspendCount = 0;
  #prioritizedName: string | undefined;
  #doneBytes = 0;
  #scanBytes = 0;
  #recheckAtMs = 0;
  #cancelRecheck: Cancel | undefined;
  #hasBegun = false;
  #cancelStart: Cancel | undefined;

  constructor(options: BackgroundCheckOptions, listing: PathListing) {
    this.#options = options;
    this.#listing = listing;
    this.#applyListing(listing);
  }

  /** Applies a listing and schedules a check of its new and changed partitions. */
  update(listing: PathListing): void {
    this.#applyListing(listing);
    if (this.#hasBegun) {
      void this.#run();
      return;
    }
    this.#cancelStart ??= this.#options.clock.schedule(START_DELAY_MS, () => {
      this.#hasBegun = true;
      void this.#run();
    });
  }

  #applyListing(listing: PathListing): void {
    this.#listing = listing;
    this.#partitions = new Map(listing.partitions.map((listed) => [partitionName(listed.files), listed]));
    for (const name of this.#results.keys()) if (!this.#partitions.has(name)) this.#results.delete(name);
    this.#unchecked.clear();
    for (const [name, listed] of this.#partitions) {
      // Skip partitions without readable segments. The directory listing already reports their errors.
      const isReadable = listed.files.segments.length > 0;
      if (isReadable && !this.#results.has(name)) this.#unchecked.set(name, listed);
    }
  }

  /** Moves a partition that the user is viewing to the front of the queue. */
  prioritize(topicPartition: TopicPartition): void {
    this.#prioritizedName = partitionName(topicPartition);
  }

  view(): IntegrityCheckView {
    const remainingBytes = sumSegmentBytes([...this.#unchecked.values()].map(({ files }) => files));
    return {
      state: this.#state(),
      doneBytes: this.#doneBytes + this.#scanBytes,
      totalBytes: this.#doneBytes + remainingBytes,
    };
  }

  #state(): IntegrityCheckView['state'] {
    if (this.#unchecked.size > 0) return this.#isTooLarge ? 'too-large' : 'running';
    for (const { hasFailed } of this.#results.values()) if (hasFailed) return 'failed';
    return 'done';
  }

  /**
   * Returns whether a partition has been fully checked, and its corruptions. `quickFindings`, from reading only the
   * ends of the log, covers the unchecked segments.
   */
  getResult(
    listed: ListedPartition,
    quickFindings: readonly CorruptionView[],
  ): { readonly isChecked: boolean; readonly corruptions: readonly CorruptionView[] } {
    const result = this.#results.get(partitionName(listed.files));
    if (result === undefined || result.hasFailed) return { isChecked: false, corruptions: quickFindings };
    const from = findFirstChangedSegment(result.signatures, listed);
    if (from === undefined) return { isChecked: true, corruptions: result.corruptions };
    const kept = result.corruptions.filter((corruption) => isBefore(corruption, from));
    const fresh = quickFindings.filter((corruption) => !isBefore(corruption, from));
    return { isChecked: !this.#isTooLarge, corruptions: [...kept, ...fresh] };
  }

  /** Returns a partition's offset gaps, or null unless a full check of its current files recorded them. */
  findGaps(listed: ListedPartition): readonly OffsetGap[] | null {
    const result = this.#results.get(partitionName(listed.files));
    if (result === undefined || findFirstChangedSegment(result.signatures, listed) !== undefined) return null;
    return result.gaps;
  }

  /**
   * Suspends the check for an explicit offset summary. The returned callbacks store that summary's results and resume
   * the check.
   */
  suspend(): { readonly recordSummary: (summary: OffsetSummaryView) => void; readonly resume: () => void } {
    const partitions = this.#partitions;
    this.#suspendCount++;
    this.#running?.cancel();
    return {
      recordSummary: (summary) => this.#recordSummary(summary, partitions),
      resume: () => {
        this.#suspendCount--;
        this.#needsRestart = this.#isLooping;
        void this.#run();
      },
    };
  }

  close(): void {
    this.#isClosed = true;
    this.#cancelStart?.();
    this.#cancelRecheck?.();
    this.#running?.cancel();
  }

  #recordSummary({ partitions }: OffsetSummaryView, listed: ReadonlyMap<string, ListedPartition>): void {
    for (const { corruptions, holes, ...topicPartition } of partitions) {
      const name = partitionName(topicPartition);
      const listedPartition = listed.get(name);
      if (listedPartition === undefined) continue;
      const found = { corruptions, gaps: holes, hasFailed: false };
      this.#storeResult(name, { ...found, signatures: computeSegmentSignatures(listedPartition) });
    }
  }

  #storeResult(name: string, result: PartitionCheckResult): void {
    // The partition may have been deleted during the check.
    if (!this.#partitions.has(name)) return;
    this.#results.delete(name);
    this.#results.set(name, this.#hasRoomFor(result.gaps) ? result : { ...result, gaps: null });
    this.#unchecked.delete(name);
  }

  #hasRoomFor(known: readonly OffsetGap[] | null): boolean {
    let count = known?.length ?? 0;
    for (const { gaps } of this.#results.values()) count += gaps?.length ?? 0;
    return count <= GAPS_MAX;
  }

  get #isTooLarge(): boolean {
    return this.#listing.sizeBytes > CHECK_BYTES_MAX;
  }

  #next(): ListedPartition | undefined {
    const preferred =
      this.#prioritizedName === undefined ? undefined : this.#unchecked.get(this.#prioritizedName);
    if (preferred !== undefined) return preferred;
    for (const listed of this.#unchecked.values()) return listed;
    const { clock } = this.#options;
    const changed = this.#listing.partitions.find((listed) => this.#findStartSegment(listed) !== undefined);
    const waitMs = this.#recheckAtMs - clock.monotonicMs();
    if (changed === undefined || waitMs <= 0) return changed;
    this.#cancelRecheck?.();
    this.#cancelRecheck = clock.schedule(waitMs, () => void this.#run());
    return undefined;
  }

  /** Returns the base offset of the first segment to check, or undefined if there is nothing to check. */
  #findStartSegment(listed: ListedPartition): number | undefined {
    const result = this.#results.get(partitionName(listed.files));
    if (result !== undefined) return findFirstChangedSegment(result.signatures, listed);
    return listed.files.segments.length > 0 ? 0 : undefined;
  }

  async #run(): Promise<void> {
    if (this.#isLooping) return;
    this.#isLooping = true;
    try {
      while (!this.#isClosed && this.#suspendCount === 0 && !this.#isTooLarge) {
        const listed = this.#next();
        if (listed === undefined) break;
        await this.#check(listed);
      }
    } catch (error) {
      // Cancelled by `close`, or by `suspend`, whose caller resumes the check.
      if (!(error instanceof TaskCancelledError)) throw error;
    } finally {
      this.#isLooping = false;
      this.#running = undefined;
      this.#scanBytes = 0;
    }
    if (!this.#needsRestart) return;
    this.#needsRestart = false;
    await this.#run();
  }

  async #check(listed: ListedPartition): Promise<void> {
    const { clock, onChange } = this.#options;
    const name = partitionName(listed.files);
    const known = this.#results.get(name);
    const fromSegment = this.#findStartSegment(listed) ?? 0;
    const startMs = clock.monotonicMs();
    // Rechecks do not report progress.
    this.#running = this.#scan(listed, { fromSegment, isQuiet: known !== undefined });
    const found = await this.#running.result.then(
      ({ partitions: [partition] }) => {
        const { corruptions = [], holes = [] } = partition ?? {};
        return { corruptions, gaps: fromSegment > 0 ? null : holes, hasFailed: false };
      },
      (error: unknown) => {
        if (error instanceof TaskCancelledError) throw error;
        return { corruptions: [], gaps: null, hasFailed: true };
      },
    );
    const kept = known?.corruptions.filter((corruption) => isBefore(corruption, fromSegment)) ?? [];
    this.#storeResult(name, {
      ...found,
      signatures: computeSegmentSignatures(listed),
      corruptions: [...kept, ...found.corruptions],
    });
    this.#scanBytes = 0;
    if (known === undefined) this.#doneBytes += sumSegmentBytes([listed.files]);
    else {
      const nowMs = clock.monotonicMs();
      this.#recheckAtMs = nowMs + Math.max(RECHECK_DELAY_MIN_MS, (nowMs - startMs) * RECHECK_DELAY_FACTOR);
    }
    onChange();
  }

  #scan(
    { files }: ListedPartition,
    { fromSegment, isQuiet }: { readonly fromSegment: number; readonly isQuiet: boolean },
  ): RunningScan<OffsetSummaryView> {
    const { scanWorker, onProgress } = this.#options;
    const path = this.#listing.kind === 'file' ? this.#listing.path : files.directory;
    const options = { path, topic: null, partition: 0, depth: 'records', fromSegment } as const;
    return scanWorker.startSummary(options, ({ doneBytes }) => {
      if (isQuiet) return;
      this.#scanBytes = doneBytes;
      const { state, ...progress } = this.view();
      if (state === 'running') onProgress({ phase: 'verify', ...progress });
    });
  }
}

/** Returns true if a corruption is in a segment before `from`. Always false for files without a base offset. */
function isBefore({ file, segment }: CorruptionView, from: number): boolean {
  return segment >= 0 && parseSegmentFileName(file) !== undefined && segment < from;
}

/** The sizes and modification times of a partition's files, used to detect which segments have changed. */
interface SegmentSignatures {
  readonly signature: string;
  /** Segment base offsets, ascending. */
  readonly bases: readonly number[];
  /** The names, sizes and modification times of each segment's files, by base offset. */
  readonly bySegment: ReadonlyMap<number, string>;
}

/** Splits a partition's signature by segment. Files without a base offset are assigned to the last segment. */
function computeSegmentSignatures({ signature, files }: ListedPartition): SegmentSignatures {
  const bases = files.segments.map(({ baseOffset }) => baseOffset);
  const bySegment = new Map<number, string>(bases.map((base) => [base, '']));
  let index = 0;
  for (const line of signature.trimEnd().split('\n').sort()) {
    const base = /^[0-9]{20}(?=\.)/.exec(line)?.[0];
    const offset = base === undefined ? Number.POSITIVE_INFINITY : Number(base);
    // Both the file names and the segments are in ascending order.
    while (index + 1 < bases.length && (bases[index + 1] as number) <= offset) index++;
    const owner = bases[index];
    if (owner !== undefined) bySegment.set(owner, `${bySegment.get(owner) ?? ''}${line}\n`);
  }
  return { signature, bases, bySegment };
}

/**
 * Returns the base offset of the first segment that is new, has changed, or precedes a removed segment. Returns
 * undefined if nothing changed or only the oldest segments were deleted.
 */
function findFirstChangedSegment(before: SegmentSignatures, listed: ListedPartition): number | undefined {
  if (before.signature === listed.signature) return undefined;
  const now = computeSegmentSignatures(listed);
  for (const [i, base] of now.bases.entries()) {
    const previous = now.bases[i - 1];
    const oldIndex = before.bases.indexOf(base);
    if (oldIndex >= 0 && previous !== undefined && before.bases[oldIndex - 1] !== previous) return previous;
    if (before.bySegment.get(base) !== now.bySegment.get(base)) return base;
  }
  return undefined;
}
