/**
 * Reads and writes `timeline.ndjson`: the lab's events, one JSON object per line, oldest first. Each has `seq`, `atMs`,
 * `type` and `data`. A `frame.exchanged` event also has its lab process, if any, and its packet numbers in
 * `frames.pcap`.
 */

import { parsePartitionName } from '#core/base/topic-partition.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { SnapshotSelection } from '#core/lab-api/views/snapshot-views.ts';
import type { FramePackets } from '../capture/packet-capture.ts';
import { isCoordinatorTopic } from '../source/log-snapshot.ts';

/** One line of `timeline.ndjson`. */
export type TimelineLine = AnyEvent & {
  readonly process?: string | null;
  readonly packets?: FramePackets | null;
};

/**
 * Returns true if an event matches the selection, whose transactional IDs must already be resolved to topics.
 * @param frameTopics The topics of the event's request and response. An incremental fetch names its topics only in the response.
 */
export function isEventSelected(
  event: AnyEvent,
  selection: SnapshotSelection,
  frameTopics: readonly string[],
): boolean {
  // Never export `frame.received`: it has previews of record values, which must not leak into a snapshot that excludes
  // logs and requests.
  if (event.type === 'frame.received') return false;
  const { fromMs, toMs, topics, transactionalIds } = selection;
  const atMs = event.type === 'frame.exchanged' ? event.data.receivedAtMs : event.atMs;
  if ((fromMs !== null && atMs < fromMs) || (toMs !== null && atMs > toMs)) return false;
  if (topics.length === 0) return true;
  const data = event.data as { readonly [field: string]: unknown };
  const transactionalId = data['transactionalId'];
  if (typeof transactionalId === 'string' && transactionalIds.includes(transactionalId)) return true;
  const eventTopics = [...getEventTopics(data), ...frameTopics];
  return (
    eventTopics.length === 0 ||
    eventTopics.some((topic) => topics.includes(topic) || isCoordinatorTopic(topic))
  );
}

function getEventTopics(data: { readonly [field: string]: unknown }): readonly string[] {
  if (typeof data['topic'] === 'string') return [data['topic']];
  const partitions = (data['partitions'] ?? []) as readonly string[];
  return Array.isArray(partitions) ? partitions.map((name) => parsePartitionName(name)?.topic ?? name) : [];
}

/** Serialises an event as one line, including the newline. */
export function formatTimelineLine(
  event: AnyEvent,
  lookups: {
    readonly findProcessId: (clientId: string | null) => string | null;
    readonly findPackets: (frame: number) => FramePackets | undefined;
  },
): string {
  if (event.type !== 'frame.exchanged') return `${JSON.stringify(event)}\n`;
  const { clientId, frame } = event.data;
  const line = {
    ...event,
    process: lookups.findProcessId(clientId),
    packets: lookups.findPackets(frame) ?? null,
  };
  return `${JSON.stringify(line)}\n`;
}

/** Parses a timeline, skipping lines that are not valid events. */
export function* readTimeline(text: string): Generator<TimelineLine, void> {
  for (const line of text.split('\n')) {
    if (line === '') continue;
    let event: unknown;
    try {
      event = JSON.parse(line);
    } catch {
      continue;
    }
    if (isEvent(event)) yield event;
  }
}

function isEvent(value: unknown): value is TimelineLine {
  if (typeof value !== 'object' || value === null) return false;
  const { seq, atMs, type, data } = value as { readonly [field: string]: unknown };
  return (
    typeof seq === 'number' &&
    typeof atMs === 'number' &&
    typeof type === 'string' &&
    typeof data === 'object' &&
    data !== null
  );
}
