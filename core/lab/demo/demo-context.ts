import type { Clock } from '#core/base/clock.ts';
import type { TransactionDescription } from '#core/coordinator/transaction/list-transactions.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import type { Delivery, Isolation } from '../consumers/lab-consumer.ts';
import type { EpochHistory } from '../history/epoch-history.ts';
import type { ProducerHistory } from '../history/producer-history.ts';
import type { PartitionedRecord } from '../lab-clients.ts';
import type { ProcessManager } from '../producers/process-manager.ts';
import type { LaneViews } from '../views/lane-views.ts';
import type { Workspaces } from '../workspaces.ts';

/** The parts of `Lab` that the demo uses. */
export interface DemoContext {
  readonly clock: Clock;
  readonly bus: EventBus;
  readonly processes: ProcessManager;
  readonly workspaces: Workspaces;
  readonly history: ProducerHistory;
  readonly epochHistory: EpochHistory;
  readonly lanes: LaneViews;
  getLogs(topic: string): readonly PartitionLog[];
  writePlain(topic: string, records: readonly PartitionedRecord[]): Promise<void>;
  watch(topic: string): void;
  delivery(topic: string, partition: number, isolation: Isolation): Delivery | undefined;
  transaction(transactionalId: string): TransactionDescription | undefined;
  skipToTimeout(transactionalId: string): void;
}
