/** A question about an experiment, its answer, and the run that a temporary lab plays. */
import type { Message } from '#core/base/message.ts';
import type { TaskControl } from '#core/base/task.ts';
import type { Changes, Experiment } from '#core/lab-api/experiment/experiment.ts';
import type {
  AnswerView,
  ChangeList,
  PlayedStep,
  RerunView,
} from '#core/lab-api/experiment/experiment-contract.ts';
import type { KillChoice, WhatIf } from '#core/lab-api/experiment/what-if.ts';
import type { MomentName } from '#core/lab-api/views/moment-views.ts';
import type { RunOrigin, StoryStep } from '#core/lab-api/views/story-views.ts';
import type { KillMoment } from './kill-table.ts';
import type { ResultSlide } from './result-slide.ts';
import type { Script } from './script.ts';

/** An experiment to simulate, with the steps to leave out and the changes to apply. */
export interface Question extends Script {
  /** The numbers of the steps to leave out, from 1. */
  readonly unticked: readonly number[];
  /** Undefined if nothing is changed. */
  readonly changes: ChangeList | undefined;
}

/** The recording that a lab made while it performed a script. */
export interface Replayed extends Script {
  /** For each step, the number of the script's step that was the latest when it began. */
  readonly numbers: readonly number[];
}

/** The result of the simulated runs of a question. */
export interface Answer {
  /**
   * - `same`, `differs`: how the changed run compares with the control or, without a change, the control with the stored outcomes.
   * - `timing`: the control does not repeat the stored outcomes, or another seed gives another answer.
   */
  readonly verdict: 'same' | 'differs' | 'timing';
  readonly slide: ResultSlide;
  /** The steps of `base`. */
  readonly played: readonly PlayedStep[];
  /** The question's script or, if steps are unticked, the recording of the others. */
  readonly base: Replayed;
  /** The changed run, whose numbers are those of `base`, and the digest of its findings. */
  readonly changed?: { readonly recording: Replayed; readonly digest: number };
}

/** A kill at every moment of a transaction or, with `choice`, at one. */
export interface KillQuestion extends Script {
  readonly kill: NonNullable<WhatIf['kill']>;
  readonly choice?: KillChoice;
}

/** The result of a kill at every moment. */
export interface KillAnswer {
  /** `differs` if any moment has duplicates or missing records. */
  readonly verdict: Answer['verdict'];
  readonly moments: readonly KillMoment[];
  readonly slide: Exclude<AnswerView, Failure>;
}

/** The reason why the runs of a question could not be completed. */
export interface Failure {
  readonly failure: Message;
}

/** Answers a question without disturbing the lab. For one kill, it returns the recording. @throws {TaskCancelledError} */
export interface Simulator {
  (
    question: KillQuestion & { readonly choice: KillChoice },
    control?: TaskControl,
  ): Promise<Replayed | Failure>;
  (question: KillQuestion, control?: TaskControl): Promise<KillAnswer | Failure>;
  (question: Question, control?: TaskControl): Promise<Answer | Failure>;
}

/** Returns a simulator whose work is also cancelled by the signal that `getSignal` returns when that work begins. */
export function withSignal(simulate: Simulator, getSignal: () => AbortSignal): Simulator {
  return ((question: Question, { signal, ...control }: TaskControl = {}) =>
    simulate(question, {
      ...control,
      signal: AbortSignal.any([getSignal(), signal ?? []].flat()),
    })) as Simulator;
}

/** A note of the original run. */
export interface StepNote {
  readonly number: number;
  readonly text: string;
  /** The moment that it was about, of which one step can have several. */
  readonly moment: MomentName | undefined;
  /** That moment's, by which an export selects the note. */
  readonly topics: readonly string[];
}

/** A recording that a temporary lab plays. */
export interface RerunPlan extends Script {
  readonly title: string;
  /** The steps before this number are played at once. */
  readonly firstStop: number;
  readonly notes: readonly StepNote[];
  /** True if the recording is that of the original run itself. */
  readonly isOriginal: boolean;
  /** Names its saved run. */
  readonly origin?: RunOrigin;
  /** Set if the recording is that of a changed run. */
  readonly comparison?: Pick<Replayed, 'numbers'> & {
    readonly base: Script;
    readonly changes: ChangeList;
    /** The slide on which the run ends if its findings have this digest. */
    readonly slide: ResultSlide;
    readonly digest: number;
  };
}

/** The progress and the controls of an experiment that is being played. */
export interface Rerun {
  readonly plan: RerunPlan;
  /** True once the user has closed it. A finished run keeps its result. */
  readonly isStopped: boolean;
  /** The last step of its story, once it has ended. */
  readonly resultStep: StoryStep | undefined;
  describe(): RerunView;
  /** Returns the `base` of the lab's experiment. */
  readBase(): Experiment['base'];
  /** Performs the next step if it has this number, and resolves when no step is playing. */
  next(number: number): Promise<void>;
  stop(): void;
}

/** Returns changes without the values that they replace. */
export function toChanges({ settings, transactionVersion, partitions, omitted }: ChangeList): Changes {
  return {
    settings: settings.map(({ was: _, ...change }) => change),
    transactionVersion: transactionVersion?.value,
    partitions: partitions && { topic: partitions.topic, count: partitions.count },
    omitted: omitted?.ref,
  };
}
