import type { Clock } from '#core/base/clock.ts';
import type { TransactionDescription } from '#core/coordinator/transaction/list-transactions.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import type { EventBus } from '#core/observe/event-bus.ts';
import type { EpochLadders } from '../history/epoch-ladders.ts';
import type { ProducerHistory } from '../history/producer-history.ts';
import type { PlacedRecord } from '../lab-clients.ts';
import type { ProcessStage } from '../producers/process-stage.ts';
import type { Delivery, Isolation } from '../readers/lab-consumer.ts';
import type { LaneViews } from '../views/lane-views.ts';
import type { Workspaces } from '../workspaces.ts';

/** The parts of `Lab` that the demo uses. */
export interface DemoContext {
  readonly clock: Clock;
  readonly bus: EventBus;
  readonly stage: ProcessStage;
  readonly workspaces: Workspaces;
  readonly history: ProducerHistory;
  readonly ladders: EpochLadders;
  readonly lanes: LaneViews;
  logsOf(topic: string): readonly PartitionLog[];
  writePlain(topic: string, records: readonly PlacedRecord[]): Promise<void>;
  watch(topic: string): void;
  delivery(topic: string, partition: number, isolation: Isolation): Delivery | undefined;
  transaction(transactionalId: string): TransactionDescription | undefined;
  skipToTimeout(transactionalId: string): void;
}
