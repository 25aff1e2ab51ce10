import { segmentFileName } from '#core/format/file-names.ts';
import type { ByteView } from '#core/inspect/views/byte-views.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import type { SnapshotRef } from '#core/lab-api/views/snapshot-views.ts';
import type {
  TraceBytesRef,
  TraceNode,
  TraceTarget,
  TransactionTraceView,
} from '#core/lab-api/views/trace-views.ts';
import { BackgroundJob } from '../../app/connection/background-job.svelte.ts';
import type { LabSession } from '../../app/connection/lab-session.svelte.ts';
import type { OpenedLogsStore } from '../logs/opened/opened-logs-store.svelte.ts';
import type { PartitionRef } from '../logs/partition-reader.ts';
import type { SnapshotsStore } from '../snapshots/snapshots-store.svelte.ts';

/** The record or transaction to trace, and the source to read it from. */
export interface TraceStoreQuery {
  readonly source: SnapshotRef;
  readonly target: TraceTarget;
}

/** Loads and holds the transaction trace that is shown over the current area. */
export class TraceStore {
  query: TraceStoreQuery | null = $state.raw(null);
  view: TransactionTraceView | null = $state.raw(null);
  /** Each query has its own job, so that it need not wait for an abandoned one to end. */
  job: BackgroundJob;
  readonly #session: LabSession;
  readonly #opened: OpenedLogsStore;
  readonly #snapshots: SnapshotsStore;

  constructor(session: LabSession, opened: OpenedLogsStore, snapshots: SnapshotsStore) {
    this.#session = session;
    this.job = $state.raw(new BackgroundJob());
    this.#opened = opened;
    this.#snapshots = snapshots;
  }

  get isOpen(): boolean {
    return this.query !== null;
  }

  /** Returns the source of a partition: the lab, an open snapshot archive, or a log directory. */
  resolveSource({ opened }: Pick<PartitionRef, 'opened'>): SnapshotRef {
    const view = opened === undefined ? undefined : this.#opened.find(opened)?.view;
    if (view === undefined) return { kind: 'lab' };
    const archive = this.#snapshots.archives.value.find(({ directory }) => directory === view.path);
    if (archive !== undefined) return { kind: 'archive', archiveId: archive.archiveId };
    const levels = { 'log-directory': 0, partition: 1, file: 2 }[view.kind];
    return { kind: 'path', path: getAncestorPath(view.path, levels) };
  }

  get failure(): LabFailure | null {
    return this.job.failure;
  }

  /** Opens a trace and cancels the previous one if it is still loading. */
  async open(query: TraceStoreQuery): Promise<void> {
    this.#reset();
    this.query = query;
    await this.reload();
  }

  /** Reloads the trace, which can change while the transaction is open. */
  async reload(): Promise<void> {
    const { query } = this;
    if (query === null) return;
    const view = await this.job.run((control) => this.#session.call('trace.read', query, control));
    if (view !== null && this.query === query) this.view = view;
  }

  close(): void {
    this.#reset();
    this.query = null;
  }

  #reset(): void {
    this.job.cancel();
    this.job = new BackgroundJob();
    this.view = null;
  }

  find(id: string): TraceNode | null {
    return this.view?.nodes.find((node) => node.id === id) ?? null;
  }

  /** Returns the partition of a byte reference, opening its log directory first if it is not the lab's. */
  async resolvePartition(bytes: Extract<TraceBytesRef, { kind: 'file' }>): Promise<PartitionRef> {
    const { topic, partition } = bytes;
    const path = this.#getLogDirectory();
    if (path === null) return { topic, partition };
    const { view } = await this.#opened.open(path);
    return { topic, partition, opened: view.id };
  }

  /**
   * Reads the annotated bytes that a trace node refers to.
   * @throws {LabError} If they cannot be read.
   */
  async readBytes(bytes: TraceBytesRef): Promise<ByteView> {
    if (bytes.kind === 'frame') {
      const { frame, side } = bytes;
      const source = this.query?.source;
      return source?.kind === 'archive'
        ? this.#session.call('snapshots.frameBytes', { archiveId: source.archiveId, frame, side })
        : this.#session.call('requests.frameBytes', { frame, side });
    }
    const { topic, partition, segment, file, position, baseOffset } = bytes;
    const { opened } = await this.resolvePartition(bytes);
    const target = { source: opened, topic, partition };
    if (baseOffset !== null)
      return this.#session.call('logs.batchBytes', { ...target, baseOffset, segment, position });
    const name = segmentFileName(segment, file);
    return this.#session.call('logs.fileBytes', { ...target, file: name, position });
  }

  /** Returns the source's log directory, or null for the running lab or a closed archive. */
  #getLogDirectory(): string | null {
    const source = this.query?.source;
    if (source === undefined || source.kind === 'lab') return null;
    if (source.kind === 'path') return source.path;
    return (
      this.#snapshots.archives.value.find(({ archiveId }) => archiveId === source.archiveId)?.directory ??
      null
    );
  }
}

function getAncestorPath(path: string, levels: number): string {
  let parent = path;
  for (let level = 0; level < levels; level++) {
    parent = parent.slice(0, Math.max(1, parent.lastIndexOf('/')));
  }
  return parent;
}
