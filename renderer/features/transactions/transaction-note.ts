import { findLsoBlocker } from '#core/base/lso-blocker.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { PartitionView } from '#core/inspect/views/log-views.ts';
import type { ProcessView, TransactionView } from '#core/lab-api/views/lab-views.ts';
import { formatFencing } from '../../drawings/fencing-label.ts';
import type { Translator } from '../../i18n/use-text.svelte.ts';

/** Returns whether a transaction has started and is not yet complete. */
export function isOpen({ startedAtMs, state }: TransactionView): boolean {
  return startedAtMs >= 0 && !state.startsWith('Complete');
}

/** Returns the whole seconds for which a transaction has been open, or an ellipsis while the source's time is unknown. */
export function formatOpenSeconds({ startedAtMs }: TransactionView, nowMs: number | null): number | string {
  return nowMs === null ? '…' : Math.max(0, Math.floor((nowMs - startedAtMs) / 1000));
}

/** Returns the first partition whose last stable offset the transaction holds back, or null. */
export function findBlockedPartition(
  transaction: TransactionView,
  partitions: readonly PartitionView[],
): PartitionView | null {
  return partitions.find((each) => findLsoBlocker(each)?.producerId === transaction.producerId) ?? null;
}

/** Returns a short note on a transaction's current situation, or an empty string. */
export function formatTransactionNote(
  transaction: TransactionView,
  partitions: readonly PartitionView[],
  processes: readonly ProcessView[],
  text: Translator,
): string {
  const blocked = findBlockedPartition(transaction, partitions);
  if (blocked !== null) {
    return text.t('transactions.note.blocksLso', {
      partition: partitionName(blocked),
      offset: blocked.lastStableOffset,
    });
  }
  const isPaused = processes.some(
    (process) => process.state === 'paused' && transaction.processIds.includes(process.id),
  );
  if (isPaused) return text.t('transactions.note.paused');
  const cause = transaction.epochHistory.at(-1)?.cause;
  // Fencing an open transaction takes two epochs: one for the abort and one for the new instance.
  const fencing = transaction.epochHistory.slice(-2).findLast((entry) => entry.fencing)?.fencing;
  if (transaction.state === 'Empty' && fencing?.cause === 'newInstance')
    return formatFencing(text.t, fencing);
  switch (transaction.state) {
    case 'Empty':
      return text.t('transactions.note.empty');
    case 'PrepareCommit':
    case 'PrepareAbort':
      return text.t('transactions.note.prepare');
    case 'CompleteCommit':
      return text.t('glyph.committed');
    case 'CompleteAbort':
      if (cause === 'timeout') return text.t('transactions.note.abortedByTimeout');
      return text.t(cause === 'fence' ? 'transactions.note.abortedByFence' : 'glyph.aborted');
    default:
      return '';
  }
}
