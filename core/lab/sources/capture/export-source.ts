import type { ArchiveCodecs } from '#core/base/archive-codecs.ts';
import type { Task } from '#core/base/task.ts';
import type {
  SnapshotCheck,
  SnapshotPlanView,
  SnapshotSelection,
} from '#core/lab-api/views/snapshot-views.ts';
import type { SnapshotHistory } from '#core/snapshot/archive/write-archive.ts';
import type { ScannedLogs } from '#core/snapshot/scope/coordinator-records.ts';
import type { ReadList } from '#core/snapshot/scope/select-sandbox.ts';
import type { LogSnapshot, PartitionFilter } from '#core/snapshot/source/log-snapshot.ts';
import type { KnownTopics } from '#core/snapshot/source/resolve-selection.ts';
import type { LogSource } from '../../cluster/logs/log-source.ts';

/** The host facilities that `SnapshotService` needs in addition to `Platform`. */
export interface SnapshotPlatform {
  readonly codecs: ArchiveCodecs;
  /** Creates an empty temporary directory and returns its path. */
  readonly createTempDirectory: () => string;
  readonly writtenBy: string;
}

/** The data that a log snapshot is exported from. */
export interface ExportSource extends Omit<KnownTopics, 'topics'>, Pick<ScannedLogs, 'scanLog'> {
  /** Returns the recorded events and requests from the start of a resolved selection on, or null if there are only logs. */
  getHistory(selection: SnapshotSelection): SnapshotHistory | null;
  /** Absent if the source cannot have producers' lists. */
  readonly readList?: ReadList | undefined;
  /** True if the history was recorded on Fencepost's own broker. */
  readonly isFromBuiltInBroker?: boolean;
  /** Checks that report missing events or requests. */
  readonly checks: readonly SnapshotCheck[];
  /** Describes the selected logs without reading their batches. */
  estimate(partitionFilter: PartitionFilter): Promise<Pick<SnapshotPlanView, 'partitions' | 'checks'>>;
  /** Returns false if these partitions are too large to scan for a preview. By default none are. */
  canPreview?(partitions: SnapshotPlanView['partitions']): boolean;
  /** Returns the files to write. The caller must release them. */
  snapshot(partitionFilter: PartitionFilter, task: Task): Promise<LogSnapshot>;
}

/** Returns a function that scans whole partitions of a source. */
export function createLogScanner(logs: Pick<LogSource, 'openPartition'>): ScannedLogs['scanLog'] {
  return async function* (partition, task) {
    const reader = await task.race(logs.openPartition(partition));
    yield* reader.scan(reader.logStartOffset, task).batches;
  };
}
