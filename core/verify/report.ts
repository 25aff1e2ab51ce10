/** Summarises the trials of a search, including everything that it did not try. */
import type { Message } from '#core/base/message.ts';
import { describeSchedule, verifyMessage } from '#core/lab-api/texts/verify-messages.ts';
import {
  countReplays,
  findBlockingTrial,
  isJudged,
  isReplayOnly,
  isUnjudged,
  listCountedTrials,
  listDecisiveTrials,
} from '#core/lab-api/trial-attempts.ts';
import type {
  ApplicationLine,
  Guarantee,
  TrialStatus,
  TrialView,
  VerifyReport,
} from '#core/lab-api/views/verify-views.ts';
import type { Baseline } from './baseline.ts';
import {
  describeDropped,
  describeUnread,
  describeUntestedDatabase,
  listRisks,
  type SearchCoverage,
} from './risks.ts';

/** The facts from which a report is derived. */
export interface SearchState extends SearchCoverage, Pick<VerifyReport, 'violations' | 'seed' | 'elapsedMs'> {
  readonly isRunning: boolean;
  /** The reason why the search ended early, if it did. */
  readonly obstacle: Message | undefined;
  /** Undefined until the clean runs agree. */
  readonly baseline: Baseline | undefined;
  /** The time that single faults have been running, and the most that can run at once. */
  readonly pace: { readonly elapsedMs: number; readonly jobs: number };
  /** The last lines of the application in the trials that were inconclusive or stalled, by trial ID. */
  readonly lastLines: ReadonlyMap<number, readonly ApplicationLine[]>;
  readonly allowsRestart: boolean;
}

/** Returns the report for the current state of a search. Its result depends only on the attempts and on what they cover. */
export function createReport(state: SearchState): VerifyReport {
  const { trialDetails, violations, seed, elapsedMs, baseline, isRunning } = state;
  const remainingMs = estimateRemainingMs(state);
  const { result, summary } = decide(state, remainingMs);
  const blocker = findBlockingTrial(trialDetails);
  const { main = [], minor = [] } = result === 'passed' && baseline ? listRisks(state, baseline) : {};
  const notTried = baseline === undefined ? [] : [...listNotTried(state, baseline)];
  return {
    result,
    summary: isRunning ? summary : joinSentences(summary, describeRestarts(trialDetails)),
    trials: trialDetails.filter(isJudged).length,
    violations: violations.map((violation) => ({
      ...violation,
      ...(state.plan === undefined && {
        reproduced: { times: violation.trialIds.length, of: countReplays(trialDetails) },
      }),
    })),
    risks: main,
    notTried: [...notTried, ...minor.filter((risk) => !notTried.some(({ key }) => key === risk.key))],
    notes: baseline === undefined ? [] : [...listNotes(state, baseline)],
    applicationOutput: (result === 'inconclusive' && blocker && state.lastLines.get(blocker.id)) || [],
    seed,
    elapsedMs,
    remainingMs,
    // Pairs never run out, so those that the budget cut short are of no interest.
    trialDetails: trialDetails
      .filter(({ purpose, status }) => purpose !== 'pair' || status !== 'notTried')
      .map((trial) => ({ ...trial })),
  };
}

function decide(state: SearchState, remainingMs: number | null): Pick<VerifyReport, 'result' | 'summary'> {
  const { isRunning, violations, trialDetails } = state;
  const [violation] = violations;
  if (isRunning) {
    const suspicion = trialDetails.find(
      ({ status, anomaly }) => status === 'running' && anomaly !== null,
    )?.note;
    return {
      result: 'running',
      summary: violation?.headline ?? suspicion ?? verifyMessage('verify.summary.running'),
    };
  }
  if (violation !== undefined) return { result: 'failed', summary: violation.headline };
  const doubt = findDoubt(state, remainingMs);
  if (doubt !== undefined) return { result: 'inconclusive', summary: doubt };
  const guarantee = verifyMessage(`verify.checked.${getCriterion(state)}`);
  const summary =
    state.plan === undefined
      ? verifyMessage('verify.summary.replayPassed', { count: countReplays(trialDetails), guarantee })
      : verifyMessage('verify.summary.passed', { trials: trialDetails.filter(isJudged).length, guarantee });
  return { result: 'passed', summary };
}

function getCriterion({ commands, workload }: SearchState): Guarantee | 'check' {
  return commands.check === undefined ? workload.guarantee : 'check';
}

