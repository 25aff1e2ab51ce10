import { MessageError } from '#core/base/message.ts';
import { isForbidden } from '#core/checks/check-delivery.ts';
import { describeSchedule, verifyMessage } from '#core/lab-api/texts/verify-messages.ts';
import { violationMessage } from '#core/lab-api/texts/violation-messages.ts';
import type { Explanation, Schedule, TrialView } from '#core/lab-api/views/verify-views.ts';
import type { Baseline } from './baseline.ts';
import { explain, listViolatingRecords } from './explain/explain.ts';
import { needs } from './faults/fault-table.ts';
import { Judge, type LossReporter } from './trial/judge.ts';
import { ScheduleRunner } from './trial/schedule-runner.ts';
import type { Trial } from './trial/trial.ts';

/** The result of running one schedule. */
export interface TrialVerdict extends Pick<TrialView, 'status' | 'note' | 'violatingRecords'> {
  /** Set for a failed trial. */
  readonly explanation?: Explanation | undefined;
  /** True if the trial failed although none of its faults had begun. */
  readonly isWithoutFault?: boolean;
}

/** The search's part in a trial. */
export interface ScheduleOptions {
  readonly allowsRestart: boolean;
  readonly allowsWeakAcks: boolean;
  /** Receives a loss that awaits confirmation, and nulls if the output arrives after all. */
  readonly onSuspicion: (suspicion: Pick<TrialView, 'anomaly' | 'note'>) => void;
  /** Returns whether another trial has confirmed the same violation, which ends the wait for late output. */
  readonly isKnown: (explanation: Explanation) => boolean;
}

/**
 * Injects the faults of a schedule, judges the output and explains any violation.
 * @throws {MessageError} If the trial is inconclusive.
 */
export async function runSchedule(
  trial: Trial,
  baseline: Baseline,
  schedule: Schedule,
  { allowsRestart, allowsWeakAcks, onSuspicion, isKnown }: ScheduleOptions,
): Promise<TrialVerdict> {
  const startSeq = trial.lab.bus.seq;
  const { injected, missed, hasBegun } = await new ScheduleRunner(trial, baseline).run(schedule);
  const reporter: LossReporter = {
    async suspect(finding) {
      const explanation = await explain(trial, baseline, injected, finding);
      const values = {
        schedule: describeSchedule(hasBegun ? schedule : []),
        seconds: trial.context.settleMs / 1000,
      };
      const key = finding.rejection === undefined ? 'confirmingLoss' : 'confirmingCheck';
      onSuspicion({ anomaly: finding.anomaly, note: verifyMessage(`verify.summary.${key}`, values) });
      return () => isKnown(explanation);
    },
    withdraw: () => onSuspicion({ anomaly: null, note: null }),
  };
  const { finding, restart } = await new Judge(
    trial,
    baseline,
    reporter,
    injected.map(({ fault }) => fault),
  ).decide();
  if (finding !== undefined) {
    const explanation = await explain(trial, baseline, injected, finding);
    const preface = hasBegun ? [] : [{ seq: startSeq, text: violationMessage('verify.story.noFault') }];
    return {
      status: 'failed',
      note: restart ?? null,
      explanation: { ...explanation, story: [...preface, ...explanation.story] },
      isWithoutFault: !hasBegun,
      violatingRecords: listViolatingRecords(finding, explanation),
    };
  }
  if (!allowsWeakAcks) rejectWeakAcks(trial, baseline, schedule);
  // An allowed restart counts as a pass, which a fault that was not reached must not get.
  if (restart !== undefined && !(allowsRestart && missed === 'notReached'))
    return { status: 'restarted', note: restart };
  return { status: missed ?? 'passed', note: missed ? verifyMessage(`verify.note.${missed}`) : null };
}

/**
 * Without acks=all, only luck keeps a record when its leader fails.
 * @throws {MessageError} If this trial had that luck, or wrote such a topic that no trial of `lose-leader` covers.
 */
function rejectWeakAcks({ traffic, context }: Trial, baseline: Baseline, schedule: Schedule): void {
  const { outputs, deadLetters, guarantee } = context.workload;
  const carriers = [...[...outputs, ...deadLetters].map(({ name }) => name), ...traffic.otherTopics];
  const topic = carriers.find(
    (name) =>
      traffic.weakAckTopics.has(name) &&
      (needs('replicas', ...schedule) || !baseline.weakAckTopics.includes(name)),
  );
  if (topic !== undefined && isForbidden('lost', guarantee))
    throw new MessageError(verifyMessage('verify.error.weakAcks', { topic }));
}
