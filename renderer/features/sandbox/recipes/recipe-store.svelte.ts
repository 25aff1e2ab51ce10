import { createContext, untrack } from 'svelte';
import type { MomentView } from '#core/lab-api/views/moment-views.ts';
import { isInspectTab } from '../../../app/areas.ts';
import { LiveView, loadViews } from '../../../app/connection/live-view.svelte.ts';
import type { LabWindow } from '../../../app/lab-window.svelte.ts';
import { withSessionStorage } from '../../../app/session-storage.ts';
import type { Bookmark } from '../../course/course-store.svelte.ts';
import type { CallLab, SandboxAction } from '../next/sandbox-action.ts';
import type { RerunStore } from '../rerun/bar/rerun-store.svelte.ts';
import type { SandboxStore } from '../sandbox-store.svelte.ts';
import type { RecipeProgress } from './recipe-progress.ts';
import { closeRun, endRun, type RecipeRun, readProgress, releaseOthers, startRun } from './recipe-run.ts';
import { RECIPES, type Recipe } from './recipes.ts';

/** The sessionStorage key of the recipe to start, and of the lesson to return to, after the page reloads with three brokers. */
const PENDING_KEY = 'fencepost.pendingRecipe';
/** The sessionStorage key of the latest run, which a reload continues if it is in progress. */
const LATEST_KEY = 'fencepost.latestRecipe';

interface Stored {
  [PENDING_KEY]: { readonly id: string; readonly lesson: Bookmark };
  [LATEST_KEY]: { readonly run: RecipeRun; readonly isOpen: boolean };
}

