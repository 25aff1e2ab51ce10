import {
  chooseAction,
  type DemoAction,
  type DemoCheckpoint,
  type DemoPath,
  type DemoView,
  isInProgress,
} from '#core/lab-api/views/demo-views.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import { type LabSession, toLabFailure } from '../../app/connection/lab-session.svelte.ts';
import { LiveView } from '../../app/connection/live-view.svelte.ts';
import type { SelectedItem, SelectionStore } from '../../app/selection/selection-store.svelte.ts';
import type { LabStore } from '../lab/lab-store.svelte.ts';
import type { TransactionsStore } from '../transactions/transactions-store.svelte.ts';

const PLAY_STEP_MS = 2500;

/** A choice in the demo's quiz. The numbers are Kafka error codes. */
export type Prediction = 'append' | 'appendAbort' | '47' | '90';

/** The action of the demo's main button, Space and a presentation remote. */
export type DemoPrimaryAction =
  | { readonly kind: 'act'; readonly action: DemoAction }
  | { readonly kind: 'inspect'; readonly target: SelectedItem }
  | { readonly kind: 'forward' | 'wait' | 'startOver' };

interface DemoDependencies {
  readonly isDemoShown: boolean;
  readonly session: LabSession;
  readonly selection: SelectionStore;
  readonly labStore: LabStore;
  readonly transactions: TransactionsStore;
}

/** Holds the demo's live state or an earlier checkpoint, the automatic play state, and the user's prediction. */
export class DemoStore {
  readonly live: LiveView<DemoView | null>;
  /** The error of the last call, such as a process that could not be spawned. */
  failure: LabFailure | null = $state.raw(null);
  /** The default action on producer A while its transaction is open, used by the Space key and automatic play. */
  path: DemoPath = $state('pause');
  isPlaying = $state(false);
  prediction: Prediction | null = $state(null);
  #checkpoint: DemoCheckpoint | null = $state.raw(null);
  #pendingCalls = $state(0);
  #playTimer: ReturnType<typeof setTimeout> | undefined;
  readonly #dependencies: DemoDependencies;

  constructor(dependencies: DemoDependencies) {
    this.#dependencies = dependencies;
    this.live = new LiveView<DemoView | null>(null, async () => {
      const { isRemote, isReadOnly } = dependencies.session;
      // The `demo.describe` call creates the demo's topic, so on a remote cluster it is deferred until the demo is
      // shown.
      if (isReadOnly || (isRemote && !dependencies.isDemoShown)) return null;
      const { value } = await dependencies.session.call('demo.describe', {});
      // Detect a new run by its start time, because another window may have started it.
      if (value.startedAtMs !== this.live.value?.startedAtMs) {
        this.#checkpoint = null;
        this.prediction = null;
      }
      return value;
    });
  }

  /** The earlier step on screen; null while the live state is shown. */
  get checkpoint(): DemoCheckpoint | null {
    return this.#checkpoint;
  }

  /** The view on screen; null until it has loaded. */
  get view(): DemoView | null {
    return this.#checkpoint?.view ?? this.live.value;
  }

  /** The processes, partitions and transaction that belong to `view`. */
  readonly scene: Omit<DemoCheckpoint, 'atMs' | 'view'> = $derived.by(() => {
    if (this.#checkpoint !== null) return this.#checkpoint;
    const { labStore, transactions } = this.#dependencies;
    const values = this.view?.values;
    return {
      processes: labStore.processes.value,
      lanes: labStore.lanes.value.filter(({ topic }) => topic === values?.topic),
      transaction: values === undefined ? null : transactions.find(values.transactionalId),
    };
  });

  /** Index of the step that the run has reached; 0 before A is started. */
  get step(): number {
    return (this.live.value?.steps.length ?? 1) - 1;
  }

  /** Index of the step on screen. */
  get shownStep(): number {
    return (this.view?.steps.length ?? 1) - 1;
  }

  /** True once there is a run that starting over would discard. */
  get hasStarted(): boolean {
    return this.live.value !== null && this.live.value.situation !== 'ready';
  }

  get isBusy(): boolean {
    return this.#pendingCalls > 0;
  }

  get next(): DemoPrimaryAction {
    const { view } = this;
    if (this.#checkpoint !== null) return { kind: 'forward' };
    if (view === null || isInProgress(view.situation)) return { kind: 'wait' };
    const action = chooseAction(view, this.path);
    if (action !== undefined) return { kind: 'act', action };
    const target = this.#findOutcome(view);
    return target === undefined ? { kind: 'startOver' } : { kind: 'inspect', target };
  }

  /** Performs the demo's next action (`next`), unless a call is still pending. */
  async advance(): Promise<void> {
    const { next } = this;
    if (this.isBusy) return;
    if (next.kind === 'forward') await this.show(this.shownStep + 1);
    if (next.kind === 'act') await this.act(next.action);
    if (next.kind === 'inspect') this.#dependencies.selection.select(next.target);
    if (next.kind === 'startOver') await this.reset();
  }

  act(action: DemoAction): Promise<void> {
    return this.#command((session) => session.call('demo.act', action));
  }

  reset(): Promise<void> {
    this.stopPlaying();
    return this.#command((session) => session.call('demo.reset', null));
  }

  /** Restarts the demo and runs it until producer A has an open transaction, with `path` as the default next action. */
  tryPath(path: DemoPath): Promise<void> {
    this.path = path;
    return this.#command(async (session) => {
      await session.call('demo.reset', null);
      await session.call('demo.act', { kind: 'start', producer: 'A' });
    });
  }

  /** Shows the checkpoint of an earlier step, or the live state for the latest step. */
  async show(step: number): Promise<void> {
    this.stopPlaying();
    this.#dependencies.selection.clear();
    try {
      this.#checkpoint =
        step < this.step ? await this.#dependencies.session.call('demo.checkpoint', { step }) : null;
    } catch (error) {
      this.failure = toLabFailure(error);
    }
  }

  async back(): Promise<void> {
    if (this.shownStep > 0) await this.show(this.shownStep - 1);
  }

  /** Performs the remaining steps automatically. */
  play(): void {
    this.#checkpoint = null;
    this.isPlaying = true;
    void this.#playStep();
  }

  stopPlaying(): void {
    this.isPlaying = false;
    clearTimeout(this.#playTimer);
  }

  async #playStep(): Promise<void> {
    if (this.next.kind === 'act') await this.advance();
    const { kind } = this.next;
    if (this.failure !== null || (kind !== 'act' && kind !== 'wait')) this.isPlaying = false;
    clearTimeout(this.#playTimer);
    if (this.isPlaying) this.#playTimer = setTimeout(() => void this.#playStep(), PLAY_STEP_MS);
  }

  async #command(call: (session: LabSession) => Promise<unknown>): Promise<void> {
    const { session, selection, labStore, transactions } = this.#dependencies;
    selection.clear();
    this.failure = null;
    this.#pendingCalls++;
    try {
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

  /** Returns the rejected write of a finished run or, if there is none, its ABORT marker. */
  #findOutcome({ situation, values, processes }: DemoView): SelectedItem | undefined {
    if (situation !== 'rejected' && situation !== 'recovered') return undefined;
    const { topic, producer, abortOffset: offset } = values;
    const write = this.scene.lanes[0]?.rejectedWrites.findLast(
      ({ process }) => process === processes[producer],
    );
    if (situation === 'rejected' && write !== undefined)
      return { kind: 'rejectedWrite', topic, partition: 0, id: write.id };
    return offset === undefined
      ? undefined
      : { kind: 'batch', topic, partition: 0, baseOffset: offset, offset };
  }
}
