/** The facts about held messages on which the stepper, the narrator and the system view must agree. */
import { isExternalProcess } from '#core/base/external-process.ts';
import { isSameProducer, type Sender } from '#core/base/same-producer.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import type { Request } from './entities.ts';
import type { Hold } from './handlers/faults.ts';
import type { History } from './history.ts';
import { findErrorCode } from './request.ts';
import { isBy, type Seq } from './timeline.ts';

/** Returns true if a producer was being stepped at a position. */
export function isInScope({ faults }: History, sender: Sender, at: Seq): boolean {
  return isSameProducer(sender, faults.stepping.at(at)?.target);
}

/** Returns the IDs and the role of a lab process or an external client at a position. */
export function findClient(
  history: History,
  processId: string,
  at: Seq,
):
  | { readonly clientId: string; readonly transactionalId: string | null; readonly role: string | null }
  | undefined {
  const own = history.processes.find(processId, at);
  if (own === undefined) return history.externalClients.find(processId, at);
  const { transactionalId, consumer } = own.settings;
  return { clientId: own.clientId, transactionalId, role: consumer?.role ?? 'producer' };
}

/** Returns true if the markers of a PID were being stepped at a position. */
export function hasSteppedMarkers(history: History, producerId: number, at: Seq): boolean {
  const transactionalId = history.producerIds.findTransactionalId(producerId);
  return transactionalId !== null && isInScope(history, { transactionalId }, at);
}

/** Returns true if a lab process or an external client was being stepped at a position. */
export function isStepped(history: History, processId: string | null | undefined, at: Seq): boolean {
  const target = history.faults.stepping.at(at)?.target;
  if (!processId || !target) return false;
  const sender = findClient(history, processId, at);
  return sender === undefined
    ? target.process === processId
    : isInScope(history, { ...sender, process: processId }, at);
}

/** Returns true if the lab process that sent a request had died by a position. The death of an external client is not observed. */
export function hasSenderDied(
  { clients, processes }: History,
  { processId, seq }: Request,
  at: Seq,
): boolean {
  return (
    processId !== null && (clients.hasEnded(processId, at) || processes.hasRestarted(processId, seq, at))
  );
}

/** Returns true if the sender of a request is known to have stopped waiting for its response. */
export function isAbandoned(history: History, request: Request, at: Seq): boolean {
  return isBy(request.abandoned, at) || hasSenderDied(history, request, at);
}

/** Returns true if the sender of an incomplete request waits for a response. */
export function isAwaited(history: History, request: Request, at: Seq): boolean {
  return request.arrival?.acks !== 0 && !isAbandoned(history, request, at);
}

/** Returns true if the lab can make the sender of a held message time out. */
export function canTimeOut(history: History, { request, fault }: Hold, at: Seq): boolean {
  const { processId } = request;
  if (!fault.isStep || processId === null || isExternalProcess(processId)) return false;
  return history.processes.find(processId, at)?.change?.state !== 'paused' && isAwaited(history, request, at);
}

/** Returns true if a stepped client got CONCURRENT_TRANSACTIONS for a transaction that is still being completed. */
export function isBlocked(history: History, processId: string | null, at: Seq): boolean {
  const request = history.faults.lastCompleted.get(processId, at);
  if (!request?.completed || findErrorCode(request.completed.data) !== ERRORS.CONCURRENT_TRANSACTIONS.code)
    return false;
  const { decision, completed } = history.transactions.findLatest(request.arrival?.transactionalId, at) ?? {};
  const isCompleting = isBy(decision, request.completed.seq) && !isBy(completed, at);
  return isCompleting && isStepped(history, processId, at) && !isAbandoned(history, request, at);
}

/** Returns the messages that were held at a position, oldest first. */
export function listHolds({ faults }: History, at: Seq): readonly Hold[] {
  return faults.held.values(at).sort((a, b) => a.fault.seq - b.fault.seq);
}

/** Returns true if a stepped message was waiting at a position. */
export function hasWaitingStep({ faults }: History, at: Seq): boolean {
  return faults.held.values(at).some(({ fault }) => fault.isStep);
}
