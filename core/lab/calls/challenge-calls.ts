import { Task, type TaskControl } from '#core/base/task.ts';
import { CHALLENGES } from '#core/challenge/catalogue.ts';
import { type Challenge, toChallengeView } from '#core/challenge/challenge.ts';
import { Game } from '#core/challenge/game.ts';
import { searchFix } from '#core/challenge/search-fix.ts';
import { isValidProgram } from '#core/lab-api/challenge-program.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { FixSearchView } from '#core/lab-api/views/challenge-views.ts';
import type { ReplayStep } from '#core/lab-api/views/replay-views.ts';
import { toGameReplay, toGameStep } from '../export/game-replay.ts';
import { fillPage } from '../export/write-replay.ts';
import type { Lab } from '../lab.ts';
import { toGameView } from '../views/game-view.ts';
import type { NamespaceHandlers } from './handler-support.ts';

type GameInput = InputOf<'challenges.play'>;

/** Returns the handlers that play, test and export challenges. None of them uses the lab's cluster. */
export function createChallengeCalls({
  clock,
  installation,
}: Pick<Lab, 'clock' | 'installation'>): NamespaceHandlers<'challenges'> {
  const searches = new Map<string, FixSearchView>();
  const createTask = (control: TaskControl | undefined) => new Task({ ...control, clock });
  return {
    'challenges.list': () => CHALLENGES.map(toChallengeView),
    'challenges.play': async (input, control) => toGameView(await replayGame(input, createTask(control))),
    'challenges.search': async ({ searchId, ...input }, control) => {
      const task = createTask(control);
      const { program } = toChallengeView(requireChallenge(input));
      const attack = await replayGame({ ...input, program }, task);
      return searchFix(attack, input.program, task, (view) => searches.set(searchId, view)).finally(() =>
        searches.delete(searchId),
      );
    },
    'challenges.searchProgress': ({ searchId }) => searches.get(searchId) ?? null,
    'challenges.export': async ({ language, ...input }, control) => {
      const steps: ReplayStep[] = [];
      const game = await replayGame(input, createTask(control), (each) => steps.push(toGameStep(each)));
      const writtenBy = `Fencepost ${installation.about.version}`;
      const replay = toGameReplay(game, language, { steps, writtenBy, createdAtMs: clock.nowMs() });
      return { html: [...fillPage(await installation.readReplayPage(), replay)].join('') };
    },
  };
}

function requireChallenge(input: GameInput): Challenge {
  const challenge = CHALLENGES.find(({ id }) => id === input.challenge);
  if (challenge === undefined || !isValidProgram(challenge, input.program))
    throw createInvalidGameError(input);
  return challenge;
}

/** @param onStep Called before the first move and after each one. */
async function replayGame(input: GameInput, task: Task, onStep?: (game: Game) => void): Promise<Game> {
  const game = await Game.start(requireChallenge(input), input.program, task);
  onStep?.(game);
  for (const move of input.moves) {
    if (!game.legalMoves.includes(move)) throw createInvalidGameError(input);
    await game.play(move);
    onStep?.(game);
  }
  return game;
}

function createInvalidGameError({ challenge }: GameInput): Error {
  return labError('BAD_INPUT', labMessage('lab.invalidGame', { challenge }));
}
