import { RELEASE_BY_PROFILE } from '#core/config/client/client-profile.ts';
import type { CourseText, ScenarioLanguage, ScenarioText } from '#core/lab-api/views/scenario-text.ts';
import type { ScenarioVariant } from '#core/lab-api/views/scenario-views.ts';
import type { ScenarioContext } from './scenario-context.ts';
import type { ScenarioOutline } from './scenario-run.ts';

/** A test of claims, defined in `<chapter>/<id>/scenario.ts` and exported from `all-scenarios.ts`. */
export interface Scenario extends ScenarioOutline {
  readonly text: { readonly [L in ScenarioLanguage]: ScenarioText };
  /** Runs all steps. Checks must rely on events, frames and stored bytes, never on private state. */
  readonly run: (context: ScenarioContext) => Promise<void>;
}

/** Returns the text of scenarios and of their claims, in both languages. */
export function collectCourseText(scenarios: readonly Scenario[]): CourseText {
  const collect = (language: ScenarioLanguage) => ({
    claims: Object.fromEntries(scenarios.flatMap(({ text }) => Object.entries(text[language].claims ?? {}))),
    scenarios: Object.fromEntries(scenarios.map(({ id, text }) => [id, text[language]])),
  });
  return { en: collect('en'), ko: collect('ko') };
}

/** Returns a variant whose client follows the last release of a generation. */
export function createVariant(
  profile: ScenarioVariant['profile'],
  transactionVersion: ScenarioVariant['transactionVersion'],
): ScenarioVariant {
  return { profile, transactionVersion, release: RELEASE_BY_PROFILE[profile] };
}

/** A 4.x client with transaction version 2. */
export const KAFKA_4_TV2: ScenarioVariant = createVariant('4.x', 2);
/** A 4.x client with transaction version 1, the protocol before KIP-890. */
export const KAFKA_4_TV1: ScenarioVariant = createVariant('4.x', 1);
/** A 3.9 client, which uses the protocol before KIP-890 even though the broker supports transaction version 2. */
export const KAFKA_3_CLIENT: ScenarioVariant = createVariant('3.x', 2);

/** Returns true if both the client and the cluster use the KIP-890 transaction protocol. */
export function usesKip890({ profile, transactionVersion }: ScenarioVariant): boolean {
  return profile === '4.x' && transactionVersion === 2;
}
