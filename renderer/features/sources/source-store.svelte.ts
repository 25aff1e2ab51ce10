import type { Known } from '#core/base/known.ts';
import type { TaskControl } from '#core/base/task.ts';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import type { LabFailure, SourceStateView } from '#core/lab-api/views/lab-views.ts';
import type { IntegrityCheckView, LogSourceView } from '#core/lab-api/views/log-source-views.ts';
import type { Cursor, Position } from '../../app/connection/cursor.svelte.ts';
import { findCheckProgress, type LabEventBatch } from '../../app/connection/event-batch.ts';
import type { LabSession } from '../../app/connection/lab-session.svelte.ts';
import { LiveView, SourceView } from '../../app/connection/live-view.svelte.ts';
import type { Ticker } from '../../app/connection/ticker.svelte.ts';
import { SOURCE_CAPABILITIES, type SourceCapabilities, type SourceKind } from './source-capabilities.ts';
import { assignDisplayNames } from './source-names.ts';

const REFRESH_INTERVAL_MS = 200;

/** The source that every area reads, and the opened directories and log snapshots to choose from. */
export class SourceStore {
  readonly opened: LiveView<readonly LogSourceView[]>;
  /**
   * The reference time of a source that is not live, from which ages are measured. Null for a running cluster, and until
   * it is known.
   */
  readonly time: LiveView<number | null>;
  /** The brokers, the time and the recorded range of the source. */
  readonly state: SourceView<SourceStateView | null>;
  /** Called when another source is selected. Switching between clusters reloads the page instead. */
  onChange: () => void = () => undefined;
  /** Set while the lab stops its processes and deletes the demo topic on the remote cluster. */
  #cleanup: AbortController | undefined = $state.raw();
  #id: string | undefined = $state();
  /** The end of the run whose temporary cluster is selected, or null for any other source. */
  #runEndedAtMs: number | null = $state(null);
  #checkProgress: Pick<IntegrityCheckView, 'doneBytes' | 'totalBytes'> | null = $state.raw(null);
  readonly #session: LabSession;
  readonly #ticker: Ticker;
  readonly #cursor: Cursor;

