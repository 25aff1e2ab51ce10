/** Types for the translations of scenarios and claims, shared by the renderer and the CLI. */
import type { ClaimId } from '../views/scenario-views.ts';

/** A claim from the course notes, with a correction if it depends on the Kafka version. */
export type ClaimText = {
  readonly says: string;
  /** A short form for lists. */
  readonly short?: string;
  /** The correction, or null if the claim holds as stated. */
  readonly truth: string | null;
};

export type QuestionText = {
  readonly ask: string;
  /** Each option's label, and the explanation shown if it is the wrong choice. */
  readonly options: { readonly [option: string]: { readonly label: string; readonly why: string } };
};

/** The texts of one scenario. `{name}` is a placeholder for a value recorded during the run. */
export type ScenarioText = {
  readonly title: string;
  /** A summary of the scenario in one or two sentences. */
  readonly intro: string;
  readonly steps: { readonly [step: string]: string };
  readonly checks: { readonly [check: string]: string };
  readonly question?: QuestionText;
};

export type ScenarioTexts = { readonly [scenario: string]: ScenarioText };

/** The texts of one chapter. */
export type ChapterText = {
  readonly claims: { readonly [C in ClaimId]?: ClaimText };
  readonly scenarios: ScenarioTexts;
};
