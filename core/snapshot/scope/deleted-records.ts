/**
 * Removes the contents of the records that DeleteRecords deleted from an export's events and captured requests. Their steps stay. What
 * compaction, retention or a truncation removed is left alone, because that removal is what a replay is about.
 */
import type { Task } from '#core/base/task.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { EventRedactor } from '#core/events/event-fields.ts';
import { EVENT_BODY } from '#core/events/events.ts';
import { SENT_BATCH, type SentBatch } from '#core/events/sent-batch.ts';
import type { RecordTopic } from '#core/lab-api/views/lab-views.ts';
import { findPinPosition, type RecordPin } from '#core/lab-api/views/story-views.ts';
import { decodeResponseFrame } from '#core/protocol/decode-frame.ts';
import { Fetch } from '#core/protocol/messages/01-fetch.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import type { RecordedFrame, SnapshotHistory } from '../archive/write-archive.ts';
import { tryCodec } from './coordinator-records.ts';
import { listRecordTopics } from './narrow-history.ts';
import type { TopicChoice } from './topic-choice.ts';

const NO_CONTENTS = { key: null, value: null };

/** The deleted records of one partition. */
interface Deletion {
  /** Exclusive. */
  readonly endOffset: number;
  /** The position at which the log reached `endOffset`. An earlier write at an unknown offset can be one of the deleted ones. */
  reachedSeq: number;
  /** The checksums of those records and their batches, which identify their retries. */
  readonly checksums: Set<number>;
}

/** Returns a history without the contents of deleted records. Their checksums are replaced, because they would reveal a short value. */
export async function omitDeletedContents(
  history: SnapshotHistory,
  choice: TopicChoice,
  redactor: EventRedactor,
  task: Task,
): Promise<SnapshotHistory> {
  const startOffsets = findStartOffsets(history, choice);
  if (startOffsets.size === 0) return history;
  const eraser = new ContentEraser(history, choice, redactor, startOffsets);
  const eraseAll = async (events: readonly AnyEvent[]) => {
    const erased: AnyEvent[] = [];
    for (const event of events) {
      erased.push(eraser.erase(event));
      await task.yieldIfDue();
    }
    return erased;
  };
  return {
    ...history,
    baseline: await eraseAll(history.baseline),
    events: await eraseAll(history.events),
    findFrame(number) {
      const frame = history.findFrame(number);
      return frame && eraser.frames.has(number) ? { ...frame, hasDeletedRecords: true } : frame;
    },
  };
}

/** Returns true if DeleteRecords can have removed records that a pattern or a list has sent to a topic since a position. */
export function isDeletedSince(
  { deletions }: SnapshotHistory,
  { name, hasDeletedRecords = false }: Pick<RecordTopic, 'name' | 'hasDeletedRecords'>,
  seq: number,
): boolean {
  return hasDeletedRecords || deletions.some((each) => each.topic === name && each.seq >= seq);
}

/** Returns the pins of the records that were deleted, or had already left their log when the history began. */
export function findRemovedNotes<Pin extends RecordPin>(
  history: SnapshotHistory,
  choice: TopicChoice,
  pins: readonly Pin[],
): readonly Pin[] {
  const startOffsets = findStartOffsets(history, choice);
  return pins.filter(
    (pin) => pin.offset < (startOffsets.get(toLogKey(choice, pin, findPinPosition(pin))) ?? 0),
  );
}

/**
 * Returns the offset below which a log's records must not be exported, by `toLogKey`, unless it is 0. The history has no event for a
 * deletion in an earlier visit, but begins with its log start offset.
 */
function findStartOffsets(
  { baseline, events, deletions }: SnapshotHistory,
  choice: TopicChoice,
): ReadonlyMap<string, number> {
  const offsets = new Map<string, number>();
  const described = [...baseline, ...events].filter((event) => event.type === 'topic.described');
  for (const { data, seq } of described.sort((a, b) => b.seq - a.seq))
    for (const { partition, logStartOffset } of data.changed)
      offsets.set(toLogKey(choice, { topic: data.topic, partition }, seq), logStartOffset);
  for (const deletion of deletions) {
    const key = toLogKey(choice, deletion, deletion.seq);
    offsets.set(key, Math.max(offsets.get(key) ?? 0, deletion.endOffset));
  }
  return new Map([...offsets].filter(([, offset]) => offset > 0));
}

