/** Filter syntax of the record table: space-separated terms, all of which must match. A value with spaces is quoted. */
import { formatContent } from '#core/format/record-content.ts';
import type { RecordStatus } from '#core/inspect/views/log-views.ts';
import type { RecordView } from '#core/inspect/views/record-views.ts';

/** The record fields that a filter can match. */
export interface FilterSubject {
  readonly offset: number;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly verdict: RecordStatus;
  /** The record's key and, for an internal topic, the decoded key fields. */
  readonly keys: readonly (string | null)[];
  readonly transactionalId: string | null;
}

export type RecordFilter = (subject: FilterSubject) => boolean;

/** A parsed filter, or the first invalid term. */
export type ParsedFilter =
  | { readonly filter: RecordFilter; readonly badTerm: null }
  | { readonly filter: null; readonly badTerm: string };

const STATUSES_BY_NAME: { readonly [word: string]: readonly RecordStatus[] } = {
  'non-transactional': ['plain'],
  open: ['open'],
  committed: ['committed'],
  aborted: ['aborted'],
  commit: ['marker-commit'],
  abort: ['marker-abort'],
  marker: ['marker-commit', 'marker-abort'],
  duplicate: ['duplicate'],
  gap: ['gap'],
};

/** The values accepted by the `status:` term. */
export const STATUS_FILTER_VALUES: readonly string[] = Object.keys(STATUSES_BY_NAME);

/**
 * Returns the strings that `key:` matches. For an internal topic they include the IDs, groups and topics in the key.
 */
export function getSearchableKeys({ key, stored }: RecordView): readonly (string | null)[] {
  if (stored === undefined) {
    const shown = formatContent(key);
    // A user types a key without the quotes or the type with which it is shown.
    return key === null ? [] : [key, shown, shown.replace(/^int\d\d |^"(.+)"$/, '$1')];
  }
  const { params } = stored.key;
  const named = Object.values(params).map(String);
  const { topic, partition } = params;
  return [key, ...named, ...(topic === undefined ? [] : [`${topic}-${partition}`])];
}

/** Parses `7`, `>7`, `>=7`, `<7`, `<=7` or `5..9` into a predicate. */
function parseNumberPredicate(text: string): ((value: number) => boolean) | undefined {
  const range = /^(-?\d+)\.\.(-?\d+)$/.exec(text);
  if (range) return (value) => value >= Number(range[1]) && value <= Number(range[2]);
  const compared = /^(>=|<=|>|<)?(-?\d+)$/.exec(text);
  if (!compared) return undefined;
  const limit = Number(compared[2]);
  switch (compared[1]) {
    case '>':
      return (value) => value > limit;
    case '>=':
      return (value) => value >= limit;
    case '<':
      return (value) => value < limit;
    case '<=':
      return (value) => value <= limit;
    default:
      return (value) => value === limit;
  }
}

/** Compiles a case-insensitive pattern in which `*` matches any text. Quotation marks around it may belong to the text or not. */
function compileGlob(pattern: string): (value: string | null) => boolean {
  const quoted = /^"(.+)"$/.exec(pattern)?.[1];
  const escaped = (quoted ?? pattern).split('*').map(RegExp.escape);
  const test = new RegExp(`^(${quoted ? '"?' : ''})${escaped.join('.*')}\\1$`, 'i');
  return (value) => value !== null && test.test(value);
}

function parseNumberTerm(value: string, read: (subject: FilterSubject) => number): RecordFilter | undefined {
  const test = parseNumberPredicate(value);
  return test && ((subject) => test(read(subject)));
}

function parseTerm(term: string): RecordFilter | undefined {
  const colon = term.indexOf(':');
  const name = term.slice(0, Math.max(colon, 0));
  const value = term.slice(colon + 1);
  if (value === '') return undefined;
  switch (name) {
    case 'pid':
      return parseNumberTerm(value, (subject) => subject.producerId);
    case 'epoch':
      return parseNumberTerm(value, (subject) => subject.producerEpoch);
    case 'offset':
      return parseNumberTerm(value, (subject) => subject.offset);
    case 'status': {
      const status = value.toLowerCase();
      const statuses = Object.hasOwn(STATUSES_BY_NAME, status) ? STATUSES_BY_NAME[status] : undefined;
      return statuses && ((subject) => statuses.includes(subject.verdict));
    }
    case 'key': {
      const test = compileGlob(value);
      return (subject) => subject.keys.some(test);
    }
    case 'txn': {
      const test = compileGlob(value);
      return (subject) => test(subject.transactionalId);
    }
    default:
      return undefined;
  }
}

/**
 * Parses a filter such as `pid:1000 epoch:>1 status:aborted key:o-2* offset:5..9 txn:order-service-1`. An empty filter
 * matches every record.
 */
export function parseRecordFilter(text: string): ParsedFilter {
  const filters: RecordFilter[] = [];
  for (const term of text.match(/\w+:"[^"]*"(?!\S)|\S+/g) ?? []) {
    const filter = parseTerm(term);
    if (filter === undefined) return { filter: null, badTerm: term };
    filters.push(filter);
  }
  return { filter: (subject) => filters.every((filter) => filter(subject)), badTerm: null };
}