  constructor(session: LabSession, ticker: Ticker, cursor: Cursor, id: string | undefined) {
    this.#session = session;
    this.#ticker = ticker;
    this.#cursor = cursor;
    this.#id = id;
    this.opened = new LiveView<readonly LogSourceView[]>([], () => this.#list(), REFRESH_INTERVAL_MS);
    this.state = new SourceView<SourceStateView | null>(
      this,
      null,
      (ref) => session.call('source.describe', ref),
      REFRESH_INTERVAL_MS,
    );
    this.time = new LiveView<number | null>(null, async () =>
      this.openedId === undefined ? this.#runEndedAtMs : session.call('opened.time', { id: this.openedId }),
    );
  }

  /** The selected directory or snapshot. Undefined for a cluster. */
  readonly view = $derived.by(() => this.opened.value.find(({ id }) => id === this.#id));

  /** The display names of the opened sources, by ID. */
  readonly names = $derived.by(() => assignDisplayNames(this.opened.value));

  /** The ID of the selected source. Undefined for a running cluster. */
  get id(): string | undefined {
    return this.#id;
  }

  /** The ID of the selected directory or snapshot. Undefined for any cluster. */
  get openedId(): string | undefined {
    return this.#runEndedAtMs === null ? this.#id : undefined;
  }

  /** The arguments that select this source, at the position on screen, in a call. */
  get ref(): SourceRef {
    return this.toRef(this.#cursor.shown);
  }

  /** The running cluster, for the views that no other source has. It is read in the present while another source is selected. */
  get cluster(): { readonly ref: SourceRef } {
    const getRef = () => (this.isLive ? this.ref : {});
    return {
      get ref() {
        return getRef();
      },
    };
  }

  /** The value of `state` while an earlier position is on screen, otherwise null. */
  get pastState(): SourceStateView | null {
    return this.#cursor.shown === null ? null : this.state.value;
  }

  /** Returns the arguments that select this source at a position. */
  toRef(position: Position): SourceRef {
    return { source: this.#id, at: position ?? undefined };
  }

  /** Returns the state of an empty list. It is unknown while the selected remote cluster is unreachable. */
  qualifyEmpty(known: Known<unknown> | null): Known<unknown> | null {
    return this.pollFailure ? { is: 'unknown', why: 'failed' } : known;
  }

  /** The error of the latest poll. While it is set, views show the last known state. */
  get pollFailure(): LabFailure | null {
    return (this.capabilities.isPolled && this.#session.lab?.remote?.failure) || null;
  }

  /** Whether the source is a running cluster rather than files. */
  get isLive(): boolean {
    return this.#id === undefined;
  }

  get capabilities(): SourceCapabilities {
    return SOURCE_CAPABILITIES[this.kind];
  }

  /** Whether the source's log files can be read, rather than only fetched over the Kafka protocol. */
  get hasFiles(): boolean {
    return !this.isLive || !this.#session.lacks('files');
  }

  /** Names the source in messages. Use `capabilities` to decide what to show. */
  get kind(): SourceKind {
    if (this.isLive) return this.#session.isRemote ? 'remote' : 'lab';
    if (this.#runEndedAtMs !== null) return 'run';
    return this.view?.archive ? 'snapshot' : 'directory';
  }

  /** The path suffix, file name or first bootstrap address. Undefined for the lab and a run, whose names are translated. */
  get name(): string | undefined {
    if (this.openedId !== undefined) return this.names.get(this.openedId) ?? '';
    return this.#session.isRemote ? this.#session.lab?.remote?.bootstrap.split(',')[0] : undefined;
  }

  /**
   * The time from which ages are measured. At the end of a directory or snapshot it is constant, and null until the
   * files have been read.
   */
  get nowMs(): number | null {
    return this.isLive || this.#cursor.shown !== null ? this.#ticker.nowMs : this.time.value;
  }

  /** The state of an opened source's background integrity check. */
  get check(): IntegrityCheckView | undefined {
    const check = this.view?.check;
    return check?.state === 'running' ? { ...check, ...this.#checkProgress } : check;
  }

  /** Selects an opened source, or the cluster that was last selected if `id` is undefined. */
  select(id: string | undefined): void {
    this.#select(id, null);
  }

  /** Selects the temporary cluster of an ended run, or the lab if there is no such cluster. */
  selectRun(run: { readonly source: string; readonly endedAtMs: number } | null | undefined): void {
    if (run) this.#select(run.source, run.endedAtMs);
    else this.select(undefined);
  }

  #select(id: string | undefined, runEndedAtMs: number | null): void {
    if (id === this.#id) return;
    this.#id = id;
    this.#runEndedAtMs = runEndedAtMs;
    this.#checkProgress = null;
    this.#cursor.reset();
    this.onChange();
  }

  /** Selects the lab's broker or the connected remote cluster. */
  async selectCluster(kind: 'lab' | 'remote'): Promise<void> {
    this.select(undefined);
    if (kind === this.kind) return;
    await this.#session.switchCluster(() =>
      this.#session.call('remote.select', { isSelected: kind === 'remote' }),
    );
  }

  disableWriting(): Promise<void> {
    return this.#cleanUp((control) =>
      this.#session.call('remote.setWritable', { isWritable: false }, control),
    );
  }

  disconnect(): Promise<void> {
    return this.#cleanUp((control) => this.#session.call('remote.disconnect', null, control));
  }

  get isCleaningUp(): boolean {
    return this.#cleanup !== undefined;
  }

  /** Stops waiting for the cleanup. The lab then lists what remains on the cluster. */
  skipCleanup(): void {
    this.#cleanup?.abort();
  }

  #cleanUp(call: (control: TaskControl) => Promise<null>): Promise<void> {
    if (this.#session.lab?.remote?.isWritable) this.#cleanup ??= new AbortController();
    const signal = this.#cleanup?.signal;
    return this.#session.switchCluster(() => call({ signal })).finally(() => (this.#cleanup = undefined));
  }

  async close(id: string): Promise<void> {
    if (id === this.#id) this.select(undefined);
    await this.#session.call('opened.close', { id });
    await this.opened.reload();
  }

  handleEvents(batch: LabEventBatch): void {
    this.#checkProgress = findCheckProgress(batch, this.#id) ?? this.#checkProgress;
  }

  async #list(): Promise<readonly LogSourceView[]> {
    const { value } = await this.#session.call('opened.list', null);
    // Another window may have closed the selected source.
    if (this.kind !== 'run' && !value.some(({ id }) => id === this.#id)) this.select(undefined);
    return value;
  }
}
