import { isValidProgram } from '#core/lab-api/challenge-program.ts';
import type {
  ChallengeTrial,
  ChallengeView,
  ChallengeWork,
  FixSearchView,
  Move,
  Program,
  Solution,
} from '#core/lab-api/views/challenge-views.ts';
import type { LessonProgress } from '#core/lab-api/views/lesson-views.ts';
import type { LabSession } from '../../app/connection/lab-session.svelte.ts';
import { saveText } from '../../app/connection/save-text.ts';
import { GameStore } from './game-store.svelte.ts';

const PROGRESS_INTERVAL_MS = 150;

/** The learner's work on one challenge: the attack of part 1, and the edited program and its test of part 2. Each change is saved. */
export class ChallengeStore {
  readonly challenge: ChallengeView;
  readonly game: GameStore;
  part: ChallengeWork['part'];
  /** True once a fix has passed, now or before a restart. */
  isSolved: boolean;
  readonly hintCounts: { break: number; fix: number };
  /** The latest moves that reached the goal. They unlock part 2. */
  attack: readonly Move[] | undefined = $state.raw();
  program: Program;
  /** The test of `program`. An edit discards it. */
  search: FixSearchView | undefined = $state.raw();
  /** The trial that is open as a replay. */
  replay: GameStore | undefined = $state.raw();
  readonly #session: LabSession;
  readonly #save: (change: LessonProgress) => void;
  readonly #initialMoves: readonly Move[];
  #solution: Solution | undefined;
  #searching: AbortController | undefined;

  /** @param progress The saved progress. Without saved work, a solved challenge opens at its fix. */
  constructor(
    session: LabSession,
    challenge: ChallengeView,
    { isFinished = false, ...progress }: LessonProgress,
    save: (change: LessonProgress) => void,
  ) {
    // Another version may have saved a program with other statements or settings.
    const ifValid = <T extends { readonly program: Program }>(saved: T | undefined) =>
      saved && isValidProgram(challenge, saved.program) ? saved : undefined;
    const work = ifValid(progress.work);
    this.#save = save;
    this.#session = session;
    this.challenge = challenge;
    this.#solution = ifValid(progress.solution);
    this.#initialMoves = work?.moves ?? this.#solution?.attack ?? [];
    this.isSolved = $state(isFinished);
    this.part = $state(work?.part ?? (isFinished ? 'fix' : 'break'));
    this.hintCounts = $state({ break: 0, fix: 0, ...work?.hintCounts });
    this.attack = work?.attack;
    this.program = $state.raw((work ?? this.#solution ?? challenge).program);
    this.game = new GameStore(session, challenge.id, challenge.program);
  }

  get isEdited(): boolean {
    return !isSame(this.program, this.challenge.program);
  }

  /** Starts the game. Replays the saved moves and tests a saved solution again, because results are not saved. */
  async start(): Promise<void> {
    await this.#show(this.#initialMoves);
    if (isSame(this.program, this.#solution?.program) && this.search === undefined) await this.testFix();
  }

  /** Makes a move, unless the result of the previous one is not shown yet. */
  async play(move: Move): Promise<void> {
    if (!this.game.isBusy) await this.setMoves([...this.game.moves, move]);
  }

  async setMoves(moves: readonly Move[]): Promise<void> {
    await this.#show(moves);
    this.#saveWork();
  }

  edit(program: Program): void {
    this.discardSearch();
    this.program = program;
    this.#saveWork();
  }

  showPart(part: ChallengeWork['part']): void {
    this.part = part;
    this.#saveWork();
  }

  showNextHint(): void {
    this.hintCounts[this.part]++;
    this.#saveWork();
  }

  /** Cancels a running test, and forgets its results. */
  discardSearch(): void {
    this.#searching?.abort();
    this.search = undefined;
    this.replay = undefined;
  }

  /** Tests the edited program. The test continues if the learner leaves the screen. */
  async testFix(): Promise<void> {
    this.discardSearch();
    this.#searching = new AbortController();
    const { signal } = this.#searching;
    const searchId = crypto.randomUUID();
    this.search = { status: 'running', baseline: null, attack: null, cells: [] };
    const timer = setInterval(() => void this.#loadProgress(searchId, signal), PROGRESS_INTERVAL_MS);
    try {
      const input = {
        challenge: this.challenge.id,
        program: this.program,
        moves: this.attack ?? [],
        searchId,
      };
      const search = await this.#session.call('challenges.search', input, { signal });
      if (signal.aborted) return;
      this.search = search;
      if (search.status === 'passed') this.#saveSolution({ attack: input.moves, program: input.program });
    } catch (error) {
      if (signal.aborted) return;
      this.discardSearch();
      throw error;
    } finally {
      clearInterval(timer);
    }
  }

  async openTrial({ moves, position }: ChallengeTrial): Promise<void> {
    const replay = new GameStore(this.#session, this.challenge.id, this.program);
    await replay.show(moves, position);
    if (replay.program === this.program) this.replay = replay;
  }

  /** Saves the winning attack as a replay page. */
  async exportAttack(language: 'en' | 'ko'): Promise<void> {
    const { id, program } = this.challenge;
    const input = { challenge: id, program, moves: this.attack ?? [], language };
    const { html } = await this.#session.call('challenges.export', input);
    await saveText(`challenge-${id}`, 'html', html);
  }

  async #show(moves: readonly Move[]): Promise<void> {
    const { game } = this;
    await game.show(moves);
    if (game.view?.isGoalReached) this.attack = game.moves;
  }

  /** Saves a new solution. Reviewing the saved one must not change where the course continues. */
  #saveSolution(solution: Solution): void {
    if (isSame(solution, this.#solution)) return;
    this.#solution = solution;
    this.isSolved = true;
    this.#save({ isFinished: true, solution });
  }

  #saveWork(): void {
    const { part, attack, program, game } = this;
    // The game has no moves until it has started.
    const moves = game.view ? game.moves : this.#initialMoves;
    this.#save({ work: { part, moves, attack, program, hintCounts: { ...this.hintCounts } } });
  }

  async #loadProgress(searchId: string, signal: AbortSignal): Promise<void> {
    // The search's own call reports a lost connection.
    const progress = await this.#session.call('challenges.searchProgress', { searchId }).catch(() => null);
    if (progress !== null && !signal.aborted && this.search?.status === 'running') this.search = progress;
  }
}

function isSame(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
