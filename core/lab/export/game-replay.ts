/** Describes a challenge's game as the contents of a replay page. */

import { formatMessage } from '#core/base/format-message.ts';
import type { Game } from '#core/challenge/game.ts';
import { listProgram } from '#core/lab-api/challenge-program.ts';
import { CHALLENGE_TEXT, toAnomalyMessage } from '#core/lab-api/texts/challenge-text.ts';
import type { Replay, ReplayStep } from '#core/lab-api/views/replay-views.ts';
import { toGameView } from '../views/game-view.ts';

type Language = keyof typeof CHALLENGE_TEXT;

/** Returns the step that narrates a game's last move or, before the first, its goal. */
export function toGameStep(game: Game): ReplayStep {
  const { sequence, anomalies } = toGameView(game);
  const { history, clock } = game.cluster;
  const last = game.played.at(-1);
  const narrate = (language: Language) => {
    const { breakGoal, intro } = game.challenge.text[language];
    if (last === undefined) return { headline: breakGoal, body: intro };
    const { move, request } = last;
    const text = CHALLENGE_TEXT[language];
    const target = move === 'release' || move === 'resume' ? '' : `${request?.api}: `;
    const findings = anomalies.map(toAnomalyMessage).map(([key, params]) => formatMessage(text[key], params));
    return {
      headline: target + text[`challenge.move.${move}`],
      body: [text[`challenge.effect.${move}`], ...findings].join(' '),
    };
  };
  return {
    seq: history.last,
    narration: { kind: 'text', en: narrate('en'), ko: narrate('ko') },
    scene: { diagram: 'sequence', atMs: clock.nowMs(), panels: [{ view: sequence }] },
  };
}

/** Returns a replay of a game's steps, with its goal, settings and program. */
export function toGameReplay(
  { challenge, program }: Game,
  language: Language,
  contents: Pick<Replay, 'steps' | 'writtenBy' | 'createdAtMs'>,
): Replay {
  const { title, breakGoal } = challenge.text[language];
  const settings = Object.entries(program.settings).map(([name, value]) => `// ${name}=${value}`);
  const lines = listProgram(challenge, program).map(({ code, depth }) =>
    code.replace(/^/gm, '  '.repeat(depth)),
  );
  return {
    ...contents,
    title,
    description: breakGoal,
    program: [...settings, ...lines].join('\n'),
    notes: [],
    isRedacted: false,
    isFromBuiltInBroker: true,
    isPartial: false,
    omittedPartitions: 0,
  };
}
