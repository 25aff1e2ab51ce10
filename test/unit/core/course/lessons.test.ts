import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { COMMENT, COMMENTS_KO } from '#core/course/example-comments.ts';
import { formatLines, locateExcerpt } from '#core/course/excerpts.ts';
import { LESSONS } from '#core/course/lessons/all-lessons.ts';
import { LESSON_IDS } from '#core/lab-api/course-outline.ts';
import { CLAIM_IDS } from '#core/lab-api/views/scenario-views.ts';
import { readLines } from '../../../../renderer/features/course/code/excerpts.ts';
import { CODE_BOXES, copyBox, EXAMPLES, pasteBox } from '../../../support/code-boxes.ts';

test('the lessons follow the outline and lead to every claim', () => {
  expect(LESSONS.map(({ id }) => id)).toEqual(LESSON_IDS);
  expect(new Set(LESSONS.flatMap(({ claims }) => claims))).toEqual(new Set(CLAIM_IDS));
});

test.each(LESSONS)(
  '$id has a step and an option that answer its prediction',
  ({ prediction, text: { en, ko } }) => {
    expect(en.steps).toHaveProperty(prediction.step);
    expect(en.prediction.options[prediction.answer]).toBeDefined();
    expect(ko.prediction.options).toHaveLength(en.prediction.options.length);
  },
);

test.each([0, 1, 2])(
  'always choosing option %i answers between a quarter and 45 percent of the predictions',
  (option) => {
    const share = LESSONS.filter(({ prediction }) => prediction.answer === option).length / LESSONS.length;
    expect(share).toBeGreaterThanOrEqual(0.25);
    expect(share).toBeLessThanOrEqual(0.45);
  },
);

/** Returns the brackets of Java code that have no partner. */
function findUnbalanced(code: string): string {
  const rest = code.replaceAll(/"(?:\\.|[^"\\])*"|\/\/.*|\(\)|\{\}|[^(){}]/g, '');
  return rest === code ? code : findUnbalanced(rest);
}

test.each(CODE_BOXES)(
  'each box of $id is whole blocks, has its place, and is the text that the checks run',
  ({ boxes }) => {
    expect(boxes).not.toEqual([]);
    for (const box of boxes)
      for (const language of ['en', 'ko'] as const) {
        const text = formatLines(readLines(box, language));
        expect(copyBox(box, language)).toBe(text);
        expect(findUnbalanced(text), text).toBe('');
        if ('paste' in box)
          expect(pasteBox(copyBox(locateExcerpt(box), language), box, language)).toContain(text);
      }
  },
);

test('every file of code to paste is in one box', () => {
  const pasted = CODE_BOXES.flatMap(({ boxes }) => boxes).flatMap((box) =>
    'paste' in box ? `${box.paste}.java` : [],
  );
  expect(pasted.toSorted()).toEqual(readdirSync(`${EXAMPLES}/lesson-code`).toSorted());
});

test.each(LESSONS)('$id has code only for steps that exist', ({ stepCode = {}, text }) => {
  expect(['intro', ...Object.keys(text.en.steps)]).toEqual(expect.arrayContaining(Object.keys(stepCode)));
});

test('no lesson repeats the listing of another', () => {
  const listings = LESSONS.flatMap(({ code }) => code).map((excerpt) => copyBox(excerpt, 'en'));
  expect(listings).toEqual([...new Set(listings)]);
});

test('exactly the comments of the examples are translated', () => {
  const sources = import.meta.glob<string>(
    ['../../../../docs/examples/lesson-code/*', '../../../../docs/examples/*/src/**/*'],
    { query: '?raw', import: 'default', eager: true },
  );
  expect(new Set(Object.keys(COMMENTS_KO))).toEqual(
    new Set(Object.values(sources).join('\n').match(COMMENT)),
  );
});

test('an excerpt marks and highlights its lines', () => {
  const excerpt = {
    paste: 'transaction-index',
    program: 'transaction',
    place: 'transaction',
    marked: ['flush'],
  } as const;
  const [first, ...others] = readLines(excerpt, 'ko').filter(({ isMarked }) => isMarked);
  expect(first).toEqual({
    indent: 0,
    isMarked: true,
    tokens: [
      { text: 'producer.', colour: 'var(--text-1)' },
      { text: 'flush', colour: 'var(--code-method)' },
      { text: '(); ', colour: 'var(--text-1)' },
      { text: '// 이제 레코드가 로그에 있음', colour: 'var(--code-comment)' },
    ],
  });
  expect(others).toEqual([]);
  expect(() => readLines({ ...excerpt, marked: ['commitTransaction'] }, 'en')).toThrow('commitTransaction');
});

test('a block keeps its catch', () => {
  const excerpt = { project: 'java-processor', file: 'Billing.java', methods: ['processBatch'] } as const;
  expect(copyBox({ ...excerpt, block: 'try {' }, 'en')).toMatch(/^try \{\n.*\n\} catch .*rewind.*\n\}$/s);
  expect(() => copyBox({ ...excerpt, block: 'rewind' }, 'en')).toThrow('does not open a block');
});

test('a method keeps its comment and annotations', () => {
  const en = copyBox(
    {
      project: 'spring-processor',
      file: 'BillingApplication.java',
      methods: ['bill'],
    },
    'en',
  );
  expect(en).toMatch(/^\/\/ .*\n@KafkaListener.*\nvoid bill.*\n {2}var .*\n( {2}.*\n)+}$/);
});
