/** Runs the application without faults, to learn its output, its requests and its pace. */
import { sleep } from '#core/base/clock.ts';
import { type Message, MessageError } from '#core/base/message.ts';
import { verifyMessage } from '#core/lab-api/texts/verify-messages.ts';
import type { FaultPoint } from '#core/lab-api/views/verify-views.ts';
import type { Observation, OutputRecord } from '../observation.ts';
import { findInputIds, getLastStep } from '../workload.ts';
import type { Trial } from './trial.ts';
import { runUserCheck } from './user-check.ts';

/** Exceeds the default of `auto.commit.interval.ms`. */
const PATIENCE_MS = 7_000;
/** Exceeds the default of `commit.interval.ms`, for which Kafka Streams can keep its output in a cache. */
const FLUSH_WAIT_MS = 35_000;
const SETTLE_MS = { step: 300, last: 1_500, unmatched: 3_000 };
const DISCONNECT_POLL_MS = 50;

/** The observations of one run without faults. */
export interface CleanRun extends Observation {
  /** The committed records of every topic but the input. */
  readonly records: readonly OutputRecord[];
  readonly points: readonly FaultPoint[];
  /** The names of the input partitions that the application read. */
  readonly partitions: readonly string[];
  /** `Trial.outputCount` at the end of each step. */
  readonly outputCounts: readonly number[];
  /** The time without progress after which the application is taken to have nothing left to do. */
  readonly patienceMs: number;
  /** True if it commits its offsets, or its input is a command. */
  readonly confirmsInput: boolean;
  /** The time that it took for each input, including the time to observe the output. */
  readonly recordMs: number;
  /** For each step with faults, the round trips to the database for one input. Empty without `--database`. */
  readonly roundTrips: readonly number[];
  /** The topics that it wrote without acks=all. */
  readonly weakAckTopics: readonly string[];
  readonly hasGroup: boolean;
  readonly hasCrashed: boolean;
}

/** The additional input that keeps the application busy in each step with faults. */
export interface Backlog extends Pick<CleanRun, 'recordMs'> {
  /** 0 if its output could not be judged. */
  readonly count: number;
}

/** The differences between the runs without faults. */
export interface CleanRunOptions {
  /** Releases all input at once, which shows whether the output depends on how the input arrives. */
  readonly isBatched: boolean;
  /** Adds a backlog. Unless the run is batched, it arrives no faster than the application works. */
  readonly backlog?: Backlog;
  /** The first run, whose output this one waits for. */
  readonly first: CleanRun | undefined;
}

/**
 * Runs the application to the end of its input.
 * @throws {MessageError} If the application does not work even without faults.
 */
export async function runClean(trial: Trial, options: CleanRunOptions): Promise<CleanRun> {
  const { isBatched, first, backlog } = options;
  const { topics, traffic, context, instances, database } = trial;
  const lastStep = getLastStep(context.workload);
  const steps: StepMeasures[] = [];
  if (first === undefined) await database?.probe();
  await trial.start();
  await trial.waitUntilReading(first?.partitions.length);
  for (let step = isBatched ? lastStep : 1; step < lastStep; step++)
    steps.push(await runStep(trial, step, backlog));
  const earlierCount = trial.outputCount;
  const getPace = measurePace(trial);
  await trial.release(lastStep, { backlogCount: backlog?.count ?? 0 });
  await trial.waitForEvidence(() => trial.quietMs > getFinalWaitMs(trial, options, earlierCount));
  requireInput(trial);
  const problem = trial.input.findEndError() ?? findMissingOutput(trial, first) ?? findMissingTraffic(trial);
  if (problem !== undefined) throw new MessageError(problem);
  const roundTrips = database ? listRoundTrips(steps, database.roundTrips) : [];
  if (database && first === undefined && !roundTrips.some(Boolean))
    throw new MessageError(
      verifyMessage('verify.error.bypassesProxy', { address: '{database}', port: '{database-port}' }),
    );
  const rejection = context.repeatsInput ? null : await runUserCheck(trial);
  if (rejection !== null)
    throw new MessageError(verifyMessage('verify.error.checkRejectsClean', { line: rejection }));
  await requireKillable(trial);
  return {
    ...trial.observation,
    records: topics.records.filter(({ isCommitted }) => isCommitted),
    points: traffic.points,
    partitions: [...traffic.positions.keys()],
    outputCounts: steps.map(({ outputCount }) => outputCount),
    recordMs: isBatched ? getPace() : Math.max(...steps.slice(1).map(({ recordMs }) => recordMs)),
    roundTrips,
    weakAckTopics: [...traffic.weakAckTopics],
    patienceMs: Math.max(
      PATIENCE_MS,
      trial.longestPauseMs > PATIENCE_MS ? FLUSH_WAIT_MS : 0,
      1.5 * trial.longestPauseMs,
    ),
    confirmsInput: trial.isConfirmed,
    hasGroup: instances.some((each) => traffic.getActivity(each).sessionTimeoutMs > 0),
    hasCrashed: instances.some(({ exitStatus }) => Boolean(exitStatus)),
  };
}

