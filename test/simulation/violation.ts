import type { ClientCheckerName } from './check-clients.ts';

/** The name of a checker. See docs/simulation.md. */
export type CheckerName = ClientCheckerName | 'replicas' | 'history' | 'progress' | 'errors';

/** A guarantee that did not hold in a simulation. */
export class Violation extends Error {
  override readonly name = 'Violation';
  readonly checker: CheckerName;

  constructor(checker: CheckerName, message: string) {
    super(`${checker}: ${message}`);
    this.checker = checker;
  }
}
