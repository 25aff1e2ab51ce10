import { createContext, untrack } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';
import type { TaskProgress } from '#core/base/task.ts';
import type { AnswerView } from '#core/lab-api/experiment/experiment-contract.ts';
import {
  KEPT_QUESTIONS_MAX,
  type QuestionsView,
  toQuestionKey,
  type WhatIf,
} from '#core/lab-api/experiment/what-if.ts';
import { toLabFailure } from '../../../app/connection/lab-session.svelte.ts';
import { LiveView } from '../../../app/connection/live-view.svelte.ts';
import type { LabWindow } from '../../../app/lab-window.svelte.ts';
import type { RerunStore } from '../rerun/bar/rerun-store.svelte.ts';
import type { SandboxStore } from '../sandbox-store.svelte.ts';

/** The key under which the list has the result of a run that was played live. */
export const PLAYED_KEY = 'played';

/**
 * The questions about the selected source's experiment, and their answers. It answers one at a time, and only while the tab or the slides
 * are on screen. Create it during component initialisation.
 */
export class WhatIfStore {
  readonly list: LiveView<QuestionsView | null>;
  /** Undefined selects the first row. */
  selectedKey: string | undefined = $state();
  /** The index of the kept question that a replay or the presenter view shows. */
  slideIndex: number | null = $state(null);
  /** Whether a replay or the presenter view is open. */
  hasSlides = $state(false);
  /** Whether the user has cancelled the remaining answers. */
  isCancelled = $state(false);
  /** The progress of the current answer, if it reports any. */
  progress: TaskProgress | null = $state.raw(null);
  #topic: string | undefined;
  /** The questions that the user has asked or kept since the source was selected. */
  #asked: readonly WhatIf[] = [];
  readonly #answers = new SvelteMap<string, AnswerView>();
  readonly #labWindow: LabWindow;
  readonly #sandbox: SandboxStore;
  readonly #rerun: RerunStore;

