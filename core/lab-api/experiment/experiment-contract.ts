/** The part of the RPC contract that runs an experiment again. */
import * as v from 'valibot';
import type { Message } from '#core/base/message.ts';
import { command, query } from '../call.ts';
import { integerBetween, presentSourceRef, restartOptions, topic } from '../common-schemas.ts';
import type { TransactionVersion } from '../views/lab-views.ts';
import type { Bilingual } from '../views/scenario-text.ts';
import type { Scene } from '../views/story-views.ts';
import {
  EXPERIMENT_LIMITS,
  type ExperimentStep,
  type ExperimentView,
  type Outcome,
  type SettingChange,
  type StepRef,
} from './experiment.ts';
import type { ResultVerdict } from './result-figure.ts';
import { KEPT_QUESTIONS_MAX, KILL_CHOICE, type QuestionsView, WHAT_IF } from './what-if.ts';

/** The slide that answers a question, or why its runs could not be completed. */
export type AnswerView =
  | {
      /** The answer in one clause. */
      readonly summary: ResultVerdict;
      readonly text: Bilingual<{ readonly headline: string; readonly body: string }>;
      readonly scene: Scene;
    }
  | { readonly failure: Message };

/** Steps are numbered from 1. */
const stepNumber = integerBetween(1, EXPERIMENT_LIMITS.steps + 1);

const rerunOptions = v.object({
  /** The steps that the new run is to have no trace of. */
  unticked: v.pipe(v.array(stepNumber), v.maxLength(EXPERIMENT_LIMITS.steps), v.readonly()),
  ...WHAT_IF.entries,
  /** Selects a part of the experiment. By default all are played. */
  topic: v.optional(topic),
  /** The moment of `kill` to play. That run stops first before the kill. */
  choice: v.optional(KILL_CHOICE),
  /** The steps before this one are played at once. */
  firstStop: stepNumber,
});
/** The choices with which the user runs an experiment again. If it has a base, they apply to that, and replace its stored changes. */
export type RerunOptions = v.InferOutput<typeof rerunOptions>;

/** A step, and what it did in another run. */
export type PlayedStep = {
  readonly number: number;
  /** `step.outcome` is the one that `outcome` is compared with. Both can include those of the unsettled steps just before it. */
  readonly step: ExperimentStep;
  readonly outcome: Outcome;
  /**
   * - `same`, `differs`: how the outcomes compare.
   * - `skipped`: it did not apply, for `reason`.
   * - `unneeded`: its message does not exist in this run, as under the other protocol, or a consumer has nothing to commit, and it had no outcome.
   */
  readonly status: 'same' | 'differs' | 'skipped' | 'unneeded';
  readonly reason?: Message | undefined;
};

/** The changes that change something, each with the value that it replaces. */
export type ChangeList = {
  readonly settings: readonly (SettingChange & { readonly was: string | null })[];
  readonly transactionVersion: {
    readonly was: TransactionVersion;
    readonly value: TransactionVersion;
  } | null;
  readonly partitions?: { readonly topic: string; readonly count: number; readonly was: number } | undefined;
  readonly omitted?: { readonly ref: StepRef; readonly step: ExperimentStep } | undefined;
};

/** An experiment that is being played. */
export type RerunView = {
  /** The original's title, which may be empty. */
  readonly title: string;
  readonly stepCount: number;
  /** The number of other commands that the user has given. */
  readonly addedCount: number;
  readonly played: readonly PlayedStep[];
  /** The step that is being performed or, unless `isBusy`, the one that `experiments.next` performs. Null at the end. */
  readonly next: { readonly number: number; readonly step: ExperimentStep } | null;
  readonly isBusy: boolean;
  /** The process ID that each letter of the steps stands for at present. */
  readonly processIds: { readonly [letter: string]: string };
  /** The first timeout that is not among the steps, and the number of the step that it preceded. */
  readonly newTimeout: { readonly number: number; readonly step: ExperimentStep } | null;
  /** Null until the end. */
  readonly end: {
    /** The position in this lab's history at which the last step had ended. */
    readonly seq: number;
    /** True if the run has the outcome of its recording and, if it is changed, the result of its simulation. */
    readonly isAsExpected: boolean;
    readonly headline: Bilingual<string>;
  } | null;
};

/** The `experiments.*` calls of `labContract`. */
export const experimentContract = {
  /** Returns the experiment of the current run, or of an opened log snapshot or saved run. */
  'experiments.read': query(v.object(presentSourceRef)).returns<ExperimentView>(),
  /**
   * Returns the questions about the part of a source's experiment that has a topic, by default about the last part. They end with those
   * of `asked` that apply to it.
   */
  'experiments.listQuestions': query(
    v.object({
      ...presentSourceRef,
      topic: v.optional(topic),
      asked: v.pipe(v.array(WHAT_IF), v.maxLength(10 * KEPT_QUESTIONS_MAX), v.readonly()),
    }),
  ).returns<QuestionsView>(),
  /** Simulates a question in a child process. Fails with BAD_INPUT if the question does not apply. */
  'experiments.answer': query(v.object({ ...presentSourceRef, question: WHAT_IF })).returns<AnswerView>(),
  /**
   * Saves the current run, and restarts the lab as an empty, temporary one that plays a source's experiment. With changes or unticked
   * steps, it plays the recording of a simulated run. `snapshots.discardCopy` returns to the user's data. The lab is unchanged if the call
   * fails, as it does with BAD_INPUT for a setting that a client rejects.
   */
  'experiments.start': command(
    v.object({ ...presentSourceRef, ...rerunOptions.entries, ...restartOptions }),
  ).returns<null>(),
  /** Returns the experiment that this lab plays, or null. The event `rerun.changed` announces a change. */
  'experiments.describe': query(v.null_()).returns<RerunView | null>(),
  /**
   * Performs the next step if it has this number, so that a second press does nothing. Responds when the lab has settled. A command
   * of the user's that equals the next step also counts as that step.
   */
  'experiments.next': command(v.object({ number: stepNumber })).returns<RerunView | null>(),
  /** Stops playing. The temporary lab stays. */
  'experiments.stop': command(v.null_()).returns<null>(),
} as const;
