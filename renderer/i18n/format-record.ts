import { formatContent } from '#core/format/record-content.ts';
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

/** Localises the summary of an internal topic record's key or value. */
export function formatInternalRecord({ key, params }: StoredMessage, text: Translator): string {
  return text.t(key, params);
}
