import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { TransactionView } from '#core/lab-api/views/lab-views.ts';
import type { TraceTarget } from '#core/lab-api/views/trace-views.ts';
import type { SelectedItem } from '../../app/selection/selection-store.svelte.ts';

/** The state needed to resolve a selection to a trace target. */
interface TraceTargetContext {
  /** The selected batch, if any. */
  readonly batch: BatchView | null;
  readonly findTransaction: (transactionalId: string) => TransactionView | null;
  /** The transaction version to assume if the coordinator does not report it, as on a remote cluster. */
  readonly fallbackVersion?: number | undefined;
}

/** Returns the record or transaction to trace for a selection, or null if it has neither. */
export function toTraceTarget(
  selected: SelectedItem | null,
  { batch, findTransaction, fallbackVersion = 0 }: TraceTargetContext,
): TraceTarget | null {
  switch (selected?.kind) {
    case 'batch': {
      const { topic, partition, baseOffset, offset } = selected;
      const isInside = batch !== null && offset >= batch.baseOffset && offset <= batch.lastOffset;
      return { kind: 'record', topic, partition, offset: isInside ? offset : baseOffset };
    }
    case 'epochEntry': {
      const { transactionalId, producerId, epoch } = selected;
      return { kind: 'transaction', transactionalId, producerId, epoch };
    }
    case 'state': {
      const { transactionalId, producerId } = selected.state;
      return { kind: 'transaction', transactionalId, producerId, epoch: selected.state.epoch };
    }
    case 'transaction': {
      const transaction = findTransaction(selected.transactionalId);
      return transaction === null ? null : toTransactionTarget(transaction, fallbackVersion);
    }
    default:
      return null;
  }
}

/** With transaction.version 2, ending a transaction bumps the epoch, so its records have the previous epoch. */
function toTransactionTarget(transaction: TransactionView, fallbackVersion: number): TraceTarget {
  const { transactionalId, producerId, producerEpoch, state, clientTransactionVersion } = transaction;
  const version = clientTransactionVersion < 0 ? fallbackVersion : clientTransactionVersion;
  const wasBumped = version >= 2 && /^(Prepare|Complete)/.test(state);
  const epoch = wasBumped ? Math.max(0, producerEpoch - 1) : producerEpoch;
  return { kind: 'transaction', transactionalId, producerId, epoch };
}
