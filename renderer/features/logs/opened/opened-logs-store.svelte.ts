/** A partition together with the ID of its opened log source. */
import type { BatchPositionView, SourcePartitionView } from '#core/inspect/views/log-views.ts';
import type { IntegrityCheckView, LogSourceView } from '#core/lab-api/views/log-source-views.ts';
import type { LabEventBatch, LabSession } from '../../../app/connection/lab-session.svelte.ts';
import { LiveView } from '../../../app/connection/live-view.svelte.ts';
import { isSamePartition, type PartitionRef } from '../partition-reader.ts';

export type OpenedPartition = SourcePartitionView & { readonly opened: string };

export interface OpenedGroup {
  readonly view: LogSourceView;
  readonly partitions: readonly OpenedPartition[];
}

type CheckProgress = Pick<IntegrityCheckView, 'doneBytes' | 'totalBytes'>;

const REFRESH_INTERVAL_MS = 200;

/** Tracks the log directories and files opened read-only, their partitions, and their background integrity checks. */
export class OpenedLogsStore {
  readonly groups: LiveView<readonly OpenedGroup[]>;
  /** Integrity check progress by source ID, from events received since `groups` was loaded. */
  #progress: ReadonlyMap<string, CheckProgress> = $state.raw(new Map());
  readonly #session: LabSession;

  constructor(session: LabSession) {
    this.#session = session;
    this.groups = new LiveView<readonly OpenedGroup[]>([], () => this.#read(), REFRESH_INTERVAL_MS);
  }

  /**
   * Opens an absolute path, or returns the existing source if it is already open.
   * @throws {LabError} If it cannot be opened.
   */
  async open(path: string): Promise<OpenedGroup> {
    const view = await this.#session.call('opened.open', { path });
    await this.groups.reload();
    // A failed reload keeps the old list, which lacks the new source.
    return this.find(view.id) ?? this.#readGroup(view);
  }

  async close(id: string): Promise<void> {
    await this.#session.call('opened.close', { id });
    await this.groups.reload();
  }

  find(id: string): OpenedGroup | null {
    return this.groups.value.find(({ view }) => view.id === id) ?? null;
  }

  findPartition(ref: PartitionRef): OpenedPartition | null {
    if (ref.opened === undefined) return null;
    return this.find(ref.opened)?.partitions.find((item) => isSamePartition(item, ref)) ?? null;
  }

  /** Returns the state of a source's background integrity check, or null if the ID is unknown. */
  getCheck(id: string): IntegrityCheckView | null {
    const check = this.find(id)?.view.check ?? null;
    return check?.state === 'running' ? { ...check, ...this.#progress.get(id) } : check;
  }

  handleEvents(batch: LabEventBatch): void {
    for (const event of batch.events) {
      if (event.type !== 'inspect.progress') continue;
      const { opened, doneBytes, totalBytes } = event.data;
      this.#progress = new Map(this.#progress).set(opened, { doneBytes, totalBytes });
    }
  }

  /** Finds the next valid batch after a corrupt position. Returns null if the segment has none. */
  findNextBatch(
    ref: PartitionRef & { readonly opened: string },
    start: { readonly segment: number; readonly position: number },
  ): Promise<BatchPositionView | null> {
    const { topic, partition, opened } = ref;
    const { segment, position } = start;
    return this.#session.call('logs.nextBatch', { source: opened, topic, partition, segment, position });
  }

  async #read(): Promise<readonly OpenedGroup[]> {
    const { value } = await this.#session.call('opened.list', null);
    return Promise.all(value.map((view) => this.#readGroup(view)));
  }

  async #readGroup(view: LogSourceView): Promise<OpenedGroup> {
    const { value } = await this.#session.call('logs.partitions', { source: view.id });
    return { view, partitions: value.map((item) => ({ ...item, opened: view.id })) };
  }
}
