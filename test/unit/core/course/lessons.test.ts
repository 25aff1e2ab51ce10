import { expect, test } from 'vitest';
import { LESSONS } from '#core/course/lessons/all-lessons.ts';
import { LESSON_IDS } from '#core/lab-api/course-outline.ts';
import { CLAIM_IDS } from '#core/lab-api/views/scenario-views.ts';
import { COMMENTS_KO } from '../../../../renderer/features/course/code/comments-ko.ts';
import { COMMENT, readExcerpt } from '../../../../renderer/features/course/code/excerpts.ts';
import { searchLessons } from '../../../../renderer/features/course/course-search.ts';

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

test.each([
  ['적어도 한번', 'duplicates'],
  ['LSO', 'atomic-writes'],
  ['C39', 'zombie-producer'],
  ['linger.ms', 'linger-time'],
  ['what is sticky?', 'keyless-records'],
])('a search for "%s" finds %s first', (query, id) => {
  expect(searchLessons(LESSONS, query)[0]?.id).toBe(id);
});

test('every excerpt exists, and exactly its comments are translated', () => {
  const comments = LESSONS.flatMap(({ code }) => code).flatMap(
    (each) => readExcerpt(each).en.match(COMMENT) ?? [],
  );
  expect(new Set(Object.keys(COMMENTS_KO))).toEqual(new Set(comments));
});

test('a snippet is the body of its method, and a method keeps its comment and annotations', () => {
  expect(readExcerpt({ snippet: 'ordering' }).ko).toBe(
    'props.put("enable.idempotence", true);\nprops.put("max.in.flight.requests.per.connection", 5); // 기본값',
  );
  const { en } = readExcerpt({
    project: 'spring-processor',
    file: 'BillingApplication.java',
    methods: ['bill'],
  });
  expect(en).toMatch(/^\/\/ .*\n@KafkaListener.*\nvoid bill.*\n {2}kafka\.send.*\n}$/);
});
