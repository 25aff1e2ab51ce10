/** Selects the attempts at a fault that decide a search. The worst attempt counts, unless it shows nothing about the application. */
import { getOwn } from '#core/base/get-own.ts';
import type { Message } from '#core/base/message.ts';
import type { verifyMessage } from './texts/verify-messages.ts';
import type { TrialView } from './views/verify-views.ts';

type Reason = Extract<
  keyof typeof verifyMessage.templates,
  `verify.error.${string}` | 'verify.command.flood'
>;

/**
 * The origin of each reason for an inconclusive trial. A retry can clear only `machine`.
 * - `machine`: a busy machine, a port in use or an unavailable database can cause it with a correct application.
 * - `application`: it may be the only sign of an intermittent bug.
 * - `setup`: the user must change a command or an option.
 */
const ORIGINS: Record<Reason, 'machine' | 'application' | 'setup'> = {
  'verify.error.exited': 'machine',
  'verify.error.noConnection': 'machine',
  'verify.error.noRead': 'machine',
  'verify.error.neverAccepts': 'machine',
  'verify.error.secondExited': 'machine',
  'verify.error.secondNotReady': 'machine',
  'verify.error.notKilled': 'machine',
  'verify.error.reset': 'machine',
  'verify.error.readFails': 'machine',
  'verify.error.staleRows': 'machine',
  'verify.error.databaseUnreachable': 'machine',
  'verify.error.weakAcks': 'application',
  'verify.error.keepsExiting': 'application',
  'verify.error.stopsAccepting': 'application',
  'verify.error.unfinished': 'application',
  'verify.error.differs': 'application',
  'verify.error.diverted': 'application',
  'verify.error.endless': 'application',
  'verify.error.flood': 'application',
  'verify.error.severalIds': 'application',
  'verify.error.check': 'application',
  'verify.error.checkRejectsClean': 'application',
  'verify.error.noRows': 'application',
  'verify.error.noOutput': 'application',
  'verify.error.noProgress': 'application',
  'verify.error.leftOpen': 'application',
  'verify.error.aborts': 'application',
  'verify.error.remembers': 'application',
  'verify.error.disagree': 'application',
  'verify.error.missingWithoutFault': 'application',
  'verify.error.notFound': 'setup',
  'verify.error.notStarted': 'setup',
  'verify.error.bypassesProxy': 'setup',
  'verify.error.port': 'setup',
  'verify.error.noFaultPoint': 'setup',
  'verify.error.readsElsewhere': 'setup',
  'verify.error.noIdInRows': 'setup',
  'verify.error.noIdInOutput': 'setup',
  'verify.error.oneEmpty': 'setup',
  'verify.error.elsewhere': 'setup',
  'verify.error.unproven': 'setup',
  'verify.error.survived': 'setup',
  'verify.error.noSchedule': 'setup',
  'verify.command.flood': 'setup',
};

/** Returns whether a trial has a verdict. */
export function isJudged({ status }: TrialView): boolean {
  return status === 'passed' || status === 'failed' || status === 'restarted';
}

/** Returns whether a trial ran without a verdict that it needs. The first fault of a pair often prevents the request of the second. */
export function isUnjudged({ status, purpose }: Pick<TrialView, 'status' | 'purpose'>): boolean {
  return status === 'inconclusive' || (status === 'notReached' && purpose !== 'pair');
}

/** Returns whether another attempt can clear a trial, because its fault was not reached or the machine failed. */
export function isRetriable(trial: TrialView): boolean {
  const { status, note } = trial;
  return isUnjudged(trial) && (status === 'notReached' || (note !== null && isMachineFailure(note)));
}

/** Returns the trials with faults, except the attempts that a retry has cleared and the retries and pairs that were cancelled. */
export function listDecisiveTrials(trials: readonly TrialView[]): readonly TrialView[] {
  const attempts = trials.filter(
    ({ purpose, status, retryOf }) =>
      purpose !== 'clean' &&
      purpose !== 'control' &&
      (status !== 'notTried' || (retryOf === null && purpose !== 'pair')),
  );
  const retriedIds = new Set(attempts.map(({ retryOf }) => retryOf));
  return attempts.filter((trial) => !(retriedIds.has(trial.id) && isRetriable(trial)));
}

/** Returns whether the trials are those of `--replay`, whose first fault is a replay. */
export function isReplayOnly(trials: readonly TrialView[]): boolean {
  return trials.find(({ purpose }) => purpose !== 'clean' && purpose !== 'control')?.purpose === 'replay';
}

/** Returns the trials without those that shrink or replay a failure, which would count it several times. */
export function listCountedTrials(trials: readonly TrialView[]): readonly TrialView[] {
  return trials.filter(({ purpose }) => purpose !== 'shrink' && purpose !== 'replay');
}

/** Returns the number of replays that have a verdict. */
export function countReplays(trials: readonly TrialView[]): number {
  return trials.filter((trial) => trial.purpose === 'replay' && isJudged(trial)).length;
}

/** Returns the trial that best explains an inconclusive result: one without a verdict, or else one with a forced restart. */
export function findBlockingTrial(trials: readonly TrialView[]): TrialView | undefined {
  const decisive = listDecisiveTrials(trials);
  if (decisive.length === 0) return trials.findLast(isUnjudged);
  return decisive.find(isUnjudged) ?? decisive.find(({ status }) => status === 'restarted');
}

function isMachineFailure({ key, params: { reason } }: Message): boolean {
  if (typeof reason === 'object' && reason.key === 'verify.command.timedOut') return true;
  // The messages of other catalogues are failures of the trial's own cluster or clients.
  return !key.startsWith('verify.') || getOwn(ORIGINS, key) === 'machine';
}
