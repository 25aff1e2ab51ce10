import { createContext, untrack } from 'svelte';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import type { AnswerView } from '#core/lab-api/experiment/experiment-contract.ts';
import { findStepIndex, type Scene, type Story, type StoryStep } from '#core/lab-api/views/story-views.ts';
import type { Position } from '../../../app/connection/cursor.svelte.ts';
import { createAdaptiveView, type LiveView, SourceView } from '../../../app/connection/live-view.svelte.ts';
import type { LabWindow } from '../../../app/lab-window.svelte.ts';
import type { Translator } from '../../../i18n/use-text.svelte.ts';
import { useRerun } from '../../sandbox/rerun/bar/rerun-store.svelte.ts';
import { useWhatIf } from '../../sandbox/what-if/what-if-store.svelte.ts';
import { listSlides } from '../presenter/slides.ts';

const NO_SCENE: Scene = { diagram: 'results', atMs: 0, panels: [] };

/** A step and its scene, which load together so that the text always describes the figure. */
interface ShownStep {
  readonly index: number;
  readonly step: StoryStep;
  readonly scene: Scene;
  /** The end of the previous step, after which changes are highlighted. */
  readonly previousSeq: number | null;
  /** True if the scene is of a position before the step's end, where its narration may not be true yet. */
  readonly isPartway: boolean;
}

/**
 * The story on screen: a log snapshot's or, in the presenter view, also the sandbox's. Its steps are positions of the
 * window's cursor. Create it during component initialisation.
 */
export class ReplayStore {
  readonly story: LiveView<Story | null>;
  readonly shown: SourceView<ShownStep | null>;
  /** Distinguishes steps that have the same position. */
  #requestedIndex = $state(0);
  readonly #labWindow: LabWindow;
  readonly #rerun = useRerun();
  readonly #whatIf = useWhatIf();
  readonly #text: Translator;

