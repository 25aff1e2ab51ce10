import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
import type { ProcessAction } from '../../processes/lab-store.svelte.ts';

/** Returns the action that a card emphasises, if any. A replaced process is not offered a restart, which would fence its successor. */
export function findNextAction({
  state,
  heldEpoch,
  clientState,
  availableCommands,
  transactionVersion,
  timedOutCall,
}: ProcessView): ProcessAction | 'send' | undefined {
  const isReplaced = heldEpoch?.standing === 'replaced';
  if (state === 'dead') return isReplaced ? 'dismiss' : 'restart';
  if (
    state === 'fenced' ||
    (isReplaced && state === 'running' && clientState?.transaction === 'ABORTABLE_ERROR')
  )
    return 'kill';
  if (heldEpoch?.standing === 'timedOut' && availableCommands.includes('abort') && !timedOutCall)
    return transactionVersion === 2 ? 'abort' : 'kill';
  return (['resume', 'send', 'commit', 'abort'] as const).find((action) =>
    availableCommands.includes(action),
  );
}
