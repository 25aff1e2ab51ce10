import { describe, expect, test } from 'vitest';
import { CATALOGUE, COURSE_TEXT } from '#core/course/catalogue.ts';
import { CLAIM_IDS } from '#core/lab-api/views/scenario-views.ts';

describe('the scenario catalogue', () => {
  test('gives every scenario a unique ID, variants and steps, and every question two to four options', () => {
    const ids = CATALOGUE.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
    for (const { id, variants, steps, question } of CATALOGUE) {
      expect(id).toMatch(/^[a-z0-9]+(-[a-z0-9]+)*$/);
      expect(variants.length).toBeGreaterThan(0);
      expect(steps.length).toBeGreaterThan(0);
      if (question !== undefined) expect([2, 3, 4]).toContain(question.length);
    }
  });

  test('tests every claim and defines its text once', () => {
    expect(new Set(CATALOGUE.flatMap(({ claims }) => claims))).toEqual(new Set(CLAIM_IDS));
    expect(CATALOGUE.flatMap(({ text }) => Object.keys(text.en.claims ?? {})).sort()).toEqual(CLAIM_IDS);
  });

  test.each(CATALOGUE)(
    'has text for exactly the steps and options of $id',
    ({ text, steps, question = [] }) => {
      for (const translation of Object.values(text)) {
        expect(new Set(Object.keys(translation.steps))).toEqual(new Set(steps));
        expect(new Set(Object.keys(translation.stepLabels))).toEqual(new Set(steps));
        expect(new Set(Object.keys(translation.question?.options ?? {}))).toEqual(new Set(question));
      }
    },
  );

  test.each(CATALOGUE)(
    'lets the user change a setting or a labelled parameter of $id',
    ({ lesson, text }) => {
      const { settings, parameters = {} } = lesson;
      expect({ ...settings, ...parameters }).not.toEqual({});
      expect(Object.keys(text.en.parameters ?? {})).toEqual(Object.keys(parameters));
      for (const { value, options } of Object.values(parameters)) expect(options).toContain(value);
    },
  );

  test('starts each claim with the scenario that defines it, in course order', () => {
    const ids = CATALOGUE.map(({ id }) => id);
    expect(ids[0]).toBe('one-record-one-partition');
    expect(ids.indexOf('zombie-is-fenced')).toBeLessThan(ids.indexOf('killed-mid-transaction'));
  });

  test.each([
    ['en', 'LSO', 'C38'],
    ['en', 'lost ACK', 'C17'],
    ['ko', 'LSO', 'C38'],
    ['ko', '적어도 한 번', 'C17'],
    ['ko', 'ACK 유실', 'C17'],
    ['ko', '최대 한 번', 'C18'],
    ['ko', '중복 없는 전송', 'C20'],
    ['ko', '정확히 한 번', 'C29'],
  ] as const)('uses the %s search term "%s" in the statement of %s', (language, term, claim) => {
    expect(COURSE_TEXT[language].claims[claim]?.statement).toContain(term);
  });
});