type StepMeasures = Readonly<Record<'outputCount' | 'recordMs' | 'roundTrips' | 'earlierRoundTrips', number>>;

/** An application that writes on a long timer may use its database only after the steps with faults have ended. */
function listRoundTrips([, ...steps]: readonly StepMeasures[], total: number): readonly number[] {
  const isLate = steps.every(({ roundTrips }) => roundTrips === 0);
  return steps.map(({ roundTrips, earlierRoundTrips }) => (isLate ? total - earlierRoundTrips : roundTrips));
}

/** With a database, the first input arrives alone, as it does in the trials that count its round trips. */
async function runStep(trial: Trial, step: number, backlog: Backlog | undefined): Promise<StepMeasures> {
  const { database, input } = trial;
  const waitForEnd = () => trial.waitUntil(() => trial.quietMs > getStepWaitMs(trial));
  const earlier = { roundTrips: database?.roundTrips ?? 0, outputCount: trial.outputCount };
  const countRoundTrips = () => (database?.roundTrips ?? 0) - earlier.roundTrips;
  if (database && step > 1) {
    trial.feed(step, 0);
    await trial.waitUntil(() => input.submitted.some((each) => each.step === step), PATIENCE_MS);
    trial.resetQuiet();
    await waitForEnd();
  }
  const ofFirstInput = trial.outputCount > earlier.outputCount ? countRoundTrips() : 0;
  const getPace = measurePace(trial);
  await trial.release(step);
  await waitForEnd();
  requireInput(trial);
  const measures = {
    outputCount: trial.outputCount,
    recordMs: getPace(),
    earlierRoundTrips: earlier.roundTrips,
    roundTrips: ofFirstInput || countRoundTrips(),
  };
  for (let backlogCount = 1; step > 1 && backlog && backlogCount <= backlog.count; backlogCount++) {
    await trial.release(step, { backlogCount });
    await trial.wait(backlog.recordMs);
  }
  return measures;
}

/** Returns a function that gives the time from now to the latest output, for each input that was submitted since. */
function measurePace(trial: Trial): () => number {
  const { nowMs, input } = trial;
  const earlierCount = input.assigned.length;
  return () => Math.max(1, (trial.outputMs - nowMs) / Math.max(1, input.assigned.length - earlierCount));
}

/** Returns the input IDs in the output and the dead letters. */
export function listHandledIds({ output, deadLetters }: Observation): Set<string> {
  return new Set([...output, ...deadLetters].flatMap(findInputIds));
}

function hasAllIds(trial: Trial): boolean {
  const ids = listHandledIds(trial.observation);
  return trial.input.isDelivered && trial.input.assigned.every(({ id }) => ids.has(id));
}

/** Returns the time without progress that ends a step. Ending one early only moves the faults. */
function getStepWaitMs(trial: Trial): number {
  if (hasAllIds(trial)) return SETTLE_MS.step;
  const isUnmatched = trial.outputCount > 0 && listHandledIds(trial.observation).size === 0;
  return isUnmatched && trial.isConfirmed ? SETTLE_MS.unmatched : PATIENCE_MS;
}

