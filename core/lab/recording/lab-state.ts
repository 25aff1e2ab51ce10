import type { Clock } from '#core/base/clock.ts';
import type { TopicState } from '#core/events/cluster-fields.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { History } from '#core/history/history.ts';
import { PRESENT, type Seq } from '#core/history/timeline.ts';
import type { OwnershipView } from '#core/lab-api/workspace.ts';
import type { ProcessManager } from '../clients/producers/process-manager.ts';
import type { Workspaces } from '../clients/workspaces.ts';
import type { Cluster, ClusterMetadata, ClusterTopic } from '../cluster/cluster.ts';
import type { ClusterLogs } from '../cluster/logs/log-source.ts';

/** The parts of a lab from which its state is read. */
export interface ObservedLab {
  readonly clock: Clock;
  readonly bus: EventBus;
  readonly history: History;
  readonly cluster: Cluster;
  /** The cluster's logs, annotated with the lab's history. */
  readonly logs: ClusterLogs;
  readonly processes: ProcessManager;
  readonly workspaces: Workspaces;
}

/** A lab and its cluster at one position: as the cluster reports them now, or as the history recorded them. */
export interface LabState {
  readonly at: Seq;
  readonly history: History;
  readonly logs: ClusterLogs;
  readonly metadata: Pick<
    ClusterMetadata,
    | 'transactionVersion'
    | 'partitions'
    | 'partition'
    | 'transactions'
    | 'transaction'
    | 'coordinatorPartition'
    | 'groups'
    | 'isIncomplete'
  >;
  /** Returns the non-internal topics. On a remote cluster, these are the ones that the lab created or its processes use. */
  listTopics(): readonly TopicState[];
  describeOwnership(): OwnershipView;
}

/** Returns the present state of a lab. */
export function createPresentState(lab: ObservedLab): LabState {
  const { history, logs, cluster, workspaces } = lab;
  return {
    at: PRESENT,
    history,
    logs,
    metadata: cluster.metadata,
    listTopics: () => workspaces.listTopics().map((topic) => describeTopic(lab, topic)),
    describeOwnership: () => workspaces.describe(),
  };
}

/** Adds the lab's view of a topic: its owner and the configs that the sandbox shows. */
export function describeTopic(
  { cluster: { control }, workspaces }: ObservedLab,
  { name, id, createdAtMs, partitionCount, isInternal, overrides }: ClusterTopic,
): TopicState {
  const limit = Number(overrides?.['retention.bytes'] ?? -1);
  return {
    name,
    id,
    createdAtMs,
    partitionCount,
    isInternal,
    workspace: workspaces.findOwner(name),
    isForeign: workspaces.isForeign('topicId', id),
    retentionBytes: limit < 0 ? null : limit,
    minIsr: control !== undefined && control.brokers().length > 1 ? control.getMinIsr(name) : null,
  };
}
