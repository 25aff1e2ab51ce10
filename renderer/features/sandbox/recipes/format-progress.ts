/** The texts of a recipe's bar. */
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { formatTitle } from '../../../drawings/system/message-cards.ts';
import type { Translate } from '../../../i18n/use-text.svelte.ts';
import type { RecipeAction, RecipeProgress } from './recipe-progress.ts';
import type { RecipeRun } from './recipe-run.ts';

/** Returns the reason for the step, the result, or what happened instead. */
export function formatProgress(
  { recipe, process }: RecipeRun,
  progress: RecipeProgress,
  t: Translate,
): string {
  const client = toProcessLabel(process.id);
  if (progress.status === 'running') return t(`recipe.why.${progress.reason}`, { client });
  if (progress.status === 'reached') return t(`recipe.${recipe.id}.result`, { ...progress.values, client });
  return `${t('recipe.missed')} ${t(`recipe.missed.${progress.cause}`, { client })}`;
}

/** Returns the label of a step's button. */
export function formatAction(action: RecipeAction | undefined, brokerCount: number, t: Translate): string {
  if (action === undefined) return t('recipe.waiting');
  const { name, input, process, message } = action;
  return t(`recipe.action.${name}`, {
    count: brokerCount,
    ...(process && { client: toProcessLabel(process.id) }),
    ...(input && 'nodeId' in input && { nodeId: input.nodeId }),
    ...(message && { message: formatTitle(message, t), isRetry: String(message.isRetry) }),
  });
}
