import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import { toPatternKey } from '#core/lab-api/record-template.ts';
import type { ProducerSettings, RecordTopic } from '#core/lab-api/views/lab-views.ts';
import type { SnapshotHistory } from '../archive/write-archive.ts';
import type { ResolvedSelection } from '../source/resolve-selection.ts';
import { isDeletedSince } from './deleted-records.ts';
import { omitContents } from './narrow-history.ts';
import type { SourceTopic } from './topic-choice.ts';

type RecordSettings = Pick<ProducerSettings, 'template' | 'list' | 'recordTopics'>;
type Configured = LabEvent<'process.configured'>;

/**
 * Removes the patterns, and the names of the lists' files, that an export must not have although their settings name an exported topic:
 * - One that went on to a topic which is not exported, or which lost records to DeleteRecords. The settings from before the move, and
 *   those of the producer's other instances, do not name that topic.
 * - One that was replaced without being sent. The editor stores every edit, also before the user has chosen the topic.
 */
export function omitPrivateSettings(
  history: SnapshotHistory,
  { choice, unsentRecords }: ResolvedSelection,
): SnapshotHistory {
  const { baseline, events } = history;
  const all = [...baseline, ...events].sort((a, b) => a.seq - b.seq);
  const withRecords = all.filter(
    (event): event is Configured =>
      event.type === 'process.configured' && event.data.recordTopics !== undefined,
  );
  const selected = new Set<SourceTopic | undefined>(choice.selected);
  const isOmitted = (topic: RecordTopic) =>
    isDeletedSince(history, topic, 0) || !selected.has(choice.find(topic.name, { atMs: topic.createdAtMs }));
  const used = findUsedSettings(all, unsentRecords !== undefined);
  const hasMoved = ({ data }: Configured) => data.recordTopics?.slice(1).some(isOmitted);
  const omitted = new Set<AnyEvent>(
    [...Map.groupBy(withRecords, ({ data }) => toRecordsKey(data)).values()]
      .filter((uses) => uses.some(hasMoved) || !uses.some((each) => used.has(each)))
      .flat(),
  );
  const omit = (event: AnyEvent): AnyEvent =>
    event.type === 'process.configured' && omitted.has(event)
      ? { ...event, data: omitContents(event.data) }
      : event;
  return { ...history, baseline: baseline.map(omit), events: events.map(omit) };
}

/** Returns the topics for which any client has used the pattern or list of some settings. */
export function listSharedTopics(
  { baseline, events }: SnapshotHistory,
  settings: RecordSettings,
): readonly RecordTopic[] {
  const key = toRecordsKey(settings);
  const others = [...baseline, ...events].flatMap(({ type, data }) =>
    type === 'process.configured' && toRecordsKey(data) === key ? data : [],
  );
  return [settings, ...others].flatMap(({ recordTopics = [] }) => recordTopics);
}

/** The first topic tells a pattern from an equal one of an unrelated producer. */
function toRecordsKey({ template, list, recordTopics: [first] = [] }: RecordSettings): string {
  return JSON.stringify([list?.id ?? toPatternKey(template), first?.name, first?.createdAtMs]);
}

/** Returns the settings with which a producer sent a record, and those that the producers still have, unless their list is left out. */
function findUsedSettings(events: readonly AnyEvent[], hasUnsentRecords: boolean): ReadonlySet<AnyEvent> {
  const present = new Map<string, Configured>();
  const pending = new Map<string, number>();
  const sent: AnyEvent[] = [];
  for (const event of events) {
    const { type, data } = event;
    if (type === 'process.configured') present.set(data.process, event);
    else if (type === 'process.removed') present.delete(data.process);
    else if (type === 'process.counted') {
      const settings = present.get(data.process);
      if (settings && (data.listPosition?.next || data.pendingRecords > (pending.get(data.process) ?? 0)))
        sent.push(settings);
      pending.set(data.process, data.pendingRecords);
    }
  }
  return new Set([...sent, ...[...present.values()].filter(({ data }) => hasUnsentRecords || !data.list)]);
}
