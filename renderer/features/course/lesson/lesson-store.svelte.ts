import { isNarrated, type LessonPage, listPages } from '#core/lab-api/lesson-pages.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import type { LessonProgress, LessonRunView, LessonView } from '#core/lab-api/views/lesson-views.ts';
import type { Position } from '../../../app/connection/cursor.svelte.ts';
import { type LabSession, toLabFailure } from '../../../app/connection/lab-session.svelte.ts';

/** One visit to a lesson: its runs, the page on screen and the learner's prediction. */
export class LessonStore {
  readonly view: LessonView;
  /** The run with the control's initial option. Null until it has ended. */
  original: LessonRunView | null = $state.raw(null);
  /** The run with another option that the learner chose. */
  edited: LessonRunView | null = $state.raw(null);
  /** The compared run in whose figure the learner last selected something. */
  inspected: LessonRunView | null = $state.raw(null);
  /** The option that the control shows. Its run may be in progress or have failed. */
  choice = $state('');
  failure: LabFailure | null = $state.raw(null);
  /** The index of the predicted option. Null if the question was skipped; undefined until then. */
  prediction: number | null | undefined = $state();
  /** Called when the learner opens a page. */
  onPage = (): void => undefined;
  #index = $state(0);
  #running: AbortController | undefined = $state.raw();
  readonly #session: LabSession;
  readonly #onProgress: (change: LessonProgress) => void;

  constructor(view: LessonView, session: LabSession, onProgress: (change: LessonProgress) => void) {
    this.view = view;
    this.#session = session;
    this.#onProgress = onProgress;
  }

  readonly #narrated = $derived.by(() =>
    this.edited && isNarrated(this.view, this.edited.choice) ? this.edited : this.original,
  );
  readonly pages: readonly LessonPage[] = $derived.by(() =>
    this.#narrated ? listPages(this.view, this.#narrated) : [],
  );

  get index(): number {
    return this.#index;
  }

  get page(): LessonPage | undefined {
    return this.pages[this.#index];
  }

  /** The run that is the window's source. */
  readonly run: LessonRunView | null = $derived.by(() =>
    this.page?.kind === 'experiment' ? (this.inspected ?? this.edited ?? this.original) : this.#narrated,
  );

  /** The position of the page in `run`. */
  get position(): Position {
    return (this.page?.kind === 'experiment' ? this.run?.steps.at(-1) : this.page)?.seq ?? null;
  }

  get isRunning(): boolean {
    return this.#running !== undefined;
  }

  get isAwaitingPrediction(): boolean {
    return this.page?.kind === 'prediction' && this.prediction === undefined;
  }

  /** Runs the lesson with an option of its control. An error is kept in `failure`. */
  async choose(choice: string): Promise<void> {
    this.cancel();
    const running = new AbortController();
    const run = (option: string) =>
      this.#session.call('lessons.run', { lesson: this.view.id, choice: option }, { signal: running.signal });
    // The presenter view offers the control on every slide. In all other cases, the learner's page must stay open.
    const opensComparison =
      this.page?.kind !== 'experiment' && choice !== this.choice && !isNarrated(this.view, choice);
    this.#running = running;
    this.choice = choice;
    this.failure = null;
    try {
      // The lab returns the original at once, unless a lesson in another window has replaced it.
      const original = await run(this.view.control.initial);
      const edited = choice === original.choice ? null : await run(choice);
      if (running.signal.aborted) return;
      this.original = original;
      this.edited = edited;
      this.inspected = null;
      if (opensComparison) this.#setIndex(this.pages.findIndex(({ kind }) => kind === 'experiment'));
    } catch (error) {
      if (!running.signal.aborted) this.failure = toLabFailure(error);
    } finally {
      if (this.#running === running) this.#running = undefined;
    }
  }

  /** Cancels a run in progress, and returns the control to the run on screen. */
  cancel(): void {
    this.#running?.abort();
    this.#running = undefined;
    this.choice = this.edited?.choice ?? this.view.control.initial;
  }

  /** Opens a page, if it exists. The last one finishes the lesson. */
  goTo(index: number): void {
    if (this.pages[index] === undefined) return;
    this.#setIndex(index);
    this.onPage();
    if (this.page?.kind === 'takeaway') this.#onProgress({ isFinished: true });
  }

  /** Answers the open question, and moves to the step that settles it. */
  predict(option: number): void {
    if (!this.isAwaitingPrediction || option >= this.view.text.en.prediction.options.length) return;
    this.prediction = option;
    this.#onProgress({ isMissed: option !== this.view.prediction.answer });
    this.goTo(this.#index + 1);
  }

  /** Opens the step that is in progress at a position to which the timeline or the presenter view has moved. */
  follow(position: Position): void {
    if (position === this.position || this.run !== this.#narrated) return;
    const target = Math.min(position ?? Infinity, this.pages.at(-1)?.seq ?? 0);
    this.#setIndex(this.pages.findIndex(({ seq }) => seq >= target));
  }

  #setIndex(index: number): void {
    this.#index = index;
    if (index > this.pages.findIndex(({ kind }) => kind === 'prediction')) this.prediction ??= null;
  }
}
