import { createContext } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';
import type { LabWindow } from '../../../app/lab-window.svelte.ts';
import { useRecipes } from '../recipes/recipe-store.svelte.ts';
import { useRerun } from '../rerun/bar/rerun-store.svelte.ts';
import { useSandbox } from '../sandbox-store.svelte.ts';
import { PLAYED_KEY, useWhatIf } from '../what-if/what-if-store.svelte.ts';
import { chooseNextAction, highlight, type NextAction } from './next-action.ts';
import { performAction, type SandboxAction } from './sandbox-action.ts';

/** A second press within this time is an accident: the user cannot have read the result of the first. */
const DOUBLE_PRESS_MS = 300;

/** The next action of the sandbox on screen. Create it during component initialisation. */
export class NextStore {
  readonly #sandbox = useSandbox();
  readonly #recipes = useRecipes();
  readonly #rerun = useRerun();
  readonly #whatIf = useWhatIf();
  readonly #labWindow: LabWindow;
  /** The actions whose calls have not returned, by control. A stepped commit stays here while its messages are delivered. */
  readonly #running = new SvelteMap<string | undefined, SandboxAction>();
  #wasJustPressed = $state(false);

  constructor(labWindow: LabWindow) {
    this.#labWindow = labWindow;
  }

  /** Empty in other areas, in What if and in the past. */
  readonly choice: NextAction = $derived.by(() => {
    const { workspace, cursor, session } = this.#labWindow;
    if (workspace !== 'sandbox' || cursor.isPast || this.#recipes.starting || this.#whatIf.isShown) return {};
    if (this.#sandbox.known === null || (this.#recipes.run && this.#recipes.progress.known === null))
      return {};
    if (this.#rerun.view) return highlight('recipeStep', this.#rerun.action);
    const { stepping, selectedId, process } = this.#sandbox;
    return chooseNextAction({
      progress: this.#recipes.progress.value,
      waiting: stepping.waiting,
      isDown: session.isClusterDown,
      hasClients: selectedId !== undefined,
      process,
    });
  });

  /** Whether the bar leads through a recipe or an experiment. */
  get hasBar(): boolean {
    return (this.#recipes.run ?? this.#recipes.starting ?? this.#rerun.view) !== null;
  }

  /** Whether the Next key has something to do. */
  get hasAction(): boolean {
    const { action, primary } = this.choice;
    return action !== undefined || (primary !== undefined && this.#rerun.view !== null);
  }

  /** Whether the Next key has nothing more to do, and so leads to the slides of What if. */
  get hasEnded(): boolean {
    return (
      !this.hasAction &&
      !this.#recipes.isRunning &&
      !this.#recipes.starting &&
      !this.#sandbox.stepping.isActive
    );
  }

  /** Whether the previous press is still taking effect. Only an experiment keeps another press for later. */
  get isBusy(): boolean {
    // Between an action's two calls, the ring is already on the second control.
    if ([...this.#running.values()].some(({ followUp }) => followUp)) return true;
    return this.#wasJustPressed || this.#rerun.isBusy || this.#running.has(this.choice.ring);
  }

  /** Performs the step or the delivery that is on screen, if any. */
  async press(): Promise<void> {
    const { action, ring } = this.choice;
    if (!this.hasAction || (action ? this.isBusy : this.#wasJustPressed)) return;
    this.#wasJustPressed = true;
    setTimeout(() => (this.#wasJustPressed = false), DOUBLE_PRESS_MS);
    if (action === undefined)
      return this.#rerun.view?.end && !this.#labWindow.isPresenting
        ? this.#whatIf.open(PLAYED_KEY)
        : this.#rerun.play();
    this.#running.set(ring, action);
    // The user may just have done the same with the ringed control.
    await this.#recipes.progress.reload();
    if (this.choice.ring === ring) await this.#perform(action);
    await this.#recipes.progress.reload();
    this.#running.delete(ring);
  }

  #perform(action: SandboxAction): Promise<void> {
    const { session } = this.#labWindow;
    const { stepping } = this.#sandbox;
    if (this.#recipes.isRunning) this.#recipes.showClient();
    const { name, process, message } = action;
    if (message) return stepping.apply(action);
    // The card explains a call that ends with its process.
    if (process && (name === 'commit' || name === 'abort'))
      return this.#labWindow.runProcessAction(process.id, name);
    const saved = process ? this.#sandbox.saveRecords(process.id) : Promise.resolve();
    return stepping.show(saved.then(() => performAction(session.call.bind(session), action)));
  }
}

/** Gets and sets the `NextStore` in the Svelte context. */
export const [useNext, setNext] = createContext<NextStore>();