  constructor(labWindow: LabWindow, sandbox: SandboxStore, rerun: RerunStore) {
    const { session, source } = labWindow;
    this.#labWindow = labWindow;
    this.#sandbox = sandbox;
    this.#rerun = rerun;
    this.list = new LiveView(null, () =>
      session.call('experiments.listQuestions', {
        source: source.openedId,
        topic: this.#topic,
        asked: this.#asked,
      }),
    );
    $effect(() => {
      if (!this.isShown) return;
      const added = this.kept.filter((question) => !this.#asked.some((each) => isSame(each, question)));
      if (added.length > 0) untrack(() => this.#add(added));
    });
    $effect(() => {
      if (this.isShown) return;
      this.isCancelled = false;
      this.#topic = undefined;
      untrack(() => this.list.clear());
    });
    const version = $derived(this.#wanted.length > 0 ? this.view?.version : undefined);
    let answeredVersion: string | undefined;
    $effect.pre(() => {
      if (version === undefined || version === answeredVersion) return;
      answeredVersion = version;
      this.#answers.clear();
    });
    const nextKey = $derived(
      version && this.#wanted.map(toQuestionKey).find((key) => !this.#answers.has(key)),
    );
    $effect(() => {
      if (!version || !nextKey) return;
      const abort = new AbortController();
      untrack(() => void this.#answer(nextKey, abort.signal));
      return () => abort.abort();
    });
  }

  /** Whether the sandbox's tab, or that of a log snapshot, is on screen. */
  get isShown(): boolean {
    const { area, presented } = this.#labWindow;
    return (
      presented === null && (area === 'whatIf' || (area === 'sandbox' && this.#sandbox.tab === 'whatIf'))
    );
  }

  /** Undefined while it loads, or without an experiment. */
  get view(): Exclude<QuestionsView, { missing: unknown }> | undefined {
    const { value } = this.list;
    return value && 'questions' in value ? value : undefined;
  }

  get kept(): readonly WhatIf[] {
    return this.#labWindow.snapshots.draft.text.questions ?? [];
  }

  get #wanted(): readonly WhatIf[] {
    if (this.isShown) {
      const all = this.isCancelled ? [] : (this.view?.questions ?? []).map(({ question }) => question);
      return [...all.filter((question) => toQuestionKey(question) === this.selectedKey), ...all];
    }
    if (!this.hasSlides) return [];
    // Each step of a talk would outdate the answers, whose simulations would compete with it.
    const isSettled = !this.#labWindow.source.isLive || this.#rerun.view?.end;
    if (this.slideIndex !== null) return this.kept.slice(this.slideIndex, this.slideIndex + 2);
    // A stranger's file must not start twenty simulations by being opened.
    return this.kept.slice(0, isSettled ? 1 : 0);
  }

  findAnswer(question: WhatIf): AnswerView | undefined {
    return this.#answers.get(toQuestionKey(question));
  }

  isKept(question: WhatIf): boolean {
    return this.kept.some((each) => isSame(each, question));
  }

  get canKeep(): boolean {
    return this.#labWindow.snapshots.draft.isLoaded && this.kept.length < KEPT_QUESTIONS_MAX;
  }

  toggleKept(question: WhatIf): void {
    const others = this.kept.filter((each) => !isSame(each, question));
    this.#labWindow.snapshots.draft.setQuestions(this.isKept(question) ? others : [...others, question]);
  }

  /** Opens the tab of the sandbox, or of the selected log snapshot, on the latest part of its experiment. */
  open(key?: string): void {
    const labWindow = this.#labWindow;
    this.selectedKey = key;
    if (labWindow.source.capabilities.hasReplay) labWindow.goTo('whatIf');
    else {
      labWindow.goTo('sandbox');
      this.#sandbox.tab = 'whatIf';
    }
  }

  /** Moves the presenter view to the first kept question, if there is one. */
  showSlides(): void {
    if (this.kept.length > 0) this.slideIndex = 0;
  }

  selectPart(topic: string): void {
    this.#topic = topic;
    this.selectedKey = undefined;
    void this.list.reload();
  }

  /** Adds a question to the list and selects it. Returns false if the lab rejects it. */
  async ask(question: WhatIf): Promise<boolean> {
    await this.#add([question]);
    const isListed = this.view?.questions.some((each) => isSame(each.question, question)) === true;
    if (isListed) this.select(toQuestionKey(question));
    return isListed;
  }

  select(key: string): void {
    this.selectedKey = key;
    this.isCancelled &&= key === PLAYED_KEY || this.#answers.has(key);
  }

  /** Forgets everything about the previous source. */
  clear(): void {
    this.#asked = [];
    this.#topic = undefined;
    this.selectedKey = undefined;
    this.slideIndex = null;
    this.#answers.clear();
    this.list.clear();
  }

  #add(questions: readonly WhatIf[]): Promise<void> {
    this.#asked = [...this.#asked, ...questions].slice(-10 * KEPT_QUESTIONS_MAX);
    return this.list.reload();
  }

  async #answer(key: string, signal: AbortSignal): Promise<void> {
    const { session, source } = this.#labWindow;
    const question = this.#wanted.find((each) => toQuestionKey(each) === key);
    if (question === undefined) return;
    this.progress = null;
    const answer = await session
      .call(
        'experiments.answer',
        { source: source.openedId, question },
        { signal, onProgress: (progress) => (this.progress = progress) },
      )
      .catch((error: unknown) => ({ failure: toLabFailure(error).localizable.message }));
    if (!signal.aborted) this.#answers.set(key, answer);
  }
}

function isSame(a: WhatIf, b: WhatIf): boolean {
  return toQuestionKey(a) === toQuestionKey(b);
}

/** Gets and sets the `WhatIfStore` in the Svelte context. */
export const [useWhatIf, setWhatIf] = createContext<WhatIfStore>();
