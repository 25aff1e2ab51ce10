import { isNarrated, type LessonPage, listOptions, listPages } from '#core/lab-api/texts/lesson-pages.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import type {
  ExampleFile,
  LessonProgress,
  LessonRunView,
  LessonView,
} from '#core/lab-api/views/lesson-views.ts';
import type { Position } from '../../../app/connection/cursor.svelte.ts';
import { type LabSession, toLabFailure } from '../../../app/connection/lab-session.svelte.ts';
import { listLessonSlides } from './lesson-slides.ts';

/** The learner's position in a run's pages, and their prediction. */
interface Reading {
  index: number;
  /** The index of the predicted option. */
  prediction?: number;
  /** True once a page after the question was opened. */
  isAnswered?: boolean;
}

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
  /** The run in which the learner killed a process. Its pages replace the lesson's until the learner leaves them. */
  killed: LessonRunView | null = $state.raw(null);
  /** The Java program whose dialog the learner left for the sandbox. The lesson shows that dialog again. */
  programInUse: ExampleFile | null = $state.raw(null);
  /** The index of the page's slide in the presenter view. */
  slideIndex = $state(0);
  /** Called when the learner opens a page. */
  onPage = (): void => undefined;
  #lessonReading: Reading = $state({ index: 0 });
  #killReading: Reading = $state({ index: 0 });
  #running: AbortController | undefined = $state.raw();
  readonly #session: LabSession;
  readonly #onProgress: (change: LessonProgress) => void;

  constructor(view: LessonView, session: LabSession, onProgress: (change: LessonProgress) => void) {
    this.view = view;
    this.#session = session;
    this.#onProgress = onProgress;
  }

  readonly #narrated = $derived.by(
    () =>
      this.killed ?? (this.edited && isNarrated(this.view, this.edited.choice) ? this.edited : this.original),
  );
  readonly pages: readonly LessonPage[] = $derived.by(() =>
    this.#narrated ? listPages(this.view, this.#narrated) : [],
  );

  get #reading(): Reading {
    return this.killed ? this.#killReading : this.#lessonReading;
  }

  get index(): number {
    return this.#reading.index;
  }

  get prediction(): number | undefined {
    return this.#reading.prediction;
  }

  /** The index of the correct option. */
  get answer(): number {
    return this.killed ? Number(this.killed.values['answer']) : this.view.prediction.answer;
  }

  /** The process that the learner can kill on this page, instead of going on. */
  get killable(): string | undefined {
    const { processId, steps } = this.view.killPoints ?? {};
    return steps?.includes(this.page?.id ?? '') ? processId : undefined;
  }

  get page(): LessonPage | undefined {
    return this.pages[this.index];
  }

  /** The slides of the page. */
  readonly slides = $derived.by(() => (this.page ? listLessonSlides(this.view, this.page) : []));

  /** The index of the lesson's own page, which stays the same during a kill. */
  get lessonIndex(): number {
    return this.#lessonReading.index;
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
    return this.page?.kind === 'prediction' && !this.#reading.isAnswered;
  }

  /** Runs the lesson with an option of its control. An error is kept in `failure`. */
  choose(choice: string): Promise<void> {
    return this.#load(choice, undefined);
  }

  /** Runs the lesson again with a kill at the open page. An error is kept in `failure`. */
  kill(): Promise<void> {
    return this.#load(this.choice, this.page?.id);
  }

  async #load(choice: string, killPoint: string | undefined): Promise<void> {
    this.cancel();
    const running = new AbortController();
    const run = (variant: Pick<LessonRunView, 'choice' | 'killPoint'>) =>
      this.#session.call('lessons.run', { lesson: this.view.id, ...variant }, { signal: running.signal });
    this.#running = running;
    this.choice = choice;
    this.failure = null;
    try {
      // The lab returns an earlier run at once, unless a lesson in another window has replaced it.
      const original = await run({ choice: this.view.control.initial });
      const edited = choice === original.choice ? null : await run({ choice });
      const killed = killPoint === undefined ? null : await run({ choice, killPoint });
      if (running.signal.aborted) return;
      // The learner may have turned the page in the meantime.
      this.killed = this.page?.id === killPoint ? killed : null;
      this.#killReading = { index: 0 };
      this.original = original;
      this.edited = edited;
      this.inspected = null;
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

  /** Opens a page, if it exists. The last one finishes the lesson. Beyond the pages of a kill is the page on which it was chosen. */
  goTo(index: number): void {
    if (this.pages[index] === undefined) {
      this.killed = null;
      return;
    }
    this.#setIndex(index);
    this.onPage();
    if (this.page?.kind === 'takeaway') this.#onProgress({ isFinished: true });
  }

  /** Moves to the next or the previous slide of the presenter view. */
  moveSlide(by: 1 | -1): void {
    const { page, slideIndex } = this;
    if (this.slides[slideIndex + by]) this.slideIndex += by;
    else this.goTo(this.index + by);
    if (by < 0 && this.page !== page) this.slideIndex = this.slides.length - 1;
  }

  /** Answers the open question. Moves to the step that settles it, unless the learner can cause that step in the figure. */
  predict(option: number): void {
    if (!this.isAwaitingPrediction || option >= listOptions(this.view.text.en, this.run).length) return;
    this.#reading.prediction = option;
    if (!this.killed) this.#onProgress({ isMissed: option !== this.answer });
    if (!this.page?.action) this.goTo(this.index + 1);
  }

  /** Opens the step that is in progress at a position to which the cursor has moved. */
  follow(position: Position): void {
    if (position === this.position || this.run !== this.#narrated) return;
    const target = Math.min(position ?? Infinity, this.pages.at(-1)?.seq ?? 0);
    this.#setIndex(this.pages.findIndex(({ seq }) => seq >= target));
  }

  #setIndex(index: number): void {
    this.#reading.index = index;
    this.slideIndex = 0;
    if (index > this.pages.findIndex(({ kind }) => kind === 'prediction')) this.#reading.isAnswered = true;
  }
}
