import type { LessonView } from '#core/lab-api/views/lesson-views.ts';
import { readExcerpt } from './code/excerpts.ts';

/** Words of a question that do not identify its subject. */
const STOP_WORD = /^(why|how|what|when|do|does|is|are|an?|the|왜|어떻게|언제)$/i;

/** Ignores case, hyphens and spacing, which varies in Korean: `적어도 한번` matches `적어도 한 번`. */
function normalise(text: string): string {
  return text.normalize().toLowerCase().replaceAll(/[ _-]/g, '');
}

/** Returns the lessons that match a query in either language, best first. */
export function searchLessons(lessons: readonly LessonView[], query: string): readonly LessonView[] {
  if (query === '') return [];
  return lessons
    .map((lesson) => ({ lesson, rating: rateMatch(lesson, query) }))
    .filter(({ rating }) => rating > 0)
    .sort((a, b) => b.rating - a.rating)
    .map(({ lesson }) => lesson);
}

/** Returns 3 for a phrase in a lesson's names, 2 for a phrase in its text, 1 for separate words, and 0 for no match. */
function rateMatch({ id, claims, text, code }: LessonView, query: string): number {
  const languages = Object.values(text);
  const primary = [id, ...claims, ...languages.flatMap(({ title, control }) => [title, control])].join('\n');
  const prose = languages.flatMap(({ question, intro, steps, experiment, takeaway }) => [
    question,
    intro,
    ...Object.values(steps),
    experiment,
    takeaway,
  ]);
  const all = [primary, ...prose.flat(), ...code.flatMap((each) => Object.values(readExcerpt(each)))].join(
    '\n',
  );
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
