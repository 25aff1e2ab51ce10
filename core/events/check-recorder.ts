import type { ProduceCheck } from './produce-checks.ts';

type CheckName = ProduceCheck['check'];

/**
 * Records the checks of one batch. Call sites use `checks?.record(…)`, so the inputs are not built if there is no observer.
 */
export class CheckRecorder {
  /** Number of the request that contains the batch. */
  readonly frame: number;
  readonly #checks = new Map<CheckName, ProduceCheck>();

  constructor(frame: number) {
    this.frame = frame;
  }

  /** Records a check. A retried check keeps only its last run, which bounds the list. */
  record(check: CheckName, hasPassed: boolean, inputs: ProduceCheck['inputs'] = {}): void {
    this.#checks.delete(check);
    this.#checks.set(check, { check, inputs, outcome: hasPassed ? 'passed' : 'failed' });
  }

  /** Returns the checks in the order in which they ran. */
  list(): readonly ProduceCheck[] {
    return [...this.#checks.values()];
  }
}
