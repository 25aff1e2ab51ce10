/** Summarises the trials of a search, including everything that it did not try. */
import type { Message } from '#core/base/message.ts';
import { describeSchedule, verifyMessage } from '#core/lab-api/verify-messages.ts';
import type { TrialStatus, TrialView, VerifyReport } from '#core/lab-api/views/verify-views.ts';
import type { Expectation } from './expectation.ts';
import type { Shard } from './plan.ts';

/** A search in which a larger share of the trials has no result is inconclusive as a whole. */
const INCONCLUSIVE_SHARE_MAX = 0.1;

/** The facts from which a report is derived. */
export interface SearchState
  extends Pick<VerifyReport, 'trialDetails' | 'violations' | 'applicationOutput' | 'seed' | 'elapsedMs'> {
  readonly isRunning: boolean;
  /** The reason why the search ended early, if it did. */
  readonly obstacle: Message | undefined;
  /** Undefined until the clean runs agree. */
  readonly matching: Expectation['matching'] | 'check' | undefined;
  /** The numbers of records in a clean run. */
  readonly cleanCounts: { readonly inputs: number; readonly outputs: number };
  readonly hasSignals: boolean;
  readonly brokerCount: number;
  readonly shard: Shard;
  readonly isReplay: boolean;
}

/** Returns the report for the current state of a search. */
export function createReport(state: SearchState): VerifyReport {
  const { trialDetails, violations, applicationOutput, seed, elapsedMs, matching } = state;
  const trials = count(trialDetails, 'passed') + count(trialDetails, 'failed');
  const restarted = trialDetails.flatMap(({ status, schedule, note }) =>
    status === 'passed' && note ? describeTrial(schedule, note) : [],
  );
  return {
    ...decide(state, trials),
    trials,
    violations: violations.map((violation) => ({ ...violation })),
    notTried: matching === undefined ? [] : [...listNotTried(state)],
    notes:
      matching === undefined
        ? []
        : [
            verifyMessage(`verify.matching.${matching}`),
            verifyMessage('verify.note.baseline', state.cleanCounts),
            verifyMessage('verify.note.timers'),
            ...restarted,
          ],
    applicationOutput,
    seed,
    elapsedMs,
    // Pairs never run out, so those that the budget cut short are of no interest.
    trialDetails: trialDetails
      .filter(({ purpose, status }) => purpose !== 'pair' || status !== 'notTried')
      .map((trial) => ({ ...trial })),
  };
}

function decide(
  { isRunning, violations, obstacle, trialDetails }: SearchState,
  trials: number,
): Pick<VerifyReport, 'result' | 'summary'> {
  const [violation] = violations;
  if (isRunning)
    return { result: 'running', summary: violation?.headline ?? verifyMessage('verify.summary.running') };
  if (violation !== undefined) return { result: 'failed', summary: violation.headline };
  if (obstacle !== undefined) return { result: 'inconclusive', summary: obstacle };
  const faulty = trialDetails.filter(({ purpose }) => purpose !== 'clean');
  const [passed, inconclusive] = [count(faulty, 'passed'), count(faulty, 'inconclusive')];
  if (inconclusive > (passed + inconclusive) * INCONCLUSIVE_SHARE_MAX)
    return {
      result: 'inconclusive',
      summary: verifyMessage('verify.summary.undecided', {
        count: inconclusive,
        total: passed + inconclusive,
      }),
    };
  if (passed === 0) return { result: 'inconclusive', summary: verifyMessage('verify.summary.noFault') };
  const skipped = count(
    faulty.filter(({ purpose }) => purpose === 'single'),
    'notTried',
  );
  return {
    result: 'passed',
    summary:
      skipped > 0
        ? verifyMessage('verify.summary.partial', { trials, skipped })
        : verifyMessage('verify.summary.passed', { trials }),
  };
}

function* listNotTried({
  trialDetails,
  hasSignals,
  brokerCount,
  shard,
  isReplay,
}: SearchState): Iterable<Message> {
  for (const { purpose, status, schedule, note } of trialDetails) {
    if (purpose === 'clean') continue;
    if (status === 'inconclusive' && note) yield describeTrial(schedule, note);
    if (status === 'notReached' && purpose !== 'pair')
      yield describeTrial(schedule, verifyMessage('verify.notTried.notReached'));
  }
  if (isReplay) {
    yield verifyMessage('verify.notTried.replay');
    return;
  }
  const singles = trialDetails.filter(({ purpose }) => purpose === 'single');
  const pairs = trialDetails.filter(({ purpose }) => purpose === 'pair');
  const skipped = count(singles, 'notTried');
  if (skipped > 0) yield verifyMessage('verify.notTried.budget', { count: skipped, total: singles.length });
  yield verifyMessage('verify.notTried.pairs', { count: count(pairs, 'passed') + count(pairs, 'failed') });
  if (shard.count > 1) yield verifyMessage('verify.notTried.shard', shard);
  if (!hasSignals) yield verifyMessage('verify.notTried.signals');
  if (brokerCount === 1) yield verifyMessage('verify.notTried.leaders');
  yield verifyMessage('verify.notTried.concurrent');
  yield verifyMessage('verify.notTried.lateRequest');
  yield verifyMessage('verify.notTried.external');
}

function describeTrial(schedule: TrialView['schedule'], note: Message): Message {
  return verifyMessage('verify.note.trial', { schedule: describeSchedule(schedule), note });
}

function count(trials: readonly TrialView[], status: TrialStatus): number {
  return trials.filter((trial) => trial.status === status).length;
}
