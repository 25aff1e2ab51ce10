/** An experiment that a temporary lab plays. */
import type { Experiment, ExperimentStep } from '#core/lab-api/experiment/experiment.ts';
import type { RerunChanges, RerunView } from '#core/lab-api/experiment/experiment-contract.ts';
import type { RunResult } from '#core/lab-api/experiment/run-result.ts';
import type { ListRecord } from '#core/lab-api/records/record-list.ts';

/** A step with its number in the original. */
export interface PlannedStep {
  readonly number: number;
  readonly step: ExperimentStep;
}

/** Everything that the temporary lab needs of the original run. */
export interface RerunPlan {
  readonly title: string;
  readonly experiment: Experiment;
  /** At the first step. */
  readonly transactionVersion: Experiment['transactionVersion'];
  /** The ticked steps, with the transaction version that the user chose. */
  readonly steps: readonly PlannedStep[];
  readonly lists: ReadonlyMap<string, readonly ListRecord[]>;
  readonly changes: Omit<RerunChanges, 'addedCount'>;
  /** The logs of the original run. */
  readonly original: RunResult;
  readonly firstStop: number;
}

/** Returns the letters of the clients for which a plan changes a setting. */
export function listChangedClients({ changes }: RerunPlan, setting: string): readonly string[] {
  return changes.settings.flatMap(({ process, key }) => (key === setting ? process : []));
}

/** The progress and the controls of an experiment that is being played. */
export interface Rerun {
  readonly plan: RerunPlan;
  /** True once the user has closed it. A finished run keeps its result. */
  readonly isStopped: boolean;
  describe(): RerunView;
  /** Performs the next step if it has this number, and resolves when no step is playing. */
  next(number: number): Promise<void>;
  stop(): void;
}
