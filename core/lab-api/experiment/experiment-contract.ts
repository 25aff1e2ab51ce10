/** The part of the RPC contract that runs an experiment again. */
import * as v from 'valibot';
import type { Message } from '#core/base/message.ts';
import { command, query } from '../call.ts';
import { integerBetween, presentSourceRef, restartOptions } from '../common-schemas.ts';
import type { TransactionVersion } from '../views/lab-views.ts';
import {
  EXPERIMENT_LIMITS,
  type ExperimentStep,
  type ExperimentView,
  type Omission,
  type Outcome,
  transactionVersion,
} from './experiment.ts';
import { letter, settingFields } from './step-inputs.ts';

/** Steps are numbered from 1, including those that the user has unticked. */
const stepNumber = integerBetween(1, EXPERIMENT_LIMITS.steps + 1);
const settingChange = v.object({
  process: letter,
  ...settingFields,
});
/** A changed setting. It applies whenever that client starts, and not to its second instances, which have letters of their own. */
export type SettingChange = v.InferOutput<typeof settingChange>;

const rerunOptions = v.object({
  unticked: v.pipe(v.array(stepNumber), v.maxLength(EXPERIMENT_LIMITS.steps), v.readonly()),
  settings: v.pipe(v.array(settingChange), v.maxLength(100), v.readonly()),
  /** Replaces the version at the first step, and that of every step which sets one. */
  transactionVersion: v.optional(transactionVersion),
  /** The steps before this one are played at once. */
  firstStop: stepNumber,
});
/** The choices with which the user runs an experiment again. */
export type RerunOptions = v.InferOutput<typeof rerunOptions>;

/** A step of the original run, and what it did this time. */
export type PlayedStep = {
  readonly number: number;
  /** `step.outcome` is the original's. For `differs` and `timing`, both outcomes include those of the unsettled steps just before it. */
  readonly step: ExperimentStep;
  readonly outcome: Outcome;
  /**
   * - `same`, `differs`: how the outcomes compare.
   * - `timing`: they differ after a race, or a timeout that only one of the runs had, so the difference is not put down to a change.
   * - `skipped`: it did not apply, for `reason`.
   * - `unneeded`: its message does not exist in this run, as under the other protocol, or a consumer has nothing to commit, and the original had no outcome.
   */
  readonly status: 'same' | 'differs' | 'timing' | 'skipped' | 'unneeded';
  readonly reason?: Message | undefined;
};

/** How a run was set up differently from its original. */
export type RerunChanges = {
  readonly settings: readonly (SettingChange & { readonly was: string | null })[];
  readonly transactionVersion: {
    readonly was: TransactionVersion;
    readonly value: TransactionVersion;
  } | null;
  /** The numbers of the unticked steps. */
  readonly unticked: readonly number[];
  /** The number of other commands that the user gave in between. */
  readonly addedCount: number;
};

/**
 * - `same`: every step had the original's outcome.
 * - `differs`: one had another.
 * - `timing`: the first difference follows a race, or a timeout that only one of the runs had.
 * - `incomplete`: a step could not be performed or did not come to an end, and no earlier difference explains that.
 */
export type RerunVerdict = 'same' | 'differs' | 'timing' | 'incomplete';

/** An experiment that is being run again. */
export type RerunView = {
  /** The original's title, which may be empty. */
  readonly title: string;
  readonly changes: RerunChanges;
  readonly omissions: readonly Omission[];
  /** The number of the original's last step. */
  readonly stepCount: number;
  readonly played: readonly PlayedStep[];
  /** The step that is being performed or, unless `isBusy`, the one that `experiments.next` performs. Null at the end. */
  readonly next: { readonly number: number; readonly step: ExperimentStep } | null;
  readonly isBusy: boolean;
  /** The process ID that each letter of the steps stands for at present. */
  readonly processIds: { readonly [letter: string]: string };
  /** The first timeout that fired in this run only, and the number of the step that it preceded. */
  readonly newTimeout: { readonly number: number; readonly step: ExperimentStep } | null;
  /** Null until the end. `seq` is the position in this lab's history at which the last step had ended. */
  readonly end: { readonly verdict: RerunVerdict; readonly seq: number } | null;
};

/** The `experiments.*` calls of `labContract`. */
export const experimentContract = {
  /** Returns the experiment of the current run, or of an opened log snapshot or saved run. */
  'experiments.read': query(v.object(presentSourceRef)).returns<ExperimentView>(),
  /**
   * Saves the current run, and restarts the lab as an empty, temporary one that plays a source's experiment. `snapshots.discardCopy`
   * returns to the user's data. The lab is unchanged if the call fails, as it does with BAD_INPUT for a setting that a client rejects.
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
