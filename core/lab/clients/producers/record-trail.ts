import type { AnyEvent } from '#core/events/event-bus.ts';
import { listNamedTopics } from '#core/lab-api/record-template.ts';
import type { ProducerSettings, RecordTopic } from '#core/lab-api/views/lab-views.ts';
import { dateSettings, type FindTopic } from '../date-settings.ts';
import type { LabProcess } from './lab-process.ts';
import type { RecordLists } from './record-lists.ts';

/** Notes which topics a client's records went to, and how many were sent, so that an export can omit unticked, deleted and unsent ones. */
export class RecordTrail {
  readonly #findTopic: FindTopic;
  readonly #lists: RecordLists;
  /** By process ID. A discarded process can still report until it has exited. */
  readonly #places = new Map<string, { readonly id: string | undefined; position?: number }>();
  /** The processes that have yet to learn where they continue. */
  readonly #starting = new Set<string>();

  constructor(findTopic: FindTopic, lists: RecordLists) {
    this.#findTopic = findTopic;
    this.#lists = lists;
  }

  /** Returns the settings with which a process is about to use the present topics. Only the clients of the sandbox outlive their topics. */
  date(process: LabProcess, changes?: Partial<ProducerSettings>): ProducerSettings {
    const settings = { ...process.settings, ...changes };
    return process.workspace === 'sandbox' ? dateSettings(settings, this.#findTopic, true) : settings;
  }

  /** Updates the `sentCounts` and `sentStarts` of the lists. A launch or an edit also moves a position, but sends nothing. */
  handle({ type, data }: AnyEvent): void {
    if (type === 'process.configured' && data.isLaunch) this.#starting.add(data.process);
    if (type === 'process.stateChanged' && data.state === 'running') this.#starting.delete(data.process);
    if (type === 'process.configured' && data.list?.id !== this.#places.get(data.process)?.id)
      this.#places.set(data.process, { id: data.list?.id });
    if (type !== 'process.counted' || !data.listPosition) return;
    const [place, { sentCounts, sentStarts }] = [this.#places.get(data.process), this.#lists];
    if (!place?.id) return;
    const { next } = data.listPosition;
    const { id, position = next } = place;
    sentCounts.set(id, Math.max(sentCounts.get(id) ?? 0, next));
    if (next > position && !this.#starting.has(data.process))
      sentStarts.set(id, Math.min(sentStarts.get(id) ?? position, position));
    place.position = next;
  }

  /** Records that DeleteRecords was applied to a topic, and so possibly to the records of a process's pattern or list. */
  noteDeletedRecords(process: LabProcess, topic: string): void {
    const isNew = ({ name, hasDeletedRecords }: RecordTopic) => name === topic && !hasDeletedRecords;
    const { recordTopics } = process.settings;
    if (!recordTopics?.some(isNew)) return;
    process.amend({
      recordTopics: recordTopics.map((each) => (isNew(each) ? { ...each, hasDeletedRecords: true } : each)),
    });
  }

  /** Records that a process's pattern or list now goes to a topic that has replaced a deleted one. */
  noteCreatedTopic(process: LabProcess, topic: string): void {
    const { settings, state } = process;
    if (state === 'dead' || ![settings.topic, ...listNamedTopics(settings)].includes(topic)) return;
    const { recordTopics } = dateSettings(settings, this.#findTopic, true);
    if (settings.recordTopics && recordTopics?.length !== settings.recordTopics.length)
      process.amend({ recordTopics });
  }
}
