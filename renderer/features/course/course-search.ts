import type { CourseText } from '#core/lab-api/views/scenario-text.ts';
import type { ClaimId, ScenarioView } from '#core/lab-api/views/scenario-views.ts';

/** Words of a question that do not identify its subject. */
const STOP_WORD = /^(why|how|what|when|do|does|is|are|an?|the|왜|어떻게|언제)$/i;

/** Ignores case, hyphens and spacing, which varies in Korean: `적어도 한번` matches `적어도 한 번`. */
function normalise(text: string): string {
  return text.normalize().toLowerCase().replaceAll(/[ _-]/g, '');
}

/**
 * Rates how well a scenario's text, in any language, matches a query: 3 for a phrase in its title or keywords, 2 for a phrase in
 * its claims or settings, 1 for separate words, and 0 for no match.
 */
export function rateMatch(
  course: CourseText,
  { id, claims, lesson }: Pick<ScenarioView, 'id' | 'claims' | 'lesson'>,
  query: string,
): number {
  const languages = Object.values(course);
  const names = languages.flatMap(({ scenarios }) => [
    scenarios[id]?.title,
    ...(scenarios[id]?.keywords ?? []),
  ]);
  const describe = (claim: ClaimId) =>
    languages.flatMap((text) => [text.claims[claim]?.statement, text.claims[claim]?.short]);
  const primary = [id, ...claims, ...names].join('\n');
  const all = [primary, ...claims.flatMap(describe), ...Object.keys(lesson.settings)].join('\n');
  if (contains(primary, query)) return 3;
  if (contains(all, query)) return 2;
  const words = query.split(/[ ?]/).filter((word) => word !== '' && !STOP_WORD.test(word));
  return words.length > 0 && words.every((word) => contains(all, word)) ? 1 : 0;
}

/** Matches only from the start of an English word, so that `LSO` does not find `also`. */
function contains(text: string, term: string): boolean {
  const characters = [...normalise(term)].map((character) => character.replace(/[$()*+.?[\\\]^{|}]/, '\\$&'));
  return new RegExp(`(?<![a-z])${characters.join('[ _-]?')}`, 'i').test(text);
}
