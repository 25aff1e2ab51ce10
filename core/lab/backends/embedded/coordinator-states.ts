import { VALID_PREVIOUS_GROUP_STATES } from '#core/coordinator/group/classic/classic-group.ts';
import { VALID_PREVIOUS_STATES } from '#core/coordinator/transaction/transaction-state.ts';
import type { ReferenceView } from '#core/lab-api/views/config-views.ts';

const TRANSITIONS = [
  ['transaction', VALID_PREVIOUS_STATES],
  ['group', VALID_PREVIOUS_GROUP_STATES],
] as const;

/** The states of the built-in broker's coordinators, from the tables that validate their transitions. */
export const COORDINATOR_STATES: ReferenceView['states'] = TRANSITIONS.flatMap(([owner, table]) =>
  Object.entries<readonly string[]>(table).map(([name, previous]) => ({
    name,
    owner,
    previous: previous.filter((each) => each !== name),
  })),
);
