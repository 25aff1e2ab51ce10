/** Learns from runs without faults how the application behaves, and proves that its output can be judged. */
import { MessageError } from '#core/base/message.ts';
import { verifyMessage } from '#core/lab-api/texts/verify-messages.ts';
import { describeDisagreement } from './disagreement.ts';
import {
  type Expectation,
  guessExpectations,
  hasFamiliarOutput,
  learnIdExpectation,
  noticesRepetition,
} from './expectation.ts';
import { toPointKey } from './fault-points.ts';
import { type Backlog, type CleanRun, type CleanRunOptions, listHandledIds } from './trial/clean-run.ts';
import type { UserCommands } from './trial/user-commands.ts';
import { getBacklogMax, type Workload } from './workload.ts';

/** A slow application gets a shorter backlog, of about this much work. */
const BACKLOG = { workMs: 15_000, countMin: 12 };

/** The behaviour with which trials are compared. */
export interface Baseline extends CleanRun {
  /** Undefined if the user's check decides. */
  readonly expectation: Expectation | undefined;
  /** The keys of the points that a trial can count on: first requests that every clean run sent. */
  readonly regularPoints: ReadonlySet<string>;
  readonly backlog: Backlog;
  /** False if two copies of the application disturbed each other, as when they need the same port or lock file. */
  readonly canRunConcurrently: boolean;
}

/** Runs the application without faults. @throws {MessageError} If it does not work. */
export type CleanRunner = (purpose: 'clean' | 'control', options: CleanRunOptions) => Promise<CleanRun>;

/**
 * Runs the application alone, then twice more, once of them with all input and a backlog at once.
 * A comparison without IDs also needs a control run.
 * @param isConcurrent Runs the second and third at the same time, to learn whether trials can.
 * @throws {MessageError} If a run fails, or no comparison is proven.
 */
export async function learnBaseline(
  run: CleanRunner,
  { commands, workload }: { readonly commands: UserCommands; readonly workload: Workload },
  isConcurrent: boolean,
): Promise<Baseline> {
  const first = await run('clean', { isBatched: false, first: undefined });
  const { recordMs } = first;
  const count = Math.min(
    getBacklogMax(workload),
    Math.max(BACKLOG.countMin, Math.round(BACKLOG.workMs / recordMs)),
  );
  // A trial uses only part of the backlog, which only counting by ID can judge. All IDs of a command have the same output.
  const isCounted =
    (commands.send ?? commands.check) === undefined && learnIdExpectation([first]) !== undefined;
  const repeat: Repeat = (isBatched, hasBacklog = false) =>
    run('clean', { isBatched, first, ...(hasBacklog && { backlog: { count, recordMs } }) });
  const together = isConcurrent ? await Promise.allSettled([repeat(false), repeat(true, isCounted)]) : [];
  const undisturbed: CleanRun[] = [];
  for (const result of together) {
    if (result.status === 'rejected' && !(result.reason instanceof MessageError)) throw result.reason;
    if (result.status === 'fulfilled' && result.value.hasCrashed === first.hasCrashed)
      undisturbed.push(result.value);
  }
  const canRunConcurrently = undisturbed.length === 2;
  const [concurrent, batched] = canRunConcurrently ? undisturbed : [];
  const second = concurrent ?? (await repeat(false));
  const { runs, burst } = isCounted
    ? await proveBacklog(repeat, [first, second], batched)
    : { runs: [first, second, batched ?? (await repeat(true))] };
  const { inputs, output, deadLetters, records } = burst ?? first;
  const points = new Map([...first.points, ...second.points].map((point) => [toPointKey(point), point]));
  const secondKeys = new Set(second.points.map(toPointKey));
  const regular = first.points.filter(({ nth }) => nth === 1).map(toPointKey);
  return {
    ...first,
    inputs,
    output,
    deadLetters,
    records,
    backlog: {
      count: burst || commands.send !== undefined ? count : 0,
      recordMs: burst?.recordMs ?? recordMs,
    },
    points: [...points.values()],
    regularPoints: new Set(regular.filter((key) => secondKeys.has(key))),
    patienceMs: Math.max(first.patienceMs, second.patienceMs),
    expectation: commands.check === undefined ? await proveExpectation(run, runs, commands) : undefined,
    canRunConcurrently,
  };
}

type Repeat = (isBatched: boolean, hasBacklog?: boolean) => Promise<CleanRun>;

/**
 * Returns the runs that must agree and, if the backlog can be used, the one that got it at once. Output of a new kind is either a
 * rule about the further records, such as a limit on `{n}`, or a loss under load. A run that gets them slowly tells the two apart.
 */
async function proveBacklog(
  repeat: Repeat,
  stepwise: readonly [CleanRun, CleanRun],
  batched: CleanRun | undefined,
): Promise<{ readonly runs: readonly CleanRun[]; readonly burst?: CleanRun }> {
  const tryBacklog = (isBatched: boolean) =>
    repeat(isBatched, true).catch((error: unknown) => {
      if (error instanceof MessageError) return undefined;
      throw error;
    });
  const agree = (...runs: CleanRun[]) => learnIdExpectation([...stepwise, ...runs]) !== undefined;
  const burst = batched ?? (await tryBacklog(true));
  if (burst && agree(burst) && hasFamiliarOutput(burst, stepwise[0]))
    return { runs: [...stepwise, burst], burst };
  const plain = await repeat(true);
  const paced = burst && agree(plain) ? await tryBacklog(false) : undefined;
  return burst && paced && agree(paced)
    ? { runs: [...stepwise, paced, burst], burst }
    : { runs: [...stepwise, plain] };
}

async function proveExpectation(
  run: CleanRunner,
  runs: readonly CleanRun[],
  { send, read }: UserCommands,
): Promise<Expectation> {
  const exact = learnIdExpectation(runs);
  if (exact !== undefined) return exact;
  const hasIds = runs.some((each) => listHandledIds(each).size > 0);
  if (send !== undefined && !hasIds)
    throw new MessageError(verifyMessage('verify.error.noIdInOutput', { id: '{id}', uuid: '{uuid}' }));
  // A command's input and rows differ between runs, so only IDs can match them.
  const guesses = send === undefined && read === undefined ? guessExpectations(runs) : [];
  if (guesses.length === 0) throw new MessageError(describeDisagreement(runs));
  const control = await run('control', { isBatched: false, first: runs[0] });
  const proven = guesses.find((guess) => noticesRepetition(guess, control));
  if (proven === undefined)
    throw new MessageError(verifyMessage('verify.error.unproven', { id: '{id}', uuid: '{uuid}' }));
  return proven;
}
