import { segmentFileName } from '#core/format/file-names.ts';
import type { ByteView } from '#core/inspect/views/byte-views.ts';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import type {
  TraceBytesRef,
  TraceNode,
  TraceTarget,
  TransactionTraceView,
} from '#core/lab-api/views/trace-views.ts';
import { BackgroundJob } from '../../app/connection/background-job.svelte.ts';
import type { LabSession } from '../../app/connection/lab-session.svelte.ts';
import type { SourceStore } from '../sources/source-store.svelte.ts';

/** Loads and holds the transaction trace that is shown over the current area. */
export class TraceStore {
  query: TraceTarget | null = $state.raw(null);
  view: TransactionTraceView | null = $state.raw(null);
  /** Each query has its own job, so that it need not wait for an abandoned one to end. */
  job: BackgroundJob;
  readonly #session: LabSession;
  readonly #source: SourceStore;

  constructor(session: LabSession, source: SourceStore) {
    this.#session = session;
    this.#source = source;
    this.job = $state.raw(new BackgroundJob());
  }

  get isOpen(): boolean {
    return this.query !== null;
  }

  get failure(): LabFailure | null {
    return this.job.failure;
  }

  /** Opens a trace and cancels the previous one if it is still loading. */
  async open(query: TraceTarget): Promise<void> {
    this.#reset();
    this.query = query;
    await this.reload();
  }

  /** Reloads the trace, which can change while the transaction is open. */
  async reload(): Promise<void> {
    const { query } = this;
    if (query === null) return;
    const ref = this.#ref;
    const view = await this.job.run((control) =>
      this.#session.call('trace.read', { ...ref, target: query }, control),
    );
    if (view !== null && this.query === query) this.view = view;
  }

  close(): void {
    this.#reset();
    this.query = null;
  }

  /** A trace needs the log files, which only a source's end has. A lesson is never at its end, so it shows that trace. */
  get #ref(): SourceRef {
    return this.#source.isLive ? this.#source.ref : this.#source.toRef(null);
  }

  #reset(): void {
    this.job.cancel();
    this.job = new BackgroundJob();
    this.view = null;
  }

  find(id: string): TraceNode | null {
    return this.view?.nodes.find((node) => node.id === id) ?? null;
  }

  /**
   * Reads the annotated bytes that a trace node refers to.
   * @throws {LabError} If they cannot be read.
   */
  async readBytes(bytes: TraceBytesRef): Promise<ByteView> {
    if (bytes.kind === 'frame') {
      const { frame, side } = bytes;
      return this.#session.call('requests.frameBytes', { ...this.#ref, frame, side });
    }
    const { topic, partition, segment, file, position, baseOffset } = bytes;
    const target = { ...this.#ref, topic, partition };
    if (baseOffset !== null)
      return this.#session.call('logs.batchBytes', { ...target, baseOffset, segment, position });
    const name = segmentFileName(segment, file);
    return this.#session.call('logs.fileBytes', { ...target, file: name, position });
  }
}
