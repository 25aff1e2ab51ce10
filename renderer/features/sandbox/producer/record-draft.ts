import { formatRecordName } from '#core/format/record-content.ts';
import { DEFAULT_TEMPLATE, fillPlaceholders } from '#core/lab-api/record-template.ts';
import type {
  ProcessView,
  ProducerSettings,
  RecordName,
  RecordTemplate,
} from '#core/lab-api/views/lab-views.ts';
import { parseInteger, parsePairs } from '../parse-fields.ts';

const RECORD_COUNT_MAX = 1000;
const SENDS_PER_SECOND = { min: 0.1, max: 100 };

/** The fields of the record composer, as typed. */
export interface RecordDraft {
  key: string;
  isKeyNull: boolean;
  value: string;
  /** Comma-separated `key=value` pairs. */
  headers: string;
  count: string;
  /** Auto-mode sends per second. */
  rate: string;
}

/** Returns what Send sends while the draft of a new producer is unchanged. */
export function getDefaultRecords({ settings }: ProcessView) {
  return { count: settings.recordsPerTransaction, template: settings.template ?? DEFAULT_TEMPLATE };
}

/** Returns the initial composer fields of a producer. */
export function createDraft(settings: ProducerSettings): RecordDraft {
  const { key, value, headers } = settings.template ?? DEFAULT_TEMPLATE;
  return {
    key: key ?? '',
    isKeyNull: key === null,
    value: value ?? '',
    headers: headers.map((header) => `${header.key}=${header.value}`).join(', '),
    count: String(settings.recordsPerTransaction),
    rate: String(settings.transactionsPerSecond || 1),
  };
}

/** Returns the label of the first record that a draft sends after `last`. */
export function formatNextRecord({ key, isKeyNull, value }: RecordDraft, last: RecordName): string {
  const fill = (text: string) => fillPlaceholders(text, { ...last, number: last.number + 1 });
  return formatRecordName({ key: isKeyNull ? null : fill(key), value: fill(value) });
}

/** Returns the records and rate of a draft, or the name of its first invalid field. */
export function parseDraft(
  draft: RecordDraft,
):
  | { readonly count: number; readonly template: RecordTemplate; readonly perSecond: number }
  | 'count'
  | 'headers'
  | 'rate' {
  const count = parseInteger(draft.count, 1, RECORD_COUNT_MAX);
  const { pairs, invalidItemNumber } = parsePairs(draft.headers, ',');
  const perSecond = Number(draft.rate);
  if (count === null) return 'count';
  if (invalidItemNumber !== null) return 'headers';
  if (!(perSecond >= SENDS_PER_SECOND.min && perSecond <= SENDS_PER_SECOND.max)) return 'rate';
  const headers = pairs.map(([key, value]) => ({ key, value }));
  return {
    count,
    perSecond,
    template: { key: draft.isKeyNull ? null : draft.key, value: draft.value, headers },
  };
}
