import type { EpochHistoryEntry, ProcessView } from '#core/lab-api/views/lab-views.ts';

type ProcessStatus =
  | 'starting'
  | 'dead'
  | 'deadWithTransaction'
  | 'fatal'
  | 'timedOut'
  | 'zombie'
  | 'paused'
  | 'pausedWithTransaction'
  | 'nonTransactional'
  | 'mustAbort'
  | 'inTransaction'
  | 'begunLocally'
  | 'idle';

/**
 * Classifies a process for the inspector's explanation.
 *
 * @param currentEpoch The newest epoch of the process's transactional ID, if it has one.
 */
export function classifyProcess(
  process: ProcessView,
  currentEpoch: EpochHistoryEntry | undefined,
): ProcessStatus {
  const { state } = process;
  const isOpen = process.openTransaction !== null;
  if (state === 'dead') return isOpen ? 'deadWithTransaction' : 'dead';
  if (state === 'fenced') return 'fatal';
  if (state === 'starting' || state === 'notStarted') return 'starting';
  const stale = classifyStaleEpoch(process, currentEpoch);
  if (stale !== undefined) return stale;
  if (state === 'frozen') return isOpen ? 'pausedWithTransaction' : 'paused';
  return classifyRunning(process);
}

function classifyStaleEpoch(
  { id, clientState }: ProcessView,
  current: EpochHistoryEntry | undefined,
): ProcessStatus | undefined {
  if (clientState === null || current === undefined) return undefined;
  const lag = current.producerId === clientState.producerId ? current.epoch - clientState.epoch : Infinity;
  // A producer that raised the epoch itself is not stale; it has only not processed the response yet.
  if (lag <= 0 || current.process === id) return undefined;
  return lag === 1 && current.cause === 'timeout' ? 'timedOut' : 'zombie';
}

function classifyRunning({ settings, clientState, openTransaction }: ProcessView): ProcessStatus {
  if (settings.transactionalId === null) return 'nonTransactional';
  if (clientState?.transaction === 'ABORTABLE_ERROR') return 'mustAbort';
  if (openTransaction !== null) return 'inTransaction';
  return clientState?.transaction === 'IN_TRANSACTION' ? 'begunLocally' : 'idle';
}
