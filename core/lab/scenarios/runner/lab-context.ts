import type { Clock } from '#core/base/clock.ts';
import type { Platform } from '#core/base/platform.ts';
import type { Broker } from '#core/broker/broker.ts';
import type { TransactionDescription } from '#core/coordinator/transaction/list-transactions.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { Journal } from '#core/events/journal.ts';
import type { TransactionVersion } from '#core/lab-api/views/lab-views.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import type { BrokerLauncher } from '../../brokers/broker-launcher.ts';
import type { FrameStore } from '../../frames/frame-store.ts';
import type { PartitionedRecord } from '../../lab-clients.ts';
import type { ProcessManager } from '../../producers/process-manager.ts';
import type { StateStore } from '../../state-store.ts';
import type { Workspaces } from '../../workspaces.ts';

/** The parts of `Lab` that scenarios use. */
export interface LabContext {
  readonly platform: Platform;
  readonly clock: Clock;
  readonly broker: Broker;
  /** Launches additional brokers that a scenario can kill. */
  readonly brokers: BrokerLauncher;
  readonly frames: FrameStore;
  readonly bus: EventBus;
  readonly journal: Journal;
  readonly processes: ProcessManager;
  readonly bootstrap: string;
  transactionVersion: TransactionVersion;
  /** Returns the logs of a topic in partition order. */
  getLogs(topic: string): readonly PartitionLog[];
  /** Writes records with a non-idempotent, non-transactional producer. */
  writePlain(topic: string, records: readonly PartitionedRecord[]): Promise<void>;
  /** Starts reading a topic with the lab's consumers. */
  watch(topic: string): void;
  /** @throws {LabError} If the partition does not exist. */
  log(topic: string, partition: number): PartitionLog;
  transaction(transactionalId: string): TransactionDescription | undefined;
  readonly state: StateStore;
  readonly workspaces: Workspaces;
}
