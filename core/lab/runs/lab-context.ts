import type { Clock } from '#core/base/clock.ts';
import type { Platform } from '#core/base/platform.ts';
import type { AnyEvent, EventBus } from '#core/events/event-bus.ts';
import type { Journal } from '#core/events/journal.ts';
import type { BrokerCount, TransactionVersion } from '#core/lab-api/views/lab-views.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { Delivery, Isolation } from '../consumers/lab-consumer.ts';
import type { PartitionedRecord } from '../lab-clients.ts';
import type { ClusterLogs } from '../logs/log-source.ts';
import type { ProcessManager } from '../producers/process-manager.ts';
import type { Recording } from '../sources/recording.ts';
import type { StateStore } from '../state-store.ts';
import type { LaneViews } from '../views/lane-views.ts';
import type { Workspaces } from '../workspaces.ts';

/** The cluster of a temporary lab. */
export interface TemporaryLabOptions {
  /** Defaults to 1. */
  readonly brokerCount?: BrokerCount | undefined;
  /** Defaults to the latest. */
  readonly transactionVersion?: TransactionVersion;
  /** See `LabOptions`. */
  readonly frameBytesMax?: number;
}

/** A lab that exists for one run. */
export interface TemporaryLab {
  readonly lab: LabContext;
  /** Kills its processes and shuts its brokers down. Its logs and history stay readable. Idempotent. */
  stop(): Promise<void>;
  /** Stops the lab and deletes its data. */
  remove(): Promise<void>;
}

/** The parts of `Lab` that the demo, scenarios and experiments use. */
export interface LabContext extends Recording {
  readonly platform: Platform;
  readonly clock: Clock;
  readonly cluster: Cluster;
  readonly isStopped: boolean;
  /** The cluster's logs, annotated with the lab's history. */
  readonly logs: ClusterLogs;
  readonly bus: EventBus;
  readonly journal: Journal;
  readonly processes: ProcessManager;
  readonly state: StateStore;
  readonly workspaces: Workspaces;
  readonly lanes: LaneViews;
  /** Starts another lab with a cluster of its own. */
  readonly startTemporaryLab: (options: TemporaryLabOptions) => Promise<TemporaryLab>;
  /** @throws {LabError} READ_ONLY on a remote cluster, unless the user has enabled writing. */
  requireWritable(): void;
  /** Writes records with a non-idempotent, non-transactional producer. */
  writeSeedRecords(topic: string, records: readonly PartitionedRecord[]): Promise<void>;
  /** Returns the retained events, including the latest idle exchanges, oldest first. */
  listEvents(): readonly AnyEvent[];
  /** Starts reading a topic with the lab's consumers. */
  watch(topic: string): void;
  delivery(topic: string, partition: number, isolation: Isolation): Delivery | undefined;
}
