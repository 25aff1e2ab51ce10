/** Finds the lessons and the claims on a subject, from their text in both languages. */

import { formatLines } from '#core/course/excerpts.ts';
import type { LessonView } from '#core/lab-api/views/lesson-views.ts';
import type { Bilingual, CourseText, Statement } from '#core/lab-api/views/scenario-text.ts';
import { CLAIM_IDS, type ClaimId } from '#core/lab-api/views/scenario-views.ts';
import { findTerms } from '../../ui/terms/terms.ts';
import { readLines } from '../course/code/excerpts.ts';
import { getLabLink } from '../course/lesson/lab-links.ts';
import { type Definition, findNamed, searchDefinitions } from './definitions.ts';
import { keepBest, type Passage, searchTexts } from './text-search.ts';

/** A claim, or one of its misconceptions. */
export interface IndexedStatement {
  readonly claim: ClaimId;
  readonly text: Bilingual<Statement>;
  readonly passages: readonly Passage[];
}

/** A lesson with its text, its claims and its code. */
export interface IndexedLesson {
  readonly lesson: LessonView;
  readonly passages: readonly Passage[];
  /** Each occurrence of a term, by ID, and of a word. Code is left out, because a line of it alone teaches nothing. */
  readonly mentions: readonly { weight: number; terms: readonly string[]; words: readonly string[] }[];
}

/** A lesson with less than this share of the best score only mentions the subject. */
const SCORE_SHARE_MIN = 0.4;
/** A term that occurs only once in each language's prose is used, not taught, unless that sentence introduces it. */
const TERM_SCORE_MIN = 3;
const INTRODUCTION = /[^.]*(?:\bcalled\b|라고 합니다)[^.]*/g;
/** An annotation or a file extension. Without its first character, `@Transactional` or `.log` is a word on another subject. */
const PREFIXED_NAME = /(?<!\S)[@.][a-z]\w*/g;
/** Finds the lessons that offer the starter project, whose own text does not name its tools. */
const STARTER_WORDS: Passage = { weight: 1, text: 'kafka-starter Maven mvn JDK project 메이븐 프로젝트' };

/** Returns every claim and misconception for `searchTexts`. A claim also has the title of its scenario. */
export function indexStatements({ en, ko }: CourseText): readonly IndexedStatement[] {
  const scenarios = [en, ko].flatMap((text) => Object.values(text.scenarios));
  return CLAIM_IDS.flatMap((claim) => {
    const [english = [], korean = []] = [en.claims[claim], ko.claims[claim]].map(
      (text) => text && [text, ...(text.misconceptions ?? [])],
    );
    const titles = scenarios.flatMap(({ claims, title }) => (claims?.[claim] ? title : []));
    return english.map((statement, index) => {
      const text = { en: statement, ko: korean[index] ?? statement };
      const passages = [
        {
          weight: 1,
          text: [...(index === 0 ? titles : []), text.en.statement, text.ko.statement].join('\n'),
        },
        { weight: 0.5, text: [text.en.note, text.ko.note].join('\n') },
      ];
      return { claim, text, passages };
    });
  });
}

/** Returns the statements of the claim with this ID, or else those on a subject. Corrections come first, because a course omits them. */
export function searchStatements(
  statements: readonly IndexedStatement[],
  query: string,
): readonly IndexedStatement[] {
  const byId = statements.filter(({ claim }) => claim === query.toUpperCase().replace(/^C(?=\d$)/, 'C0'));
  if (byId.length > 0) return byId;
  const isTrue = ({ text }: IndexedStatement) => Number((text.en.status ?? 'true') === 'true');
  return searchTexts(statements, query).toSorted((a, b) => isTrue(a) - isTrue(b));
}

