import { untrack } from 'svelte';
import { isSamePartition, type TopicPartition } from '#core/base/topic-partition.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { BatchTransactionView } from '#core/inspect/views/transaction-views.ts';
import type { OffsetSpan } from '#core/lab-api/views/disk-views.ts';
import type { LogsStore } from '../../features/logs/logs-store.svelte.ts';
import { isLoadedAround } from '../../features/logs/paging/batch-slices.ts';
import type { LabStore } from '../../features/processes/lab-store.svelte.ts';
import type { SourceStore } from '../../features/sources/source-store.svelte.ts';
import type { TransactionsStore } from '../../features/transactions/transactions-store.svelte.ts';
import type { LabSession } from '../connection/lab-session.svelte.ts';
import { createAdaptiveView, type LiveView } from '../connection/live-view.svelte.ts';
import type { SelectedItem, SelectionStore } from './selection-store.svelte.ts';
import { isInTransaction, toExtent } from './transaction-extent.ts';

/** Number of records to load on each side of the selected record in a large batch. */
const CONTEXT_RECORDS = 30;

type BatchRef = Extract<SelectedItem, { kind: 'batch' }>;

interface BatchWithPartition extends TopicPartition {
  readonly batch: BatchView;
}

interface Stores {
  readonly session: LabSession;
  readonly source: SourceStore;
  readonly selection: SelectionStore;
  readonly labStore: LabStore;
  readonly logs: LogsStore;
  readonly transactions: TransactionsStore;
}

/** Resolves the selected batch from the loaded lanes and log table, or fetches it from the lab, and loads its transaction. */
export class SelectedBatchStore {
  /** The selected batch's transaction. Its value is null if there is none. */
  readonly transaction: LiveView<BatchTransactionView | null>;
  readonly #source: SourceStore;
  readonly #selection: SelectionStore;
  readonly #labStore: LabStore;
  readonly #logs: LogsStore;
  readonly #transactions: TransactionsStore;
  /** The last known copy of the selected batch, retained after the lanes and table evict it. */
  #cached: BatchWithPartition | null = $state.raw(null);
  /** Key of the last batch that was requested but not found. */
  #missing: string | null = $state(null);

  constructor({ session, source, selection, labStore, logs, transactions }: Stores) {
    this.#transactions = transactions;
    this.#source = source;
    this.#selection = selection;
    this.#labStore = labStore;
    this.#logs = logs;
    let search = new AbortController();
    this.transaction = createAdaptiveView(source, async (ref) => {
      if (!this.batch?.batch.isTransactional) return null;
      const { batch, ...partition } = this.batch;
      const { baseOffset, transactionalId } = batch;
      return session.call(
        'logs.transaction',
        { ...ref, ...partition, baseOffset, transactionalId },
        { signal: search.signal },
      );
    });
    // These effects last for the lifetime of the page and need no cleanup.
    $effect.root(() => {
      $effect(() => {
        if (this.#listed !== null) this.#cached = this.#listed;
      });
      let searchedKey: string | undefined;
      $effect.pre(() => {
        const key = this.#transactionKey;
        void this.#transactionRevision;
        untrack(() => {
          if (key === searchedKey) return this.transaction.invalidate();
          searchedKey = key;
          this.transaction.clear();
          search.abort();
          search = new AbortController();
        });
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

  /** Identifies the batch whose transaction is loaded. After a truncation, its offset can hold a batch of another leader epoch. */
  readonly #transactionKey: string = $derived.by(() => {
    if (!this.batch?.batch.isTransactional) return '';
    const { topic, partition, batch } = this.batch;
    return JSON.stringify([this.#source.ref, topic, partition, batch.baseOffset, batch.leaderEpoch]);
  });

  /** Changes when the transaction may have changed. Appends cannot affect a completed one, whose search can be long. */
  readonly #transactionRevision: string = $derived.by(() => {
    const selected = this.batch;
    if (!selected?.batch.isTransactional) return '';
    const { verdict, transactionalId } = selected.batch;
    const log = this.#logs.partitions.value.find((candidate) => isSamePartition(candidate, selected));
    const closedBytes = log?.segments.reduce((sum, each) => sum + (each.isActive ? 0 : each.sizeBytes), 0);
    const state = this.#transactions.find(transactionalId ?? '');
    const lastState = this.transaction.value?.coordinator.records.at(-1)?.value?.state;
    const isPending = verdict === 'open' || lastState?.startsWith('Complete') === false;
    const isLimited = this.transaction.value?.completeness === 'limited';
    const progress = isPending && !isLimited && [log?.logEndOffset, state?.state];
    return JSON.stringify([
      verdict,
      transactionalId,
      state?.coordinatorPartition,
      log?.isOffline,
      log?.logStartOffset,
      closedBytes,
      progress,
    ]);
  });

  /** The selected batch's transaction in its partition, marker included. Null if there is none or it is unknown. */
  readonly extent: OffsetSpan | null = $derived.by(
    () => this.transaction.value && toExtent(this.transaction.value),
  );

  /** Returns whether a batch is another batch of the selected transaction. */
  isLinked(partitionRef: TopicPartition, batch: BatchView): boolean {
    const selected = this.batch;
    const transaction = this.transaction.value;
    if (selected === null || transaction === null || this.isSelected(partitionRef, batch)) return false;
    return isInTransaction(transaction, batch, isSamePartition(selected, partitionRef));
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
    const lanes = this.#source.isLive ? this.#labStore.lanes.value : [];
    const lane = lanes.find((candidate) => isSamePartition(candidate, ref));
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
