import { type MemberStatus, RECEIVED_RECORDS_MAX, type ReceivedRecord } from '#core/events/client-fields.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import type { AddEntry } from '../entry.ts';
import { ReceivedOffsets } from '../received-offsets.ts';
import { countBy, PRESENT, type Seq, type Stamp, TimelineMap } from '../timeline.ts';

/** The number of a process's latest lines that are listed. Kept small, because views are read many times per second. */
const LINES_MAX = 80;
/** The number of a process's topics that are followed. */
const TOPICS_MAX = 20;

type Configuration = EventPayload<'process.configured'>;
type Line = Stamp & Pick<EventPayload<'process.output'>, 'text' | 'tone' | 'frame'>;

/** The records that a consumer or processor has read from its topic, across its restarts. */
interface Consumption {
  readonly count: number;
  /** The latest records, oldest first. */
  readonly records: readonly (ReceivedRecord & { readonly isRedelivered: boolean })[];
  readonly offsets: ReceivedOffsets;
}

/** A lab process at one position. */
export interface Process extends Pick<Configuration, 'workspace' | 'clientId' | 'pauseMethod'> {
  readonly id: string;
  readonly settings: Omit<
    Configuration,
    'process' | 'workspace' | 'clientId' | 'pauseMethod' | 'isLaunch' | 'writtenTopics'
  >;
  /** The time of its first launch. */
  readonly startedAtMs: number;
  /** The position of its latest launch. */
  readonly launchSeq: Seq;
  /** Null until the OS process exists. */
  readonly osPid: number | null;
  /** The event with which it entered its state. Undefined while it is starting. */
  readonly change: EventPayload<'process.stateChanged'> | undefined;
  readonly sinceMs: number;
  /** The position of its fatal error, if it has had one since its launch. */
  readonly failedSeq: Seq | undefined;
  /** The producer ID, epoch and transaction state that it last reported. */
  readonly reported: EventPayload<'process.belief'> | undefined;
  readonly pendingRecords: number;
  readonly lastRecord: EventPayload<'process.counted'>['lastRecord'];
  readonly listPosition?: EventPayload<'process.counted'>['listPosition'];
  /** Undefined unless it is a live consumer or processor that has polled. */
  readonly member: MemberStatus | undefined;
  readonly consumption: Consumption;
  /** The existing topics of its batches, and of those of the instances that it continues, in order of first use. */
  readonly writtenTopics: readonly string[];
  /** Shared by all positions; see `listOutput`. */
  readonly lines: Line[];
}

/** The state of a process that is being launched. */
const LAUNCHING = {
  osPid: null,
  change: undefined,
  failedSeq: undefined,
  reported: undefined,
  pendingRecords: 0,
  lastRecord: undefined,
  member: undefined,
};

/** Follows the settings, state, output and received records of each lab process, until it is removed. */
export class Processes {
  readonly #processes = new TimelineMap<string, Process>();
  readonly #add: AddEntry;

  constructor(add: AddEntry) {
    this.#add = add;
  }

  /** Returns the processes at a position, in start order. */
  list(at: Seq = PRESENT): readonly Process[] {
    return this.#processes.values(at);
  }

  find(id: string, at: Seq = PRESENT): Process | undefined {
    return this.#processes.get(id, at);
  }

  /** Returns true if, at a position, a process had been launched again since `sinceSeq`, and so was another instance. */
  hasRestarted(id: string, sinceSeq: Seq, at: Seq): boolean {
    return (this.find(id, at)?.launchSeq ?? 0) > sinceSeq;
  }

