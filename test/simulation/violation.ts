import type { ClientCheckerName } from './check-clients.ts';

/**
 * The name of a checker.
 * - `replicas`: batches below a high watermark are the same on every replica, and never change.
 * - `history`: `core/history` reports the stored, duplicate, lost and aborted records that the logs and the clients show.
 * - `progress`: after the faults, producers succeed, replicas rejoin the ISR, transactions end and consumers catch up.
 * - `errors`: no handler or timer throws, no promise rejection is unhandled, and every broker restarts.
 */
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
