import type { Task } from '#core/base/task.ts';
import type { TransactionRecordView } from '#core/inspect/views/record-views.ts';
import type { TraceTarget, TransactionTraceView } from '#core/lab-api/views/trace-views.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { LogSource } from '../logs/log-source.ts';
import type { LabContext } from '../runs/lab-context.ts';
import type { ExportSource, SnapshotPlatform } from '../snapshots/export-source.ts';
import type { Recording } from './recording.ts';

/**
 * Anything that the window can show: the lab's cluster, a lesson's cluster, a remote cluster, or an opened directory or log snapshot.
 * Every source has logs; the optional members are capabilities.
 */
export interface Source {
  readonly logs: LogSource;
  /** The cluster itself, for what only a broker can answer. */
  readonly cluster?: Cluster;
  /** The time at which `cluster` stopped for good, if it has. */
  readonly stoppedAtMs?: number | undefined;
  /** The lab that runs on `cluster`, with its processes. */
  readonly lab?: LabContext;
  /** Returns the recorded events and requests, or null if there are only logs. A log snapshot loads them on first use. */
  readRecording(): Promise<Recording | null>;
  /** Returns the latest `__transaction_state` records of a transactional ID, oldest first. */
  readTransactionRecords(transactionalId: string, task: Task): Promise<readonly TransactionRecordView[]>;
  /** @throws {LabError} If the target does not exist or cannot be read. */
  readTrace(target: TraceTarget, task: Task): Promise<TransactionTraceView>;
  /** Returns the data from which a log snapshot is written. */
  prepareExport(host: SnapshotPlatform): Promise<ExportSource>;
}
