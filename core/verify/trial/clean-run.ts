/** Runs the application without faults, to learn its output, its requests and its pace. */
import { sleep } from '#core/base/clock.ts';
import { MessageError } from '#core/base/message.ts';
import type { StoredRecord } from '#core/checks/stored-records.ts';
import { verifyMessage } from '#core/lab-api/verify-messages.ts';
import type { FaultPoint } from '#core/lab-api/views/verify-views.ts';
import type { Expectation } from '../expectation.ts';
import { findInputIds, LAST_STEP } from '../workload.ts';
import { START_TIMEOUT_MS, type Trial } from './trial.ts';
import { runUserCheck } from './user-check.ts';

/** Exceeds the default of `auto.commit.interval.ms`. */
const PATIENCE_MS = 7_000;
/** Exceeds the default of `commit.interval.ms`, for which Kafka Streams can keep its output in a cache. */
const FLUSH_WAIT_MS = 35_000;
const SETTLE_MS = { step: 300, last: 1_500, incomplete: 3_000 };
const DISCONNECT_POLL_MS = 50;

/** The observations of one run without faults. */
export interface CleanRun {
  readonly output: readonly StoredRecord[];
  readonly points: readonly FaultPoint[];
  /** `TrialTopics.outputCount` at the end of each step. */
  readonly outputCounts: readonly number[];
  /** The time without progress after which the application is taken to have nothing left to do. */
  readonly patienceMs: number;
  readonly commitsOffsets: boolean;
  readonly hasCrashed: boolean;
}

/** The behaviour with which trials are compared. It has no expectation if the user's check decides. */
export type Baseline = CleanRun & { readonly expectation: Expectation | undefined };

/**
 * Runs the application to the end of its input.
 * @param isBatched Releases all input at once, which shows whether the output depends on how the input arrives.
 * @throws {MessageError} If the application does not work even without faults.
 */
export async function runClean(trial: Trial, isBatched: boolean): Promise<CleanRun> {
  const { topics, traffic } = trial;
  const outputCounts: number[] = [];
  await trial.startInstance();
  await trial.waitUntilReady();
  for (let step = isBatched ? LAST_STEP : 1; step <= LAST_STEP; step++) {
    await trial.release(step, isBatched ? 1 : step);
    await trial.waitUntil(() => trial.quietMs > getSettleMs(trial, step));
    requireReading(trial);
    outputCounts.push(topics.outputCount);
  }
  requireOutput(trial);
  const rejection = await runUserCheck(trial);
  if (rejection !== null)
    throw new MessageError(verifyMessage('verify.error.checkRejectsClean', { line: rejection }));
  await requireKillable(trial);
  const patienceMs = Math.max(
    PATIENCE_MS,
    trial.longestPauseMs > PATIENCE_MS ? FLUSH_WAIT_MS : 0,
    1.5 * trial.longestPauseMs,
  );
  return {
    output: topics.output,
    points: traffic.points,
    outputCounts,
    patienceMs,
    commitsOffsets: trial.isConsumed,
    hasCrashed: trial.instances.some(({ exitStatus }) => Boolean(exitStatus)),
  };
}

/** Returns the time without progress that ends a step. It is short only if there is evidence that the step is complete. */
function getSettleMs(trial: Trial, step: number): number {
  const ids = new Set(trial.topics.output.flatMap(findInputIds));
  const hasAllIds = trial.assignedInputs.every(({ id }) => ids.has(id));
  const isConsumed = trial.isConsumed && trial.openTransactions.length === 0;
  if (!hasAllIds && isConsumed) return SETTLE_MS.incomplete;
  if (step < LAST_STEP) return hasAllIds ? SETTLE_MS.step : PATIENCE_MS;
  if (isConsumed) return SETTLE_MS.last;
  return hasAllIds ? PATIENCE_MS : FLUSH_WAIT_MS;
}

function requireReading({ traffic, activity, current, context }: Trial): void {
  if (traffic.positions.size > 0) return;
  if (activity.hasConnected)
    throw new MessageError(verifyMessage('verify.error.noRead', { topic: context.workload.input.name }));
  throw new MessageError(
    current.exitStatus === undefined
      ? verifyMessage('verify.error.noConnection', { seconds: START_TIMEOUT_MS / 1000 })
      : verifyMessage('verify.error.exited', { status: current.exitStatus }),
  );
}

function requireOutput({ topics, context }: Trial): void {
  const empty = context.workload.outputs.find(
    ({ name }) => !topics.output.some(({ topic }) => topic === name),
  );
  // The user's check may need a topic that is written only after a failure.
  if (empty === undefined || (context.checkCommand !== undefined && topics.output.length > 0)) return;
  throw new MessageError(verifyMessage('verify.error.noOutput', { topic: empty.name }));
}

/** A process that outlives its command, as in a container or a build daemon, would make every kill a false one. */
async function requireKillable(trial: Trial): Promise<void> {
  await trial.stopApplication();
  for (let waitedMs = 0; trial.traffic.connections.size > 0; waitedMs += DISCONNECT_POLL_MS) {
    if (waitedMs > 2 * PATIENCE_MS) throw new MessageError(verifyMessage('verify.error.survived'));
    await sleep(trial.lab.clock, DISCONNECT_POLL_MS);
  }
}
