/**
 * Reads and writes `timeline.ndjson`: the lab's events, one JSON object per line, oldest first. Each has `seq`, `atMs`,
 * `type` and `data`. A `frame.exchanged` event also has its lab process, if any, and its packet numbers in
 * `frames.pcap`. Every event about a request of an external instance has that instance as its `process`.
 *
 * `baseline.ndjson` has the same form. Its events describe the state before the timeline and after each period that it omits, and have
 * the position that they describe.
 */

import * as v from 'valibot';
import type { Disk } from '#core/base/disk.ts';
import type { YieldingTask } from '#core/base/task.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import {
  type ExportScope,
  integer,
  name,
  nullable,
  optional,
  struct,
  time,
} from '#core/events/event-fields.ts';
import { EVENT_BODY } from '#core/events/events.ts';
import type { SnapshotSelection } from '#core/lab-api/views/snapshot-views.ts';
import type { FramePackets } from '../capture/packet-capture.ts';
import { createTopicFilter, hasPart, isFiltered } from '../source/resolve-selection.ts';
import { ARCHIVE_FILES, ENTRY_BYTES_MAX, readExtracted } from './entries.ts';
import { countJsonValues, readLines, tryParseJson } from './text-entry.ts';

/** The lab retains 20,000 events, 8,000 more in excerpts, and 1,000 idle exchanges. */
const LIMITS = { linesMax: 30_000, lineBytesMax: 1024 * 1024 };
/** Views and exports process the whole timeline at once. A typical event has 15 values. */
const VALUES_MAX = 1_500_000;

/** The fields of a line other than `type` and `data`. */
const ENVELOPE = struct({
  seq: integer,
  atMs: time,
  nodeId: optional(integer),
  process: optional(nullable(name)),
  packets: optional(nullable(struct({ request: integer, response: nullable(integer) }))),
});

/** An entry that contains events. */
type EventEntry = (typeof ARCHIVE_FILES)['timeline' | 'baseline'];

/** One line of `timeline.ndjson`. */
export type TimelineLine = AnyEvent & {
  readonly packets?: FramePackets | null;
};

/** Returns true if an event is in the selected time range. */
export function isInTimeRange(event: AnyEvent, { fromMs, toMs }: SnapshotSelection): boolean {
  const atMs = event.type === 'frame.exchanged' ? event.data.receivedAtMs : event.atMs;
  return (fromMs === null || atMs >= fromMs) && (toMs === null || atMs <= toMs);
}

/**
 * Returns the scope in which a resolved selection exports events. Record contents are included only together with a part
 * that holds records anyway. With a topic filter, they must also be known to belong to a selected topic.
 */
export function createExportScope(selection: SnapshotSelection): ExportScope {
  if (!hasPart(selection, 'logs') && !hasPart(selection, 'frames')) return { allowsContents: () => false };
  if (!isFiltered(selection)) return { allowsContents: () => true };
  const isSelected = createTopicFilter(selection.topics);
  return { allowsContents: (topic) => topic !== undefined && isSelected(topic) };
}

/** Serialises the declared fields of an event as one line, including the newline. */
export function formatTimelineLine(
  event: AnyEvent,
  scope: ExportScope,
  lookups: {
    readonly findProcessId: (clientId: string | null) => string | null;
    readonly findPackets: (frame: number) => FramePackets | undefined;
  },
): string {
  const { seq, atMs, nodeId, process: processId } = event;
  const links = event.type === 'frame.exchanged' && {
    process: processId ?? lookups.findProcessId(event.data.clientId),
    packets: lookups.findPackets(event.data.frame) ?? null,
  };
  return `${JSON.stringify({ seq, atMs, nodeId, ...EVENT_BODY.toExported(event, scope), process: processId, ...links })}\n`;
}

/** Validates a parsed line and drops its unknown fields. Returns undefined if it is invalid, contradictory or of an unknown type. */
export function toTimelineLine(value: unknown): TimelineLine | undefined {
  const envelope = v.safeParse(ENVELOPE, value, { abortEarly: true });
  const body = v.safeParse(EVENT_BODY, value, { abortEarly: true });
  if (!envelope.success || !body.success) return undefined;
  const line = { ...envelope.output, ...body.output } as TimelineLine;
  return isContradictory(line) ? undefined : line;
}

/** Returns true for an append that is not inside the log whose end it reports. Views would draw it in place of the stored batches. */
function isContradictory({ type, data }: TimelineLine): boolean {
  return (
    type === 'log.appended' && (data.baseOffset > data.lastOffset || data.lastOffset >= data.logEndOffset)
  );
}

/** Returns how many of the oldest lines must be omitted for a timeline to stay within the limits of `readTimeline`. */
export async function countExcessLines(
  lines: readonly Buffer[],
  task: YieldingTask,
  name: EventEntry = ARCHIVE_FILES.timeline,
): Promise<number> {
  let [bytes, values, count] = [0, 0, 0];
  for (const line of lines.slice(-LIMITS.linesMax).reverse()) {
    bytes += line.length;
    values += countJsonValues(line);
    if (values > VALUES_MAX || bytes > ENTRY_BYTES_MAX[name]) break;
    count++;
    await task.yieldIfDue();
  }
  return lines.length - count;
}

/**
 * Yields the events of the snapshot extracted to `folder`, and null for each line that is too long, invalid, of an unknown
 * type, out of order or beyond the limit on values.
 * @throws {InvalidSnapshotError} If there are too many lines.
 */
export async function* readTimeline(
  disk: Disk,
  folder: string,
  task: YieldingTask,
  name: EventEntry = ARCHIVE_FILES.timeline,
): AsyncGenerator<TimelineLine | null, void> {
  let lastSeq = 0;
  let valuesLeft = VALUES_MAX;
  for await (const line of readLines(readExtracted(disk, folder, name), { ...LIMITS, name }, task)) {
    const values = line === null ? Infinity : countJsonValues(line);
    const isWithinLimit = line !== null && values <= valuesLeft;
    if (isWithinLimit) valuesLeft -= values;
    const event = isWithinLimit ? toTimelineLine(tryParseJson(line, values)) : undefined;
    const isValid = event !== undefined && (event.seq > lastSeq || name === ARCHIVE_FILES.baseline);
    if (isValid) lastSeq = event.seq;
    yield isValid ? event : null;
  }
}
