import { groupBy } from '#core/base/group-by.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { RecordTopic } from '#core/lab-api/views/lab-views.ts';
import type { SnapshotHistory } from '../archive/write-archive.ts';
import { omitContents } from './narrow-history.ts';
import type { SourceTopic, TopicChoice } from './topic-choice.ts';

type Configured = LabEvent<'process.configured'>;

/**
 * Removes a pattern that went on to a topic which is not exported, or which lost records to DeleteRecords. The settings from before the
 * move, and those of the producer's other instances, do not name that topic.
 */
export function omitMovedPatterns(history: SnapshotHistory, choice: TopicChoice): SnapshotHistory {
  const { baseline, events, deletions } = history;
  const withPattern = [...baseline, ...events].filter(
    (event): event is Configured => event.type === 'process.configured' && event.data.template !== undefined,
  );
  const selected = new Set<SourceTopic | undefined>(choice.selected);
  const isOmitted = ({ name, createdAtMs, hasDeletedRecords }: RecordTopic) =>
    hasDeletedRecords ||
    deletions.some(({ topic }) => topic === name) ||
    !selected.has(choice.find(name, { atMs: createdAtMs }));
  // The first topic tells a pattern from an equal one of an unrelated producer.
  const toKey = ({ data: { template, recordTopics: [first] = [] } }: Configured) =>
    JSON.stringify([template, first?.name, first?.createdAtMs]);
  const moved = new Set<AnyEvent>(
    [...groupBy(withPattern, toKey).values()]
      .filter((uses) => uses.some(({ data }) => data.recordTopics?.slice(1).some(isOmitted)))
      .flat(),
  );
  const omit = (event: AnyEvent): AnyEvent =>
    event.type === 'process.configured' && moved.has(event)
      ? { ...event, data: omitContents(event.data) }
      : event;
  return { ...history, baseline: baseline.map(omit), events: events.map(omit) };
}
