/** Compares a client's epoch with the current epoch of its ID, and derives the status on its card. */
import type { Process } from '#core/history/handlers/processes.ts';
import type { ClientStatus, HeldEpoch } from '#core/lab-api/views/client-views.ts';
import type { LabState } from '../recording/lab-state.ts';

const FENCING_EXCEPTIONS = ['ProducerFencedException', 'InvalidProducerEpochException'];

/**
 * Compares the PID and epoch that a client holds with those of its transactional ID.
 * @param process The client's process ID.
 */
export function compareEpoch(
  processId: string,
  transactionalId: string,
  { producerId, epoch }: Pick<HeldEpoch, 'producerId' | 'epoch'>,
  { history, metadata, at }: LabState,
): HeldEpoch {
  const coordinator = metadata.transaction(transactionalId);
  const held = { producerId, epoch, currentEpoch: coordinator?.producerEpoch ?? null, replacedBy: null };
  const isSamePid = coordinator?.producerId === producerId;
  // The latest poll of a remote cluster can be older than the client's report.
  if (coordinator === undefined || (isSamePid && coordinator.producerEpoch < epoch))
    return { ...held, standing: 'unknown' };
  if (isSamePid && coordinator.producerEpoch === epoch) return { ...held, standing: 'current' };
  const { takeover, timeout } = history.epochs.findEndings(producerId, epoch, at);
  const latest = history.epochs.list(transactionalId, at).at(-1);
  if (takeover) {
    const isAborting =
      latest?.cause === 'fence' && latest.epoch === epoch + 1 && coordinator.state !== 'CompleteAbort';
    return { ...held, standing: 'replaced', replacedBy: takeover.by, ...(isAborting && { isAborting }) };
  }
  if (latest?.processId === processId) return { ...held, standing: 'renewing' };
  return { ...held, standing: timeout ? 'timedOut' : 'old' };
}

/** Returns the status of a live client whose epoch has been invalidated, or undefined if it has not. */
export function classifyOldEpoch(held: HeldEpoch | null): ClientStatus | undefined {
  if (held?.standing === 'replaced') return 'zombie';
  return held?.standing === 'timedOut' ? 'timedOut' : undefined;
}

/** Returns the status of a lab process. A fatal error counts as fencing unless a timeout alone caused it. */
export function findProcessStatus(
  { change, osPid, reported, failedSeq }: Process,
  held: HeldEpoch | null,
  { history }: LabState,
): ClientStatus {
  if (change === undefined) return 'starting';
  const { state, signal, exception } = change;
  if (state === 'dead') return osPid === null ? 'stopped' : signal === null ? 'exited' : 'killed';
  if (state === 'fenced') {
    const isEpochError = exception === undefined || FENCING_EXCEPTIONS.includes(exception);
    const endings = held && history.epochs.findEndings(held.producerId, held.epoch, failedSeq);
    return isEpochError && (endings?.takeover || !endings?.timeout) ? 'fenced' : 'failed';
  }
  if (state !== 'running') return state;
  if (reported?.state === 'ABORTABLE_ERROR') return classifyOldEpoch(held) ?? 'mustAbort';
  return classifyOldEpoch(held) ?? (reported?.state.endsWith('_TRANSACTION') ? 'inTransaction' : 'running');
}
