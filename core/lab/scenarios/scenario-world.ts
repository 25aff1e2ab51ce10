import type { Platform } from '#core/base/platform.ts';
import type { Broker } from '#core/broker/broker.ts';
import type { TransactionDescription } from '#core/coordinator/transaction/list-transactions.ts';
import type { TransactionVersion } from '#core/lab-api/views.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import type { EventBus } from '#core/observe/event-bus.ts';
import type { Journal } from '#core/observe/journal.ts';
import type { BrokerLauncher } from '../brokers/broker-launcher.ts';
import type { FrameStore } from '../frames/frame-store.ts';
import type { PlacedRecord } from '../lab-clients.ts';
import type { LabClock } from '../lab-clock.ts';
import type { ProcessStage } from '../producers/process-stage.ts';
import type { StateStore } from '../state-store.ts';
import type { Workspaces } from '../workspaces.ts';

/** What scenarios need of the lab. */
export interface ScenarioWorld {
  readonly platform: Platform;
  readonly clock: LabClock;
  readonly broker: Broker;
  /** Brokers beside the lab's own, to be killed. */
  readonly brokers: BrokerLauncher;
  readonly frames: FrameStore;
  readonly bus: EventBus;
  readonly journal: Journal;
  readonly stage: ProcessStage;
  readonly bootstrap: string;
  transactionVersion: TransactionVersion;
  /** The partitions of a topic, in order. */
  logsOf(topic: string): readonly PartitionLog[];
  /** Writes records that no transaction owns, by a producer without an id. */
  writePlain(topic: string, records: readonly PlacedRecord[]): Promise<void>;
  /** Starts the readers of a topic. */
  watch(topic: string): void;
  /** @throws {LabError} when there is no such partition. */
  log(topic: string, partition: number): PartitionLog;
  transaction(transactionalId: string): TransactionDescription | undefined;
  readonly state: StateStore;
  readonly workspaces: Workspaces;
}