/** Starts recipes, and follows the one in progress. Create it during component initialisation. */
export class RecipeStore {
  /** The run that the bar shows. */
  run: RecipeRun | null = $state.raw(null);
  /** Whether "Things to try" is open. */
  isListOpen = $state(false);
  /** Whether the presenter view draws only the run, without the sandbox's controls. */
  isAloneOnSlide = $state(false);
  /** The recipe whose clients or brokers are starting. */
  starting: Recipe | null = $state.raw(null);
  /** The recipe that waits for the user to confirm the switch to three brokers. */
  unconfirmed: Recipe | null = $state.raw(null);
  /** The progress of `run` in the present. */
  readonly progress: LiveView<RecipeProgress | null> = new LiveView(null, () => this.#loadProgress());
  /** The moments of `run`, for the slider. */
  readonly moments: LiveView<readonly MomentView[]> = new LiveView([], async () =>
    this.run ? (await this.#call('story.moments', this.run.recorded)).value : [],
  );
  /** The latest run, whose clients outlast its bar. */
  #latest: RecipeRun | undefined;
  /** The last progress of each run, which outlasts the view's value. */
  readonly #verdicts = new WeakMap<RecipeRun, RecipeProgress>();
  /** The process IDs of the external clients that appeared before the run ended. */
  #earlierProgramIds: readonly string[] = [];
  readonly #labWindow: LabWindow;
  readonly #sandbox: SandboxStore;
  readonly #rerun: RerunStore;
  readonly #call: CallLab = (name, input) => this.#labWindow.session.call(name, input);

  constructor(labWindow: LabWindow, sandbox: SandboxStore, rerun: RerunStore) {
    this.#labWindow = labWindow;
    this.#sandbox = sandbox;
    this.#rerun = rerun;
    let followedId: string | undefined;
    // Follow the steps from one client to another, but keep the user's selection otherwise.
    $effect(() => {
      if (labWindow.workspace !== 'sandbox') return;
      const id = this.#action?.process?.id ?? followedId;
      if (id !== followedId) untrack(() => this.showClient());
      followedId = id;
      sandbox.stepping.requestedId = this.#action?.call === 'faults.startStepping' ? id : undefined;
    });
    $effect(() => {
      const { workspace, area } = labWindow;
      // Inspecting the logs is part of a run, so its fault stays.
      if (workspace !== 'sandbox' && !isInspectTab(area)) untrack(() => this.#leave(workspace !== null));
    });
    // The story is limited to the recipe only while the diagram shows the recipe's topic. The user can open another topic.
    $effect(() => {
      const run = this.run?.recorded;
      if (this.starting) return;
      if (run === undefined || labWindow.workspace !== 'sandbox') this.#narrate(undefined);
      else if (this.isAloneOnSlide) this.#narrate(run);
      else if (!labWindow.cursor.isPast) {
        const isElsewhere = sandbox.topic && !run.topics.includes(sandbox.topic.name);
        this.#narrate(isElsewhere || this.#hasLaterProgram ? undefined : run);
      }
    });
    $effect(() => {
      labWindow.slider.recipeMoments = labWindow.storyRun && this.moments;
    });
  }

  get isRunning(): boolean {
    return this.progress.value?.status === 'running';
  }

  /**
   * The headline's second line, unless it competes with the bar. A slide has no room for both, and a recipe about fencing blocks the
   * LSO on purpose.
   */
  get condition(): SandboxStore['condition'] {
    const { condition } = this.#sandbox;
    if (this.#labWindow.isPresenting && (this.run ?? this.starting ?? this.#rerun.view)) return null;
    return this.isRunning && this.run?.recipe.subject === 'fencing' && condition?.name === 'blocked'
      ? null
      : condition;
  }

  /** Whether the user has started a program since the run ended. The headline and the picture then follow it as usual. */
  get #hasLaterProgram(): boolean {
    if (this.progress.value === null || this.isRunning) return false;
    return this.#sandbox.externalClients.value.some(
      ({ id, role }) => role !== null && !this.#earlierProgramIds.includes(id),
    );
  }

  get #action(): SandboxAction | undefined {
    const progress = this.progress.value;
    return progress?.status === 'running' ? progress.action : undefined;
  }

  /** Opens the sandbox on a recipe. If that recipe is in progress, it continues. */
  async open(recipe: Recipe): Promise<void> {
    this.#labWindow.goTo('sandbox');
    await loadViews(this.progress);
    if (this.run?.recipe === recipe && this.isRunning) this.#show(recipe);
    else await this.start(recipe);
  }

  /** Starts a recipe. A switch to three brokers waits for confirmation unless the lab is unused. */
  async start(
    recipe: Recipe,
    earlierVersion = this.run?.recipe === recipe ? this.run.earlierVersion : undefined,
  ): Promise<void> {
    if (this.starting !== null) return;
    if (recipe.tab !== 'replicas' || this.#labWindow.session.brokerCount > 1) {
      if (this.#rerun.view && !(await this.#rerun.stop())) return;
      this.starting = recipe;
      await this.#labWindow.attempt(() => this.#startClients(recipe, earlierVersion));
      this.starting = null;
    } else if (this.#rerun.view || (await this.#isLabInUse())) this.unconfirmed = recipe;
    else await this.restartWith(recipe);
  }

  /** Starts the finished recipe again under another transaction version, which lasts until it is closed. */
  async repeatUnder(version: 1 | 2): Promise<void> {
    const { run } = this;
    if (run === null) return;
    const { earlierVersion = this.#labWindow.session.lab?.transactionVersion } = run;
    await this.#labWindow.setTransactionVersion(version);
    await this.start(run.recipe, earlierVersion);
  }

  /** Restarts the lab with three brokers, which reloads the page, and then starts a recipe. Returns false on failure. */
  async restartWith(recipe: Recipe): Promise<boolean> {
    this.starting = recipe;
    const { course } = this.#labWindow;
    const isRestarting = await this.#labWindow.attempt(() => {
      sessionStorage.setItem(PENDING_KEY, JSON.stringify({ id: recipe.id, lesson: course.bookmark }));
      return this.#labWindow.snapshots.restartLab((options) =>
        this.#call('lab.setBrokerCount', { brokerCount: 3, ...options }),
      );
    });
    if (!isRestarting) {
      this.starting = null;
      takeStored(PENDING_KEY);
    }
    return isRestarting;
  }

  /** Continues or closes the run that was open, and starts the recipe for which the lab was restarted, unless three brokers failed to start. */
  resumeAfterReload(): void {
    const { run, isOpen } = takeStored(LATEST_KEY);
    // A lab that has started since has none of the run's faults.
    if (run && run.process.startedAtMs >= (this.#labWindow.session.lab?.startedAtMs ?? Infinity)) {
      this.#remember(run, false);
      if (isOpen) void this.#labWindow.attempt(() => this.#continue(run));
    }
    const { id, lesson } = takeStored(PENDING_KEY);
    const recipe = RECIPES.find((each) => each.id === id);
    if (recipe !== undefined && this.#labWindow.session.brokerCount > 1) void this.start(recipe);
    if (lesson) void this.#labWindow.course.restore(lesson);
  }

  /** Closing a run would deliver the message that it holds. A stored run has lost its recipe's functions. */
  async #continue(stored: RecipeRun): Promise<void> {
    const recipe = RECIPES.find(({ id }) => id === stored.recipe.id);
    const run = recipe && { ...stored, recipe };
    if (!run || (await readProgress(this.#call, run)).status !== 'running')
      return closeRun(this.#call, stored);
    if (this.run ?? this.starting) return;
    this.#remember(run, true);
    this.run = run;
    await this.progress.reload();
    this.#show(run.recipe);
  }

  /** Selects the client of the step, so that the picture shows its result. */
  showClient(): void {
    const client = this.#action?.process ?? this.run?.process;
    if (client === undefined) return;
    this.#sandbox.showClient(client);
    this.#sandbox.stepping.follow(client.id);
  }

  /** Closes the bar, and turns off what the recipe turned on. Its topics stay, and so do its clients until the next recipe starts. */
  close(): void {
    const { run } = this;
    if (run === null) return;
    this.#hide();
    this.#remember(run, false);
    void this.#labWindow.attempt(() => closeRun(this.#call, run));
  }

  /** Closes a finished run whose topic was deleted, because its buttons would lead to a later topic of the same name. */
  closeIfDeleted(deleted: readonly string[]): void {
    const { run } = this;
    const isFinished = run !== null && this.#verdicts.get(run)?.status === 'reached';
    if (isFinished && run.recorded.topics.some((topic) => deleted.includes(topic))) this.close();
  }

  #hide(): void {
    this.run = null;
    this.progress.clear();
  }

  /** A run in progress continues on the user's return. An ended run stays open only while the user inspects its result. */
  #leave(isForOtherWorkspace: boolean): void {
    const { run } = this;
    if (run === null) return;
    if (this.#verdicts.get(run)?.status === 'running')
      void this.#labWindow.attempt(() => releaseOthers(this.#call, run));
    else if (isForOtherWorkspace) this.close();
  }

  #narrate(run: LabWindow['storyRun']): void {
    untrack(() => {
      if (this.#labWindow.storyRun === run) return;
      this.#labWindow.storyRun = run;
      this.moments.clear();
      void this.#sandbox.headline.reload();
    });
  }

  #remember(run: RecipeRun, isOpen: boolean): void {
    this.#latest = run;
    withSessionStorage((storage) => storage.setItem(LATEST_KEY, JSON.stringify({ run, isOpen })));
  }

  #show({ tab, expandsCard }: Recipe): void {
    this.showClient();
    this.#sandbox.tab = tab ?? 'system';
    if (expandsCard && this.run) this.#sandbox.expanded.add(this.run.process.id);
  }

  async #isLabInUse(): Promise<boolean> {
    const { labStore, source, session } = this.#labWindow;
    const views = [labStore.processes, labStore.sandboxTopics, this.#sandbox.externalClients, source.opened];
    await loadViews(...views);
    return views.some(({ isLoaded, value }) => !isLoaded || value.length > 0) || Boolean(session.lab?.remote);
  }

  async #startClients(recipe: Recipe, earlierVersion: RecipeRun['earlierVersion']): Promise<void> {
    const { labStore, selection, session } = this.#labWindow;
    if (session.isClusterDown) await session.call('broker.start', null);
    await this.#sandbox.loadNames();
    const defaults = this.#sandbox.suggestSettings(recipe.isTransactional ? 'transactional' : 'idempotent');
    const topic = this.#sandbox.topic ? labStore.suggestName(recipe.topic) : defaults.topic;
    const { run: open } = this;
    this.#hide();
    if (open?.earlierVersion !== undefined && open.recipe !== recipe) await closeRun(this.#call, open);
    await endRun(this.#call, this.#latest, await this.#sandbox.listEditedIds());
    const run = { ...(await startRun(this.#call, recipe, { ...defaults, topic })), earlierVersion };
    this.#remember(run, true);
    await labStore.reloadClients();
    this.run = run;
    this.#narrate(run.recorded);
    await Promise.all([this.progress.reload(), labStore.sandboxTopics.reload()]);
    selection.clear();
    this.#show(recipe);
  }

  /** An ended run keeps its verdict, whose evidence later actions can remove. Only the result itself replaces a miss. */
  async #loadProgress(): Promise<RecipeProgress | null> {
    const { run } = this;
    if (run === null) return null;
    const before = this.#verdicts.get(run);
    if (before?.status === 'reached') return before;
    const progress = await readProgress(this.#call, run);
    if (before?.status === 'missed' && progress.status !== 'reached') return before;
    if (progress.status === 'missed') await releaseOthers(this.#call, run);
    this.#earlierProgramIds = this.#sandbox.externalClients.value.map(({ id }) => id);
    this.#verdicts.set(run, progress);
    return progress;
  }
}

function takeStored<Key extends keyof Stored>(key: Key): Partial<Stored[Key]> {
  const taken = withSessionStorage((storage): Partial<Stored[Key]> => {
    const stored = storage.getItem(key);
    storage.removeItem(key);
    return JSON.parse(stored ?? '{}');
  });
  return taken ?? {};
}

/** Gets and sets the `RecipeStore` in the Svelte context. */
export const [useRecipes, setRecipes] = createContext<RecipeStore>();
