import type { RecordedRun } from '#core/lab-api/recorded-run.ts';
import type {
  ExportedRun,
  ExportTopicView,
  SavedRunKind,
  SnapshotSelection,
} from '#core/lab-api/views/snapshot-views.ts';

/**
 * Returns the input that exports exactly the ticked topics, or null if none is ticked. If those are a whole run or the whole source,
 * it selects that instead, which also has the clients that never used a topic.
 * @param ticked The keys of the ticked topics.
 * @param place The run on screen: undefined in Inspect, and null for a source that has no runs.
 * @param recipe The run whose button opened the dialog. If only its topics are ticked, the file starts where it does.
 */
export function selectTopics(
  all: readonly ExportTopicView[],
  ticked: ReadonlySet<string>,
  place: SavedRunKind | undefined | null,
  recipe?: RecordedRun,
):
  | (Pick<SnapshotSelection, 'topics' | 'includesDeleted'> & { readonly run: ExportedRun | undefined })
  | null {
  const topics = [...ticked];
  if (place && topics.length > 0 && topics.every((topic) => recipe?.topics.includes(topic)))
    return { run: recipe, topics, includesDeleted: false };
  const whole = {
    topics: [],
    includesDeleted: all.some(({ key, isDeleted }) => isDeleted && ticked.has(key)),
  };
  const isRun = (run: SavedRunKind) =>
    place !== null && all.every((topic) => ticked.has(topic.key) === (topic.run === run));
  if (ticked.size > 0 && isRun('demo')) return { run: 'demo', ...whole };
  if (place === 'sandbox' && isRun(place)) return { run: place, ...whole };
  if (ticked.size === all.length) return { run: undefined, ...whole };
  return ticked.size > 0 ? { run: undefined, topics, includesDeleted: false } : null;
}
