/** View types for lessons. A lesson runs to its end at once, and the window then pages through the recording. */

import type { ExampleProject, LessonId, STARTER_PROJECT, StarterProgram } from '../course-outline.ts';
import type { ChallengeWork, Solution } from './challenge-views.ts';
import type { TransactionVersion } from './lab-views.ts';
import type { NarrationValues } from './moment-views.ts';
import type { Bilingual } from './scenario-text.ts';
import type { ClaimId } from './scenario-views.ts';
import type { FigureSpec } from './story-views.ts';

type Question = { readonly prompt: string; readonly options: readonly string[] };

/** The text of a lesson in one language. */
export type LessonText = {
  readonly title: string;
  /** The question that the lesson answers. Like the title and the introduction, it must not reveal the prediction's answer. */
  readonly question: string;
  readonly intro: string;
  /** ICU messages that take the run's recorded values. */
  readonly steps: { readonly [step: string]: readonly [headline: string, body: string] };
  readonly prediction: Question;
  /** For a lesson with `killPoints`: the question after the kill, and ICU messages that report its result. */
  readonly kill?: Question & { readonly result: readonly [headline: string, body: string] };
  /** The invitation to change the control. */
  readonly experiment: readonly [headline: string, body: string];
  /** The control's label, which is the config's name if it sets one. */
  readonly control: string;
  /** Labels for the control's options that are not Kafka values. */
  readonly options?: { readonly [option: string]: string };
  /** The names and notes that the script puts in its figures, as ICU messages. */
  readonly labels?: { readonly [label: string]: string };
  /** An ICU message that states what a run recorded. It must be true for every option. */
  readonly outcome: string;
  /** ICU messages of a few words that judge a run, for a lesson whose options differ in what a fault does. */
  readonly verdicts?: { readonly correct: string; readonly [anomaly: string]: string };
  /** The advice that accompanies the lesson's code. */
  readonly takeaway: readonly [headline: string, body: string];
  /** A summary to show with the advice. The first row and the first column are headings. */
  readonly table?: readonly (readonly string[])[];
};

/** A source file of a project in `docs/examples`. */
export type ExampleFile = {
  readonly project: ExampleProject | typeof STARTER_PROJECT;
  readonly file: string;
};

/** Lines that the learner pastes into a program of the starter project. */
export type PastedCode = {
  /** The name of a file in `docs/examples/lesson-code`, without `.java`. */
  readonly paste: string;
  readonly program: StarterProgram;
  /** The lines go below the comment that starts with this name in brackets. */
  readonly place: 'settings' | 'send' | 'transaction' | 'start' | 'process';
};

/** A project's file, whole or only some of its methods. */
type QuotedCode = ExampleFile & {
  readonly methods?: readonly string[];
  /** Keeps only the statement whose block opens in the line with this text, including its `catch` or `else`. */
  readonly block?: string;
};

/** The contents of a code box. */
export type Excerpt = (PastedCode | QuotedCode) & {
  /** Marks the lines that contain these texts. */
  readonly marked?: readonly string[];
};

/** An event that the learner causes with a button in the figure: on a process's card, on the waiting message, or on the coordinator. */
export type LessonAction =
  | readonly [
      kind: 'kill' | 'pause' | 'resume' | 'restart' | 'startSecondInstance' | 'addConsumer',
      processId: string,
    ]
  | readonly [kind: 'deliver' | 'skipToTimeout'];

/** The description of a lesson. */
export type LessonView = {
  readonly id: LessonId;
  /** The claims that its "Go deeper" lists. */
  readonly claims: readonly ClaimId[];
  readonly control: {
    readonly options: readonly string[];
    /** The option with which the lesson starts. */
    readonly initial: string;
    /** True if the steps describe every option. Otherwise they describe only `initial`. */
    readonly appliesToSteps?: boolean;
  };
  /** The step that reveals the answer, and the index of the correct option. */
  readonly prediction: { readonly step: string; readonly answer: number };
  /** The action that is the first event of a step of a system view. The page before that step has its button. */
  readonly actions?: { readonly [step: string]: LessonAction } | undefined;
  /** The steps at which the learner can kill a process instead of going on, which starts another run. */
  readonly killPoints?: { readonly processId: string; readonly steps: readonly string[] } | undefined;
  /** The values on which the text of the steps relies. A run that records others fails instead of being narrated. */
  readonly expected: NarrationValues;
  readonly text: Bilingual<LessonText>;
  /** The code that applies the lesson. */
  readonly code: readonly Excerpt[];
  /** The code to show beside the figure, by step. */
  readonly stepCode?: { readonly [step: string]: Excerpt } | undefined;
};

/**
 * A position that a lesson's script recorded, with the figure to draw there.
 * The first has the ID `intro`. A last one with the ID `experiment` has no text, and is drawn only to compare runs.
 * One with the ID `prediction` gives the question its own position; otherwise it shares that of the step before the answer.
 */
export type LessonStep = { readonly id: string; readonly seq: number; readonly figure: FigureSpec };

/** The recording of a lesson with one option of its control. */
export type LessonRunView = {
  readonly choice: string;
  /** The kill point at which it left the lesson. Its last two steps are the kill and the result, and its `answer` is an index in `kill.options`. */
  readonly killPoint?: string | undefined;
  /** The source ID of its stopped cluster, which exists until another lesson runs. */
  readonly source: string;
  readonly transactionVersion: TransactionVersion;
  /** Whether the run had a transactional ID, so that its figures depend on the transaction version. */
  readonly isTransactional: boolean;
  readonly startedAtMs: number;
  readonly endedAtMs: number;
  readonly steps: readonly LessonStep[];
  /** The values that the script observed. */
  readonly values: NarrationValues;
  /** A key of the text's `verdicts`, if it has them. Any but `correct` means that the run broke a guarantee. */
  readonly verdict: string | null;
};

/** The learner's progress in one lesson or challenge. */
export type LessonProgress = {
  readonly isFinished?: boolean | undefined;
  /** True if the latest prediction was wrong. */
  readonly isMissed?: boolean | undefined;
  /** The latest solution of a challenge. Version 0.2.0 saved none. */
  readonly solution?: Solution | undefined;
  /** The latest state of a challenge, whether or not it is solved. */
  readonly work?: ChallengeWork | undefined;
};

/** The learner's progress, by lesson ID. The entry that changed most recently is last. */
export type CourseProgress = { readonly [lesson: string]: LessonProgress };
