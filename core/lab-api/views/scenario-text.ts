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
  /** For a misconception, the ID of the check that tests it. */
  readonly check?: string;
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
  /** The statement that the scenario tests, if that is a part of the claim's note instead of the claim. */
  readonly statement?: string;
  readonly title: string;
  readonly charts?: {
    readonly [chart: string]: {
      readonly title: string;
      readonly unit: string;
      /** The load that was measured, in full sentences. */
      readonly workload?: string;
      /** Translations of the bar labels that are not Kafka identifiers. */
      readonly bars?: { readonly [label: string]: string };
    };
  };
  /** Each check's label, optionally with a message for its value. `{value}` is the whole value, and `{0}`, `{1}` and so on are its parts. */
  readonly checks: { readonly [check: string]: string | readonly [label: string, value: string] };
};

/** The text of all claims and scenarios, by language and ID. */
export type CourseText = {
  readonly [L in ScenarioLanguage]: {
    readonly claims: { readonly [C in ClaimId]?: ClaimText };
    readonly scenarios: { readonly [scenario: string]: ScenarioText };
  };
};

/** A value in each of the application's languages. */
export type Bilingual<T> = { readonly en: T; readonly ko: T };
