/** The moment of a key that is stored in another partition than before. */

import { partitionName } from '#core/base/topic-partition.ts';
import type { PartitionRule } from '#core/events/batching.ts';
import type { Copy } from '#core/history/entities.ts';
import type { KeyMove } from '#core/history/handlers/key-placements.ts';
import type { NarrationValues } from '#core/lab-api/views/moment-views.ts';
import { type Change, type Context, isSameSend, isUnattended } from './change.ts';

/** The reason why each rule can choose another partition for a key than its hash does. */
const CAUSES: { readonly [Rule in PartitionRule]?: string } = {
  explicit: 'explicit',
  roundRobin: 'roundRobin',
  stickyBatch: 'ignoresKeys',
  stickyBytes: 'ignoresKeys',
};

/**
 * Returns the change that replaces an ordinary write if one of its keys has moved, or an earlier one of the same Send has. A client that
 * writes by itself can move thousands of keys, so only its first move is a moment.
 */
export function narrateKeyMove(copy: Copy, stored: Change, context: Context): Change | undefined {
  const { history, at, last } = context;
  const { topic } = copy.append;
  const { processId = null } = stored;
  // A processor writes whenever it has input, also if the user commits for it.
  const isAutomatic =
    isUnattended(context, processId) ||
    Boolean(history.processes.find(processId ?? '', at)?.settings.consumer);
  const moves = history.keys.listMoves(copy).filter(({ isFirst }) => isFirst || !isAutomatic);
  const isContinued = !isAutomatic && isSameSend(context, processId) && last?.partition?.topic === topic;
  if (isContinued && last.name === 'keyMoved') {
    const { name, partition, key, recordKey, values } = last;
    const movedCount = Number(values?.['movedCount']) + moves.length;
    return { name, processId, partition, key, recordKey, values: { ...values, movedCount } };
  }
  const [move] = moves;
  if (move === undefined) return undefined;
  return {
    name: 'keyMoved',
    processId,
    partition: stored.partition,
    key: isContinued ? last.key : at,
    recordKey: move.key,
    weight: isAutomatic ? 'outcome' : undefined,
    values: {
      partition: partitionName(copy.append),
      fromPartition: partitionName({ topic, partition: move.from.partition }),
      movedCount: moves.length,
      ...explainMove(move),
    },
  };
}

/** Returns the cause that the producers reported or, without one, a difference that the broker observed. */
function explainMove({ from, to }: KeyMove): NarrationValues {
  const [earlier, later] = [from.choice, to.choice];
  const [earlierCause, laterCause] = [earlier, later].map((each) => each?.rule && CAUSES[each.rule]);
  if (laterCause) return { cause: laterCause, record: 'later' };
  if (earlierCause) return { cause: earlierCause, record: 'earlier' };
  if (earlier?.rule && later?.rule && earlier.partitionCount !== later.partitionCount) {
    const [fromCount, toCount] = [earlier.partitionCount, later.partitionCount];
    return { cause: fromCount < toCount ? 'count' : 'staleCount', fromCount, toCount };
  }
  if (from.partitionCount && to.partitionCount && from.partitionCount < to.partitionCount)
    return { cause: 'grown', fromCount: from.partitionCount, toCount: to.partitionCount };
  return { cause: from.clientId === to.clientId ? 'unknown' : 'otherClient' };
}
