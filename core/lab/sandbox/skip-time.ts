/**
 * Skips a wait for one client. The lab's clock does not move, because other clients and retention use it. Instead, each of the
 * coordinators' timeouts for that client that the wait covers fires in its turn, so the result is one that Kafka can have too.
 */
import { sleep } from '#core/base/clock.ts';
import type { EventPayload } from '#core/events/events.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { getSessionTimeoutMs } from '../clients/consumers/group-member.ts';
import type { LabProcess } from '../clients/producers/lab-process.ts';
import { requireCapability } from '../cluster/cluster.ts';
import type { ObservedLab } from '../recording/lab-state.ts';

interface Timeout {
  readonly remainingMs: number;
  fire(): void;
}

/**
 * Skips to the timeout of an open transaction. Does nothing if there is none.
 * @throws {LabError} If the coordinator is down or cannot write its decision, or if the transaction's producer is still working:
 *   the lab cannot advance the timers in its process.
 */
export async function skipToTransactionTimeout(lab: ObservedLab, transactionalId: string): Promise<void> {
  const [timeout] = listTransactionTimeouts(lab, transactionalId);
  // Only the coordinator can tell an ended transaction from one whose state is unavailable.
  if (timeout === undefined) return requireCapability(lab.cluster, 'control').skipToTimeout(transactionalId);
  const processes = lab.processes
    .all()
    .filter(({ settings }) => settings.transactionalId === transactionalId);
  const working = processes.find(({ isWorking }) => isWorking);
  if (working !== undefined) {
    const message = labMessage('lab.skipWhileWorking', { process: working.label });
    throw labError('PROCESS_RUNNING', message, 'hint.pauseBeforeSkip');
  }
  const sessions = processes.filter(isSilent).flatMap((process) => listSessionTimeouts(lab, process));
  await skip(lab, { transactionalId, clientId: null, durationMs: timeout.remainingMs }, [
    ...sessions,
    timeout,
  ]);
}

/** Skips to the session timeout of a process that is paused or dead, or that was restarted and has not joined its group again. */
export async function skipToSessionTimeout(lab: ObservedLab, process: LabProcess): Promise<void> {
  const sessions = listSessionTimeouts(lab, process);
  const durationMs = Math.max(0, ...sessions.map(({ remainingMs }) => remainingMs));
  const transactions = listTransactionTimeouts(lab, process.settings.transactionalId);
  await skip(lab, { transactionalId: null, clientId: process.clientId, durationMs }, [
    ...transactions,
    ...sessions,
  ]);
}

/** Skips a time in which a scripted consumer keeps sending heartbeats but does not poll. Its own timers advance too. */
export async function skipBetweenPolls(
  lab: ObservedLab,
  process: LabProcess,
  durationMs: number,
): Promise<void> {
  const transactions = listTransactionTimeouts(lab, process.settings.transactionalId);
  await skip(lab, { transactionalId: null, clientId: process.clientId, durationMs }, transactions);
  await process.command({ kind: 'consumerCall', call: { name: 'skipTime', durationMs } });
}

async function skip(
  { bus, clock }: ObservedLab,
  skipped: EventPayload<'time.skipped'>,
  timeouts: readonly Timeout[],
): Promise<void> {
  bus.publish('time.skipped', skipped);
  const due = timeouts
    .filter(({ remainingMs }) => remainingMs <= skipped.durationMs)
    .sort((a, b) => a.remainingMs - b.remainingMs);
  for (const [index, timeout] of due.entries()) {
    // A session expires in a timer of its own, which must run before the next timeout.
    if (index > 0) await sleep(clock, 1);
    timeout.fire();
  }
}

function isSilent({ state }: LabProcess): boolean {
  return state !== 'running' && state !== 'starting';
}

function listTransactionTimeouts({ cluster, clock }: ObservedLab, transactionalId: string | null): Timeout[] {
  const transaction = transactionalId === null ? undefined : cluster.metadata.transaction(transactionalId);
  if (transaction?.state !== 'Ongoing') return [];
  const remainingMs = Math.max(0, transaction.startedAtMs + transaction.timeoutMs - clock.nowMs());
  const control = requireCapability(cluster, 'control');
  return [{ remainingMs, fire: () => control.skipToTimeout(transaction.transactionalId) }];
}

/** The session is counted from the change of state at which the heartbeats stopped. */
function listSessionTimeouts({ cluster, clock, history }: ObservedLab, process: LabProcess): Timeout[] {
  const silentMs = clock.nowMs() - (history.processes.find(process.id)?.sinceMs ?? clock.nowMs());
  const remainingMs = Math.max(0, getSessionTimeoutMs(process.settings) - silentMs);
  const control = requireCapability(cluster, 'control');
  return cluster.metadata.groups().flatMap(({ groupId, members }) =>
    members
      .filter(({ clientId }) => clientId === process.clientId)
      .map(({ memberId }) => ({
        remainingMs,
        fire: () => control.skipToSessionTimeout(groupId, memberId),
      })),
  );
}
