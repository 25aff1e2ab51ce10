/** The labels and colours of producer batches. */
import { formatRecordName } from '#core/format/record-content.ts';
import type {
  AppendedRecordView,
  ProducerBatchView,
  ProducerDiagramView,
} from '#core/lab-api/views/producer-diagram-views.ts';
import type { FigureLayer } from '#core/lab-api/views/story-views.ts';
import { formatOffsets } from '../../i18n/format-units.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';
import { stripPadding } from '../record-facts.ts';

/** Returns the colour class of a batch: not sent or not answered yet, sent when full, sent before it was full, or failed. */
export function getTone(
  { state, closed, filledBytes, sentBytes, exception }: ProducerBatchView,
  batchSize: number,
): 'pending' | 'full' | 'early' | 'failed' {
  if (exception !== null || state === 'lost' || state === 'abandoned' || state === 'split') return 'failed';
  if (sentBytes === null || state === 'inFlight') return 'pending';
  // The buffer of an oversized record has a few spare bytes, so its batch waits although it is above batch.size.
  return closed?.reason === 'full' || closed?.reason === 'noRoom' || filledBytes >= batchSize
    ? 'full'
    : 'early';
}

/** Returns true for a figure that has neither the timer nor the memory gauge, and so is about what batches contain. */
export function isAboutContents(draws: (layer: FigureLayer) => boolean): boolean {
  return !draws('linger') && !draws('buffer');
}

/** Returns true until a batch completes and its memory is freed. */
export function holdsMemory({ state }: ProducerBatchView): boolean {
  return state === 'open' || state === 'closed' || state === 'inFlight' || state === 'retrying';
}

/** Describes a send() that waits for memory or has timed out. Returns undefined if there is none. */
export function formatBlockedSend(
  t: Translate,
  { accumulator, blockedSend }: ProducerDiagramView,
  nowMs: number,
): string | undefined {
  if (blockedSend === null) return undefined;
  const ms = Math.max(0, accumulator.maxBlockMs - Math.max(0, nowMs - blockedSend.sinceMs));
  return blockedSend.hasFailed ? t('batches.exhausted') : t('batches.blocked', { ms });
}

/** Returns the name of a record in a batch. */
export function formatAppendedRecord({ key, value }: AppendedRecordView): string {
  return formatRecordName({ key, value: stripPadding(value) });
}

/** Formats the offsets of an acknowledged batch, and otherwise its state and exception. */
export function formatBatchResult(
  t: Translate,
  { state, exception, baseOffset, recordCount }: ProducerBatchView,
): string {
  if (baseOffset !== null)
    return t('batches.offsets', {
      count: recordCount,
      offsets: formatOffsets(baseOffset, baseOffset + recordCount - 1),
    });
  return t(`batches.state.${state}`) + (exception === null ? '' : `: ${exception}`);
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
