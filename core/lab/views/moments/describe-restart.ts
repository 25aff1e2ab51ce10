/** How a restarted lab producer treats the records whose result its predecessor never got. Nothing is added if there are none. */
import { getTransactionStatus } from '#core/history/transaction.ts';
import type { NarrationValues } from '#core/lab-api/views/moment-views.ts';
import type { Position } from './change.ts';

/** Returns the values for a producer without transactions that has just been launched again. */
export function describeUnacknowledged({ history, at }: Position, processId: string): NarrationValues {
  const { settings, launchSeq = 0 } = history.processes.find(processId, at) ?? {};
  const { pendingRecords = 0, settings: earlier } = history.processes.find(processId, launchSeq - 1) ?? {};
  const isPlain =
    settings?.transactionalId === null && earlier?.transactionalId === null && !settings.consumer;
  if (!isPlain || pendingRecords === 0) return {};
  return { unacknowledged: pendingRecords, resends: String(settings.resendsUnconfirmed === true) };
}

/** Returns the values for the instance that has just got the epoch of its transactional ID. */
export function describeUnconfirmedCommit(
  { history, at }: Position,
  processId: string | null,
): NarrationValues {
  const { settings, launchSeq = 0 } = history.processes.find(processId ?? '', at) ?? {};
  const transaction = history.transactions.findLatest(settings?.transactionalId, at);
  if (!settings || settings.consumer || !transaction?.completed) return {};
  const { processId: sender, transactionalId, completed } = transaction;
  const { reported } = history.processes.find(sender ?? '', sender === processId ? launchSeq - 1 : at) ?? {};
  const isUnconfirmed =
    getTransactionStatus(transaction, at) === 'committed' &&
    reported?.state === 'COMMITTING_TRANSACTION' &&
    history.epochs.list(transactionalId, at).filter(({ seq }) => seq > completed.seq).length === 1;
  return isUnconfirmed ? { unconfirmedCommit: settings.resendsUnconfirmed ? 'resends' : 'checks' } : {};
}
