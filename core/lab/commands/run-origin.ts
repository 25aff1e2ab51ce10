import type { Experiment } from '#core/lab-api/experiment/experiment.ts';
import type { RerunOptions } from '#core/lab-api/experiment/experiment-contract.ts';
import { listChanges } from '#core/lab-api/texts/experiment/list-changes.ts';
import { STORY_LIMITS } from '#core/lab-api/views/story-limits.ts';
import type { RunOrigin } from '#core/lab-api/views/story-views.ts';
import { type RerunPlan, toChanges } from '../result/rerun.ts';
import { isSameData } from '../result/same-data.ts';

/** Returns how a planned run relates to the run from which it was started. A variant that is played as it was is rehearsed. */
export function describeOrigin(
  { title, comparison }: RerunPlan,
  { base }: Experiment,
  { unticked, kill }: RerunOptions,
): RunOrigin {
  if (kill) return { kind: 'variant', title, change: `kill -9 (${kill.process})` };
  const changes = comparison && toChanges(comparison.changes);
  const isChanged = changes !== undefined && !isSameData(changes, base?.changes);
  return {
    kind: isChanged ? 'variant' : unticked.length > 0 ? 'corrected' : 'rehearsal',
    title,
    change: changes ? listChanges(changes).join(', ').slice(0, STORY_LIMITS.title) : '',
  };
}
