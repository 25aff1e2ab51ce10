/** The steps that create, from their settings, the topics and clients that a lab had before an experiment used them. */
import type { StepAction } from '#core/lab-api/experiment/step-inputs.ts';
import type { LabProcess } from '../clients/producers/lab-process.ts';
import type { ClusterMetadata, ClusterTopic } from '../sources/cluster.ts';

export function describeEarlierTopic(
  metadata: ClusterMetadata,
  { name, partitionCount, overrides = {} }: ClusterTopic,
): StepAction {
  const { 'min.insync.replicas': minIsr, ...configs } = overrides;
  const replicationFactor = metadata.partitions(name)[0]?.replicas.length ?? 1;
  const replication = minIsr === undefined ? undefined : { replicationFactor, minIsr: Number(minIsr) };
  return {
    call: 'topics.create',
    input: { topic: name, partitions: Math.min(partitionCount, 1000), configs, replication },
  };
}

/** Only a client of an earlier visit or of a log snapshot has no step, and those are stopped. */
export function describeEarlierClient({ settings, listCheckpoint }: LabProcess): StepAction {
  return { call: 'clients.restore', input: { settings, listPosition: listCheckpoint.decided } };
}