/** Identifies a partition among those of all topics that have had its name. */
function toLogKey(choice: TopicChoice, { topic, partition }: TopicPartition, seq: number): string {
  return `${choice.find(topic, { seq })?.key ?? topic} ${partition}`;
}

class ContentEraser {
  /** The requests whose bytes can have deleted records. */
  readonly frames = new Set<number>();
  readonly #history: SnapshotHistory;
  readonly #choice: TopicChoice;
  readonly #checksums: EventRedactor;
  readonly #startOffsets: ReadonlyMap<string, number>;
  readonly #topics: ReadonlySet<string>;
  readonly #deletions = new Map<string, Deletion>();
  /** The offset at which a sent batch or an accumulator's record was stored. */
  readonly #offsets = new Map<object, number>();
  /** The Produce requests whose arrival is recorded. */
  readonly #arrivals = new Set<number>();
  /** The processes that read such a topic. A processor prints the keys of its input. */
  readonly #readers = new Set<string>();

  constructor(
    history: SnapshotHistory,
    choice: TopicChoice,
    redactor: EventRedactor,
    startOffsets: ReadonlyMap<string, number>,
  ) {
    this.#history = history;
    this.#startOffsets = startOffsets;
    this.#choice = choice;
    this.#checksums = {
      redactPreview: (text) => text,
      redactChecksum: (crc) => redactor.redactChecksum(crc),
    };
    this.#topics = new Set(history.deletions.map(({ topic }) => topic));
    for (const deletion of history.deletions.toSorted((a, b) => a.endOffset - b.endOffset)) {
      const { endOffset, seq } = deletion;
      this.#deletions.set(toLogKey(choice, deletion, seq), {
        endOffset,
        reachedSeq: seq,
        checksums: new Set(),
      });
    }
    this.#findOffsets([...history.baseline, ...history.events].sort((a, b) => a.seq - b.seq));
  }

  /** Returns an event without the contents of deleted records. Events must be passed in order. */
  erase(event: AnyEvent): AnyEvent {
    const { seq, type, data } = event;
    const change = (changes: object) => ({ ...event, data: { ...data, ...changes } }) as AnyEvent;
    const scope = { allowsContents: () => false, redactor: this.#checksums };
    const empty = () => ({ ...event, ...EVENT_BODY.toExported(event, scope) }) as AnyEvent;
    switch (type) {
      case 'frame.received':
        this.#arrivals.add(data.frame);
        return change({ batches: data.batches.map((batch) => this.#eraseBatch(batch, data.frame, seq)) });
      case 'frame.exchanged':
        if (this.#hasDeletedRecords(this.#history.findFrame(data.frame), seq)) this.frames.add(data.frame);
        return event;
      case 'produce.rejected': {
        const isKept = this.#arrivals.has(data.frame) && !this.frames.has(data.frame);
        if (isKept || !this.#find(data, seq)) return event;
        return empty();
      }
      case 'producer.recordAppended':
        return this.#isDeleted(data, this.#offsets.get(data), seq) ? change(NO_CONTENTS) : event;
      case 'process.polled':
        return change({
          records: data.records?.map((record) =>
            this.#isDeleted({ topic: data.topic ?? '', ...record }, record.offset, seq)
              ? { ...record, ...NO_CONTENTS }
              : record,
          ),
        });
      case 'process.configured':
        if (this.#topics.has(data.consumer?.topic ?? '')) this.#readers.add(data.process);
        return event;
      case 'process.output':
        return this.#readers.has(data.process) ? empty() : event;
      default:
        return event;
    }
  }

  /** Reads backwards, because an offset is known only after the event that has the contents. */
  #findOffsets(events: readonly AnyEvent[]): void {
    const byRequest = new Map<string, number>();
    const byProcess = new Map<string, Map<number, number>>();
    for (const { seq, type, data } of events.toReversed()) {
      if (type === 'log.appended' || type === 'log.duplicate') {
        byRequest.set(`${data.frame} ${partitionName(data)}`, data.baseOffset);
        const deletion = this.#find(data, seq);
        if (deletion && type === 'log.appended' && data.logEndOffset >= deletion.endOffset)
          deletion.reachedSeq = Math.min(deletion.reachedSeq, seq);
      } else if (type === 'frame.received') {
        for (const batch of data.batches)
          this.#locateBatch(batch, byRequest.get(`${data.frame} ${partitionName(batch)}`), seq);
      } else if (type === 'producer.batchCompleted' && data.baseOffset >= 0) {
        byProcess.set(
          data.process,
          (byProcess.get(data.process) ?? new Map()).set(data.batch, data.baseOffset),
        );
      } else if (type === 'producer.recordAppended') {
        const baseOffset = byProcess.get(data.process)?.get(data.batch);
        if (baseOffset !== undefined) this.#offsets.set(data, baseOffset + data.recordIndex);
      } else if (type === 'process.started') byProcess.delete(data.process);
    }
  }

  #locateBatch(batch: SentBatch, baseOffset: number | undefined, seq: number): void {
    const deletion = this.#find(batch, seq);
    if (deletion === undefined || baseOffset === undefined) return;
    this.#offsets.set(batch, baseOffset);
    const count = deletion.endOffset - baseOffset;
    if (count <= 0) return;
    for (const crc of [batch.crc, ...(batch.recordCrcs?.slice(0, count) ?? [])]) deletion.checksums.add(crc);
  }

  #eraseBatch(batch: SentBatch, frame: number, seq: number): SentBatch {
    const deletion = this.#find(batch, seq);
    if (deletion === undefined) return batch;
    const baseOffset = this.#offsets.get(batch);
    const isRetry = [batch.crc, ...(batch.recordCrcs ?? [])].some((crc) => deletion.checksums.has(crc));
    const unstoredCount = isRetry || seq <= deletion.reachedSeq ? Infinity : 0;
    const count = baseOffset === undefined ? unstoredCount : deletion.endOffset - baseOffset;
    if (count > 0) this.frames.add(frame);
    const records = batch.records.map((record, index) => (index < count ? NO_CONTENTS : record));
    return SENT_BATCH.toExported(
      { ...batch, records },
      { allowsContents: () => true, redactor: this.#checksums },
    );
  }

  #hasDeletedRecords(frame: RecordedFrame | undefined, seq: number): boolean {
    const topics = frame ? listRecordTopics(frame) : [];
    if (frame === undefined || topics.length === 0) return false;
    const { api, version, response } = frame;
    if (api !== Fetch)
      return !this.#arrivals.has(frame.frame) && topics.some((topic) => this.#topics.has(topic));
    if (response === null) return false;
    const decoded = tryCodec(() => decodeResponseFrame(api, version, response)) as
      | ResponseData<typeof Fetch>
      | undefined;
    // A fetch returns whole batches, so a later one can still begin with deleted records. It may identify its topics only by their IDs.
    const beginsBelow = ({
      partitionIndex: partition,
      records,
    }: ResponseData<typeof Fetch>['responses'][number]['partitions'][number]) =>
      records !== null &&
      records.length >= 8 &&
      topics.some(
        (topic) =>
          records.readBigInt64BE(0) <
          (this.#startOffsets.get(toLogKey(this.#choice, { topic, partition }, seq)) ?? 0),
      );
    return decoded?.responses.some(({ partitions }) => partitions.some(beginsBelow)) ?? true;
  }

  #isDeleted(partition: TopicPartition, offset: number | undefined, seq: number): boolean {
    const deletion = this.#find(partition, seq);
    return (
      deletion !== undefined &&
      (offset === undefined ? seq <= deletion.reachedSeq : offset < deletion.endOffset)
    );
  }

  #find(partition: TopicPartition, seq: number): Deletion | undefined {
    return this.#topics.has(partition.topic)
      ? this.#deletions.get(toLogKey(this.#choice, partition, seq))
      : undefined;
  }
}
