import type { Lab } from '../lab.ts';
import type { NamespaceHandlers } from './handler-support.ts';

/** Returns the handlers of the `clock.*` calls. */
export function createClockCalls(lab: Lab): NamespaceHandlers<'clock'> {
  return {
    'clock.advance': async ({ byMs }) => {
      await lab.clock.advance(byMs);
      return { nowMs: lab.clock.nowMs() };
    },
  };
}