  constructor(labWindow: LabWindow, text: Translator) {
    const { session, source, cursor } = labWindow;
    this.#labWindow = labWindow;
    this.#text = text;
    this.story = createAdaptiveView(source, async (ref) => {
      const run = labWindow.storyRun;
      // While a recipe is rewound, a busy producer on its topic could add steps faster than Next passes them.
      if (run && cursor.target !== null && this.story.value) return this.story.value;
      return await session.call('story.read', {
        source: ref.source,
        ...(source.isLive && { subject: 'sandbox', run }),
      });
    });
    this.shown = new SourceView(source, null, (ref) => this.#readStep(ref));
    $effect(() => {
      void labWindow.storyRun;
      untrack(() => this.clear());
    });
    $effect(() => {
      this.#whatIf.hasSlides = this.isActive;
      if (!this.isActive || cursor.target !== null) this.#whatIf.slideIndex = null;
    });
    // The step on screen depends on the steps.
    $effect(() => {
      if (this.isActive) void [this.steps, this.#whatIf.slideIndex];
      untrack(() => (this.isActive ? void this.shown.reload() : this.clear()));
    });
  }

  /** Whether the replay screen, Verify or the presenter view shows the story. The demo and lessons have their own steps. */
  readonly isActive: boolean = $derived.by(() => {
    const { presented, area, source } = this.#labWindow;
    if (area === 'replay' || area === 'verify') return source.capabilities.hasReplay;
    return presented === 'sandbox' || presented === 'replay';
  });

  /** The story's own steps, and then the answers to the kept questions, which all have the position of its end. */
  readonly steps: readonly (StoryStep & { readonly scene?: Scene })[] = $derived.by(() => {
    const seq = this.#ownSteps.at(-1)?.seq;
    const kept = seq === undefined ? [] : this.#whatIf.kept;
    return [...this.#ownSteps, ...kept.map((each) => this.#toSlide(this.#whatIf.findAnswer(each), seq ?? 0))];
  });

  readonly #ownSteps: readonly StoryStep[] = $derived.by(() => {
    // While an experiment plays, its result is a slide only once Next has reached it.
    const { view, isResultShown } = this.#rerun;
    const hidesResult = this.#labWindow.presented === 'sandbox' && view !== null && !isResultShown;
    const steps = (this.story.value?.steps ?? []).filter(({ figure }) => !(hidesResult && figure.results));
    return this.#labWindow.isPresenting ? listSlides(steps) : steps;
  });

  /** The index of the step that was requested last, or −1 if there are none. */
  get index(): number {
    return this.#findIndex(this.#labWindow.cursor.target);
  }

  /** The index to which Next moves. From inside a step, that is the step itself. */
  get nextIndex(): number {
    return this.#isPartway(this.#labWindow.cursor.target) ? this.index : this.index + 1;
  }

  /** Moves the cursor to a step, if it exists. */
  async show(index: number): Promise<void> {
    const { cursor, selection, slider } = this.#labWindow;
    const step = this.steps[index];
    if (step === undefined) return;
    const slideIndex = index - this.#ownSteps.length;
    this.#requestedIndex = index;
    this.#whatIf.slideIndex = null;
    slider.pause();
    selection.clear();
    // The last step is the present, where the sandbox accepts commands.
    if (slideIndex < 0 || cursor.target !== null) await cursor.moveTo(slideIndex >= -1 ? null : step.seq);
    if (slideIndex >= 0) this.#whatIf.slideIndex = slideIndex;
    if (this.shown.value?.index !== this.index) await this.shown.reload();
  }

  /** Moves the cursor to the previous step. A live headline can be ahead of the loaded steps, so they are read again first. */
  async showPrevious(): Promise<void> {
    const { cursor, source } = this.#labWindow;
    if (source.isLive && cursor.target === null) await this.story.reload();
    await this.show(this.index - 1);
  }

  clear(): void {
    this.story.clear();
    this.shown.clear();
  }

  async #readStep(ref: SourceRef): Promise<ShownStep | null> {
    const { session, source } = this.#labWindow;
    const index = this.#findIndex(ref.at ?? null);
    const step = this.steps[index];
    if (step === undefined) return null;
    if (step.scene) return { index, step, scene: step.scene, previousSeq: null, isPartway: false };
    const isPartway = this.#isPartway(ref.at ?? null);
    const previous = this.steps.findLast(({ seq }) => seq < step.seq) ?? null;
    const at = isPartway || (source.isLive && ref.at === undefined) ? ref.at : step.seq;
    // The pending batch and the positions of compared panels apply only at the end of a step.
    const figure = isPartway
      ? { ...step.figure, incoming: undefined, panels: step.figure.panels.map((panel) => ({ ...panel, at })) }
      : step.figure;
    const scene = await session.call('story.scene', {
      ...ref,
      at,
      figure,
      previous: isPartway ? null : previous,
    });
    return { index, step, scene, previousSeq: previous?.seq ?? null, isPartway };
  }

  /** The presenter view has no timeline, so it shows only whole steps. */
  #isPartway(position: Position): boolean {
    const end = this.steps[this.#findIndex(position)]?.seq ?? 0;
    return !this.#labWindow.isPresenting && position !== null && position < end;
  }

  #findIndex(position: Position): number {
    const steps = this.#ownSteps;
    const { slideIndex } = this.#whatIf;
    if (position === null && slideIndex !== null) return steps.length + slideIndex;
    return steps[this.#requestedIndex]?.seq === position
      ? this.#requestedIndex
      : findStepIndex({ steps }, position ?? Infinity);
  }

  #toSlide(answer: AnswerView | undefined, seq: number): ReplayStore['steps'][number] {
    const { t, format } = this.#text;
    const status = {
      headline: `${t('area.whatIf')}: ${t(answer ? 'whatIf.noAnswer' : 'whatIf.working')}`,
      body: answer && 'failure' in answer ? format(answer.failure) : '',
    };
    const { text = { en: status, ko: status }, scene = NO_SCENE } = answer && 'scene' in answer ? answer : {};
    return {
      seq,
      narration: { kind: 'text', ...text, isAnswer: true },
      figure: { diagram: 'delivery', panels: [] },
      scene,
    };
  }
}

/** Gets and sets the `ReplayStore` in the Svelte context. */
export const [useReplay, setReplay] = createContext<ReplayStore>();
