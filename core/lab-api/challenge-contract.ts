/** The part of the RPC contract that covers challenges. The lab keeps no game running: each call replays its moves on a new cluster. */
import * as v from 'valibot';
import { query } from './call.ts';
import {
  type ChallengeView,
  type FixSearchView,
  GAME_LIMITS,
  type GameView,
  MOVES,
} from './views/challenge-views.ts';

const program = v.object({
  settings: v.record(v.string(), v.string()),
  steps: v.pipe(v.array(v.object({ statement: v.number(), isEnabled: v.boolean() })), v.readonly()),
});
const moves = v.pipe(v.array(v.picklist(MOVES)), v.maxLength(GAME_LIMITS.moves), v.readonly());
const game = { challenge: v.string(), program, moves };

/** The schema of a `Solution`, which is saved with the learner's progress. */
export const solutionSchema = v.object({ attack: moves, program });
/** The schema of `ChallengeWork`, which is saved there too. */
export const workSchema = v.object({
  part: v.picklist(['break', 'fix']),
  moves,
  attack: v.optional(moves),
  program,
  hintCounts: v.object({ break: v.number(), fix: v.number() }),
});

/** The calls of the `challenges` namespace. */
export const challengeContract = {
  'challenges.list': query(v.null_()).returns<readonly ChallengeView[]>(),
  /** Returns a game after its moves. Cancellable. */
  'challenges.play': query(v.object(game)).returns<GameView>(),
  /** Tests an edited program. `moves` are the attack on the initial one, and the caller chooses a unique `searchId`. Cancellable. */
  'challenges.search': query(v.object({ ...game, searchId: v.string() })).returns<FixSearchView>(),
  /** Returns the trials so far, or null if the search is not running. */
  'challenges.searchProgress': query(v.object({ searchId: v.string() })).returns<FixSearchView | null>(),
  /** Returns a game as a replay page, with its title and goal in `language`. */
  'challenges.export': query(v.object({ ...game, language: v.picklist(['en', 'ko']) })).returns<{
    readonly html: string;
  }>(),
} as const;
