import { untrack } from 'svelte';
import type { Known } from '#core/base/known.ts';
import { isSamePartition, type TopicPartition } from '#core/base/topic-partition.ts';
import type { ByteView } from '#core/inspect/views/byte-views.ts';
import type { BatchView, SourcePartitionView } from '#core/inspect/views/log-views.ts';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import type { CursorFollower } from '../../app/connection/cursor.svelte.ts';
import type { LabSession } from '../../app/connection/lab-session.svelte.ts';
import { LiveView, loadViews, toKnown } from '../../app/connection/live-view.svelte.ts';
import { Labels } from '../../drawings/labels/labels.ts';
import { nextFrame } from '../../ui/next-frame.ts';
import type { SourceStore } from '../sources/source-store.svelte.ts';
import { hasRecordAt } from './paging/batch-slices.ts';
import { FilteredLog } from './paging/filtered-log.svelte.ts';
import type { BatchRangeQuery, LogBounds, PageUnit } from './paging/log-pages.ts';
import { createBatchRow, getRecordRows, getRowRecord } from './paging/log-rows.ts';
import { LogScroll } from './paging/log-scroll.svelte.ts';
import { getSearchableKeys, parseRecordFilter } from './table/record-filter.ts';

/**
 * The content of the hex view. The `position` kind is a byte position in an opened segment, which may hold a corrupt
 * batch. A file is shown from its byte `position`, by default from its start.
 */
export type HexViewTarget =
  | { readonly kind: 'batch'; readonly baseOffset: number }
  | { readonly kind: 'position'; readonly segment: number; readonly position: number }
  | { readonly kind: 'file'; readonly segment: number; readonly name: string; readonly position?: number };

export type LogsMode = 'records' | 'batches' | 'summary';

const REFRESH_INTERVAL_MS = 200;
const BUSY_REFRESH_INTERVAL_MS = 1000;