  handle(event: AnyEvent): void {
    const { seq, atMs, type, data } = event;
    if (type === 'process.configured') this.#onConfigured(event);
    else if (type === 'process.started') this.#update(event, { osPid: data.osPid });
    else if (type === 'process.belief') this.#update(event, { reported: data });
    else if (type === 'process.counted')
      this.#update(event, {
        pendingRecords: data.pendingRecords,
        lastRecord: data.lastRecord,
        listPosition: data.listPosition,
      });
    else if (type === 'process.polled') this.#onPolled(event);
    else if (type === 'producer.batchCreated') this.#onBatchCreated(event);
    else if (type === 'process.removed') this.#processes.set(data.process, seq, undefined);
    else if (type === 'process.output') this.find(data.process)?.lines.push({ seq, atMs, ...data });
    else if (type === 'process.signalled')
      this.find(data.process)?.lines.push({ seq, atMs, text: data.text, tone: 'signal' });
    else if (type === 'process.stateChanged') {
      const hasEnded = data.state === 'dead' || data.state === 'fenced';
      const failedSeq = this.find(data.process)?.failedSeq ?? (data.state === 'fenced' ? seq : undefined);
      this.#update(event, { change: data, sinceMs: atMs, failedSeq, ...(hasEnded && { member: undefined }) });
    } else if (type === 'topic.deleted') this.#onTopicDeleted(event);
  }

  trim(firstSeq: Seq): void {
    const kept = this.#processes.trim(firstSeq);
    for (const lines of new Set(kept.map(({ lines }) => lines)))
      lines.splice(0, Math.max(0, countBy(lines, firstSeq) - LINES_MAX));
    for (const offsets of new Set(kept.map(({ consumption }) => consumption.offsets))) offsets.trim(firstSeq);
  }

  #onConfigured({ seq, atMs, data }: LabEvent<'process.configured'>): void {
    const {
      process: id,
      workspace,
      clientId,
      pauseMethod,
      isLaunch,
      writtenTopics: restored,
      ...settings
    } = data;
    const launching = { ...LAUNCHING, launchSeq: seq, sinceMs: atMs };
    const earlier = this.find(id) ?? {
      ...launching,
      startedAtMs: atMs,
      consumption: createConsumption(),
      lines: [],
    };
    const recordsPerSecond = toRecordRate(settings);
    if (!isLaunch && recordsPerSecond !== toRecordRate(this.find(id)?.settings ?? settings))
      this.#add({ kind: 'autoSendChanged', seq, atMs, processId: id, recordsPerSecond });
    const { topic, transactionalId } = settings;
    // A second instance ends the transaction of the first, so it is drawn with the same topics before it writes.
    const continued =
      this.find(id) ??
      this.list().findLast((each) => transactionalId && each.settings.transactionalId === transactionalId);
    const writtenTopics =
      restored?.slice(0, TOPICS_MAX) ?? (continued?.settings.topic === topic ? continued.writtenTopics : []);
    const identity = { id, workspace, clientId, pauseMethod, settings, writtenTopics };
    this.#processes.set(id, seq, { ...earlier, ...identity, ...(isLaunch && launching) });
  }

  #onBatchCreated(event: LabEvent<'producer.batchCreated'>): void {
    const { process: processId, topic } = event.data;
    const topics = this.find(processId)?.writtenTopics ?? [];
    if (topics.length < TOPICS_MAX && !topics.includes(topic))
      this.#update(event, { writtenTopics: [...topics, topic] });
  }

  #onTopicDeleted({ seq, data: { topic } }: LabEvent<'topic.deleted'>): void {
    for (const { id, settings, writtenTopics } of this.list()) {
      const event = { seq, data: { process: id } };
      // A new topic of the same name reuses the offsets.
      if (settings.consumer?.topic === topic) this.#update(event, { consumption: createConsumption() });
      if (writtenTopics.includes(topic))
        this.#update(event, { writtenTopics: writtenTopics.filter((each) => each !== topic) });
    }
  }

  #onPolled(event: LabEvent<'process.polled'>): void {
    const { process: processId, status, recordCount, records = [], runs = [] } = event.data;
    const earlier = this.find(processId)?.consumption;
    if (earlier === undefined) return;
    const { offsets } = earlier;
    const added = records.map((record) => ({ isRedelivered: offsets.has(record), ...record }));
    offsets.add(event.seq, runs);
    const latest = [...earlier.records, ...added].slice(-RECEIVED_RECORDS_MAX);
    this.#update(event, {
      member: status,
      consumption: { count: earlier.count + recordCount, records: latest, offsets },
    });
  }

  #update({ seq, data }: { seq: Seq; data: { readonly process: string } }, changes: Partial<Process>): void {
    const process = this.find(data.process);
    if (process !== undefined) this.#processes.set(process.id, seq, { ...process, ...changes });
  }
}

/** Returns the topics that a process has written to or, until then, the one in its settings. A consumer has none. */
export function listOutputTopics({ settings, writtenTopics }: Process): readonly string[] {
  if (settings.consumer?.role === 'consumer') return [];
  return writtenTopics.length > 0 ? writtenTopics : [settings.topic];
}

/** Returns the topics that a process reads and writes, its input first. */
export function listUsedTopics(process: Process): readonly string[] {
  return [...new Set([process.settings.consumer?.topic ?? [], listOutputTopics(process)].flat())];
}

/** Returns the latest lines that a process had printed at a position, including the signals that it was sent. */
export function listOutput({ lines }: Process, at: Seq): readonly Line[] {
  const count = countBy(lines, at);
  return lines.slice(Math.max(0, count - LINES_MAX), count);
}

function toRecordRate({ transactionsPerSecond, recordsPerTransaction }: Process['settings']): number {
  return transactionsPerSecond * recordsPerTransaction;
}

function createConsumption(): Consumption {
  return { count: 0, records: [], offsets: new ReceivedOffsets() };
}
