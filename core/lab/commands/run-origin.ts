import type { ChangeList } from '#core/lab-api/experiment/experiment-contract.ts';
import { type RunOrigin, STORY_LIMITS } from '#core/lab-api/views/story-views.ts';
import { type RerunPlan, toChanges } from '../result/rerun.ts';
import { isSameData } from '../result/same-data.ts';
import type { SourceExperiment } from '../sources/source.ts';

/** Returns how a planned run relates to the run from which it was started. A variant that is played as it was is rehearsed. */
export function describeOrigin(
  { title, comparison }: RerunPlan,
  original: SourceExperiment,
  unticked: readonly number[],
): RunOrigin {
  const changes = comparison?.changes;
  const earlier = 'experiment' in original ? original.experiment.base?.changes : undefined;
  const isChanged = changes !== undefined && !isSameData(toChanges(changes), earlier);
  return {
    kind: isChanged ? 'variant' : unticked.length > 0 ? 'corrected' : 'rehearsal',
    title,
    change: changes ? formatChanges(changes) : '',
  };
}

/** A setting that is removed is `null`, as in the log of a Kafka client. */
function formatChanges({ settings, transactionVersion }: ChangeList): string {
  const names = settings.map(({ process, key, value }) => `${key}=${value} (${process})`);
  if (transactionVersion) names.unshift(`TV${transactionVersion.value}`);
  return names.join(', ').slice(0, STORY_LIMITS.title);
}
