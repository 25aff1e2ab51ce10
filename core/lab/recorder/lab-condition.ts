/** The conditions of a running lab that the recorder notes at the end of a step, and that the player waits for. */
import type { Hold } from '#core/history/handlers/faults.ts';
import { listHolds } from '#core/history/stepping.ts';
import { PRESENT } from '#core/history/timeline.ts';
import type { AutoSendProgress } from '#core/lab-api/experiment/experiment.ts';
import type { MessageRef } from '#core/lab-api/experiment/step-inputs.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { LabProcess } from '../clients/producers/lab-process.ts';
import type { ObservedLab } from '../recording/lab-state.ts';
import type { OutcomeTracker } from './outcome-tracker.ts';

type Followed = Pick<OutcomeTracker, 'clients' | 'automatic' | 'automaticTopics'>;

/** Returns true if a client can send no more without a restart. */
export function hasEnded({ state }: LabProcess): boolean {
  return state === 'dead' || state === 'fenced';
}

/** Returns how far a client's auto-send has got. */
export function describeAutoSend({ label, state, autoSendCount, isSending }: LabProcess): AutoSendProgress {
  return { process: label, sendCount: autoSendCount, isSending: isSending && state !== 'dead' };
}

/** Returns the auto-sends that were on during a step. `endedIds` are the clients that had ended before it. */
export function listAutoSends(
  { processes }: ObservedLab,
  { clients, automatic }: Followed,
  endedIds: readonly string[],
): readonly AutoSendProgress[] {
  return processes
    .all()
    .filter(({ id }) => clients.has(id) && automatic.has(id))
    .filter((client) => !(hasEnded(client) && endedIds.includes(client.id)))
    .map(describeAutoSend);
}

/** Returns the waiting messages of some clients, oldest first, each with the name that a step gives it. */
export function listWaiting(
  { history }: ObservedLab,
  { clients }: Followed,
): readonly { readonly hold: Hold; readonly message: MessageRef }[] {
  const counts = new Map<string, number>();
  return listHolds(history, PRESENT).flatMap((hold) => {
    const { request, fault } = hold;
    const sender = request.processId ?? history.faults.markerTransactions.get(request)?.processId;
    if (!sender || !clients.has(sender)) return [];
    const key = `${sender} ${request.api} ${fault.phase}`;
    const index = counts.get(key) ?? 0;
    counts.set(key, index + 1);
    const api = request.api as MessageRef['api'];
    return { hold, message: { process: toProcessLabel(sender), api, phase: fault.phase, index } };
  });
}

function listPartitions({ cluster: { metadata } }: ObservedLab) {
  return metadata.topics().flatMap(({ name }) => metadata.partitions(name));
}

function listReplicated(lab: ObservedLab) {
  if (lab.cluster.control?.brokers().length === 1) return [];
  return listPartitions(lab).filter(({ replicas }) => replicas.length > 1);
}

/** Returns the brokers that are missing from the ISR of a partition that they replicate. */
export function listOutOfSync(lab: ObservedLab): readonly number[] {
  const missing = listReplicated(lab).flatMap(({ replicas, isr }) =>
    replicas.filter((nodeId) => !isr.includes(nodeId)),
  );
  return [...new Set(missing)].sort();
}

/** Returns true if the brokers that were out of sync in another lab are so here. That lab can have had more topics. */
export function hasIsrsOf(lab: ObservedLab, outOfSync: readonly number[] = []): boolean {
  const replicating = new Set(listReplicated(lab).flatMap(({ replicas }) => replicas));
  return String(listOutOfSync(lab)) === String(outOfSync.filter((nodeId) => replicating.has(nodeId)));
}

/**
 * Returns the letters of the clients from which more will follow without a timeout or a delivery. An auto-send never ends, so it does
 * not count.
 * @param timedOutId The transactional ID whose timeout is firing.
 */
export function listBusyClients(
  lab: ObservedLab,
  followed: Followed,
  timedOutId?: string,
): readonly string[] {
  const { cluster, history, processes } = lab;
  const senders = history.faults.held.values().map(({ request }) => request.processId ?? '');
  // A group cannot rebalance while a message of one member waits.
  const isGroupHeld = senders.some((id) => history.processes.find(id)?.settings.consumer);
  const isSettled = (process: LabProcess): boolean => {
    const { id, state, settings, isHalting } = process;
    const isAutomatic =
      followed.automaticTopics.has(settings.consumer?.topic ?? '') || settings.transactionsPerSecond > 0;
    if (!followed.clients.has(id) || (isAutomatic && state === 'running' && !isHalting)) return true;
    const { transactionalId } = settings;
    const isCompleting =
      transactionalId !== null &&
      transactionalId !== timedOutId &&
      cluster.metadata.transaction(transactionalId)?.isCompleting;
    return (
      !process.isBusy && !(isCompleting && senders.length === 0) && (isGroupHeld || hasCaughtUp(lab, process))
    );
  };
  return processes.all().flatMap((process) => (isSettled(process) ? [] : process.label));
}

/** Returns true if no client is at work, not even for an auto-send. */
export function isIdle(lab: ObservedLab, followed: Followed): boolean {
  return (
    !lab.processes.all().some(({ isBusy }) => isBusy) &&
    listBusyClients(lab, { ...followed, automaticTopics: new Set() }).length === 0
  );
}

/** Returns false while a running consumer has yet to join its group, or to read what it may read. */
function hasCaughtUp(
  { cluster: { metadata }, history }: ObservedLab,
  { id, state, settings }: LabProcess,
): boolean {
  const { consumer } = settings;
  if (consumer === undefined || state !== 'running') return true;
  const { member } = history.processes.find(id) ?? {};
  const group = metadata.groups().find(({ groupId }) => groupId === consumer.groupId);
  if (!member?.hasJoined || group?.state !== 'Stable') return false;
  return member.assignment.every(({ partition, position }) => {
    const log = metadata.partition({ topic: consumer.topic, partition });
    const end = consumer.isolation === 'read_committed' ? log?.lastStableOffset : log?.highWatermark;
    return (position ?? log?.logStartOffset ?? 0) >= (end ?? 0);
  });
}

/** Returns true if all replicas together exceed 1 GiB. An experiment from a file can turn retention off and start an auto-send. */
export function isOverfull(lab: ObservedLab): boolean {
  const sizes = listPartitions(lab).map(({ sizeBytes, replicas }) => sizeBytes * replicas.length);
  return sizes.reduce((sum, bytes) => sum + bytes, 0) > 2 ** 30;
}

/** Returns true if a client's auto-send is on. */
export function isOn({ settings }: LabProcess): boolean {
  return settings.transactionsPerSecond > 0;
}
