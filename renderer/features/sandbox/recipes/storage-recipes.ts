/** The progress of the recipes about batches and segments. */

import { segmentFileName } from '#core/format/file-names.ts';
import { isTombstone } from '../../../drawings/record-facts.ts';
import { shortenFileName } from '../../../drawings/segments/segment-labels.ts';
import {
  command,
  listBatches,
  makeIdle,
  makeReady,
  miss,
  openTransaction,
  type RecipeProgress,
  type RecipeState,
  reach,
  step,
} from './recipe-progress.ts';

/** Send until the partitioner switches. */
export function followBatch({ process, stickyRuns: [first, second] }: RecipeState): RecipeProgress {
  if (first && second && first.partition !== second.partition)
    return reach({ ...first, next: second.partition });
  return makeReady('fill', process) ?? command('fill', 'send', process);
}

/** Send, Roll segment, Send, Abort. */
export function followSegments(state: RecipeState): RecipeProgress {
  const { process, lanes } = state;
  const findSegment = (offset: number | null) =>
    lanes[0]?.segments.findLast(({ baseOffset }) => baseOffset <= (offset ?? Infinity))?.baseOffset ?? 0;
  const batches = listBatches(state);
  const across = batches.filter(
    (each) => findSegment(each.transactionFirstOffset) < findSegment(each.markerOffset),
  );
  const aborted = across.find(({ verdict }) => verdict === 'aborted');
  if (aborted) {
    const file = segmentFileName(findSegment(aborted.markerOffset), 'txnindex');
    // The sentence below the result has the whole name.
    return reach({ file: shortenFileName(file) }, aborted);
  }
  const open = batches.findLast(({ verdict }) => verdict === 'open');
  // The marker is written after the producer has left its transaction.
  if (open && !process.openTransaction) return step('index');
  if (!open || !across.includes(open))
    return openTransaction('open', state) ?? step('roll', actOnLog('rollSegment', process));
  if (process.state === 'dead') return command('index', 'restart', process);
  const [reason, name] =
    open.segment < findSegment(null) ? (['span', 'send'] as const) : (['index', 'abort'] as const);
  return makeIdle(reason, process) ?? command(reason, name, process);
}

/** Send twice, Send tombstone, Roll segment, Clean up. */
export function followCompaction({ process, lanes: [lane] }: RecipeState): RecipeProgress {
  if (lane === undefined) return step('overwrite');
  const key = process.settings.template?.key ?? '';
  const records = lane.batches.flatMap((batch) => batch.records).filter((record) => record.key === key);
  const last = records.at(-1);
  const isDeleted = last !== undefined && isTombstone(last) && last.offset > 0;
  if (isDeleted && lane.isCompacted && records.length === 1) return reach({ key, offset: last.offset });
  // The Next key must not compact another client's records.
  if (lane.batches.some((batch) => batch.processId !== process.id)) return miss('shared');
  if (!isDeleted) {
    const [reason, name] =
      records.length < 2 ? (['overwrite', 'send'] as const) : (['tombstone', 'sendTombstone'] as const);
    return makeIdle(reason, process) ?? command(reason, name, process);
  }
  if (lane.highWatermark <= last.offset) return step('tombstone');
  const clean = actOnLog('cleanLog', process);
  // In two steps, the broker's periodic cleaner could compact the closed segment while the speaker is still explaining it.
  if (last.offset >= (lane.segments.at(-1)?.baseOffset ?? 0))
    return step('close', { ...actOnLog('rollSegment', process), name: 'rollAndClean', followUp: clean });
  return step('compact', clean);
}

/** Returns an action on the first partition of a client's topic. */
export function actOnLog(name: 'rollSegment' | 'cleanLog', process: RecipeState['process']) {
  const input = { topic: process.settings.topic, partition: 0, isConfirmed: false };
  return { name, process, call: `topics.${name}`, input } as const;
}
