import type { EventPayload } from '#core/events/events.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import type { ActiveFault, FAULT_RANGES, FaultPhase } from '#core/protocol/fault-rule.ts';

/** A request or response that waits for `faults.release`. */
export type HeldMessageView = {
  readonly frame: number;
  readonly clientId: string | null;
  readonly api: string;
  readonly phase: FaultPhase;
};

/** The user's active rules and held messages, oldest first. */
export type FaultsView = {
  readonly rules: readonly ActiveFault[];
  readonly held: readonly HeldMessageView[];
  /** The switch, and the producer that is stepped with the other instances of its ID. Without one, the next that sends is. */
  readonly stepping: EventPayload<'fault.steppingChanged'>;
};

/** The API names, error names and numeric values that a fault rule may contain. */
export type FaultChoicesView = {
  readonly apis: readonly string[];
  readonly errors: readonly ErrorName[];
  readonly ranges: typeof FAULT_RANGES;
};
