/** View types for challenges. A game is identified by its challenge, its program and its list of moves. */
import type { ChallengeId, ChapterId } from '../course-outline.ts';
import type { FaultKind } from '../fault-kinds.ts';
import type { Bilingual } from './scenario-text.ts';
import type { SequenceView } from './sequence-views.ts';
import type { Anomaly } from './verify-views.ts';

/** The moves that inject a fault at the waiting request. `CHALLENGE_TEXT` describes each one. */
export const FAULT_MOVES = [
  'lose-request',
  'lose-response',
  'retriable-error',
  'delay-request',
  'kill',
  'zombie',
  'rebalance',
  'lose-leader',
  'network-partition',
  'pause-broker',
] as const satisfies readonly FaultKind[];
export type FaultMove = (typeof FAULT_MOVES)[number];

/** All moves. `release` ends a `delay-request` and `resume` a `zombie`; the others apply to the waiting request. */
export const MOVES = ['deliver', ...FAULT_MOVES, 'release', 'resume'] as const;
export type Move = (typeof MOVES)[number];

/** The limits of one game. They end a program that loops, and keep a replay of all moves fast. */
export const GAME_LIMITS = { moves: 40, faults: 3 } as const;

/** Returns true if a move counts as a fault. */
export function isFaultMove(move: Move): move is FaultMove {
  return FAULT_MOVES.some((fault) => fault === move);
}

/** A way in which the output breaks a guarantee. `aborted-read`: a record is visible although the program aborted it. */
export type AnomalyKind = Extract<Anomaly, 'duplicate' | 'lost' | 'reordered' | 'aborted-read'>;

/**
 * A way in which a program fails although its output may be correct.
 * - `incomplete`: it has not run to its end, sent every record, ended its transactions and committed its offsets.
 * - `stalled`: a running instance's transaction timed out.
 * - `crashed`: one instance finished the work, but another that was never paused exited with an exception.
 */
export type Defect = 'incomplete' | 'stalled' | 'crashed';

/** A broken guarantee, with the record's value and the offsets that show it. */
export type AnomalyView = {
  readonly kind: AnomalyKind;
  readonly value: string;
  readonly offsets: readonly number[];
};

/** The parts of a challenge that the learner edits. */
export type Program = {
  readonly settings: { readonly [name: string]: string };
  /** Every statement once, in order. `statement` is an index into `ChallengeView.statements`. */
  readonly steps: readonly { readonly statement: number; readonly isEnabled: boolean }[];
};

/** The attack and the fix with which a learner solved a challenge. */
export type Solution = { readonly attack: readonly Move[]; readonly program: Program };

/** The state in which a learner left a challenge. */
export type ChallengeWork = {
  readonly part: 'break' | 'fix';
  readonly moves: readonly Move[];
  /** The latest moves that reached the goal. */
  readonly attack?: readonly Move[] | undefined;
  readonly program: Program;
  /** The number of hints that are shown in each part. */
  readonly hintCounts: { readonly break: number; readonly fix: number };
};

/** A Kafka config with the values that the learner can choose. The first is its initial value. */
export type ChallengeSetting = {
  readonly name: string;
  /** `client`: both the producer and the consumer. */
  readonly scope: 'client' | 'producer' | 'consumer' | 'topic' | 'cluster';
  readonly choices: readonly [string, ...string[]];
};

/** One or more lines of Java that the learner can move within its block or comment out. */
export type StatementView = {
  readonly code: string;
  /** `setup` runs once before a processor's loop, and `catch` after an exception. Undefined for the main block. */
  readonly block?: 'setup' | 'catch' | undefined;
  /** The index of a statement with which the learner can replace this one. Only the enabled one of such a pair is listed. */
  readonly alternative?: number | undefined;
};

/** The text of a challenge in one language. */
export type ChallengeText = {
  readonly title: string;
  readonly intro: string;
  /** The goals of the two parts. */
  readonly breakGoal: string;
  readonly fixGoal: string;
  /** From a nudge to the solution. */
  readonly breakHints: readonly string[];
  readonly fixHints: readonly string[];
  /** The general rule, shown once both parts are solved. */
  readonly explanation: string;
};

/** A challenge as the window lists and edits it. */
export type ChallengeView = {
  readonly id: ChallengeId;
  readonly chapter: ChapterId;
  readonly text: Bilingual<ChallengeText>;
  readonly settings: readonly ChallengeSetting[];
  readonly statements: readonly StatementView[];
  /** True if the statements run once for each record of an input topic. */
  readonly isProcessor: boolean;
  readonly faults: readonly FaultMove[];
  readonly fewestFaults: number;
  /** The program to break. */
  readonly program: Program;
};

/** A request that waits for a move. */
export type WaitingRequestView = {
  readonly frame: number;
  readonly api: string;
  /** Its number among the game's requests to that API, from 1. */
  readonly nth: number;
  /** The label of the process that sent it. */
  readonly process: string;
  /** True for an EndTxn request that aborts. */
  readonly isAbort: boolean;
};

/** The state of one instance of the program. */
export type InstanceView = {
  /** The label of its process, such as `A`. */
  readonly process: string;
  readonly state: 'running' | 'paused' | 'finished' | 'failed';
  /** The statement that it is executing, if any. */
  readonly statement: number | null;
  /** The exception with which it failed. */
  readonly error: string | null;
};

/** A game after its last move. */
export type GameView = {
  readonly sequence: SequenceView;
  /** The position before the last move. Null before the first. */
  readonly previousSeq: number | null;
  readonly waiting: WaitingRequestView | null;
  /** Empty once the game is over. */
  readonly legalMoves: readonly Move[];
  readonly instances: readonly InstanceView[];
  /** The values that a `read_committed` consumer receives from the output topic. */
  readonly visibleValues: readonly string[];
  /** A record is reported as lost only once the game is over. */
  readonly anomalies: readonly AnomalyView[];
  /** True if an anomaly is the one that part 1 asks for. */
  readonly isGoalReached: boolean;
  /** Once the game is over, the input that has no output, but that the next start would read again. */
  readonly unprocessedValues: readonly string[];
  readonly defect: Defect | null;
};

/** A game that was played automatically. Its moves replay it. */
export type ChallengeTrial = {
  readonly moves: readonly Move[];
  readonly result: 'passed' | Defect | AnomalyKind;
  /** The number of moves after which its replay opens: all of them, unless the program stalled earlier. */
  readonly position: number;
};

/** The test of a fix. A trial is null until it has run, and none follows a failed baseline. */
export type FixSearchView = {
  readonly status: 'running' | 'passed' | 'failed';
  /** The game without faults. */
  readonly baseline: ChallengeTrial | null;
  /** The learner's moves from part 1, if there are any. */
  readonly attack: ChallengeTrial | null;
  /** Each fault at each request of the baseline. */
  readonly cells: readonly {
    readonly api: string;
    readonly nth: number;
    readonly fault: FaultMove;
    readonly trial: ChallengeTrial | null;
  }[];
};
