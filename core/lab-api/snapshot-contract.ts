/** The part of the RPC contract that covers log snapshots, comparisons and transaction traces. */
import { command, query } from './call.ts';
import type { ByteView, Sequenced, TimelineItem } from './views/lab-views.ts';
import type {
  ComparisonView,
  ExportedFileView,
  ExportScope,
  SnapshotArchiveView,
  SnapshotPlanView,
  SnapshotRef,
  SnapshotScenario,
  SnapshotSelection,
  TransferChunk,
} from './views/snapshot-views.ts';
import type { TraceTarget, TransactionTraceView } from './views/trace-views.ts';

type Job = { readonly job: string };
type ArchiveRef = { readonly pack: string };
/** An output path, or null to download the file in chunks, as a browser must. */
type OutputTarget = { readonly path: string | null };

export const snapshotContract = {
  /** Returns the contents, sizes and checks of a planned snapshot without writing it. */
  'evidence.plan': query<SnapshotSelection & OutputTarget, SnapshotPlanView>(),
  /** Writes and verifies a snapshot of the running lab, and responds when done. */
  'evidence.export': command<
    SnapshotSelection & OutputTarget & Job & { readonly scenario: SnapshotScenario | null },
    ExportedFileView
  >(),
  /** Exports a partition, a segment or a range of records from the lab, or from the log source named by `opened`. */
  'evidence.save': command<
    {
      readonly topic: string;
      readonly partition: number;
      readonly opened?: string | undefined;
      readonly part: ExportScope;
    } & OutputTarget &
      Job,
    ExportedFileView
  >(),
  /** Cancels a job. `wasRunning` is false if the job is unknown or finished. */
  'evidence.cancel': command<Job, { readonly wasRunning: boolean }>(),

  /** Returns one chunk of a pending download. */
  'evidence.fetch': query<{ readonly download: string; readonly position: number }, TransferChunk>(),
  /** Releases a download or upload. Any that remain are released when the lab stops. */
  'evidence.fetched': command<{ readonly download: string }, null>(),
  /** Starts an upload. The chunks must follow in order through `evidence.receivePiece`. */
  'evidence.receive': command<
    { readonly name: string; readonly sizeBytes: number },
    { readonly upload: string }
  >(),
  'evidence.receivePiece': command<
    { readonly upload: string; readonly position: number; readonly base64: string },
    { readonly receivedBytes: number }
  >(),

  /**
   * Verifies a snapshot archive from a path or an upload, extracts it to a temporary directory and opens it read-only.
   */
  'evidence.open': command<
    Job & { readonly path: string | null; readonly upload: string | null },
    SnapshotArchiveView
  >(),
  'evidence.packs': query<null, readonly SnapshotArchiveView[]>(),
  'evidence.close': command<ArchiveRef, null>(),
  /** Like `timeline.read`, for an open snapshot. */
  'evidence.timeline': query<
    ArchiveRef & { readonly sinceSeq: number },
    Sequenced<readonly TimelineItem[]>
  >(),
  /** Like `wire.frameBytes`, for an open snapshot. */
  'evidence.frameBytes': query<
    ArchiveRef & { readonly frame: number; readonly side: 'request' | 'response' },
    ByteView
  >(),
  /** Returns the changes from `a` to `b` in records, transaction statuses, epochs and segments. */
  'evidence.compare': query<Job & { readonly a: SnapshotRef; readonly b: SnapshotRef }, ComparisonView>(),

  /**
   * Traces the transaction of a record or transactional ID and reports missing data. Runs as a job because large logs
   * are slow.
   */
  'xray.read': query<
    Job & { readonly source: SnapshotRef; readonly target: TraceTarget },
    TransactionTraceView
  >(),
} as const;
