import type { ScenarioRunView } from '#core/lab-api/views/scenario-views.ts';
import type { Position } from '../../../app/connection/cursor.svelte.ts';
import { getEventRange, type LessonPage, listPages } from './lesson-pages.ts';

/** The user's page and prediction in the lesson on screen. Each page is a position of the window's cursor. */
export class LessonStore {
  /** The chosen option. Null if the question was skipped; undefined while it is unanswered. */
  prediction: string | null | undefined = $state();
  isDetailsOpen = $state(false);
  /** Called when the user opens a page. */
  onPage = (): void => undefined;
  #requestedIndex = $state(0);
  readonly #getRun: () => ScenarioRunView | null;

  constructor(getRun: () => ScenarioRunView | null) {
    this.#getRun = getRun;
  }

  readonly pages: readonly LessonPage[] = $derived.by(() => {
    const run = this.#getRun();
    return run === null ? [] : listPages(run);
  });

  /** The index of the last page that the user may open. */
  readonly reachableIndex: number = $derived.by(() => {
    if (this.#getRun()?.endedAtMs === null) return 0;
    const question = this.pages.findIndex(({ kind }) => kind === 'predict');
    return question >= 0 && this.prediction === undefined ? question : this.pages.length - 1;
  });

  readonly index: number = $derived(Math.min(this.#requestedIndex, this.reachableIndex));
  readonly page: LessonPage | undefined = $derived(this.pages[this.index]);
  /** True until the run has ended and its question is answered or skipped. Text that reveals the result is hidden meanwhile. */
  readonly isResultHidden: boolean = $derived(this.reachableIndex < this.pages.length - 1);
  readonly isAwaitingPrediction: boolean = $derived(
    this.page?.kind === 'predict' && this.prediction === undefined,
  );

  /** The position of the page. */
  readonly position: number = $derived(this.#getPosition(this.page));

  /** Opens the page of the step that is in progress at a position, unless that is the position of the current page. */
  follow(position: Position): void {
    if (position === this.position) return;
    const index = this.pages.findIndex((page) => this.#getPosition(page) >= (position ?? Infinity));
    this.#requestedIndex = index < 0 ? this.reachableIndex : index;
  }

  /** Starts a lesson at its first or last page. */
  open(page: 'setup' | 'result'): void {
    this.prediction = page === 'setup' ? undefined : null;
    this.goTo(page === 'setup' ? 0 : Number.POSITIVE_INFINITY);
  }

  goTo(index: number): void {
    this.#requestedIndex = Math.max(0, index);
    this.isDetailsOpen = false;
    this.onPage();
  }

  /** Moves to the next page. At an open question, `option` is the prediction, and null skips it. */
  next(option: string | null = null): void {
    const { index } = this;
    if (this.isAwaitingPrediction) this.prediction = option;
    if (index < this.reachableIndex) this.goTo(index + 1);
  }

  back(): void {
    if (this.index > 0) this.goTo(this.index - 1);
  }

  #getPosition(page: LessonPage | undefined): number {
    const run = this.#getRun();
    return run === null || page === undefined ? 0 : getEventRange(run, page).untilSeq;
  }
}
