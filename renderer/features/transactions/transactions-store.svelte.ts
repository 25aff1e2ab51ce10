import type { TransactionRecordView } from '#core/inspect/views/record-views.ts';
import type { CoordinatorRecordsView } from '#core/inspect/views/transaction-views.ts';
import type { FencingView } from '#core/lab-api/views/client-views.ts';
import type { TransactionView } from '#core/lab-api/views/lab-views.ts';
import type { LabSession } from '../../app/connection/lab-session.svelte.ts';
import { SourceView } from '../../app/connection/live-view.svelte.ts';
import type { SourceStore } from '../sources/source-store.svelte.ts';

/** Holds the coordinator's state for every transactional ID, and the state records of the selected one. */
export class TransactionsStore {
  readonly list: SourceView<readonly TransactionView[]>;
  /** The `__transaction_state` records for `shownId`, oldest first. */
  readonly records: SourceView<readonly TransactionRecordView[]>;
  shownId: string | null = $state(null);
  /** The records of the one transaction that was opened from a batch, if any. */
  focus: CoordinatorRecordsView | null = $state.raw(null);
  /** True if the source has no `__transaction_state` partition. */
  isLogMissing = $state(false);

  constructor(session: LabSession, source: SourceStore) {
    this.list = new SourceView(source, [], async (ref) => {
      const { value } = await session.call('transactions.list', ref);
      this.isLogMissing = value === null;
      return value ?? [];
    });
    this.records = new SourceView(source, [], async (ref) => {
      const transactionalId = this.shownId;
      if (transactionalId === null) return [];
      return (await session.call('transactions.records', { ...ref, transactionalId })).value;
    });
  }

  /** The records to list, oldest first: those of the focused transaction if it was identified, otherwise all. */
  get listedRecords(): readonly TransactionRecordView[] {
    const latest = this.records.value;
    const focused = this.focus?.records ?? [];
    const [first] = focused;
    if (first === undefined) return latest;
    if (first.offset < (latest[0]?.offset ?? 0)) return focused;
    // The latest records follow the transaction's progress and the cursor.
    const following = latest.filter(({ offset }) => offset >= first.offset);
    const last = following.findIndex(({ value }) => value?.state.startsWith('Complete'));
    return last < 0 ? following : following.slice(0, last + 1);
  }

  find(transactionalId: string): TransactionView | null {
    return this.list.value.find((transaction) => transaction.transactionalId === transactionalId) ?? null;
  }

  /** Returns the fencing or timeout that raised a producer ID to `epoch`, if it is in the epoch history. */
  findFencing(producerId: number, epoch: number): FencingView | undefined {
    return this.list.value
      .flatMap(({ epochHistory }) => epochHistory)
      .find((entry) => entry.producerId === producerId && entry.epoch === epoch)?.fencing;
  }

  /** Deselects the ID, so that the screen next opens on the most recently updated one. */
  hide(): void {
    this.shownId = null;
  }

  /** Selects a transactional ID, whose records then load. */
  show(transactionalId: string, focus: CoordinatorRecordsView | null = null): void {
    this.focus = focus;
    if (this.shownId === transactionalId) return;
    this.shownId = transactionalId;
    this.records.clear();
  }
}
