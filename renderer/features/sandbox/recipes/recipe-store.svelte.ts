import { createContext } from 'svelte';
import { findFreeName } from '#core/base/free-name.ts';
import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
import { LiveView } from '../../../app/connection/live-view.svelte.ts';
import type { LabWindow } from '../../../app/lab-window.svelte.ts';
import type { Bookmark } from '../../course/course-store.svelte.ts';
import type { SandboxStore } from '../sandbox-store.svelte.ts';
import { RECIPES, type Recipe, type RecipeStep } from './recipes.ts';

/** The sessionStorage key of the recipe to start, and of the lesson to return to, after the page reloads with three brokers. */
const PENDING_KEY = 'fencepost.pendingRecipe';
const RECORDS_MAX = 32;

/** Starts recipes, and follows the one in progress. */
export class RecipeStore {
  /** The recipe in progress and its process. */
  active: { readonly recipe: Recipe; readonly process: ProcessView } | null = $state.raw(null);
  /** The recipe whose clients or brokers are starting. */
  starting: Recipe | null = $state.raw(null);
  /** The recipe that waits for the user to confirm the switch to three brokers. */
  unconfirmed: Recipe | null = $state.raw(null);
  /** The next step in the present. Null if there is no recipe or its process was removed. */
  readonly step: LiveView<RecipeStep | null> = new LiveView(null, () => this.#loadStep());
  /** The clients of the latest recipe, which outlast its guidance. */
  #started: readonly ProcessView[] = [];
  readonly #labWindow: LabWindow;
  readonly #sandbox: SandboxStore;

  constructor(labWindow: LabWindow, sandbox: SandboxStore) {
    this.#labWindow = labWindow;
    this.#sandbox = sandbox;
  }

  /** The client whose controls the next step needs. */
  get processId(): string | undefined {
    return this.step.value?.processId ?? this.active?.process.id;
  }

  /** Whether the sandbox shows the controls that the next step needs. */
  get isShown(): boolean {
    const { selectedId, tab, expanded } = this.#sandbox;
    if (this.#isUnderMore && !expanded.has(selectedId ?? '')) return false;
    if (this.active?.recipe.needs === 'control' && tab !== 'system') return false;
    return selectedId === this.processId && (this.active?.recipe.tab !== 'replicas' || tab === 'replicas');
  }

  get #isUnderMore(): boolean {
    const name = this.step.value?.name;
    return name === 'loseResponse' || name === 'loseRequest' || name === 'sendTombstone';
  }

  /** Opens the sandbox on a recipe. If that recipe is in progress, it continues. */
  async open(recipe: Recipe): Promise<void> {
    const { labStore } = this.#labWindow;
    this.#labWindow.openLab('sandbox');
    // Until now the processes were those of another source, such as a lesson's run.
    await Promise.all([labStore.reloadClients(), this.step.reload()]);
    const step = this.active?.recipe === recipe ? this.step.value : null;
    if (step !== null && step.name !== 'done') this.show();
    else await this.start(recipe);
  }

  /** Starts a recipe. A switch to three brokers waits for confirmation unless the lab is unused. */
  async start(recipe: Recipe): Promise<void> {
    if (this.starting !== null) return;
    if (recipe.tab !== 'replicas' || this.#labWindow.session.brokerCount > 1) {
      this.starting = recipe;
      await this.#labWindow.attempt(() => this.#startClients(recipe));
      this.starting = null;
    } else if (this.#isLabInUse()) this.unconfirmed = recipe;
    else await this.restartWith(recipe);
  }

  /** Restarts the lab with three brokers, which reloads the page, and then starts a recipe. Returns false on failure. */
  async restartWith(recipe: Recipe): Promise<boolean> {
    this.starting = recipe;
    const isRestarting = await this.#labWindow.attempt(() => {
      sessionStorage.setItem(
        PENDING_KEY,
        JSON.stringify({ id: recipe.id, lesson: this.#labWindow.course.bookmark }),
      );
      return this.#labWindow.session.call('lab.setBrokerCount', { brokerCount: 3 });
    });
    if (!isRestarting) {
      this.starting = null;
      takePendingRecipe();
    }
    return isRestarting;
  }

  /** Starts the recipe for which the lab was restarted, unless three brokers failed to start. */
  startPending(): void {
    const { id, lesson } = takePendingRecipe();
    const recipe = RECIPES.find((each) => each.id === id);
    if (recipe !== undefined && this.#labWindow.session.brokerCount > 1) void this.start(recipe);
    if (lesson) void this.#labWindow.course.restore(lesson);
  }

  /** Selects the client and the tab of the next step. */
  show(): void {
    if (this.active === null || this.processId === undefined) return;
    this.#sandbox.pinClient({ id: this.processId });
    this.#sandbox.tab = this.active.recipe.tab ?? 'system';
    if (this.active.recipe.expandsCard) this.#sandbox.expanded.add(this.processId);
  }

  /** Ends the guidance. The recipe's topics stay, and so do its clients until the next recipe starts. */
  close(): void {
    this.active = null;
    this.step.clear();
  }

  #isLabInUse(): boolean {
    const { labStore, source, session } = this.#labWindow;
    const views = [labStore.processes, labStore.sandboxTopics, this.#sandbox.externalClients, source.opened];
    return views.some(({ value }) => value.length > 0) || Boolean(session.lab?.remote);
  }

  async #startClients(recipe: Recipe): Promise<void> {
    const { labStore, session, selection } = this.#labWindow;
    const defaults = this.#sandbox.suggestSettings(recipe.isTransactional ? 'transactional' : 'idempotent');
    // A recipe gets its own topic, where earlier records cannot be mistaken for its result.
    const topic = this.#sandbox.topic ? labStore.suggestName(recipe.topic ?? recipe.id) : defaults.topic;
    const settings = {
      ...defaults,
      topic,
      template: recipe.template,
      config: { ...defaults.config, ...recipe.config },
    };
    const topics = [{ name: topic, partitions: recipe.partitionCount ?? 1, configs: recipe.topicConfigs }];
    if (this.#sandbox.stepping.state.isOn) await this.#sandbox.stepping.toggle();
    await this.#removeClients();
    const [producer] = await session.call('sandbox.load', { topics, producers: [settings] });
    if (producer === undefined) return;
    this.#sandbox.selectedTopicName = null;
    const process = recipe.hasProcessor ? await this.#startProcessor(producer.settings.topic) : producer;
    this.#started = [producer, process];
    await labStore.reloadClients();
    this.close();
    this.active = { recipe, process };
    await this.step.reload();
    selection.clear();
    this.show();
  }

  /** Removes the previous recipe's clients and their second instances, which have the same settings. */
  async #removeClients(): Promise<void> {
    const { session, labStore } = this.#labWindow;
    const isOfRecipe = ({ id, startedAtMs, settings }: ProcessView) =>
      this.#started.some((own) =>
        own.id === id
          ? own.startedAtMs === startedAtMs
          : settings.transactionalId !== null && JSON.stringify(own.settings) === JSON.stringify(settings),
      );
    const { value: processes } = await session.call('producers.list', {});
    for (const { id: process, state, settings, openTransaction } of processes.filter(isOfRecipe)) {
      if (state !== 'dead') await session.call('producers.kill', { process });
      // Its timeout would take the next recipe's headline. A remote or stopped coordinator cannot skip to it.
      if (openTransaction)
        await labStore.skipToTimeout(settings.transactionalId ?? '').catch(() => undefined);
      await session.call('producers.dismiss', { process });
    }
  }

  #startProcessor(topic: string): Promise<ProcessView> {
    const { labStore, session } = this.#labWindow;
    const groupId = findFreeName(`${topic}-enricher`, (name) =>
      labStore.sandboxProcesses.some(({ settings }) => settings.consumer?.groupId === name),
    );
    const output = findFreeName(`${topic}-out`, (name) =>
      labStore.sandboxTopics.value.some((each) => each.name === name),
    );
    return session.call('consumers.start', {
      topic,
      groupId,
      isolation: 'read_committed',
      commitMode: 'manual',
      output: { topic: output, transactionalId: labStore.suggestTransactionalId(groupId) },
    });
  }

