import type { Chapter, ClaimId, ResultSource, ScenarioVariant } from '#core/lab-api/views/scenario-views.ts';

/** The static description of a scenario: its claims, variants and steps. */
export interface ScenarioOutline {
  /** A kebab-case ID that must never change. */
  readonly id: string;
  readonly chapter: Chapter;
  /** The claims for which each run reports an outcome. */
  readonly claims: readonly ClaimId[];
  /** The client and transaction versions to run with. A version-dependent claim needs a variant for each behaviour. */
  readonly variants: readonly ScenarioVariant[];
  /** The step IDs, in order. Each has a description in the scenario's localised text. */
  readonly steps: readonly string[];
  /** The emulation that its checks rest on in every variant, if any. */
  readonly sources?: readonly ResultSource[];
  /** The two to four options of the quiz question that is shown before the key step. */
  readonly question?: readonly string[];
}
