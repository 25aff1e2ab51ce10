import { isSamePartition, type TopicPartition } from '#core/base/topic-partition.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { LaneView, TransactionVersion } from '#core/lab-api/views/lab-views.ts';
import type { LogsStore } from '../../features/logs/logs-store.svelte.ts';
import { isLoadedAround } from '../../features/logs/paging/batch-slices.ts';
import type { LabStore } from '../../features/processes/lab-store.svelte.ts';
import type { SourceStore } from '../../features/sources/source-store.svelte.ts';
import { type BatchWithPartition, isSameTransaction } from './same-transaction.ts';
import type { SelectedItem, SelectionStore } from './selection-store.svelte.ts';

/** Number of records to load on each side of the selected record in a large batch. */
const CONTEXT_RECORDS = 30;

type BatchRef = Extract<SelectedItem, { kind: 'batch' }>;

interface Stores {
  readonly source: SourceStore;
  readonly selection: SelectionStore;
  readonly labStore: LabStore;
  readonly logs: LogsStore;
  readonly transactionVersion: TransactionVersion | undefined;
}

/** Resolves the selected batch from the loaded lanes and log table, or fetches it from the lab. */
export class SelectedBatchStore {
  readonly #source: SourceStore;
  readonly #selection: SelectionStore;
  readonly #labStore: LabStore;
  readonly #logs: LogsStore;
  readonly #getTransactionVersion: () => TransactionVersion | undefined;
  /** The last known copy of the selected batch, retained after the lanes and table evict it. */
  #cached: BatchWithPartition | null = $state.raw(null);
  /** Key of the last batch that was requested but not found. */
  #missing: string | null = $state(null);

  constructor(stores: Stores) {
    const { source, selection, labStore, logs } = stores;
    this.#getTransactionVersion = () => stores.transactionVersion;
    this.#source = source;
    this.#selection = selection;
    this.#labStore = labStore;
    this.#logs = logs;
    // This effect lasts for the lifetime of the page and needs no cleanup.
    $effect.root(() => {
      $effect(() => {
        if (this.#listed !== null) this.#cached = this.#listed;
      });
    });
  }

  readonly #listed: BatchWithPartition | null = $derived.by(() => {
    const selected = this.#selection.current;
    const batch = selected?.kind === 'batch' ? this.#findBatch(selected) : null;
    return selected?.kind === 'batch' && batch !== null ? withPartition(selected, batch) : null;
  });

  /** The selected batch. Null if no batch is selected, it has not loaded, or it no longer exists. */
  readonly batch: BatchWithPartition | null = $derived.by(() => {
    const selected = this.#selection.current;
    if (selected?.kind !== 'batch') return null;
    if (this.#listed !== null) return this.#listed;
    const cached = this.#cached;
    return cached !== null && matchesRef(selected, cached) ? cached : null;
  });

  /** Whether the selected batch was requested but not found. */
  readonly isMissing: boolean = $derived.by(() => {
    const selected = this.#selection.current;
    return selected?.kind === 'batch' && this.batch === null && this.#missing === toBatchKey(selected);
  });

  /** Returns whether a batch is another batch of the selected transaction. */
  isLinked(partitionRef: TopicPartition, batch: BatchView): boolean {
    const selected = this.batch;
    if (selected === null || this.isSelected(partitionRef, batch)) return false;
    // The version of opened files is unknown, so one epoch may span several transactions.
    const isVersion2 = this.#getTransactionVersion() === 2;
    return isSameTransaction(selected, { ...partitionRef, batch }, isVersion2);
  }

  isSelected(partitionRef: TopicPartition, batch: BatchView): boolean {
    const selected = this.#selection.current;
    return selected?.kind === 'batch' && matchesRef(selected, { ...partitionRef, batch });
  }

  /**
   * The selected batch, if no lane or table has loaded it. Includes the LSO, so that the batch is fetched again when
   * its transaction may have ended.
   */
  readonly batchToFetch: { readonly ref: BatchRef; readonly lastStableOffset: number | undefined } | null =
    $derived.by(() => {
      const ref = this.#selection.current;
      if (ref?.kind !== 'batch' || this.#listed !== null) return null;
      const live = this.#logs.partitions.value.find((candidate) => isSamePartition(candidate, ref));
      return { ref, lastStableOffset: (live ?? this.#logs.partition)?.lastStableOffset };
    });

  /** Fetches a batch if it is not cached, its transaction was open, or the cached slice lacks the selected records. */
  async fetch(ref: BatchRef): Promise<void> {
    const { batch } = this;
    const isKnown = (candidate: BatchView) =>
      candidate.verdict !== 'open' && hasSelectedRecords(candidate, ref);
    if (batch === null ? this.#missing === toBatchKey(ref) : isKnown(batch.batch)) return;
    const { source, at } = this.#source.ref;
    const read = await this.#logs.readBatches(ref, {
      fromOffset: Math.max(ref.baseOffset, ref.offset - CONTEXT_RECORDS),
      direction: 'up',
      recordsMax: 2 * CONTEXT_RECORDS + 1,
    });
    if (source !== this.#source.id || at !== this.#source.ref.at) return;
    const found = read.find((candidate) => candidate.baseOffset === ref.baseOffset);
    if (found === undefined) this.#missing = toBatchKey(ref);
    else this.#cached = withPartition(ref, found);
  }

  /** Discards the batch of the previous source or position. */
  clear(): void {
    this.#cached = null;
    this.#missing = null;
  }

  /** Discards the batch if it belongs to a deleted topic. */
  forgetTopic(topic: string): void {
    if (this.#cached?.topic === topic) this.#cached = null;
  }

  #findBatch(ref: BatchRef): BatchView | null {
    const lane: LaneView | undefined = this.#labStore.lanes.value.find(
      (candidate) => this.#source.isLive && isSamePartition(candidate, ref),
    );
    const { open } = this.#logs;
    const isOpen = open !== null && isSamePartition(open, ref);
    const known = [...(lane?.batches ?? []), ...(isOpen ? this.#logs.batches : [])];
    // A batch loaded without records, or with a different slice, must still be fetched.
    const isComplete = (batch: BatchView) =>
      batch.recordCount === 0 ||
      batch.marker !== null ||
      (batch.records.length > 0 && hasSelectedRecords(batch, ref));
    return known.find((batch) => batch.baseOffset === ref.baseOffset && isComplete(batch)) ?? null;
  }
}

function hasSelectedRecords(batch: BatchView, { offset }: BatchRef): boolean {
  return isLoadedAround(batch, offset, CONTEXT_RECORDS);
}

function toBatchKey(ref: BatchRef): string {
  return `${ref.topic}-${ref.partition}@${ref.baseOffset}`;
}

function withPartition({ topic, partition }: BatchRef, batch: BatchView): BatchWithPartition {
  return { topic, partition, batch };
}

function matchesRef(ref: BatchRef, partitionRef: BatchWithPartition): boolean {
  return isSamePartition(ref, partitionRef) && ref.baseOffset === partitionRef.batch.baseOffset;
}
