/** Plays random games, and compares each result with the batches in the leader's log, which the checks do not read. */
import { expect, it } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { Task } from '#core/base/task.ts';
import { CHALLENGES } from '#core/challenge/catalogue.ts';
import { type Challenge, toChallengeView } from '#core/challenge/challenge.ts';
import { Game } from '#core/challenge/game.ts';
import { readStoredRecords } from '#core/checks/stored-records.ts';
import { toGameView } from '#core/lab/views/game-view.ts';
import type { Program } from '#core/lab-api/views/challenge-views.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { SimRandom } from '../../../simulation/sim-random.ts';
import { applyEdit } from '../../../support/challenge-solutions.ts';
import { sample } from '../../../support/sample.ts';

const UNDO_PROBABILITY = 0.15;
const task = new Task({ clock: new SimClock() });
const GAMES = Array.from({ length: 200 }, (_, seed) => ({
  seed,
  challenge: requireNonNull(CHALLENGES[seed % CHALLENGES.length], 'challenge'),
}));

async function playRandomly(challenge: Challenge, program: Program, random: SimRandom): Promise<Game> {
  let game = await Game.start(challenge, program, task);
  while (game.legalMoves.length > 0) {
    const before = toGameView(game);
    await game.play(random.pick(random.chance(0.4) ? game.legalMoves.slice(0, 1) : game.legalMoves));
    expectResultOfLog(game);
    if (!random.chance(UNDO_PROBABILITY)) continue;
    const kept = game.played.slice(0, -1);
    game = await Game.start(challenge, program, task);
    for (const { move } of kept) await game.play(move);
    expect(toGameView(game)).toEqual(before);
  }
  return game;
}

function readVisibleValues({ cluster, challenge }: Game): string[] {
  const output = { topic: challenge.output, partition: 0 };
  const leader = cluster.brokers.nodes.find(
    ({ state, broker, nodeId }) =>
      state === 'running' && broker.metadata.partition(output)?.leader === nodeId,
  );
  return [...(leader?.broker.logs.partitions() ?? [])]
    .filter(({ topicPartition }) => topicPartition.topic === challenge.output)
    .flatMap((log) =>
      readStoredRecords(log.topicPartition, log.batchesFrom(0)).filter(
        ({ isCommitted, offset }) => isCommitted && offset < log.lastStableOffset,
      ),
    )
    .map(({ value }) => value);
}

function expectResultOfLog(game: Game): void {
  const { expected, allowsDuplicates } = game.challenge;
  const values = readVisibleValues(game);
  const known = values.filter((value) => expected.includes(value));
  const distinct = [...new Set(known)];
  const { visibleValues, anomalies, unprocessedValues, defect } = toGameView(game);
  const has = (kind: string) => anomalies.some((anomaly) => anomaly.kind === kind);
  expect(visibleValues).toEqual(values);
  expect(has('duplicate')).toBe(!allowsDuplicates && known.length > distinct.length);
  const missing = game.legalMoves.length === 0 ? expected.filter((value) => !known.includes(value)) : [];
  const lost = anomalies.flatMap(({ kind, value }) => (kind === 'lost' ? value : []));
  if (game.challenge.isProcessor) {
    const committed = game.cluster.readCommittedOffset('billing');
    expect(lost).toEqual(missing.filter((value) => expected.indexOf(value) < committed));
    expect([...lost, ...unprocessedValues]).toEqual(missing);
  } else if (game.instances.some(({ state }) => state === 'finished') || lost.length > 0)
    expect(lost).toEqual(missing);
  else if (missing.length > 0) expect(defect).not.toBeNull();
  expect(has('aborted-read')).toBe(values.length > known.length);
  expect(has('reordered')).toBe(distinct.join() !== expected.filter((value) => known.includes(value)).join());
}

it.each(sample(GAMES, { long: 20 }))(
  'plays $challenge.id to its end with seed $seed',
  async ({ seed, challenge }) => {
    const game = await playRandomly(challenge, toChallengeView(challenge).program, new SimRandom(seed));
    for (const { state, error } of game.instances) {
      expect(['finished', 'failed']).toContain(state);
      if (error !== null) expect(error).toMatch(/^\w+Exception: /);
    }
  },
);

it.each(sample(GAMES, { long: 20 }))(
  'ends an edited $challenge.id with seed $seed',
  async ({ seed, challenge }) => {
    const random = new SimRandom(seed);
    const { settings, statements } = challenge;
    const program = applyEdit(toChallengeView(challenge).program, {
      settings: Object.fromEntries(settings.map(({ name, choices }) => [name, random.pick(choices)])),
      toggle: [...statements.keys()].filter(() => random.chance(0.15)),
      moveUp: random.between(1, statements.length),
    });
    const game = await playRandomly(challenge, program, random);
    expectResultOfLog(game);
    for (const { error } of game.instances) if (error !== null) expect(error).toMatch(/^\w+Exception: /);
  },
);
