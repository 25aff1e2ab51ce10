import { createContext, untrack } from 'svelte';
import { listActors } from '#core/lab-api/experiment/experiment-clients.ts';
import type { RerunView } from '#core/lab-api/experiment/experiment-contract.ts';
import { LiveView } from '../../../../app/connection/live-view.svelte.ts';
import type { LabWindow } from '../../../../app/lab-window.svelte.ts';
import type { ControlAction } from '../../next/sandbox-action.ts';
import type { SandboxStore } from '../../sandbox-store.svelte.ts';

/** Follows the experiment that the lab plays. Create it during component initialisation. */
export class RerunStore {
  readonly live: LiveView<RerunView | null>;
  /** Whether the presenter view shows the result, as the slide after the last step. */
  isResultShown = $state(false);
  /** Whether Next was pressed while a step was settling. That press takes effect afterwards. */
  isQueued = $state(false);
  /** The number of the step that this window played last. The bar has already reported on the earlier ones. */
  lastNumber = $state(0);
  /** Set while `stop` waits for the user's decision. */
  answerStop: ((stops: boolean) => void) | null = $state.raw(null);
  #isCalling = $state(false);
  readonly #labWindow: LabWindow;
  readonly #sandbox: SandboxStore;

  constructor(labWindow: LabWindow, sandbox: SandboxStore) {
    this.#labWindow = labWindow;
    this.#sandbox = sandbox;
    this.live = new LiveView(null, () => labWindow.session.call('experiments.describe', null));
    // A recipe can be started from any area, and must know whether it would stop an experiment.
    $effect(() => void this.view);
    // Follow the steps from one client to another, but keep the user's selection otherwise.
    const actorId = $derived(labWindow.workspace === 'sandbox' && this.#actor?.id);
    $effect(() => {
      if (actorId) untrack(() => this.#showActor());
    });
    $effect(() => {
      if (!this.isQueued || this.isBusy) return;
      this.isQueued = false;
      if (labWindow.workspace === 'sandbox' && !labWindow.cursor.isPast) untrack(() => void this.play());
    });
    $effect.pre(() => {
      void labWindow.presented;
      this.isResultShown = false;
    });
  }

  /** Null unless the lab plays an experiment. */
  get view(): RerunView | null {
    return this.#labWindow.session.lab?.snapshotCopy?.isRerun ? this.live.value : null;
  }

  get isBusy(): boolean {
    return this.#isCalling || this.view?.isBusy === true;
  }

  /** The next step, with the client and the waiting message that it means in this lab. */
  get action(): ControlAction | undefined {
    const step = this.isBusy ? undefined : this.view?.next?.step;
    // The button would start an instance without the step's settings.
    if (!step || (step.call === 'producers.startSecondInstance' && step.input.changes)) return undefined;
    const process = this.#actor;
    if (!process || !step.input || !('message' in step.input)) return { ...step, process };
    const { api, phase, index } = step.input.message;
    const senders = [`client:${process.id}`, `transaction:${process.settings.transactionalId}`];
    const sent = this.#sandbox.stepping.waiting.filter(({ from }) => senders.includes(from));
    return { ...step, message: sent.filter((each) => each.api === api && each.phase === phase)[index] };
  }

  /** The client that the next step acts on, if any. */
  get #actor() {
    const { next, processIds } = this.view ?? {};
    const [letter = ''] = next ? listActors(next.step) : [];
    return this.#labWindow.labStore.sandboxProcesses.find(({ id }) => id === processIds?.[letter]);
  }

  /** Plays the step on screen or, after the last one, shows the result. */
  async play(): Promise<void> {
    const { view } = this;
    if (this.isBusy) this.isQueued = true;
    else if (view?.next) await this.#playStep(view.next.number);
    else this.isResultShown = view !== null;
  }

  /** Stops playing, after confirmation if steps remain. Returns whether the lab now plays nothing. */
  async stop(): Promise<boolean> {
    if (this.view?.next) {
      const stops = await new Promise<boolean>((answer) => (this.answerStop = answer));
      this.answerStop = null;
      if (!stops) return false;
    }
    return this.#labWindow.attempt(async () => {
      await this.#labWindow.session.call('experiments.stop', null);
      await this.live.reload();
    });
  }

  async #playStep(number: number): Promise<void> {
    this.#isCalling = true;
    this.#showActor();
    await this.#sandbox.stepping.show(this.#labWindow.session.call('experiments.next', { number }));
    await this.live.reload();
    this.lastNumber = number;
    this.#isCalling = false;
  }

  #showActor(): void {
    if (this.#actor) this.#sandbox.showClient(this.#actor);
  }
}

/** Gets and sets the `RerunStore` in the Svelte context. */
export const [useRerun, setRerun] = createContext<RerunStore>();