/** Returns the reason why a search without a violation is not a pass, if there is one. */
function findDoubt(state: SearchState, remainingMs: number | null): Message | undefined {
  const { obstacle, trialDetails, plan, elapsedMs, allowsRestart, shard } = state;
  if (obstacle !== undefined) return obstacle;
  const decisive = listDecisiveTrials(trialDetails);
  const total = decisive.length;
  if (
    plan === undefined &&
    decisive.every(({ status }) => status === 'notReached' || status === 'notApplicable')
  )
    return verifyMessage('verify.summary.notReplayed');
  const untried = count(decisive, 'notTried');
  if (untried > 0) {
    const seconds = Math.ceil((elapsedMs + (remainingMs ?? 0)) / 10_000) * 10;
    return verifyMessage('verify.summary.untried', { count: untried, total, seconds });
  }
  const unjudged = decisive.filter(isUnjudged);
  if (unjudged[0] !== undefined)
    return verifyMessage(`verify.summary.${plan === undefined ? 'unjudgedReplays' : 'unjudged'}`, {
      count: unjudged.length,
      total,
      first: describeTrial(unjudged[0]),
    });
  const restarted = decisive.find(({ status }) => status === 'restarted');
  if (restarted !== undefined && !allowsRestart)
    return [
      verifyMessage(`verify.intact.${getCriterion(state)}`),
      describeTrial(restarted),
      verifyMessage('verify.summary.stalled'),
    ].reduce(joinSentences);
  // One of several shards can be empty.
  if (shard.count === 1 && !decisive.some(isJudged)) return verifyMessage('verify.summary.noFault');
  return undefined;
}

function joinSentences(first: Message, second: Message | undefined): Message {
  return second === undefined ? first : verifyMessage('verify.sentences', { first, second });
}

/** Returns a sentence about the trials that finished only after a forced restart, if there are any. */
export function describeRestarts(trials: readonly TrialView[]): Message | undefined {
  const restarts = count(isReplayOnly(trials) ? trials : listCountedTrials(trials), 'restarted');
  return restarts === 0 ? undefined : verifyMessage('verify.summary.restarts', { count: restarts });
}

/** Extrapolates from the single faults that have ended or, before the first, from the clean runs. */
function estimateRemainingMs({ trialDetails, pace }: SearchState): number | null {
  const singles = trialDetails.filter(({ purpose }) => purpose === 'single');
  const done = singles.filter(({ durationMs }) => durationMs !== null).length;
  if (done === singles.length) return null;
  const cleanMs = (trialDetails[0]?.durationMs ?? 0) / pace.jobs;
  return Math.round((singles.length - done) * (done === 0 ? cleanMs : pace.elapsedMs / done));
}

function* listNotTried(state: SearchState, baseline: Baseline): Iterable<Message> {
  const { trialDetails, plan, shard, commands } = state;
  const decisive = listDecisiveTrials(trialDetails);
  yield* decisive
    .filter((trial) => isUnjudged(trial) || (trial.status === 'notApplicable' && trial.purpose !== 'pair'))
    .map(describeTrial);
  const unread = describeUnread(baseline);
  if (unread) yield unread;
  if (plan === undefined) {
    yield verifyMessage('verify.notTried.replay');
    return;
  }
  const singles = decisive.filter(({ purpose }) => purpose === 'single');
  const untried = count(singles, 'notTried');
  if (untried > 0) yield verifyMessage('verify.notTried.budget', { count: untried, total: singles.length });
  for (const [reason, cells] of Map.groupBy(plan.omitted, (cell) => cell.reason))
    yield verifyMessage('verify.notTried.omitted', {
      count: cells.length,
      kinds: [...new Set(cells.map(({ fault }) => fault.kind))].join(', '),
      reason: verifyMessage(`verify.omitted.${reason}`),
    });
  yield verifyMessage('verify.notTried.otherRequests');
  yield verifyMessage('verify.notTried.pairs', {
    count: trialDetails.filter((trial) => trial.purpose === 'pair' && isJudged(trial)).length,
  });
  if (shard.count > 1) yield verifyMessage('verify.notTried.shard', shard);
  yield verifyMessage('verify.notTried.lateRequest');
  yield verifyMessage(commands.read === undefined ? 'verify.notTried.external' : 'verify.notTried.unread');
  const database = describeUntestedDatabase(state);
  if (database) yield database;
}

function* listNotes({ trialDetails, settleMs }: SearchState, baseline: Baseline): Iterable<Message> {
  const { expectation, inputs, output } = baseline;
  const accepted = inputs.filter(({ outcome }) => outcome === 'accepted');
  const dropped = describeDropped(baseline);
  yield verifyMessage(`verify.matching.${expectation?.matching ?? 'check'}`);
  yield verifyMessage('verify.note.baseline', { inputs: accepted.length, outputs: output.length });
  if (dropped) yield dropped;
  yield verifyMessage('verify.note.settle', { seconds: settleMs / 1000 });
  yield verifyMessage('verify.note.timers');
  const retries = trialDetails.filter(({ retryOf, durationMs }) => retryOf !== null && durationMs !== null);
  if (retries.length > 0) yield verifyMessage('verify.note.retried', { count: retries.length });
  yield* trialDetails.filter(({ status }) => status === 'restarted').map(describeTrial);
}

function describeTrial({ schedule, note, snapshot }: TrialView): Message {
  const trial = verifyMessage('verify.note.trial', {
    schedule: describeSchedule(schedule),
    note: note ?? '',
  });
  return snapshot === null ? trial : verifyMessage('verify.note.snapshot', { trial, snapshot });
}

function count(trials: readonly TrialView[], status: TrialStatus): number {
  return trials.filter((trial) => trial.status === status).length;
}