/** Returns the time without progress that ends the run. It is below `--settle` only if there is evidence that the output is complete. */
function getFinalWaitMs(trial: Trial, { first, backlog }: CleanRunOptions, earlierCount: number): number {
  const idCount = listHandledIds(trial.observation).size;
  const isConfirmed = trial.isConfirmed && trial.openTransactions.length === 0;
  const isLikeFirst = first !== undefined && idCount > 0 && idCount >= listHandledIds(first).size;
  if (hasAllIds(trial) || (isLikeFirst && trial.input.isDelivered && !backlog))
    return isConfirmed ? SETTLE_MS.last : PATIENCE_MS;
  // Nothing shows how much of a backlog an application filters out.
  if (isLikeFirst && trial.input.isDelivered) return first.patienceMs;
  if (idCount === 0 && trial.outputCount > earlierCount)
    return isConfirmed ? Math.max(SETTLE_MS.unmatched, 1.5 * trial.longestPauseMs) : FLUSH_WAIT_MS;
  return trial.context.settleMs;
}

/** @throws {MessageError} If the application has taken no input. */
function requireInput({ input, current }: Trial): void {
  const error = input.findStartError(current);
  if (error !== undefined) throw new MessageError(error);
}

/** Returns what was seen instead, if an output is empty. */
function findMissingOutput(trial: Trial, first: CleanRun | undefined): Message | undefined {
  const { topics, context, rows, instances, input } = trial;
  const { workload, commands, settleMs } = context;
  // The user's check may need a topic that is written only after a failure.
  if (commands.check !== undefined && trial.outputCount > 0) return undefined;
  if (rows?.output.length && !rows.output.some((row) => findInputIds(row).length > 0))
    return verifyMessage('verify.error.noIdInRows', {
      line: rows.output[0]?.value.slice(0, 100) ?? '',
      id: '{id}',
      uuid: '{uuid}',
    });
  const empty = workload.outputs.find(({ name }) => !topics.output.some(({ topic }) => topic === name))?.name;
  if (empty === undefined && rows?.output.length !== 0) return undefined;
  const output = empty ?? '--read';
  if (first !== undefined) return verifyMessage('verify.error.remembers', { output, tmp: '{tmp}' });
  const exits = instances.flatMap(({ exitStatus }) => exitStatus || []);
  const [status] = exits;
  if (status !== undefined)
    return verifyMessage('verify.error.keepsExiting', { count: exits.length, status });
  if (topics.records.some(({ topic }) => topic === empty))
    return verifyMessage(`verify.error.${trial.openTransactions.length > 0 ? 'leftOpen' : 'aborts'}`, {
      output,
    });
  if (trial.observation.output.length > 0) return verifyMessage('verify.error.oneEmpty', { output });
  const others = [...new Set(topics.records.map(({ topic }) => topic))].join(', ');
  if (others !== '' && empty !== undefined)
    return verifyMessage('verify.error.elsewhere', { output, others });
  const seen = { output, count: input.assigned.length, seconds: settleMs / 1000 };
  if (empty === undefined) return verifyMessage('verify.error.noRows', seen);
  if (!trial.activity.hasConnected) return verifyMessage('verify.error.noConnection', seen);
  return verifyMessage(`verify.error.${trial.isConfirmed ? 'noOutput' : 'noProgress'}`, seen);
}

/** With `--send` and `--read`, an application that uses another broker has complete output, but is out of reach of the faults. */
function findMissingTraffic({ traffic, instances, current, nowMs }: Trial): Message | undefined {
  if (traffic.points.length > 0) return undefined;
  return instances.some((each) => traffic.getActivity(each).hasConnected)
    ? verifyMessage('verify.error.noFaultPoint')
    : verifyMessage('verify.error.noConnection', { seconds: Math.round((nowMs - current.startedMs) / 1000) });
}

/** A process that outlives its command, as in a container or a build daemon, would make every kill a false one. */
async function requireKillable(trial: Trial): Promise<void> {
  await trial.stopApplication();
  for (let waitedMs = 0; trial.traffic.connections.size > 0; waitedMs += DISCONNECT_POLL_MS) {
    if (waitedMs > 2 * PATIENCE_MS) throw new MessageError(verifyMessage('verify.error.survived'));
    await sleep(trial.lab.clock, DISCONNECT_POLL_MS);
  }
}
