/** Learns from runs without faults how the application behaves, and proves that its output can be judged. */
import { requireNonNull } from '#core/base/assert.ts';
import { MessageError } from '#core/base/message.ts';
import { verifyMessage } from '#core/lab-api/verify-messages.ts';
import { describeDisagreement } from './disagreement.ts';
import { type Expectation, guessExpectations, learnIdExpectation, noticesRepetition } from './expectation.ts';
import { toPointKey } from './plan.ts';
import { type CleanRun, type CleanRunOptions, listHandledIds } from './trial/clean-run.ts';
import type { UserCommands } from './trial/user-commands.ts';

/** The behaviour with which trials are compared. */
export interface Baseline extends CleanRun {
  /** Undefined if the user's check decides. */
  readonly expectation: Expectation | undefined;
  /** The keys of the points that a trial can count on: first requests that every clean run sent. */
  readonly regularPoints: ReadonlySet<string>;
  /** False if two copies of the application disturbed each other, as when they need the same port or lock file. */
  readonly canRunConcurrently: boolean;
}

/** Runs the application without faults. @throws {MessageError} If it does not work. */
export type CleanRunner = (purpose: 'clean' | 'control', options: CleanRunOptions) => Promise<CleanRun>;

/**
 * Runs the application alone, then twice more, once of them with all input at once. A comparison without IDs also needs a control run.
 * @param isConcurrent Runs the second and third at the same time, to learn whether trials can.
 * @throws {MessageError} If a run fails, or no comparison is proven.
 */
export async function learnBaseline(
  run: CleanRunner,
  commands: UserCommands,
  isConcurrent: boolean,
): Promise<Baseline> {
  const first = await run('clean', { isBatched: false, first: undefined });
  const repeat = (isBatched: boolean) => run('clean', { isBatched, first });
  const together = isConcurrent ? await Promise.allSettled([repeat(false), repeat(true)]) : [];
  const undisturbed: CleanRun[] = [];
  for (const result of together) {
    if (result.status === 'rejected' && !(result.reason instanceof MessageError)) throw result.reason;
    if (result.status === 'fulfilled' && result.value.hasCrashed === first.hasCrashed)
      undisturbed.push(result.value);
  }
  const canRunConcurrently = undisturbed.length === 2;
  const others = canRunConcurrently ? undisturbed : [await repeat(false), await repeat(true)];
  const second = requireNonNull(others[0], 'second run');
  const runs = [first, ...others];
  const points = new Map([...first.points, ...second.points].map((point) => [toPointKey(point), point]));
  const secondKeys = new Set(second.points.map(toPointKey));
  const regular = first.points.filter(({ nth }) => nth === 1).map(toPointKey);
  return {
    ...first,
    points: [...points.values()],
    regularPoints: new Set(regular.filter((key) => secondKeys.has(key))),
    patienceMs: Math.max(first.patienceMs, second.patienceMs),
    expectation: commands.check === undefined ? await proveExpectation(run, runs, commands) : undefined,
    canRunConcurrently,
  };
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
