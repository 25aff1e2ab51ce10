/** Chooses the sandbox's next action. The dark button, the ring and the Next key all follow this choice. */
import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
import type { WaitingMessage } from '#core/lab-api/views/protocol-views.ts';
import type { Highlight } from '../../../ui/controls/highlight.ts';
import type { RecipeProgress } from '../recipes/recipe-progress.ts';
import { actOnMessage, type ControlAction, getControlName, type SandboxAction } from './sandbox-action.ts';

/** The present of the sandbox. */
export interface Situation {
  /** Null without a recipe. */
  readonly progress: RecipeProgress | null;
  /** Oldest first. */
  readonly waiting: readonly WaitingMessage[];
  /** Whether too few brokers run for the clients to work. */
  readonly isDown: boolean;
  readonly hasClients: boolean;
  /** The selected lab process. */
  readonly process: ProcessView | undefined;
}

export interface NextAction extends Highlight {
  /** The recipe's step or the delivery that the Next key performs. A card's suggestion is only for its own button. */
  readonly action?: SandboxAction | undefined;
}

/** Returns the highlight of a dark button, with a ring around the control that does the same. */
export function highlight(primary: string, action: ControlAction | undefined): Highlight {
  return { primary, ring: action && getControlName(action), message: action?.message };
}

/** Returns the recipe's step; otherwise the oldest waiting message; otherwise the selected card's suggestion. */
export function chooseNextAction({ progress, waiting, isDown, hasClients, process }: Situation): NextAction {
  const lead = (primary: string, action?: SandboxAction) => ({ ...highlight(primary, action), action });
  if (progress?.status === 'running') return lead('recipeStep', progress.action);
  if (waiting[0]) return lead('deliverNext', actOnMessage('deliver', waiting[0]));
  if (isDown) return { primary: 'startBrokers' };
  // A suggestion would compete with the recipe's result.
  if (progress !== null) return {};
  if (!hasClients) return { primary: 'add-producer' };
  const name = process && suggestCommand(process);
  return { primary: name && `${name}-${process.id}` };
}

/** Returns the command with which a process continues, if any. A restart of a replaced process would fence its successor. */
export function suggestCommand(process: ProcessView): ProcessView['availableCommands'][number] | undefined {
  const { state, heldEpoch, clientState, availableCommands, transactionVersion, timedOutCall } = process;
  const isReplaced = heldEpoch?.standing === 'replaced';
  if (state === 'dead') return isReplaced ? undefined : 'restart';
  if (state === 'paused') return 'resume';
  if (state === 'fenced' || (isReplaced && clientState?.transaction === 'ABORTABLE_ERROR')) return 'kill';
  if (process.settings.transactionsPerSecond > 0) return undefined;
  if (heldEpoch?.standing === 'timedOut' && availableCommands.includes('abort') && !timedOutCall)
    return transactionVersion === 2 ? 'abort' : 'kill';
  return (['send', 'commit', 'abort'] as const).find((command) => availableCommands.includes(command));
}
