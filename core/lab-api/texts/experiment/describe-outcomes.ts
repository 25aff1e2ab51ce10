/** Turns outcomes into clauses, and contrasts those of two runs. */

import type { Outcome, RecordChange } from '../../experiment/experiment.ts';
import type { ScenarioLanguage } from '../../views/scenario-text.ts';
import { formatText } from './experiment-text.ts';

/** Longer labels are whole values, which would read alike if they were shortened. Their records are counted instead. */
const LABEL_LENGTH_MAX = 20;
/** Records reach their partitions in any order, and `x-2` reads best before `x-10`. */
const NATURAL_ORDER = new Intl.Collator('en', { numeric: true });
/** The kinds of facts, the most telling first. `left` is a row of records that left a status. */
const RANKS = [
  'error',
  'fenced',
  'duplicate',
  'lost',
  'aborted',
  'committed',
  'stored',
  'open',
  'received',
  'left',
] as const;

/** One thing that happened. `id` has all that is compared of it. */
type Fact = { readonly id: string; readonly rank: number; readonly text: string };

/** Names the records of a row by their labels, or else counts them. */
export function nameRecords(
  { labels, count, isUncounted }: RecordChange,
  language: ScenarioLanguage,
): string {
  const fits = count <= labels.length && labels.join('').length <= 3 * LABEL_LENGTH_MAX;
  const shown = labels.slice(0, fits ? Math.max(0, count) : 2).sort(NATURAL_ORDER.compare);
  const isReadable =
    new Set(shown).size === shown.length &&
    shown.every(({ length }) => length > 0 && length <= LABEL_LENGTH_MAX);
  if (isUncounted || shown.length === 0 || !isReadable)
    return formatText(language, 'records', { count: isUncounted ? 0 : Math.abs(count) });
  if (count > shown.length)
    return formatText(language, 'firstRecords', { labels: shown.join(', '), count: count - shown.length });
  return language === 'ko' ? shown.join(', ') : new Intl.ListFormat('en-GB').format(shown);
}

/** @param other The outcome that it is contrasted with. */
function listFacts(
  { records, errors, fenced, received }: Outcome,
  language: ScenarioLanguage,
  other?: Outcome,
): Fact[] {
  const rows = [...records, ...(other?.records ?? [])];
  const hasOwner = other !== undefined || new Set(rows.map(({ process }) => process)).size > 1;
  const hasTopic = new Set(rows.map(({ topic }) => topic)).size > 1;
  const hasDuplicate = other?.records.some(({ copies, count }) => copies > 1 && count > 0);
  const hasPlain = rows.some(({ status }) => status === 'stored');
  const toFact = (kind: (typeof RANKS)[number], id: readonly unknown[], text: string) => ({
    id: id.join(' '),
    rank: RANKS.indexOf(kind),
    text,
  });
  return [
    ...errors.map((error) =>
      toFact(
        'error',
        [error.process, error.name],
        formatText(language, 'fact.error', { ...error, isThrown: error.name.endsWith('Exception') }),
      ),
    ),
    ...fenced.map((process) => toFact('fenced', [process], formatText(language, 'fact.fenced', { process }))),
    ...received.flatMap(({ group, topic, count, isUncounted }) => {
      if (isUncounted && other !== undefined) return [];
      const records = formatText(language, 'records', { count: isUncounted ? 0 : count });
      return toFact(
        'received',
        [group, topic, count],
        formatText(language, 'fact.received', { group, records }),
      );
    }),
    ...records.flatMap((row) => {
      const { process, topic, status, copies, count, isUncounted } = row;
      if (isUncounted && (other !== undefined || count < 0)) return [];
      const text = formatText(language, 'fact.records', {
        ...{ process, topic, status, hasOwner, hasTopic, hasLeft: count < 0 },
        isOpen: status === 'open' && hasPlain,
        records: nameRecords(row, language),
        count: isUncounted ? 0 : Math.abs(count),
        copies: copies > 1 || hasDuplicate ? copies : 0,
      });
      return toFact(
        count < 0 ? 'left' : copies > 1 ? 'duplicate' : status,
        [process, topic, status, copies, count],
        text,
      );
    }),
  ].sort((a, b) => a.rank - b.rank);
}

/** Records that leave one status enter another, so that they left is told only if there is nothing else to tell. */
function omitImplied(...lists: (readonly Fact[])[]): (readonly Fact[])[] {
  const told = lists.map((facts) => facts.filter(({ rank }) => RANKS[rank] !== 'left'));
  return told.flat().length > 0 ? told : lists;
}

/** The number of facts that are named. */
const FACTS_MAX = 5;

function joinFacts(facts: readonly Fact[], language: ScenarioLanguage): string {
  const texts = facts.slice(0, FACTS_MAX).map(({ text }) => text);
  if (facts.length > FACTS_MAX)
    texts.push(formatText(language, 'fact.more', { count: facts.length - FACTS_MAX }));
  return texts.join(formatText(language, 'fact.separator'));
}

/** Returns what happened in a step, such as "A was fenced; o-3 was aborted". It is empty if nothing did. */
export function describeOutcome(outcome: Outcome, language: ScenarioLanguage): string {
  const [facts = []] = omitImplied(listFacts(outcome, language));
  return facts.length > 0 ? formatText(language, 'outcome', { facts: joinFacts(facts, language) }) : '';
}

/** Returns the sentences about what only one of two outcomes has. */
export function contrastOutcomes(original: Outcome, outcome: Outcome, language: ScenarioLanguage): string {
  const all = [listFacts(original, language, outcome), listFacts(outcome, language, original)];
  const own = all.map((facts, side) =>
    facts.filter(({ id }) => !all[1 - side]?.some((each) => each.id === id)),
  );
  const [before = '', now = ''] = omitImplied(...own).map((facts) => joinFacts(facts, language));
  const key = before && now ? 'contrast.both' : before ? 'contrast.before' : 'contrast.now';
  return before || now ? formatText(language, key, { before, now }) : '';
}
