import type { ExperimentProgress } from '#core/lab-api/views/experiment-views.ts';

/** Cancellation and progress reporting for an experiment. */
export interface ExperimentControl {
  /** Aborting it kills the process of the current run and rejects the experiment's promise. */
  readonly signal?: AbortSignal | undefined;
  /** Called before each run and once after the last. */
  readonly progress?: ((progress: ExperimentProgress) => void) | undefined;
}
