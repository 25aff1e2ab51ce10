import { checkDelivery, type DeliveryFinding } from '#core/checks/check-delivery.ts';
import type { History } from '#core/history/history.ts';
import { PRESENT } from '#core/history/timeline.ts';
import {
  type AnomalyKind,
  type Defect,
  type GameView,
  isFaultMove,
} from '#core/lab-api/views/challenge-views.ts';
import type { Challenge } from './challenge.ts';
import type { Game } from './game.ts';

/** Checks a game's output against its challenge's guarantee, and its program for defects. */
export function judgeGame(
  game: Game,
): Pick<GameView, 'visibleValues' | 'anomalies' | 'isGoalReached' | 'unprocessedValues' | 'defect'> {
  const { output, aborted = [], goal } = game.challenge;
  const isOver = game.legalMoves.length === 0;
  const stored = readRecords(game.cluster.history, output);
  const visible = stored.filter(({ isVisible }) => isVisible);
  const visibleValues = visible.map(({ value }) => value);
  const outstanding = listOutstanding(game);
  const anomalies = checkOutput(game.challenge, visible)
    .filter(({ isMissing, id }) => !isMissing || (isOver && !outstanding.includes(id ?? '')))
    .map(({ anomaly, id, outputs }) => ({
      // The other anomalies need several output topics, or come from other checks.
      kind: anomaly as AnomalyKind,
      value: id ?? '',
      offsets: outputs.map(({ offset }) => offset),
    }));
  const hasAbortedAll = aborted.every((value) =>
    stored.some((record) => record.value === value && record.isAborted),
  );
  return {
    visibleValues,
    anomalies,
    isGoalReached: anomalies.some(({ kind }) => kind === goal),
    unprocessedValues:
      isOver && game.challenge.isProcessor
        ? outstanding.filter((value) => !visibleValues.includes(value))
        : [],
    defect: findDefect(game, hasAbortedAll && outstanding.length === 0),
  };
}

/**
 * Returns the values that are not lost even if the output lacks them. A processor's next start reads everything from its committed
 * offset. A producer may still be retrying, or have failed without any fault.
 */
function listOutstanding({ challenge, program, cluster, instances, played }: Game): readonly string[] {
  const { isProcessor, expected } = challenge;
  if (isProcessor) return expected.slice(cluster.readCommittedOffset(program.settings['group.id'] ?? ''));
  const hasFault = played.some(({ move }) => isFaultMove(move));
  const isStuck = instances.some(({ state }) => state === 'running' || (state === 'failed' && !hasFault));
  return isStuck ? expected : [];
}

function findDefect(game: Game, isWorkDone: boolean): Defect | null {
  if (game.hasStalled) return 'stalled';
  if (game.legalMoves.length > 0) return null;
  if (!isWorkDone || !game.instances.some(({ state }) => state === 'finished')) return 'incomplete';
  return game.hasCrashed ? 'crashed' : null;
}

/** Returns the leader's data records. A `read_committed` consumer receives those that are visible. */
function readRecords(history: History, topic: string) {
  const partition = history.partitions.find({ topic, partition: 0 });
  if (partition === undefined) return [];
  const { lastStableOffset } = partition.getOffsets(PRESENT);
  return partition.read(PRESENT).flatMap((copy) => {
    const { baseOffset } = copy.append;
    const isAborted = partition.getStatus(copy, PRESENT) === 'aborted';
    const isVisible = baseOffset < (lastStableOffset ?? 0) && !isAborted;
    return (copy.attempt?.sent.records ?? []).map(({ value }, index) => ({
      value: value ?? '',
      offset: baseOffset + index,
      isAborted,
      isVisible,
    }));
  });
}

function checkOutput(
  { output: topic, expected, aborted = [], allowsDuplicates }: Challenge,
  records: readonly { readonly value: string; readonly offset: number }[],
): readonly DeliveryFinding[] {
  const once = new Map([[topic, 1]]);
  return checkDelivery(
    [
      ...expected.map((id) => ({ id, expected: once, orderKey: topic })),
      ...aborted.map((id) => ({ id, expected: once, isAborted: true })),
    ],
    records.map(({ value, offset }) => ({ id: value, topic, partition: 0, offset })),
    allowsDuplicates ? 'at-least-once' : 'exactly-once',
  );
}