  /** Reads all state at once. The sandbox's own views reload at different times, and a mix of them would suggest wrong steps. */
  async #loadStep(): Promise<RecipeStep | null> {
    const { active } = this;
    if (active === null || this.step.value?.name === 'done') return this.step.value;
    const { session } = this.#labWindow;
    const { id, clientId, settings } = active.process;
    const [processes, moments, diagram, faults, lab, topics, lanes, system] = await Promise.all([
      session.call('producers.list', {}),
      session.call('story.moments', { sinceSeq: 0, process: id }),
      session.call('diagrams.producer', { clientIds: [clientId], topics: [] }),
      session.call('faults.list', {}),
      session.call('lab.describe', null),
      session.call('topics.list', {}),
      session.call('lanes.list', { topics: [settings.topic], recordsMax: RECORDS_MAX }),
      session.call('diagrams.system', {}),
    ]);
    const process = processes.value.find((each) => each.id === id);
    if (process === undefined) return null;
    const inspected = this.#labWindow.inspected.batch;
    return active.recipe.findStep({
      process,
      processes: processes.value,
      moments: moments.value,
      stickyRuns: diagram?.stickyRuns ?? [],
      rules: faults.value.rules,
      isStepping: faults.value.stepping.isOn,
      waiting: system?.protocol?.waiting ?? [],
      retries: system?.protocol?.retries ?? [],
      brokers: lab.brokers,
      topic: topics.find(({ name }) => name === settings.topic),
      lanes: lanes.value,
      selected: inspected?.topic === settings.topic ? inspected.batch : undefined,
    });
  }
}

function takePendingRecipe(): { readonly id?: string; readonly lesson?: Bookmark } {
  try {
    const pending = sessionStorage.getItem(PENDING_KEY);
    sessionStorage.removeItem(PENDING_KEY);
    return JSON.parse(pending ?? '{}');
  } catch {
    // The browser has disabled storage.
    return {};
  }
}

/** Gets and sets the `RecipeStore` in the Svelte context. */
export const [useRecipes, setRecipes] = createContext<RecipeStore>();
