import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
import type { ProcessAction } from '../../processes/lab-store.svelte.ts';

/** Returns the action that a card emphasises, if any. A replaced process is not offered a restart, which would fence its successor. */
export function findNextAction({
  state,
  heldEpoch,
  availableCommands,
}: ProcessView): ProcessAction | 'send' | undefined {
  if (state === 'dead') return heldEpoch?.standing === 'replaced' ? 'dismiss' : 'restart';
  if (state === 'fenced') return 'kill';
  return (['resume', 'send', 'commit', 'abort'] as const).find((action) =>
    availableCommands.includes(action),
  );
}
