import type { GameView, Move, Program } from '#core/lab-api/views/challenge-views.ts';
import type { LabSession } from '../../app/connection/lab-session.svelte.ts';

/** A list of moves, and the game after some or all of them. */
export class GameStore {
  readonly program: Program;
  moves: readonly Move[] = $state.raw([]);
  /** The number of moves that `view` includes. */
  position = $state(0);
  view: GameView | undefined = $state.raw();
  readonly #session: LabSession;
  readonly #challenge: string;
  #loading: AbortController | undefined = $state.raw();

  constructor(session: LabSession, challenge: string, program: Program) {
    this.#session = session;
    this.#challenge = challenge;
    this.program = program;
  }

  get isBusy(): boolean {
    return this.#loading !== undefined;
  }

  get isPast(): boolean {
    return this.position < this.moves.length;
  }

  /** Replaces the moves and the view together. A later call supersedes this one, and a failure changes nothing. */
  async show(moves: readonly Move[], position = moves.length): Promise<void> {
    this.#loading?.abort();
    this.#loading = new AbortController();
    const { signal } = this.#loading;
    try {
      const input = { challenge: this.#challenge, program: this.program, moves: moves.slice(0, position) };
      const view = await this.#session.call('challenges.play', input, { signal });
      if (signal.aborted) return;
      this.moves = moves;
      this.position = position;
      this.view = view;
    } catch (error) {
      if (!signal.aborted) throw error;
    } finally {
      if (!signal.aborted) this.#loading = undefined;
    }
  }
}