/** Prepares a lesson for searching. Omits the prediction's options, most of which are wrong. */
export function indexLesson(lesson: LessonView, statements: readonly IndexedStatement[]): IndexedLesson {
  const languages = Object.values(lesson.text);
  const pages = languages.flatMap(({ question, intro, steps, experiment, takeaway }) => [
    [question, intro],
    ...Object.values(steps),
    experiment,
    takeaway,
  ]);
  const headlines = pages.map(([headline = '']) => headline);
  const bodies = pages.map(([, body = '']) => body);
  const create = (weight: number, messages: readonly string[]): Passage => ({
    weight,
    // The reader sees a placeholder's value, which can be an error's name.
    text: messages.join('\n').replaceAll(/\{(\w+)[,:}]/g, (_, name) => `${lesson.expected[name] ?? ''} `),
  });
  const prose = [
    create(6, [lesson.id, ...lesson.claims, ...languages.flatMap(({ title, control }) => [title, control])]),
    create(2, headlines),
    create(1, [
      ...bodies,
      ...bodies.flatMap((body) => body.match(INTRODUCTION) ?? []),
      ...Object.keys(lesson.text.en.steps),
      ...languages.flatMap(({ table }) => table?.flat() ?? []),
    ]),
    ...statements.flatMap(({ claim, passages }) => (lesson.claims.includes(claim) ? passages : [])),
  ];
  return {
    lesson,
    passages: [
      ...prose,
      ...lesson.code.map((excerpt) => ({ weight: 0.5, text: formatLines(readLines(excerpt, 'en')) })),
      ...(getLabLink(lesson.id).program ? [STARTER_WORDS] : []),
    ],
    mentions: prose.map(({ weight, text }) => ({
      weight,
      terms: findTerms(text).map(({ term }) => term),
      words: text.match(/[\w.]*\w/g) ?? [],
    })),
  };
}

/** Returns the lessons that teach a definition, best first. */
export function findLessons(
  lessons: readonly IndexedLesson[],
  { kind, id, spellings }: Pick<Definition, 'kind' | 'id' | 'spellings'>,
): readonly LessonView[] {
  const count = ({ terms, words }: IndexedLesson['mentions'][number]) =>
    (kind === 'term' ? terms.filter((term) => term === id) : words.filter((word) => spellings.includes(word)))
      .length;
  const scored = lessons
    .map(({ lesson, mentions }) => ({
      item: lesson,
      score: mentions.reduce((sum, each) => sum + each.weight * count(each), 0),
    }))
    .filter(({ score }) => score >= (kind === 'term' ? TERM_SCORE_MIN : 1));
  // A lesson names an error only where it shows how the error arises.
  return keepBest(scored, kind === 'error' ? 0 : SCORE_SHARE_MIN);
}

function findByPrefixedNames(lessons: readonly IndexedLesson[], query: string): readonly LessonView[] {
  const listNames = (text: string): string[] => text.toLowerCase().match(PREFIXED_NAME) ?? [];
  const names = listNames(query);
  if (names.length === 0) return [];
  const scored = lessons.map(({ lesson, passages }) => ({
    item: lesson,
    score: passages.reduce(
      (sum, { text, weight }) => sum + weight * listNames(text).filter((name) => names.includes(name)).length,
      0,
    ),
  }));
  return keepBest(
    scored.filter(({ score }) => score > 0),
    0,
  );
}

/**
 * Returns the lessons for a query, best first: those with its annotation or file extension, or of the definition that it names, or with
 * its words, or of a term in it.
 */
export function searchLessons(
  lessons: readonly IndexedLesson[],
  definitions: readonly Definition[],
  query: string,
): readonly LessonView[] {
  const byName = findByPrefixedNames(lessons, query);
  if (byName.length > 0) return byName;
  const byId = lessons.filter(({ lesson }) => lesson.id === query);
  // The names of APIs and states, such as Fetch and Empty, are also ordinary words.
  const isDefined = findNamed(definitions, query).some(({ kind }) => kind !== 'protocol');
  const byText = isDefined ? [] : searchTexts(lessons, query);
  const [definition] = byText.length > 0 ? [] : searchDefinitions(definitions, query);
  const found = [...byId, ...byText].map(({ lesson }) => lesson);
  return [...new Set([...found, ...(definition ? findLessons(lessons, definition) : [])])];
}
