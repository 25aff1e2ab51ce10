import { formatContent } from '#core/format/record-content.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { RecordView, StoredMessage } from '#core/inspect/views/record-views.ts';
import { formatDateTime } from './format-units.ts';
import type { Translator } from './use-text.svelte.ts';

/** Returns a record's key or value for a table cell, decoded for internal topics. */
export function formatRecordPart(record: RecordView, part: 'key' | 'value', text: Translator): string {
  const summary = record.stored?.[part];
  return summary ? formatInternalRecord(summary, text) : formatContent(record[part]);
}

/** Formats the timestamp of a record or marker in local time. A timestamp that is too large for a date stays a number. */
export function formatTimestamp(ms: number, { t }: Translator, hasDate = true): string {
  if (ms < 0) return t('ui.notKnown');
  return hasDate ? formatDateTime(ms) : formatDateTime(ms).replace(/.* /, '');
}

/** Returns the causes that can have removed a record or a batch since an earlier position, or an empty text if it is still in the log. */
export function formatRemoval({ removedBy = [] }: Pick<RecordView, 'removedBy'>, { t }: Translator): string {
  return removedBy.map((cause) => t(`removal.cause.${cause}`)).join(` ${t('removal.or')} `);
}

/** Returns the sentences about the later removal of a record, or else of its batch. Empty if it is still in the log. */
export function explainRemoval(batch: BatchView, record: RecordView | undefined, text: Translator): string {
  const causes = formatRemoval(record ?? batch, text);
  if (causes === '') return '';
  if (record) return text.t('removal.record', { causes, hasTime: String(record.timestampMs >= 0) });
  return text.t(`removal.${batch.marker ? 'marker' : 'range'}`, { causes });
}

/** Localises the summary of an internal topic record's key or value. */
export function formatInternalRecord({ key, params }: StoredMessage, text: Translator): string {
  return text.t(key, params);
}
