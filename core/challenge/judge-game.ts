import { checkDelivery, type DeliveryFinding } from '#core/checks/check-delivery.ts';
import type { History } from '#core/history/history.ts';
import { PRESENT } from '#core/history/timeline.ts';
import type { AnomalyKind, GameView } from '#core/lab-api/views/challenge-views.ts';
import type { Challenge } from './challenge.ts';
import type { Game } from './game.ts';

/** Checks a game's output against its challenge's guarantee. */
export function judgeGame(
  game: Game,
): Pick<GameView, 'visibleValues' | 'anomalies' | 'isGoalReached' | 'isIncomplete'> {
  const { output, aborted = [], goal } = game.challenge;
  const isOver = game.legalMoves.length === 0;
  const stored = readRecords(game.cluster.history, output);
  const visible = stored.filter(({ isVisible }) => isVisible);
  const anomalies = checkOutput(game.challenge, visible)
    .filter(({ isMissing }) => isOver || !isMissing)
    .map(({ anomaly, id, outputs }) => ({
      // The other anomalies need several output topics, or come from other checks.
      kind: anomaly as AnomalyKind,
      value: id ?? '',
      offsets: outputs.map(({ offset }) => offset),
    }));
  const hasFinished = game.instances.some(({ state }) => state === 'finished');
  const hasAbortedAll = aborted.every((value) =>
    stored.some((record) => record.value === value && record.isAborted),
  );
  return {
    visibleValues: visible.map(({ value }) => value),
    anomalies,
    isGoalReached: anomalies.some(({ kind }) => kind === goal),
    isIncomplete: isOver && !(hasFinished && hasAbortedAll && hasCommittedInput(game)),
  };
}

/** Returns false for a processor that has sent no commit of its last offset, and would repeat its work at the next start. */
function hasCommittedInput({ challenge: { isProcessor, expected }, cluster }: Game): boolean {
  return (
    !isProcessor ||
    cluster.history
      .listEntries()
      .some((entry) => entry.kind === 'offsetCommitted' && entry.offset === expected.length)
  );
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
