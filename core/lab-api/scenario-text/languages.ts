/** Scenario texts by language. */
import type { ClaimId } from '../views/scenario-views.ts';
import { batchingEn } from './batching-en.ts';
import { batchingKo } from './batching-ko.ts';
import { deliveryEn } from './delivery-en.ts';
import { deliveryKo } from './delivery-ko.ts';
import { partitionerEn } from './partitioner-en.ts';
import { partitionerKo } from './partitioner-ko.ts';
import type { ChapterText, ClaimText, ScenarioText } from './scenario-text.ts';
import { transactionsEn } from './transactions-en.ts';
import { transactionsKo } from './transactions-ko.ts';

export type ScenarioLanguage = 'en' | 'ko';

const CHAPTERS: { readonly [L in ScenarioLanguage]: readonly ChapterText[] } = {
  en: [partitionerEn, batchingEn, deliveryEn, transactionsEn],
  ko: [partitionerKo, batchingKo, deliveryKo, transactionsKo],
};

/** Returns the text of a claim, or undefined if the language has none. */
export function findClaimText(language: ScenarioLanguage, claim: ClaimId): ClaimText | undefined {
  for (const { claims } of CHAPTERS[language]) {
    const text = claims[claim];
    if (text !== undefined) return text;
  }
  return undefined;
}

/** Returns the text of a scenario, or undefined if the language has none. */
export function findScenarioText(language: ScenarioLanguage, scenario: string): ScenarioText | undefined {
  for (const { scenarios } of CHAPTERS[language]) {
    const text = scenarios[scenario];
    if (text !== undefined) return text;
  }
  return undefined;
}
