/** The labels and colours of producer batches. */
import type { AppendedRecordView, ProducerBatchView } from '#core/lab-api/views/producer-diagram-views.ts';
import { formatOffsets } from '../../i18n/format-units.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';

/** Returns the colour class of a batch: not sent yet, sent when full, sent before it was full, or failed. */
export function getTone({
  state,
  closed,
  sentBytes,
  error,
}: ProducerBatchView): 'pending' | 'full' | 'early' | 'failed' {
  if (error !== null || state === 'lost' || state === 'abandoned' || state === 'split') return 'failed';
  if (sentBytes === null) return 'pending';
  return closed?.reason === 'full' || closed?.reason === 'noRoom' ? 'full' : 'early';
}

/** Returns a record's key, or its value if it has no key. */
export function formatRecordName({ key, value }: AppendedRecordView): string {
  return (key ?? value ?? 'null').trim() || '""';
}

/** Formats the offsets of an acknowledged batch, and otherwise its state and error. */
export function formatBatchResult(
  t: Translate,
  { state, error, baseOffset, recordCount }: ProducerBatchView,
): string {
  if (baseOffset !== null)
    return t('batches.offsets', {
      count: recordCount,
      offsets: formatOffsets(baseOffset, baseOffset + recordCount - 1),
    });
  return t(`batches.state.${state}`) + (error === null ? '' : `: ${error}`);
}

/**
 * Formats a batch's size as a percentage of `batch.size`, or in bytes if the batch was compressed, is oversized or is
 * below one percent.
 */
export function formatFill(
  t: Translate,
  { sentBytes, filledBytes }: ProducerBatchView,
  batchSize: number,
  isShort: boolean,
): string {
  const bytes = sentBytes ?? filledBytes;
  const percent = Math.floor((bytes / batchSize) * 100);
  if (isShort) return bytes > batchSize ? '>100%' : `${percent || '<1'}%`;
  if (bytes !== filledBytes) return t('batches.compressed', { bytes });
  return bytes > batchSize || percent === 0 ? t('batches.bytes', { bytes }) : t('batches.fill', { percent });
}
