/** Who wrote a batch, and how cells are named for those who do not see them. */
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { BatchView, RejectedWriteView } from '#core/lab-api/views.ts';
import type { Translate } from '../../text/use-text.svelte.ts';
import type { LaneColumn } from './lane-columns.ts';

/** The letter of the lab's process, or the producer id of a stranger. */
export function writerOf(
  batch: { readonly process: string | null; readonly producerId: number },
  t: Translate,
): string {
  return toProcessLabel(batch.process) ?? t('lane.writer', { pid: batch.producerId });
}

/** The label over a transaction, longest first. */
export function writerLabels(batch: BatchView, t: Translate): string[] {
  const params = { writer: writerOf(batch, t), epoch: batch.producerEpoch };
  return [t('lane.writerEpoch', params), t('lane.writerEpochShort', params), `e${batch.producerEpoch}`];
}

/** Returns the lab process that sent a rejected write, or else its client ID or PID. */
function nameSender(write: RejectedWriteView, t: Translate): string {
  if (write.process !== null) return toProcessLabel(write.process);
  return write.clientId || (write.producerId < 0 ? t('ladder.someone') : writerOf(write, t));
}

/** Returns the labels for a rejected write, longest first. Epochs are compared only if fencing was the cause. */
export function refusalLabels(refused: RejectedWriteView, t: Translate): string[] {
  if (refused.isInjected) return [t('lane.injectedFault')];
  const writer = nameSender(refused, t);
  const { producerEpoch: epoch, currentEpoch: current } = refused;
  const short = t('lane.writerEpochShort', { writer, epoch });
  if (current === null) return epoch < 0 ? [writer] : [t('lane.writerEpoch', { writer, epoch }), short];
  return [t('lane.refusedEpoch', { writer, epoch, current }), `${short} < ${current}`, short, `e${epoch}`];
}

/** `orders-0, offset 5, aborted, key o-20, A epoch 1`. */
export function cellName(partition: string, column: LaneColumn, t: Translate): string {
  const { batch, record } = column;
  if (batch?.marker) {
    return t('lane.markerName', {
      partition,
      offset: column.first,
      verdict: t(batch.marker.type === 'COMMIT' ? 'glyph.marker-commit' : 'glyph.marker-abort'),
      writer: writerOf(batch, t),
      epoch: batch.producerEpoch,
      coordinatorEpoch: batch.marker.coordinatorEpoch,
    });
  }
  const verdict = record === null ? 'hole' : (batch?.verdict ?? 'hole');
  const offset = column.last > column.first ? `${column.first}..${column.last}` : column.first;
  if (batch === null || record === null) {
    return `${t('lane.cellName', { partition, offset, verdict: t('glyph.hole'), hasKey: 'no', hasWriter: 'no' })}`;
  }
  return t('lane.cellName', {
    partition,
    offset,
    verdict: t(`glyph.${verdict}`),
    hasKey: record.key === null ? 'no' : 'yes',
    key: record.key ?? '',
    hasWriter: batch.producerId < 0 ? 'no' : 'yes',
    writer: writerOf(batch, t),
    epoch: batch.producerEpoch,
  });
}

export function refusalName(partition: string, refused: RejectedWriteView, t: Translate): string {
  return t('lane.refusedName', {
    partition,
    code: refused.errorCode,
    hasCount: refused.recordCount === null ? 'no' : 'yes',
    count: refused.recordCount ?? '',
    writer: nameSender(refused, t),
    epoch: refused.producerEpoch < 0 ? 'none' : refused.producerEpoch,
    current: refused.currentEpoch ?? 'none',
    isInjected: refused.isInjected ? 'yes' : 'no',
    earlier: refused.ordinal - 1,
  });
}
