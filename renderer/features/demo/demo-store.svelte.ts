import type { Known } from '#core/base/known.ts';
import type { RecordedRun } from '#core/lab-api/recorded-run.ts';
import {
  chooseAction,
  type DemoAction,
  type DemoPath,
  type DemoView,
  isInProgress,
} from '#core/lab-api/views/demo-views.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import { type Scene, toDemoFigure } from '#core/lab-api/views/story-views.ts';
import type { Cursor } from '../../app/connection/cursor.svelte.ts';
import { type LabSession, toLabFailure } from '../../app/connection/lab-session.svelte.ts';
import { LiveView, loadViews, SourceView, toKnown } from '../../app/connection/live-view.svelte.ts';
import type { SelectedItem, SelectionStore } from '../../app/selection/selection-store.svelte.ts';
import type { LabStore } from '../processes/lab-store.svelte.ts';
import type { SourceStore } from '../sources/source-store.svelte.ts';
import type { TransactionsStore } from '../transactions/transactions-store.svelte.ts';

/** A choice in the demo's quiz. The numbers are Kafka error codes. */
export const PREDICTIONS = ['append', 'appendAbort', '47', '90'] as const;
export type Prediction = (typeof PREDICTIONS)[number];

/** The action of the demo's main button, Space and a presentation remote. Only a button can `startOver`. */
export type DemoPrimaryAction =
  | { readonly kind: 'act'; readonly action: DemoAction }
  | { readonly kind: 'forward' | 'inspect' | 'wait' | 'end' | 'startOver' };

/** The figure comes from one query, so that no card shows an effect before the log shows its cause. */
type DrawnDemo = DemoView & { readonly scene: Known<Scene> };

interface DemoDependencies {
  readonly isDemoShown: boolean;
  readonly session: LabSession;
  readonly source: SourceStore;
  readonly cursor: Cursor;
  readonly selection: SelectionStore;
  readonly labStore: LabStore;
  readonly transactions: TransactionsStore;
}

/** Holds the demo's state in the present and at the cursor, and the user's prediction. */
export class DemoStore {
  readonly live: LiveView<DrawnDemo | null>;
  /** The present for other screens, which need no figure. */
  readonly summary: LiveView<DemoView | null>;
  /** The demo at an earlier position. Null in the present. */
  readonly past: SourceView<DrawnDemo | null>;
  /** The error of the last call, such as a process that could not be spawned. */
  failure: LabFailure | null = $state.raw(null);
  /** The reason why the cluster cannot run the demo, if there is one. */
  clusterFailure: LabFailure | null = $state.raw(null);
  prediction: Prediction | null = $state(null);
  /** Whether the window shows the details instead of the figure. */
  showsDetails = $state(false);
  #pendingCalls = $state(0);
  readonly #dependencies: DemoDependencies;

  constructor(dependencies: DemoDependencies) {
    this.#dependencies = dependencies;
    // `demo.describe` reads the broker's settings, so on a remote cluster it waits until the demo is shown.
    this.summary = new LiveView(null, async () => (dependencies.session.isRemote ? null : this.#describe()));
    let startedAtMs: number | undefined;
    this.live = new LiveView<DrawnDemo | null>(null, async () => {
      if (dependencies.session.isReadOnly) return null;
      const value = await this.#describe();
      // Detect a new run by its start time, because another window may have started it.
      if (value?.currentRun?.startedAtMs !== startedAtMs) this.prediction = null;
      startedAtMs = value?.currentRun?.startedAtMs;
      return value && this.#addScene(value);
    });
    this.past = new SourceView<DrawnDemo | null>(dependencies.source.cluster, null, async ({ at }) => {
      if (at === undefined) return null;
      await loadViews(this.live);
      if (at < (this.live.value?.steps[0]?.seq ?? Infinity)) return null;
      return this.#addScene((await dependencies.session.call('demo.describe', { at })).value, at);
    });
  }

  async #describe(): Promise<DemoView | null> {
    try {
      const { value } = await this.#dependencies.session.call('demo.describe', {});
      this.clusterFailure = null;
      return value;
    } catch (error) {
      const failure = toLabFailure(error);
      if (failure.code !== 'CONFIG') throw error;
      this.clusterFailure = failure;
      return null;
    }
  }

  async #addScene(view: DemoView, at?: number): Promise<DrawnDemo> {
    const { session } = this.#dependencies;
    const [result] = await Promise.allSettled([
      session.call('story.scene', { figure: toDemoFigure(view), at }),
    ]);
    return { ...view, scene: toKnown(result) };
  }

  /** The view on screen; null until it has loaded. */
  get view(): DrawnDemo | null {
    // Read both, so that the cursor loads either before it moves.
    const [live, past] = [this.live.value, this.past.value];
    return this.#dependencies.cursor.shown === null ? live : past;
  }

  /** The view that identifies the latest run. */
  get run(): LiveView<Pick<DemoView, 'currentRun' | 'situation'> | null> {
    return this.#dependencies.isDemoShown ? this.live : this.summary;
  }

  get currentRun(): RecordedRun | undefined {
    return this.run.value?.currentRun ?? undefined;
  }

  /** The figure of `view`, if it is known. */
  get scene(): Scene | undefined {
    const known = this.view?.scene;
    return known?.is === 'current' ? known.value : undefined;
  }

  get transactionalId(): string {
    return this.view?.values.transactionalId ?? '';
  }

