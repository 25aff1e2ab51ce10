/** Selects what an export has of its clients' settings: the public fields, and only the patterns and lists that it is given. */
import { toPublicSettings } from '#core/events/client-fields.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import { toPatternKey } from '#core/lab-api/record-template.ts';
import type { ProducerSettings, RecordTopic } from '#core/lab-api/views/lab-views.ts';
import type { SnapshotHistory } from '../archive/write-archive.ts';

/** The settings that can hold the text of records. */
export type RecordSettings = Pick<ProducerSettings, 'template' | 'list' | 'recordTopics'>;
/** The event that has a client's settings. */
export type Configured = LabEvent<'process.configured'>;

/** Returns the public fields of a client's settings, with the given pattern or list. */
export function selectSettings(
  settings: ProducerSettings,
  { template, list }: RecordSettings,
): ProducerSettings {
  return {
    ...toPublicSettings(settings),
    ...((template ?? list) && { template, list, recordTopics: settings.recordTopics }),
  };
}

/**
 * Applies `selectSettings` to a history. A list that is not kept leaves its ID and its length, to which the positions in the events refer.
 * @param keepsRecords Returns true if the export has the pattern or the list of an event.
 */
export function selectHistorySettings(
  history: SnapshotHistory,
  keepsRecords: (event: Configured) => boolean = () => false,
): SnapshotHistory {
  const select = (event: AnyEvent): AnyEvent => {
    if (event.type !== 'process.configured') return event;
    const { process, workspace, clientId, pauseMethod, isLaunch, writtenTopics, list } = event.data;
    const reference = list && {
      id: list.id,
      count: list.count,
      topics: list.topics,
      name: '',
      reading: { form: list.reading.form },
    };
    const settings = selectSettings(event.data, keepsRecords(event) ? event.data : { list: reference });
    return {
      ...event,
      data: { process, workspace, clientId, pauseMethod, isLaunch, writtenTopics, ...settings },
    };
  };
  return { ...history, baseline: history.baseline.map(select), events: history.events.map(select) };
}

/** Returns the events that have a client's settings. */
export function listConfigured({ baseline, events }: SnapshotHistory): readonly Configured[] {
  return [...baseline, ...events].filter((event) => event.type === 'process.configured');
}

/** Returns the topics for which any client has used the pattern or list of some settings. */
export function listSharedTopics(history: SnapshotHistory, settings: RecordSettings): readonly RecordTopic[] {
  const key = toSharingKey(settings);
  const others = listConfigured(history).flatMap(({ data }) => (toSharingKey(data) === key ? data : []));
  return [settings, ...others].flatMap(({ recordTopics = [] }) => recordTopics);
}

/** Identifies a pattern or a list while it moves between topics. The first topic tells a pattern from an equal one of an unrelated producer. */
export function toSharingKey({ template, list, recordTopics: [first] = [] }: RecordSettings): string {
  return JSON.stringify([list?.id ?? toPatternKey(template), first?.name, first?.createdAtMs]);
}

/** Identifies a list, or a pattern with its destination. */
export function toRecordsKey({ template, list }: RecordSettings): string {
  return list?.id ?? JSON.stringify([toPatternKey(template), template?.topic, template?.partition]);
}
