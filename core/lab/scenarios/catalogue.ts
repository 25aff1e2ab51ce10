import type { CourseText, ScenarioLanguage } from '#core/lab-api/views/scenario-text.ts';
import { BATCHING } from './batching/chapter.ts';
import { DELIVERY } from './delivery/chapter.ts';
import { PARTITIONER } from './partitioner/chapter.ts';
import type { Scenario } from './runner/scenario.ts';
import { TRANSACTIONS } from './transactions/chapter.ts';

/** All scenarios, in course order. */
export const CATALOGUE: readonly Scenario[] = [...PARTITIONER, ...BATCHING, ...DELIVERY, ...TRANSACTIONS];

/** The text of every scenario in the catalogue and of its claims. */
export const COURSE_TEXT: CourseText = { en: collectText('en'), ko: collectText('ko') };

function collectText(language: ScenarioLanguage): CourseText[ScenarioLanguage] {
  return {
    claims: Object.fromEntries(CATALOGUE.flatMap(({ text }) => Object.entries(text[language].claims ?? {}))),
    scenarios: Object.fromEntries(CATALOGUE.map(({ id, text }) => [id, text[language]])),
  };
}
