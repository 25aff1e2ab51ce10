/** Gives a snapshot archive extreme values while its events and story stay valid, so that the values reach the views. */
import * as v from 'valibot';
import type { Random } from '#core/base/random.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { STORY } from '#core/lab-api/story-schema.ts';
import { createStory, FIGURE_DIAGRAMS, type Story } from '#core/lab-api/views/story-views.ts';
import { isUserTopic } from '#core/protocol/internal-topics.ts';
import { type TimelineLine, toTimelineLine } from '#core/snapshot/archive/timeline.ts';
import { type Entries, getLines, setLines } from './edit-archive.ts';
import { editBatches, INT32S, listSlots, mutateFrames, NUMBERS, pick, STRINGS } from './mutate-archive.ts';

const TIMELINE = 'timeline.ndjson';
const LIST_LENGTHS = [2, 100, 10_000];
const REPEAT_COUNTS = [2, 50, 3_000];
/** Keeps a timeline within the limits of a snapshot, which other tests cover. */
const ADDED_BYTES_MAX = 3_000_000;
const LINE_BYTES_MAX = 500_000;
/** The positions of the fields in a record batch, or of their upper halves, that the manifest does not describe. */
const HEADER_FIELDS = {
  leaderEpoch: 12,
  baseTimestamp: 27,
  maxTimestamp: 35,
  baseSequence: 53,
  recordCount: 57,
};
/** Changing these would only make an event out of order or of an unknown type. */
const FIXED_FIELDS = ['seq', 'type'];

/** Returns a changed copy of a JSON value. */
type Edit = (value: unknown) => unknown;
type Matcher = (key: string, value: unknown) => boolean;

function measure(value: unknown): number {
  return JSON.stringify(value).length;
}

/** Returns a copy in which the numbers are larger by `step`, and the names have it as a suffix. */
function shift(value: unknown, step: number): unknown {
  if (typeof value === 'number') return value + step;
  if (typeof value === 'string') return `${value}${step}`;
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  const shiftNumber = (child: unknown) => (typeof child === 'number' ? child + step : child);
  return Object.fromEntries(Object.entries(value).map(([key, child]) => [key, shiftNumber(child)]));
}

/** Chooses one extreme for each type of value. */
function createExtremes(random: Random): Edit {
  const number = pick(random, NUMBERS);
  const isRelative = random.nextInt(3) === 0;
  const text = pick(random, STRINGS);
  const length = pick(random, LIST_LENGTHS);
  const areItemsEqual = random.nextInt(2) === 0;
  return (value) => {
    if (typeof value === 'number') return isRelative ? value + number : number;
    if (typeof value === 'string' || value === null) return text;
    if (typeof value === 'boolean') return !value;
    if (!Array.isArray(value) || value.length === 0) return value;
    const fitting = Math.min(length, LINE_BYTES_MAX / 2 / measure(value[0]));
    return Array.from({ length: fitting }, (_, index) => (areItemsEqual ? value[0] : shift(value[0], index)));
  };
}

/** A timeline and its story. An edit that would make either invalid or too large has no effect on it. */
class Recording {
  lines: readonly TimelineLine[];
  story: Story;
  #bytesLeft = ADDED_BYTES_MAX;

  constructor(lines: readonly TimelineLine[], story: Story) {
    this.lines = lines;
    this.story = story;
  }

  edit(matches: Matcher, edit: Edit): void {
    const story = this.#editFields(this.story, matches, edit);
    if (v.is(STORY, story)) this.story = story;
    this.lines = this.lines.map((line) => {
      const edited = this.#editFields(line, matches, edit);
      return edited === line || toTimelineLine(edited) ? edited : line;
    });
  }

