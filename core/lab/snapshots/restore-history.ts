import type { YieldingTask } from '#core/base/task.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import { findApiByKey } from '#core/protocol/api-registry.ts';
import type { TimelineLine } from '#core/snapshot/archive/timeline.ts';
import { decodeRequestFrame, decodeResponseFrame } from '../frames/decode-frame.ts';
import { FrameStore } from '../frames/frame-store.ts';
import { EpochHistory } from '../history/epoch-history.ts';
import type { SourceHistory } from '../history/source-history.ts';
import { RejectedWrites } from '../logs/rejected-writes.ts';

/** The history as a log snapshot stores it. */
interface StoredHistory {
  readonly lines: readonly TimelineLine[];
  /** The request and response frames of the packet capture, by the number of each frame's last packet. Consumed by the replay. */
  readonly captured: Map<number, Buffer>;
  readonly isComplete: boolean;
}

/** Replays a stored history into the stores that the running lab uses. Requests that cannot be decoded are left out. */
export async function restoreHistory(
  { lines, captured, isComplete }: StoredHistory,
  task: YieldingTask,
): Promise<SourceHistory> {
  const frames = new FrameStore();
  const processes = new Map<string | null, string | null | undefined>();
  const topics = new Map<string, string>();
  for (const line of lines) {
    if (line.type === 'topic.created') topics.set(line.data.topicId, line.data.topic);
    if (line.type !== 'frame.exchanged') continue;
    processes.set(line.data.clientId, line.process);
    const exchange = tryDecodeExchange(line, captured);
    // An unknown topic keeps its ID, so that a topic filter excludes its records.
    if (exchange !== undefined) frames.add(exchange, { findName: (id) => topics.get(id) ?? id });
    await task.yieldIfDue();
  }
  const listeners = [(event: AnyEvent) => frames.record(event)];
  const findProcessId = (clientId: string | null) => processes.get(clientId) ?? null;
  const subscribe = (listener: (event: AnyEvent) => void) => {
    listeners.push(listener);
    return () => undefined;
  };
  const epochHistory = new EpochHistory({ subscribe }, findProcessId);
  const rejectedWrites = new RejectedWrites({ subscribe }, findProcessId, epochHistory);
  for (const line of lines) {
    for (const listener of listeners) listener(line);
    await task.yieldIfDue();
  }
  return {
    journal: { since: (seq) => lines.filter((line) => line.seq > seq), hasAllSince: () => isComplete },
    frames,
    epochHistory,
    rejectedWrites,
    findProcessId,
  };
}

function tryDecodeExchange(
  { data, packets }: TimelineLine & { type: 'frame.exchanged' },
  captured: StoredHistory['captured'],
) {
  const api = findApiByKey(data.apiKey);
  const requestFrame = captured.get(packets?.request ?? 0);
  const response = captured.get(packets?.response ?? 0) ?? null;
  // Otherwise every event could refer to the same large frame.
  for (const packet of [packets?.request, packets?.response]) captured.delete(packet ?? 0);
  if (api === undefined || requestFrame === undefined) return undefined;
  try {
    return {
      ...data,
      api,
      requestFrame,
      responseFrame: response && [response],
      request: decodeRequestFrame(api, data.version, requestFrame),
      response: response && decodeResponseFrame(api, data.version, response),
    };
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}
