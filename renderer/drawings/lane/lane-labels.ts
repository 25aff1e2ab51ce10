/** Producer labels and accessible names for a lane. */

import type { BatchView } from '#core/inspect/views/log-views.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { RejectedWriteView } from '#core/lab-api/views/lab-views.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';
import { formatFencing } from '../fencing-label.ts';
import type { LaneColumn } from './lane-columns.ts';
import type { LaneContext } from './lane-scene.ts';

/** Returns the label of the client that wrote a batch, or its PID if the client is unknown. */
export function formatProducer(
  batch: { readonly process: string | null; readonly producerId: number },
  t: Translate,
): string {
  return toProcessLabel(batch.process) ?? t('lane.writer', { pid: batch.producerId });
}

/** Returns the candidate labels for a transaction, longest first. */
export function formatProducerLabels(batch: BatchView, t: Translate): string[] {
  const params = { writer: formatProducer(batch, t), epoch: batch.producerEpoch };
  return [
    t('lane.writerEpoch', params),
    t('lane.writerEpochShort', params),
    params.writer,
    `e${batch.producerEpoch}`,
  ];
}

/** Returns the lab process that sent a rejected write, or else its client ID or PID. */
export function formatSender(write: RejectedWriteView, t: Translate): string {
  if (write.process !== null) return toProcessLabel(write.process);
  return (
    write.clientId || (write.producerId < 0 ? t('epochHistory.unknownClient') : formatProducer(write, t))
  );
}

/** Returns the labels for a rejected write, longest first. Epochs are compared only if fencing was the cause. */
export function formatRejectionLabels(write: RejectedWriteView, t: Translate): string[] {
  if (write.isInjected) return [t('lane.injectedFault')];
  const writer = formatSender(write, t);
  const { producerEpoch: epoch, currentEpoch: current } = write;
  const short = t('lane.writerEpochShort', { writer, epoch });
  if (current === null)
    return write.producerId < 0 ? [writer] : [t('lane.writerEpoch', { writer, epoch }), short];
  const labels = [
    t('lane.rejectedEpoch', { writer, epoch, current }),
    `${short} < ${current}`,
    short,
    `e${epoch}`,
  ];
  if (write.fencing === undefined) return labels;
  const fencing = formatFencing(t, write.fencing);
  const comparisons = [t('lane.epoch', { epoch }), `e${epoch}`].map(
    (old) => `${fencing} (${old} < ${current})`,
  );
  return [...comparisons, fencing, ...labels];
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
    const status = t(batch?.isRemoved ? 'ui.notKnown' : 'glyph.gap');
    return t('lane.cellName', { partition, offset, status, hasKey: 'no', hasWriter: 'no' });
  }
  const evidence = lane.duplicates?.[batch.baseOffset];
  const name = t('lane.cellName', {
    partition,
    offset,
    status: t(`glyph.${batch.verdict}`),
    hasKey: record.key === null ? 'no' : 'yes',
    key: record.key ?? '',
    hasWriter: batch.producerId < 0 ? 'no' : 'yes',
    writer: formatProducer(batch, t),
    epoch: batch.producerEpoch,
  });
  return evidence === undefined ? name : `${name}, ${t(`sequence.duplicate.${evidence}`)}`;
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
    isInjected: write.isInjected ? 'yes' : 'no',
    earlier: write.ordinal - 1,
  });
}