  /** Repeats an event with other values in one field, and moves the later positions. */
  repeat(line: TimelineLine, field: string, count: number): void {
    const length = Math.max(0, Math.floor(Math.min(count, this.#bytesLeft / measure(line))));
    this.#bytesLeft -= length * measure(line);
    const copies = Array.from({ length }, (_, index) => ({
      ...this.#editFields(
        line,
        (key) => key === field,
        (value) => shift(value, index + 1),
      ),
      seq: line.seq + index + 1,
    }));
    const move = <T extends { readonly seq: number }>(item: T): T =>
      item.seq > line.seq ? { ...item, seq: item.seq + length } : item;
    this.lines = this.lines.flatMap((each) => (each === line ? [line, ...copies] : move(each)));
    this.story = { ...this.story, steps: this.story.steps.map(move) };
  }

  /** Returns a copy with `edit` applied to the fields that match, as far as the size limits allow. */
  #editFields<T>(original: T, matches: Matcher, edit: Edit): T {
    let bytes = measure(original);
    let isChanged = false;
    const copy = JSON.parse(JSON.stringify(original), (key, value) => {
      if (this.#bytesLeft <= 0 || bytes > LINE_BYTES_MAX) return value;
      if (key === '' || FIXED_FIELDS.includes(key) || !matches(key, value)) return value;
      const edited = edit(value);
      const addedBytes = measure(edited) - measure(value);
      bytes += addedBytes;
      this.#bytesLeft -= addedBytes;
      isChanged = true;
      return edited;
    });
    return isChanged ? copy : original;
  }
}

/** Returns an event whose type is chosen first, so that rare types are as likely as frequent ones. */
function pickLine(random: Random, { lines }: Recording): TimelineLine {
  const type = pick(random, [...new Set(lines.map((line) => line.type))]);
  return pick(
    random,
    lines.filter((line) => line.type === type),
  );
}

function pickField(random: Random, value: object): { readonly key: string; readonly value: unknown } {
  const slots = listSlots(value).filter(
    ([, key]) => !FIXED_FIELDS.includes(key) && Number.isNaN(Number(key)),
  );
  const [container, key] = pick(random, slots);
  return { key, value: container[key] };
}

const EXAGGERATIONS: readonly ((random: Random, recording: Recording) => void)[] = [
  // One field in all or some of the events that have it.
  (random, recording) => {
    const field = pickField(random, pickLine(random, recording));
    const oneIn = pick(random, [1, 1, 4]);
    recording.edit((key) => key === field.key && random.nextInt(oneIn) === 0, createExtremes(random));
  },
  // One value wherever it occurs, such as a client ID, so that the events still refer to each other.
  (random, recording) => {
    const field = pickField(random, pickLine(random, recording));
    recording.edit((_, value) => value === field.value, createExtremes(random));
  },
  // The fields that drawings are sized by, together or scattered.
  (random, recording) => {
    const pattern = pick(random, [/offset|watermark/i, /epoch/i, /Ms$/, /count|size|bytes/i, /s$|isr/]);
    const oneIn = pick(random, [1, 3, 20]);
    recording.edit((key) => pattern.test(key) && random.nextInt(oneIn) === 0, createExtremes(random));
  },
  // Many brokers, partitions, clients or epochs: one event repeated with another value in one field.
  (random, recording) => {
    const line = pickLine(random, recording);
    recording.repeat(line, pickField(random, line).key, pick(random, REPEAT_COUNTS));
  },
];

/** Gives a segment's batches an extreme header field, and repeats the first one. The log still matches the manifest. */
function exaggerateSegment(random: Random, entries: Entries): void {
  const [name, original] = pick(
    random,
    [...entries].filter(([key, { length }]) => key.endsWith('.log') && length > 0),
  );
  const position = pick(random, Object.values(HEADER_FIELDS));
  const value = pick(random, INT32S);
  const batches = editBatches(original, (batch) => batch.writeInt32BE(value, position));
  const [first = Buffer.alloc(0)] = batches;
  const repeats = Array.from({ length: pick(random, [0, ...REPEAT_COUNTS]) }, () => first);
  entries.set(name, Buffer.concat([...repeats, ...batches]));
  const manifest: { partitions: (TopicPartition & { sizeBytes: number })[] } = JSON.parse(
    String(entries.get('pack.json')),
  );
  for (const partition of manifest.partitions)
    if (name.includes(`/${partitionName(partition)}/`)) partition.sizeBytes += repeats.length * first.length;
  entries.set('pack.json', Buffer.from(JSON.stringify(manifest)));
}

/** Returns a story with one step for each diagram, at positions in the second half of a timeline. */
function createStoryOfAllDiagrams(random: Random, lines: readonly TimelineLine[], original?: Story): Story {
  const appended = lines.flatMap((line) => (line.type === 'log.appended' ? line.data.topic : []));
  const topics = [...new Set(appended.filter(isUserTopic))];
  const transactionalId = lines.findLast((line) => line.type === 'txn.stateChanged')?.data.transactionalId;
  const clientIds = lines.flatMap((line) =>
    line.type === 'frame.received' && (line.data.transactionalId ?? line.data.groupId)
      ? (line.data.clientId ?? [])
      : [],
  );
  const positions = FIGURE_DIAGRAMS.map(() => pick(random, lines.slice(lines.length >> 1)).seq);
  const text = { headline: 'Step', body: '' };
  const steps = FIGURE_DIAGRAMS.map((diagram, index) => ({
    seq: positions.toSorted((a, b) => a - b)[index] ?? 0,
    narration: original?.steps.length
      ? pick(random, original.steps).narration
      : { kind: 'text' as const, en: text, ko: text },
    // Only a selected client has an open card, coordinators and labelled connectors.
    figure: {
      diagram,
      panels: [{ clientIds: diagram === 'system' ? clientIds.slice(0, 1) : [], topics: topics.slice(-2) }],
      transactionalId,
    },
  }));
  return createStory(pick(random, ['demo', 'sandbox', 'lesson'] as const), steps);
}

/** Returns a copy of `original` with several exaggerations. Its story draws every diagram, or is projected from its history. */
export function exaggerateArchive(random: Random, original: Entries): Entries {
  const entries = new Map(original);
  const lines = getLines(entries, TIMELINE).map((line): TimelineLine => JSON.parse(line));
  const stored = entries.get('story.json');
  const story = createStoryOfAllDiagrams(random, lines, stored && JSON.parse(String(stored)));
  const recording = new Recording(lines, story);
  for (let count = 2 + random.nextInt(8); count > 0; count--) pick(random, EXAGGERATIONS)(random, recording);
  setLines(
    entries,
    TIMELINE,
    recording.lines.map((line) => JSON.stringify(line)),
  );
  if (random.nextInt(4) === 0) entries.delete('story.json');
  else entries.set('story.json', Buffer.from(JSON.stringify(recording.story)));
  if (random.nextInt(3) === 0) exaggerateSegment(random, entries);
  if (random.nextInt(4) === 0) mutateFrames(random, entries);
  return entries;
}
