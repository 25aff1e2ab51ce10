import type { TaskControl } from '#core/base/task.ts';
import { isSamePartition, type TopicPartition } from '#core/base/topic-partition.ts';
import type {
  OffsetGap,
  OffsetGaps,
  OffsetSummaryView,
  PartitionSummaryView,
} from '#core/inspect/views/summary-views.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import { type LabSession, toLabFailure } from '../../../app/connection/lab-session.svelte.ts';
import type { SourceStore } from '../../sources/source-store.svelte.ts';

interface OffsetSummaryResult {
  readonly ref: TopicPartition;
  readonly view: OffsetSummaryView;
}

/** Runs the cancellable scan that classifies every offset of a partition, and holds its progress and result. */
export class OffsetSummaryStore {
  /** The partition being scanned, or null when idle. */
  running: TopicPartition | null = $state.raw(null);
  doneBytes = $state(0);
  totalBytes = $state(0);
  failure: LabFailure | null = $state.raw(null);
  wasCancelled = $state(false);
  #result: OffsetSummaryResult | null = $state.raw(null);
  /** Offset gaps found by the background integrity check, or by `findGaps`. */
  #knownGaps: { readonly ref: TopicPartition; readonly gaps: readonly OffsetGap[] } | null = $state.raw(null);
  #highlighted: { readonly ref: TopicPartition; readonly offset: number } | null = $state.raw(null);
  readonly #session: LabSession;
  readonly #source: SourceStore;
  #abort = new AbortController();

  constructor(session: LabSession, source: SourceStore) {
    this.#source = source;
    this.#session = session;
  }

  get #isPast(): boolean {
    return this.#source.ref.at !== undefined;
  }

  /** Returns the latest summary if it is for this partition, otherwise null. */
  getSummary(
    ref: TopicPartition,
  ): { readonly view: OffsetSummaryView; readonly partition: PartitionSummaryView } | null {
    const result = this.#result;
    const [partition] = result?.view.partitions ?? [];
    if (result === null || partition === undefined || !isSamePartition(result.ref, ref)) return null;
    return { view: result.view, partition };
  }

  /** Returns the known offset gaps of a partition and their causes. */
  getGaps(ref: TopicPartition): readonly OffsetGap[] {
    const knownGaps = this.#knownGaps;
    const known = knownGaps !== null && isSamePartition(knownGaps.ref, ref) ? knownGaps.gaps : [];
    const scanned = this.getSummary(ref)?.partition.holes;
    // A live log may have been compacted since its summary.
    return this.#source.isLive ? [...(scanned ?? []), ...known] : (scanned ?? known);
  }

  /** Loads the gaps found by the background check, without scanning. Does nothing for the lab's own partitions. */
  async loadKnownGaps(ref: TopicPartition): Promise<void> {
    const { topic, partition } = ref;
    const id = this.#source.openedId;
    if (id === undefined) return;
    const target = { topic, partition };
    const value = await this.#session.call('opened.offsetGaps', { id, topic, partition });
    if (id === this.#source.id && !this.#isPast)
      this.#knownGaps = value === null ? null : { ref: target, gaps: value };
  }

  /** Scans for the gaps of a live log, or of an earlier position. Keeps no summary, which would soon be out of date. */
  async findGaps({ topic, partition }: TopicPartition, signal: AbortSignal): Promise<OffsetGaps> {
    const found = await this.#session.call(
      'logs.gaps',
      { ...this.#source.ref, topic, partition },
      { signal },
    );
    if (!signal.aborted) this.#knownGaps = { ref: { topic, partition }, gaps: found.gaps };
    return found;
  }

  /** Returns the offset passed to `explainOffset` for this partition, or null. */
  getHighlightedOffset(ref: TopicPartition): number | null {
    const highlighted = this.#highlighted;
    return highlighted !== null && isSamePartition(highlighted.ref, ref) ? highlighted.offset : null;
  }

  /** Highlights the reason an offset is not delivered, scanning the partition if necessary. */
  async explainOffset(ref: TopicPartition, offset: number): Promise<void> {
    const { topic, partition } = ref;
    this.#highlighted = { ref: { topic, partition }, offset };
    if (!this.#isPast && this.getSummary(ref) === null && !this.isRunning(ref)) await this.scan(ref);
  }

  isRunning(ref: TopicPartition): boolean {
    return this.running !== null && isSamePartition(this.running, ref);
  }

  /** Scans a partition, superseding any scan in progress. */
  async scan(ref: TopicPartition): Promise<void> {
    const { topic, partition } = ref;
    const target = { topic, partition };
    this.running = target;
    this.doneBytes = 0;
    this.totalBytes = 0;
    this.failure = null;
    this.wasCancelled = false;
    this.#abort.abort();
    this.#abort = new AbortController();
    const control: TaskControl = {
      signal: this.#abort.signal,
      onProgress: ({ doneBytes, totalBytes }) => {
        if (this.running !== target) return;
        this.doneBytes = doneBytes;
        this.totalBytes = totalBytes;
      },
    };
    try {
      const { value } = await this.#session.call(
        'logs.summary',
        { ...this.#source.ref, topic, partition },
        control,
      );
      if (this.running === target) this.#result = { ref: target, view: value };
    } catch (error) {
      if (this.running !== target) return;
      const failure = toLabFailure(error);
      this.wasCancelled = failure.code === 'CANCELLED';
      this.failure = this.wasCancelled ? null : failure;
    } finally {
      if (this.running === target) this.running = null;
    }
  }

  /** Cancels the scan and discards all results. */
  clear(): void {
    this.cancel();
    this.wasCancelled = false;
    this.running = this.failure = this.#result = this.#knownGaps = this.#highlighted = null;
  }

  cancel(): void {
    this.#abort.abort();
  }
}
