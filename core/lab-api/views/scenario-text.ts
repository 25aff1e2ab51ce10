/** Types for the translated text of scenarios and claims. */
import type { ClaimId } from './scenario-views.ts';

/** A language in which the course is available. */
export type ScenarioLanguage = 'en' | 'ko';

/** Whether a statement holds in current Kafka. `depends` is for a figure that varies with the load and the machine. */
export type ClaimStatus = 'true' | 'outdated' | 'false' | 'depends';

/** A statement about Kafka that courses teach. */
export type Statement = {
  /** Defaults to `true`. */
  readonly status?: ClaimStatus;
  readonly statement: string;
  /** Corrections and version differences. */
  readonly note?: string;
};

/** A claim from the course notes. Scenarios check its own statement. */
export type ClaimText = Statement & {
  /** Wrong versions of the claim that are often taught. */
  readonly misconceptions?: readonly Statement[];
};

/** The text of one scenario in one language. */
export type ScenarioText = {
  /** A claim that several scenarios test is defined in the first of them. */
  readonly claims?: { readonly [C in ClaimId]?: ClaimText };
  readonly title: string;
  readonly charts?: {
    readonly [chart: string]: {
      readonly title: string;
      readonly unit: string;
      /** Translations of the bar labels that are not Kafka identifiers. */
      readonly bars?: { readonly [label: string]: string };
    };
  };
  /** Labels that explain each check's values and units. */
  readonly checks: { readonly [check: string]: string };
};

/** The text of all claims and scenarios, by language and ID. */
export type CourseText = {
  readonly [L in ScenarioLanguage]: {
    readonly claims: { readonly [C in ClaimId]?: ClaimText };
    readonly scenarios: { readonly [scenario: string]: ScenarioText };
  };
};
