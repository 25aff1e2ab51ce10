/** A question about an experiment, and its answer. A question is stored with a run, and so can come from a file. */
import * as v from 'valibot';
import { integerBetween, topic } from '../common-schemas.ts';
import type { Bilingual } from '../views/scenario-text.ts';
import { CHANGES, EXPERIMENT_LIMITS, type Experiment, type MissingReason } from './experiment.ts';
import type { ResultCell, ResultVerdict } from './result-figure.ts';
import { letter } from './step-inputs.ts';

/** The limit of the questions that a run keeps as slides. */
export const KEPT_QUESTIONS_MAX = 20;
/** The limit of the moments at which a producer is killed. */
export const KILL_MOMENTS_MAX = 100;

/** The schema of `WhatIf`. */
export const WHAT_IF = v.object({
  /** A topic of the part of the experiment that it is about. See `splitExperiment`. */
  topic,
  ...CHANGES.entries,
  /** Replaces the changes with a kill at every moment of one of `listTransactions`. */
  kill: v.optional(v.object({ process: letter, transaction: integerBetween(0, EXPERIMENT_LIMITS.steps) })),
});
/** A question. Without a change or a kill, it is about the run as it was. */
export type WhatIf = v.InferOutput<typeof WHAT_IF>;

/** The schema of `KillChoice`. */
export const KILL_CHOICE = v.object({
  /** The number of messages that are delivered before the one that waits at the kill. */
  message: integerBetween(0, 1_000_000),
  outcome: v.picklist(['released', 'dropped']),
  resends: v.boolean(),
});
/** One moment of a kill, and the setting with which the producer restarts. */
export type KillChoice = v.InferOutput<typeof KILL_CHOICE>;

/** The results of a kill at every moment. Neighbouring moments with the same outcome share a row. */
export type KillTable = {
  /** Above the moments, the logs and the two outcomes together. */
  readonly headers: readonly Bilingual<string>[];
  /** Above each outcome. */
  readonly columns: readonly Bilingual<string>[];
  readonly rows: readonly {
    readonly title: Bilingual<string>;
    readonly detail: Bilingual<string>;
    /** What the killed process left in the logs, at the row's last moment. */
    readonly cells: readonly ResultCell[];
    readonly laterCount: number;
    readonly outcomes: readonly ResultVerdict[];
    /** That moment, with the setting that shows the row's harm. */
    readonly choice: KillChoice;
  }[];
};

/** A question with its wording. */
export type TitledQuestion = { readonly question: WhatIf; readonly title: Bilingual<string> };

/** The questions about one part of a source's experiment, or why it has none. */
export type QuestionsView =
  | {
      /** Changes with the steps and their outcomes, but not with an auto-send's records. */
      readonly version: string;
      /** One topic of each part, in order, and that of this part. */
      readonly topics: readonly string[];
      readonly topic: string;
      readonly experiment: Experiment;
      /** The first is about the run as it was. It is the only one if nothing has been sent. */
      readonly questions: readonly TitledQuestion[];
    }
  | { readonly missing: MissingReason };

/** Returns a text that only equal questions have. */
export function toQuestionKey({
  topic,
  settings,
  transactionVersion,
  partitions,
  omitted,
  kill,
}: WhatIf): string {
  return JSON.stringify([
    topic,
    settings.map(({ process, key, value }) => JSON.stringify([process, key, value])).sort(),
    transactionVersion,
    [partitions?.topic, partitions?.count],
    [omitted?.call, omitted?.process, omitted?.ordinal],
    [kill?.process, kill?.transaction],
  ]);
}
