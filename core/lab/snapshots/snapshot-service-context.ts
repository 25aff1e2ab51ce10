import type { Clock } from '#core/base/clock.ts';
import type { Platform } from '#core/base/platform.ts';
import type { Broker } from '#core/broker/broker.ts';
import type { Journal } from '#core/events/journal.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { FrameStore } from '../frames/frame-store.ts';
import type { LogSourceRegistry } from '../opened/log-source-registry.ts';

/** The parts of `Lab` that `SnapshotService` uses. */
export interface SnapshotServiceContext {
  readonly platform: Platform;
  readonly clock: Clock;
  readonly journal: Journal;
  readonly frames: FrameStore;
  readonly processes: { findProcessId(clientId: string | null): string | null };
  readonly broker: Broker;
  readonly cluster: Cluster;
  /** The opened external log directories. */
  readonly opened: Pick<LogSourceRegistry, 'get'>;
  /** The data directory. */
  readonly directory: string;
  /** @throws {LabError} If the partition does not exist. */
  log(topic: string, partition: number): PartitionLog;
}
