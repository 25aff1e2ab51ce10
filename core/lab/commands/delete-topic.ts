import { isExternalProcess } from '#core/base/external-process.ts';
import { isStepped } from '#core/history/stepping.ts';
import { PRESENT } from '#core/history/timeline.ts';
import { findDeletionEffect } from '#core/lab-api/topic-deletion.ts';
import type { LabProcess } from '../clients/producers/lab-process.ts';
import { requireRunningBroker } from '../cluster/cluster.ts';
import type { Lab } from '../lab.ts';
import { readProducerList } from './producer-records.ts';
import { checkSandboxTopic } from './sandbox-topics.ts';

/** Deletes a topic after removing or killing the lab processes that use it. See `findDeletionEffect`. */
export async function deleteSandboxTopic(lab: Lab, topic: string): Promise<void> {
  await checkSandboxTopic(lab, topic);
  requireRunningBroker(lab.cluster);
  const { removed: writers = [], killed: guests = [] } = Object.groupBy(
    lab.processes.all().filter(({ workspace }) => workspace === 'sandbox'),
    ({ id, settings }) =>
      findDeletionEffect(topic, settings, lab.history.processes.find(id)?.writtenTopics ?? []),
  );
  const isStepping = [...writers, ...guests].some(({ id }) => isStepped(lab.history, id, PRESENT));
  await Promise.all(writers.map((process) => lab.processes.discard(process)));
  await Promise.all(guests.map((process) => process.kill()));
  for (const process of guests) if (process.settings.topic === topic) await leaveOwnTopic(lab, process);
  if (isStepping) lab.stepper.stop('dropped');
  await abortTransactions(lab, topic, writers);
  if (lab.cluster.metadata.topic(topic) !== undefined) await lab.cluster.admin.deleteTopics([topic]);
}

/** Gives a producer another topic of its own if none of its records goes to the present one, which a restart would create again. */
async function leaveOwnTopic(lab: Lab, process: LabProcess): Promise<void> {
  const { settings } = process;
  // A corrupt list must not prevent the deletion.
  const list = await readProducerList(lab, settings).catch(() => undefined);
  const topics = (list ?? [settings.template]).map((record) => record?.topic ?? settings.topic);
  const [topic] = topics;
  if (topic === undefined || topics.includes(settings.topic)) return;
  lab.processes.recordNumbers.moveSeries(process, topic);
  process.amend(lab.processes.trail.date(process, { topic }));
}

/**
 * Aborts the lab's open transactions that include a topic or belong to its removed writers. Otherwise their markers could
 * arrive in a new topic of the same name.
 */
async function abortTransactions(
  { cluster, removals, workspaces }: Lab,
  topic: string,
  writers: readonly LabProcess[],
): Promise<void> {
  await cluster.refresh?.();
  for (const { transactionalId, state, partitions } of cluster.metadata.transactions()) {
    if (state !== 'Ongoing') continue;
    const holder = workspaces.findEpochHolder(transactionalId);
    if (holder === null ? !workspaces.isHeldBySandbox(transactionalId) : isExternalProcess(holder)) continue;
    if (partitions.some((partition) => partition.topic === topic) || writers.some(({ id }) => id === holder))
      await removals.ignoreDuring(
        () => cluster.admin.releaseTransactionalId(transactionalId),
        transactionalId,
      );
  }
}
