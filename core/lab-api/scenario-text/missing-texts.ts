/** Finds missing translations for scenario definitions and for the checks of a run. */
import type { ClaimId, ScenarioRunView } from '../views/scenario-views.ts';
import { findClaimText, findScenarioText, type ScenarioLanguage } from './languages.ts';
import type { QuestionText } from './scenario-text.ts';

const LANGUAGES: readonly ScenarioLanguage[] = ['en', 'ko'];

/** The parts of a scenario that need text. */
export interface ScenarioTextKeys {
  readonly id: string;
  readonly claims: readonly ClaimId[];
  readonly steps: readonly string[];
  readonly question?: readonly string[];
}

/** Lists the texts missing in any language, such as `ko at-least-once steps.start`. */
export function findMissingTexts({ id, claims, steps, question }: ScenarioTextKeys): readonly string[] {
  return LANGUAGES.flatMap((language) => {
    const text = findScenarioText(language, id);
    const missing = [
      ...claims
        .filter((claim) => !isNonBlank(findClaimText(language, claim)?.says))
        .map((claim) => `${language} ${claim}`),
      ...(['title', 'intro'] as const)
        .filter((part) => !isNonBlank(text?.[part]))
        .map((part) => `${language} ${id} ${part}`),
      ...steps
        .filter((step) => !isNonBlank(text?.steps[step]))
        .map((step) => `${language} ${id} steps.${step}`),
    ];
    if (question === undefined) return missing;
    return [
      ...missing,
      ...findMissingQuestionTexts(text?.question, question).map((part) => `${language} ${id} ${part}`),
    ];
  });
}

function findMissingQuestionTexts(
  text: QuestionText | undefined,
  options: readonly string[],
): readonly string[] {
  return [
    ...(isNonBlank(text?.ask) ? [] : ['question.ask']),
    ...options.flatMap((option) =>
      (['label', 'why'] as const)
        .filter((part) => !isNonBlank(text?.options[option]?.[part]))
        .map((part) => `question.${option}.${part}`),
    ),
  ];
}

/** Lists a run's checks that lack a title in any language, such as `ko at-least-once checks.once`. */
export function findMissingCheckTexts({ scenario, steps }: ScenarioRunView): readonly string[] {
  const ids = new Set(steps.flatMap(({ checks }) => checks.map(({ id }) => id)));
  return LANGUAGES.flatMap((language) =>
    [...ids]
      .filter((id) => !isNonBlank(findScenarioText(language, scenario)?.checks[id]))
      .map((id) => `${language} ${scenario} checks.${id}`),
  );
}

function isNonBlank(text: string | undefined): boolean {
  return text !== undefined && text.trim() !== '';
}