/** State of the log explorer: the open partition, its table rows, and the bytes in the hex view. */
export class LogsStore implements CursorFollower {
  /** The topic that the demo or the sandbox showed last. */
  preferredTopic: string | undefined;
  readonly partitions: LiveView<readonly SourcePartitionView[]>;
  /** One text, so that an append does not shorten every topic's name again. */
  readonly #topics = $derived.by(() =>
    [...new Set(this.partitions.value.map(({ topic }) => topic))].join('/'),
  );
  /** Shortens the names of the source's topics and partitions. */
  readonly topicLabels = $derived(new Labels(this.#topics.split('/'), 'name'));
  /** The unfiltered table, which covers the whole log. */
  readonly scroll: LogScroll;
  /** The records searched while a filter is set. */
  readonly filtered: FilteredLog;
  /** The open partition. Its metadata is in `partition`. */
  open: TopicPartition | null = $state.raw(null);
  /** The name of the open file, if it belongs to no partition. */
  standaloneFile: string | null = $state.raw(null);
  isNewestFirst = $state(true);
  #filterText = $state('');
  #mode: LogsMode = $state('records');
  /** The table's row unit, retained while the offset summary is shown. */
  #unit: PageUnit = $state('records');
  #isHexViewOpen = $state(false);
  /** The batch, byte position or file last requested for the hex view. */
  hexTarget: HexViewTarget | null = $state.raw(null);
  bytes: Known<ByteView> | null = $state.raw(null);
  /** The target of the last completed read, successful or not. */
  loadedHexTarget: HexViewTarget | null = $state.raw(null);
  /** Base offset of the last batch shown, used to return from a file view. */
  lastBatchOffset: number | null = $state(null);

  readonly #session: LabSession;
  readonly #source: SourceStore;
  readonly #isTableShown: () => boolean;

  constructor(session: LabSession, source: SourceStore, isTableShown: () => boolean) {
    this.#isTableShown = isTableShown;
    this.#session = session;
    this.#source = source;
    this.partitions = new LiveView<readonly SourcePartitionView[]>(
      [],
      () => this.#readPartitions(source.ref),
      REFRESH_INTERVAL_MS,
      BUSY_REFRESH_INTERVAL_MS,
    );
    const read = (query: BatchRangeQuery) => this.#readBatches(query);
    const range = () => this.#range;
    this.filtered = new FilteredLog({ read, range });
    this.scroll = new LogScroll({
      read,
      range,
      unit: () => this.#unit,
      isNewestFirst: () => this.isNewestFirst,
      lastStableOffset: () => this.#blockingLso,
    });
    // This effect lasts for the lifetime of the page and needs no cleanup.
    $effect.root(() => {
      // Svelte keeps a derived's former dependencies subscribed while anything reads it, which would keep the partitions loading.
      $effect(() => (isTableShown() ? this.#readWhenChanged() : untrack(() => this.#readWhenChanged())));
    });
  }

  /** Metadata of the open partition, from the broker or from its files. */
  readonly partition: SourcePartitionView | null = $derived.by(() => {
    const { open } = this;
    if (open === null) return null;
    return this.partitions.value.find((view) => isSamePartition(view, open)) ?? null;
  });

  readonly isOffline = $derived(this.partition?.isOffline === true);

  readonly filter = $derived(parseRecordFilter(this.filterText));

  readonly isFiltering = $derived(this.#filterText.trim() !== '');

  get filterText(): string {
    return this.#filterText;
  }

  set filterText(text: string) {
    const wasFiltering = this.isFiltering;
    this.#filterText = text;
    if (this.isFiltering && !wasFiltering) void this.filtered.readNewest();
  }

  /** Whether the hex view covers the view that `mode` selects. */
  get isHexViewOpen(): boolean {
    return this.#isHexViewOpen;
  }

  get mode(): LogsMode {
    return this.#mode;
  }

  set mode(mode: LogsMode) {
    this.closeHexView();
    this.#mode = mode;
    if (mode === 'summary' || mode === this.#unit) return;
    this.#unit = mode;
    void this.scroll.reloadInPlace();
  }

  /** `partition`, or null in other areas, where the table keeps its position but has no rows. */
  readonly #shown = $derived.by(() => (this.#isTableShown() ? this.partition : null));
  /** A refresh trigger, because compaction changes a log's size but not its offset range. */
  readonly #sizeBytes = $derived(this.#shown?.sizeBytes);
  /** A refresh trigger, because a directory's transactional IDs can load after its first page of records. */
  readonly #knownProducerCount = $derived.by(() => this.#source.view?.knownProducerCount);
  readonly #logStart = $derived(this.#shown?.logStartOffset ?? 0);
  readonly #logEnd = $derived(this.#shown?.logEndOffset ?? 0);
  /**
   * Derived from the two offsets so that it changes only when they do. The partition object is replaced after an append
   * to any partition.
   */
  readonly #range: LogBounds = $derived({ start: this.#logStart, end: this.#logEnd });

  /** The last stable offset if it is below the log end, otherwise null. */
  readonly #blockingLso: number | null = $derived.by(() => {
    const partition = this.#shown;
    if (partition === null || partition.lastStableOffset >= partition.logEndOffset) return null;
    return partition.lastStableOffset;
  });

  /** Batches of the open partition that are in memory, newest first; with the unit `batches`, without their records. */
  readonly batches = $derived.by(() =>
    this.isFiltering && this.#shown ? this.filtered.batches.value : this.scroll.batches,
  );

  /** Rows that pass the filter, in the order of the table. */
  readonly matchingRows = $derived.by(() => {
    const { filter } = this.filter;
    const rows = this.filtered.batches.value.flatMap(getRecordRows).filter((row) => {
      const { offset, batch } = row;
      const record = getRowRecord(row);
      return (
        filter?.({ ...batch, offset, keys: record === undefined ? [] : getSearchableKeys(record) }) ?? true
      );
    });
    return rows.sort((a, b) => (this.isNewestFirst ? b.offset - a.offset : a.offset - b.offset));
  });

  /** Rows for the batches that contain at least one matching record. */
  readonly matchingBatchRows = $derived.by(() =>
    [...new Set(this.matchingRows.map((row) => row.batch))].map(createBatchRow),
  );

  /** Makes Logs open on a topic, instead of another topic that is open. An internal topic stays, because it concerns them all. */
  preferTopic(topic: string | undefined): void {
    this.preferredTopic = topic;
    if (topic !== undefined && this.open && this.open.topic !== topic && !isInternalTopic(this.open.topic))
      void this.#show(null);
  }

  /** Opens a partition. Keeps the position if it is already open. */
  async openPartition(ref: TopicPartition): Promise<void> {
    if (this.open !== null && isSamePartition(this.open, ref)) {
      if (this.partition === null) await loadViews(this.partitions);
      return;
    }
    const { topic, partition } = ref;
    const reading = this.#show({ topic, partition });
    if (this.partition !== null) return reading;
    // The partition may have been created just now.
    if (this.partitions.isLoaded) this.partitions.invalidate();
    await loadViews(this.partitions);
    // The table has appeared with the partition, and may have scrolled to the selection.
    await Promise.all([this.scroll.refresh(), this.isFiltering ? this.filtered.batches.reload() : null]);
  }

  /** Shows the bytes of a file that belongs to no partition. */
  async openStandaloneFile(standaloneFile: string): Promise<void> {
    void this.#show(null);
    this.standaloneFile = standaloneFile;
    const target = {
      ...this.#source.ref,
      topic: null,
      partition: 0,
      file: standaloneFile,
      position: 0,
    };
    const reading = this.#session.call('logs.fileBytes', target);
    await this.#storeBytes(reading, {
      hexTarget: null,
      isWanted: () => this.standaloneFile === standaloneFile,
    });
  }

  /** Loads the partitions, and the visible rows of the open one. */
  async prepare(ref: SourceRef): Promise<() => void> {
    const [result] = await Promise.allSettled(this.partitions.isShown ? [this.#readPartitions(ref)] : []);
    const partitions = result?.status === 'fulfilled' && this.#isTableShown() ? result.value : [];
    const { open } = this;
    const partition = partitions.find(
      (view) => open !== null && isSamePartition(view, open) && !view.isOffline,
    );
    const bounds = { start: partition?.logStartOffset ?? 0, end: partition?.logEndOffset ?? 0 };
    const showRows = await this.scroll
      .prepare(bounds, async (query) => (open === null ? [] : this.readBatches(open, query, ref)))
      // The table then reads the rows again and reports the failure.
      .catch(() => undefined);
    return () => {
      const before = this.#findHexBatch();
      if (result) this.partitions.replace(result);
      else this.partitions.clear();
      if (showRows !== undefined && this.open === open) showRows();
      else void this.scroll.restart();
      // The user may have opened Logs during the move.
      if (partition === undefined) void this.scroll.refresh();
      this.filtered.clear();
      // Files and the offset counts can be read only in the present, and after a truncation an offset has another batch.
      const after = this.#findHexBatch();
      if (after === undefined || after.leaderEpoch !== before?.leaderEpoch) this.#clearBytes();
      if (this.mode === 'summary') this.mode = 'records';
    };
  }

  /** Closes the open partition or file. */
  clear(): void {
    this.#filterText = '';
    void this.#show(null);
  }

  /** Discards the rows and bytes of a deleted topic. Its partition stays open, because the topic may be created again. */
  async forgetTopic(topic: string): Promise<void> {
    if (this.open?.topic !== topic) return;
    await this.partitions.reload();
    if (this.open?.topic === topic) await this.#show(this.open);
  }

  /** Returns the arguments that identify a partition of the selected source in a call. */
  toSourcePartition({ topic, partition }: TopicPartition) {
    return { ...this.#source.ref, topic, partition };
  }

  /** Reads a page of any partition's batches. */
  async readBatches(
    { topic, partition }: TopicPartition,
    query: BatchRangeQuery,
    ref = this.#source.ref,
  ): Promise<readonly BatchView[]> {
    return (await this.#session.call('logs.batches', { ...ref, topic, partition, ...query })).value;
  }

  /** Switches to a partition and resolves when its log end has loaded. */
  #show(open: TopicPartition | null): Promise<void> {
    this.open = open;
    this.standaloneFile = null;
    this.#clearBytes();
    this.filtered.clear();
    const reading = this.scroll.restart();
    this.showTable();
    return reading;
  }

  #findHexBatch(): BatchView | undefined {
    const target = this.hexTarget;
    return this.batches.find(
      ({ baseOffset }) => target?.kind === 'batch' && baseOffset === target.baseOffset,
    );
  }

  #clearBytes(): void {
    this.hexTarget = null;
    this.lastBatchOffset = null;
    this.bytes = null;
    this.loadedHexTarget = null;
  }

  /** Refreshes the records when the partition's offsets, size or transactional IDs change. */
  #readWhenChanged(): void {
    const { start, end } = this.#range;
    const blockingLso = this.#blockingLso;
    const sizeBytes = this.#sizeBytes;
    const hasProducers = Boolean(this.#knownProducerCount);
    untrack(() => {
      if (end <= start && sizeBytes === 0 && blockingLso === null && this.batches.length === 0) return;
      // Once transactional IDs are known, refresh even if the first page is still loading, because it may have been
      // read without them.
      if (this.scroll.isLoaded || hasProducers) void this.scroll.refresh();
      if (this.isFiltering) this.filtered.batches.invalidate();
    });
  }

  /** Scrolls to an offset and returns the batch that contains or follows it. Returns null at or above the log end. */
  async jumpTo(offset: number): Promise<BatchView | null> {
    const { partition } = this;
    if (partition === null || offset >= partition.logEndOffset) return null;
    await this.scroll.reveal(offset);
    const shown = this.scroll.batches.findLast((batch) => batch.lastOffset >= offset);
    if (shown !== undefined) return shown;
    const [next] = await this.#readBatches({ fromOffset: offset, direction: 'up', recordsMax: 1 });
    return next ?? null;
  }

  /** Returns the batch with the record or marker at exactly this offset, or undefined if there is none. */
  async findBatchOfRecord(ref: TopicPartition, offset: number): Promise<BatchView | undefined> {
    const read = await this.readBatches(ref, { fromOffset: offset, direction: 'up', recordsMax: 1 });
    return read.find((batch) => hasRecordAt(batch, offset));
  }

  /** Returns the message for an offset of the open partition that has no record. */
  explainMissing(offset: number): 'jump.beforeStart' | 'jump.gap' {
    return offset < this.#logStart ? 'jump.beforeStart' : 'jump.gap';
  }

  /** Opens the partition of a batch that was selected anywhere, and shows its bytes if the hex view is open. */
  async follow(ref: TopicPartition & { readonly baseOffset: number }): Promise<void> {
    await this.openPartition(ref);
    const { hexTarget } = this;
    const isRequested = hexTarget?.kind === 'batch' && hexTarget.baseOffset === ref.baseOffset;
    const isUnwritten = this.#source.ref.at !== undefined && ref.baseOffset >= this.#logEnd;
    if (isUnwritten || (isRequested && this.bytes?.is !== 'unknown')) return;
    await this.#setHexTarget({ kind: 'batch', baseOffset: ref.baseOffset });
  }

  /** Reverses the row order and keeps the position. */
  toggleOrder(): void {
    this.isNewestFirst = !this.isNewestFirst;
    void this.scroll.reloadInPlace();
  }

  /** Opens the hex view with a batch, byte position or file. */
  showBytes(hexTarget: HexViewTarget): Promise<void> {
    this.#isHexViewOpen = true;
    return this.#setHexTarget(hexTarget);
  }

  /** Opens the hex view with its current target, unless it is open. */
  async openHexView(): Promise<void> {
    if (this.#isHexViewOpen) return;
    this.#isHexViewOpen = true;
    if (this.hexTarget !== null) await this.#setHexTarget(this.hexTarget);
  }

  /** Closes the hex view. It next opens on the selected batch, even if it showed a file. */
  closeHexView(): void {
    if (!this.#isHexViewOpen) return;
    const baseOffset = this.lastBatchOffset;
    this.#isHexViewOpen = false;
    this.#clearBytes();
    if (baseOffset !== null) void this.#setHexTarget({ kind: 'batch', baseOffset });
  }

  /** Shows the records or the batches, whichever were shown last. */
  showTable(): void {
    this.mode = this.#unit;
  }

  /** Sets the content of the hex view. Its bytes are read only while it is open. */
  async #setHexTarget(hexTarget: HexViewTarget): Promise<void> {
    const { partition } = this;
    if (partition === null || this.isOffline) return;
    this.hexTarget = hexTarget;
    if (hexTarget.kind === 'batch') this.lastBatchOffset = hexTarget.baseOffset;
    if (!this.#isHexViewOpen) return;
    await this.#storeBytes(this.#readBytes(partition, hexTarget), {
      hexTarget,
      isWanted: () => this.hexTarget === hexTarget,
    });
  }

  /** Stores the result of a read unless it was superseded. The previous bytes and title stay visible until then. Rethrows an unexpected failure. */
  async #storeBytes(
    reading: Promise<ByteView>,
    { hexTarget, isWanted }: { readonly hexTarget: HexViewTarget | null; readonly isWanted: () => boolean },
  ): Promise<void> {
    const [result] = await Promise.allSettled([reading]);
    const bytes = toKnown(result);
    // Deserialising and rendering thousands of fields are both slow, so give each its own frame.
    await nextFrame();
    if (!isWanted()) return;
    this.bytes = bytes;
    this.loadedHexTarget = hexTarget;
    if (bytes.is === 'unknown' && bytes.why === 'failed') await reading;
  }

  #readBytes(ref: TopicPartition, target: HexViewTarget): Promise<ByteView> {
    const partition = this.toSourcePartition(ref);
    if (target.kind === 'file')
      return this.#session.call('logs.fileBytes', {
        ...partition,
        file: target.name,
        position: target.position ?? 0,
      });
    const known = this.#findHexBatch();
    const position = known ? { segment: known.segment, position: known.position } : {};
    return this.#session.call('logs.batchBytes', { ...partition, ...position, ...target });
  }

  /** Loads the partitions, with internal topics last. */
  async #readPartitions(ref: SourceRef): Promise<readonly SourcePartitionView[]> {
    const { value } = await this.#session.call('logs.partitions', ref);
    return [...value.filter((view) => !view.isInternal), ...value.filter((view) => view.isInternal)];
  }

  async #readBatches(query: BatchRangeQuery): Promise<readonly BatchView[]> {
    return this.partition === null ? [] : this.readBatches(this.partition, query);
  }
}
