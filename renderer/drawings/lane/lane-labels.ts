/** Producer labels and accessible names for a lane. */

import { formatContent } from '#core/format/record-content.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { RejectedWriteView } from '#core/lab-api/views/lab-views.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';
import { COLUMNS, fitName } from '../labels/labels.ts';
import { toNamed } from '../labels/record-labels.ts';
import { findDuplicateMark, hasUnknownRecords, isTombstone, isWronglyCommitted } from '../record-facts.ts';
import type { LaneColumn } from './lane-columns.ts';
import type { LaneContext } from './lane-scene.ts';

/** Returns the label of the client that wrote a batch, or its PID if the client is unknown. */
function formatProducer(
  batch: { readonly processId: string | null; readonly producerId: number },
  t: Translate,
): string {
  return toProcessLabel(batch.processId) ?? t('lane.writer', { pid: batch.producerId });
}

/**
 * Returns the candidate labels above a batch's records from an offset on, longest first.
 * @param shorten Fits a name into the room that the rest of its label leaves.
 */
export function formatWriterLabels(
  { lane, showsValues, draws, t }: LaneContext,
  batch: BatchView,
  offset: number,
  shorten: (name: string, rest: string) => string,
): string[] {
  const evidence = findDuplicateMark(lane, batch, offset);
  if (evidence !== undefined)
    return [t(`sequence.duplicate.${evidence}`), t('glyph.duplicate') + (evidence === 'certain' ? '' : '?')];
  if (isWronglyCommitted(lane, batch)) return [t('lane.wrongCommit'), t('lane.wrongCommit.short')];
  if (batch.verdict === 'gap') return [];
  const writer = formatProducer(batch, t);
  if (!batch.isTransactional)
    return showsValues && batch.processId !== null ? [t('lane.fromProducer', { writer }), writer] : [];
  if (!draws('producerIds')) return [writer];
  const epoch = batch.producerEpoch;
  const addEpoch = (name: string) => t('lane.writerEpochShort', { writer: name, epoch });
  // Any digit can be the one in which two PIDs differ.
  const short = batch.processId === null ? String(batch.producerId) : shorten(writer, addEpoch('')) || writer;
  return [t('lane.writerEpoch', { writer, epoch }), addEpoch(writer), addEpoch(short), short];
}

const CAPTION_NAME_COLUMNS = 16;

/** Returns the lab process that sent a rejected write, or else its client ID or PID. */
function formatSender(write: RejectedWriteView, t: Translate): string {
  if (write.processId !== null) return toProcessLabel(write.processId);
  return (
    write.clientId || (write.producerId < 0 ? t('epochHistory.unknownClient') : formatProducer(write, t))
  );
}

/** Returns a sentence such as `A’s o-2 was rejected here`, in two parts that can take a line each. Long names are shortened. */
export function formatRejection(
  { labels, t }: Pick<LaneContext, 'labels' | 't'>,
  write: RejectedWriteView,
): [string, string] {
  const writer = fitName(formatSender(write, t), CAPTION_NAME_COLUMNS, COLUMNS);
  const key = write.recordCount === 1 ? write.keys[0] : null;
  return [
    key
      ? t('lane.rejectedKey', { writer, key: labels.fitName(toNamed(key), CAPTION_NAME_COLUMNS, COLUMNS) })
      : t('lane.rejectedWrite', { writer }),
    t('lane.rejectedHere'),
  ];
}

/** Returns the cause of a rejection, if known, and the number of earlier ones. */
export function formatRejectionNotes({ isCard, t }: LaneContext, write: RejectedWriteView): string[] {
  const { producerEpoch: epoch, currentEpoch: current, isInjected, ordinal } = write;
  const notes = ordinal > 1 ? [t('lane.moreRejected', { count: ordinal - 1 })] : [];
  if (isInjected) return [t('lane.injectedFault'), ...notes];
  // The epoch that a partition stores for a PID can be lower than the coordinator's, which the cards around a lane compare.
  return current === null || isCard ? notes : [`${t('lane.epoch', { epoch })} < ${current}`, ...notes];
}

/** Returns a cell's accessible name, such as `orders-0, offset 5, aborted, key o-20, A epoch 1`. */
export function formatCellName({ name: partition, lane, t }: LaneContext, column: LaneColumn): string {
  const { batch, record } = column;
  if (batch?.marker) {
    return t('lane.markerName', {
      partition,
      offset: column.first,
      status: t(batch.marker.type === 'COMMIT' ? 'glyph.marker-commit' : 'glyph.marker-abort'),
      writer: formatProducer(batch, t),
      epoch: batch.producerEpoch,
      coordinatorEpoch: batch.marker.coordinatorEpoch,
    });
  }
  const offset = column.last > column.first ? `${column.first}..${column.last}` : column.first;
  if (column.isFold) return t('lane.foldName', { partition, offset });
  if (batch === null || record === null) {
    const status = t(batch && hasUnknownRecords(batch) ? 'ui.notKnown' : 'glyph.gap');
    return t('lane.cellName', { partition, offset, status, hasKey: 'no', hasWriter: 'no' });
  }
  const evidence = findDuplicateMark(lane, batch, column.first);
  const name = t('lane.cellName', {
    partition,
    offset,
    status: t(`glyph.${batch.verdict}`),
    hasKey: record.key === null ? 'no' : 'yes',
    key: formatContent(record.key),
    hasWriter: batch.producerId < 0 ? 'no' : 'yes',
    writer: formatProducer(batch, t),
    epoch: batch.producerEpoch,
  });
  return [
    name,
    isTombstone(record) && t('lane.tombstone'),
    isWronglyCommitted(lane, batch) && t('lane.wrongCommit'),
    evidence && t(`sequence.duplicate.${evidence}`),
    lane.violatingOffsets?.includes(column.first) && t('lane.violating'),
  ]
    .filter(Boolean)
    .join(', ');
}

/** Returns the accessible name of a rejected write. */
export function formatRejectionName(partition: string, write: RejectedWriteView, t: Translate): string {
  return t('lane.rejectedName', {
    partition,
    code: write.errorCode,
    hasCount: write.recordCount === null ? 'no' : 'yes',
    count: write.recordCount ?? '',
    writer: formatSender(write, t),
    epoch: write.producerId < 0 ? 'none' : write.producerEpoch,
    current: write.currentEpoch ?? 'none',
    checker: write.checker,
    isInjected: write.isInjected ? 'yes' : 'no',
    earlier: write.ordinal - 1,
  });
}