  /** The topics that the figure draws. */
  get topics(): readonly string[] {
    return this.view ? toDemoFigure(this.view).panels.flatMap(({ topics }) => topics) : [];
  }

  /** Index of the step that the run has reached; 0 before A is started. */
  get step(): number {
    return (this.live.value?.steps.length ?? 1) - 1;
  }

  /** Index of the step on screen. */
  get shownStep(): number {
    return (this.view?.steps.length ?? 1) - 1;
  }

  /** True at the quiz's question, and at the rejection that answers it. A run in which A timed out has no such question. */
  get showsQuiz(): boolean {
    const { situation, steps = [] } = this.view ?? {};
    return situation === 'zombie' || (situation === 'rejected' && steps.at(-2)?.situation === 'zombie');
  }

  /** True once there is a run that starting over would discard. */
  get hasStarted(): boolean {
    return (this.run.value?.situation ?? 'ready') !== 'ready';
  }

  get isBusy(): boolean {
    return this.#pendingCalls > 0;
  }

  get next(): DemoPrimaryAction {
    const { view } = this;
    if (this.#dependencies.cursor.isPast) return { kind: 'forward' };
    if (view === null || isInProgress(view.situation)) return { kind: 'wait' };
    const action = chooseAction(view, 'pause') ?? view.actions.find(({ kind }) => kind === 'compare');
    if (action !== undefined) return { kind: 'act', action };
    if (view.situation === 'compared') return { kind: 'end' };
    if (this.#dependencies.labStore.lanes.known === null) return { kind: 'wait' };
    return { kind: this.outcome ? 'inspect' : 'startOver' };
  }

  /** The path that a finished run did not take. */
  get untriedPath(): DemoPath {
    return this.view?.situation === 'recovered' ? 'pause' : 'kill';
  }

  /** Performs the demo's next action (`next`), unless a call is still pending. Never discards a run. */
  async advance(): Promise<void> {
    const { next } = this;
    if (this.isBusy) return;
    if (next.kind === 'forward') await this.show(this.#findStep((seq) => seq > this.#position));
    if (next.kind === 'act') await this.act(next.action);
    if (next.kind === 'inspect') this.inspect();
  }

  /** Opens the details of a finished run's marker or rejection. */
  inspect(): void {
    const { outcome } = this;
    if (outcome) this.#dependencies.selection.select(outcome);
  }

  /** Kills the producer at the step at which `advance` pauses it. Does nothing at any other step. */
  async kill(): Promise<void> {
    const { view, next } = this;
    if (view?.situation !== 'open' || next.kind !== 'act' || this.isBusy) return;
    const action = chooseAction(view, 'kill');
    if (action !== undefined) await this.act(action);
  }

  act(action: DemoAction): Promise<void> {
    return this.#command((session) => session.call('demo.act', action));
  }

  reset(): Promise<void> {
    return this.#command((session) => session.call('demo.reset', null));
  }

  /** Restarts the demo and kills or pauses producer A in its open transaction. */
  tryPath(path: DemoPath): Promise<void> {
    return this.#command(async (session) => {
      await session.call('demo.reset', null);
      await session.call('demo.act', { kind: 'start', producer: 'A' });
      await session.call('demo.act', { kind: path, producer: 'A' });
    });
  }

  /** Moves the cursor to a step, or to the present for the latest step. */
  async show(step: number): Promise<void> {
    const { cursor, selection } = this.#dependencies;
    selection.clear();
    await cursor.moveTo(step < this.step ? (this.live.value?.steps[step]?.seq ?? null) : null);
  }

  async back(): Promise<void> {
    const step = this.#findStep((seq) => seq >= this.#position) - 1;
    if (step >= 0) await this.show(step);
  }

  get #position(): number {
    return this.#dependencies.cursor.target ?? Infinity;
  }

  /** Returns the index of the first step whose position matches, or of the latest step. */
  #findStep(matches: (seq: number) => boolean): number {
    const index = this.live.value?.steps.findIndex(({ seq }) => matches(seq)) ?? -1;
    return index < 0 ? this.step : index;
  }

  async #command(call: (session: LabSession) => Promise<unknown>): Promise<void> {
    const { session, cursor, selection, labStore, transactions } = this.#dependencies;
    selection.clear();
    this.failure = null;
    this.#pendingCalls++;
    try {
      // Starting over is possible from any step.
      await cursor.moveTo(null);
      await call(session);
      await Promise.all(
        [this.live, labStore.processes, labStore.lanes, transactions.list].map((view) => view.reload()),
      );
    } catch (error) {
      this.failure = toLabFailure(error);
    } finally {
      this.#pendingCalls--;
    }
  }

  /** The rejected write of a finished run or, if there is none, its ABORT marker. */
  get outcome(): SelectedItem | undefined {
    if (this.view === null) return undefined;
    const { situation, values, processIds } = this.view;
    if (!['rejected', 'compared', 'recovered'].includes(situation)) return undefined;
    const { topic, producer, abortOffset: offset } = values;
    const { lanes } = this.#dependencies.labStore;
    if (lanes.known === null) return undefined;
    const lane = lanes.value.find((each) => each.topic === topic);
    const write = lane?.rejectedWrites.findLast(({ processId }) => processId === processIds[producer]);
    if (situation !== 'recovered' && write !== undefined)
      return { kind: 'rejectedWrite', topic, partition: 0, id: write.id };
    return offset === undefined
      ? undefined
      : { kind: 'batch', topic, partition: 0, baseOffset: offset, offset };
  }
}
