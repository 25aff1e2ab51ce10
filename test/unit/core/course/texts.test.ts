import { describe, expect, test } from 'vitest';
import { CATALOGUE, COURSE_TEXT } from '#core/course/scenarios/catalogue.ts';
import { CLAIM_IDS } from '#core/lab-api/views/scenario-views.ts';

describe('the scenario catalogue', () => {
  test('gives every scenario a unique ID, variants and steps', () => {
    const ids = CATALOGUE.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
    for (const { id, variants, steps } of CATALOGUE) {
      expect(id).toMatch(/^[a-z0-9]+(-[a-z0-9]+)*$/);
      expect(variants.length).toBeGreaterThan(0);
      expect(steps.length).toBeGreaterThan(0);
    }
  });

  test('tests every claim and defines its text once', () => {
    expect(new Set(CATALOGUE.flatMap(({ claims }) => claims))).toEqual(new Set(CLAIM_IDS));
    expect(CATALOGUE.flatMap(({ text }) => Object.keys(text.en.claims ?? {})).sort()).toEqual(CLAIM_IDS);
  });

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
