import { describe, expect, test } from 'vitest';
import { CATALOGUE } from '#core/lab/scenarios/catalogue.ts';
import { findClaimText, findScenarioText } from '#core/lab-api/scenario-text/languages.ts';
import { findMissingTexts } from '#core/lab-api/scenario-text/missing-texts.ts';
import { CHAPTERS, CLAIM_IDS } from '#core/lab-api/views/scenario-views.ts';

const CLAIM_RANGES: { readonly [chapter: string]: readonly [first: string, last: string] } = {
  partitioner: ['C01', 'C08'],
  batching: ['C09', 'C16'],
  delivery: ['C17', 'C29'],
  transactions: ['C30', 'C43'],
};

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

  test.each(CHAPTERS)('covers every claim of the %s chapter', (chapter) => {
    const [first = '', last = ''] = CLAIM_RANGES[chapter] ?? [];
    const covered = new Set(
      CATALOGUE.filter((scenario) => scenario.chapter === chapter).flatMap(({ claims }) => claims),
    );
    const wanted = CLAIM_IDS.filter((claim) => claim >= first && claim <= last);
    expect(wanted.filter((claim) => !covered.has(claim))).toEqual([]);
  });
});

describe.each(CATALOGUE.map((scenario) => [scenario.id, scenario] as const))(
  'the texts of %s',
  (id, scenario) => {
    test('are complete in English and Korean', () => {
      expect(findMissingTexts(scenario)).toEqual([]);
    });

    test("have the same checks in both languages, and exactly the scenario's steps and options", () => {
      const [en, ko] = [findScenarioText('en', id), findScenarioText('ko', id)];
      expect(Object.keys(ko?.checks ?? {}).sort()).toEqual(Object.keys(en?.checks ?? {}).sort());
      for (const text of [en, ko]) {
        expect(Object.keys(text?.steps ?? {}).sort()).toEqual([...scenario.steps].sort());
        expect(Object.keys(text?.question?.options ?? {}).sort()).toEqual(
          [...(scenario.question ?? [])].sort(),
        );
      }
      for (const claim of scenario.claims) {
        const truths = [findClaimText('en', claim)?.truth ?? null, findClaimText('ko', claim)?.truth ?? null];
        expect(truths.filter((truth) => truth === null)).not.toHaveLength(1);
      }
    });
  },
);
