import { requireNonNull } from '#core/base/assert.ts';
import { createExternalProcessId, isExternalInstance } from '#core/base/external-process.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { History } from '#core/history/history.ts';
import { countBy, PRESENT } from '#core/history/timeline.ts';
import { findApiByKey } from '#core/protocol/api-registry.ts';
import { decodeRequestFrame, decodeResponseFrame } from '#core/protocol/decode-frame.ts';
import type { TimelineLine } from '#core/snapshot/archive/timeline.ts';
import { FrameStore } from '../../recording/frames/frame-store.ts';
import { EXCERPTS_MAX, type Recording, type RecordingExcerpt } from '../../recording/recording.ts';
import { createUpgradeTracker, ONLY_NODE_ID, upgradeRecording } from './upgrade-recording.ts';

/** A recording as a log snapshot stores it. */
interface StoredRecording {
  readonly lines: readonly TimelineLine[];
  /** The events that describe the state before `lines`, and after each period that they omit. */
  readonly baseline: readonly TimelineLine[];
  /** The request and response frames of the packet capture, by the number of each frame's last packet. Consumed by the replay. */
  readonly captured: Map<number, Buffer>;
  readonly isComplete: boolean;
}

/** Replays a stored recording into the stores that the running lab uses. Requests that cannot be decoded are left out. */
export async function restoreRecording(
  { lines, baseline, captured, isComplete }: StoredRecording,
  task: YieldingTask,
): Promise<Recording> {
  const frames = new FrameStore();
  const processes = new Map<string | null, string | null | undefined>();
  const topics = new Map<string, string>();
  const topicResolver = { findName: (id: string) => topics.get(id) };
  for (const line of [...baseline, ...lines]) {
    if (line.type === 'topic.described' && line.data.state) topics.set(line.data.state.id, line.data.topic);
    if (line.type === 'topic.created') topics.set(line.data.topicId, line.data.topic);
    if (line.type !== 'frame.exchanged') continue;
    if (!processes.has(line.data.clientId)) processes.set(line.data.clientId, findClientProcess(line));
    const exchange = tryDecodeExchange(line, captured);
    if (exchange !== undefined) frames.add(exchange, topicResolver);
    await task.yieldIfDue();
  }
  const findProcessId = (clientId: string | null) => processes.get(clientId) ?? null;
  const excerpts: RecordingExcerpt[] = [];
  const periods = splitIntoPeriods(baseline, upgradeRecording(baseline, lines));
  for (const { firstSeq, described, replayed } of periods) {
    const history = new History(findProcessId);
    for (const line of described) {
      if (line.type === 'process.started') processes.set(line.data.clientId, line.data.process);
      history.add({ ...line, seq: firstSeq });
      await task.yieldIfDue();
    }
    if (!isComplete || periods.length > 1) history.trim(firstSeq);
    // A complete recording has a baseline if it began with a reset of the lab.
    else if (described.length > 0) history.clear();
    const tracker = createUpgradeTracker(lines, history);
    for (const line of replayed) {
      // Successive processes can use one client.id.
      if (line.type === 'process.started') processes.set(line.data.clientId, line.data.process);
      else if (line.type === 'frame.exchanged') processes.set(line.data.clientId, findClientProcess(line));
      frames.record(line);
      history.add(line, frames.isIdleEvent(line));
      tracker?.observe(line);
      await task.yieldIfDue();
    }
    excerpts.push({ history, events: lines.slice(countBy(lines, firstSeq), countBy(lines, history.last)) });
  }
  const { history, events } = requireNonNull(excerpts.pop(), 'a period');
  const journal = {
    since: (seq: number) => events.slice(countBy(events, seq)),
    hasAllSince: () => isComplete,
  };
  return {
    history,
    excerpts,
    journal,
    frames,
    startedAtMs: lines[0]?.atMs ?? 0,
    topicResolver,
    findProcessId,
  };
}

/** Returns the process ID that stands for a request's client.id. */
function findClientProcess({ process: processId, data }: TimelineLine & { type: 'frame.exchanged' }) {
  return isExternalInstance(processId ?? '') ? createExternalProcessId(data.clientId ?? '') : processId;
}

/** Divides a timeline at each position that a baseline describes, other than the one before its first event. */
function splitIntoPeriods(baseline: readonly TimelineLine[], lines: readonly TimelineLine[]) {
  const bySeq = Map.groupBy(baseline, ({ seq }) => seq);
  const first = Math.max(0, Math.min(baseline[0]?.seq ?? Infinity, (lines[0]?.seq ?? 1) - 1));
  const later = [...bySeq.keys()].filter((seq) => seq > first).sort((a, b) => a - b);
  const firstSeqs = [first, ...later.slice(0, EXCERPTS_MAX)];
  return firstSeqs.map((firstSeq, index) => ({
    firstSeq,
    described: bySeq.get(firstSeq) ?? [],
    replayed: lines.slice(countBy(lines, firstSeq), countBy(lines, firstSeqs[index + 1] ?? PRESENT)),
  }));
}

function tryDecodeExchange(
  { data, packets, nodeId = ONLY_NODE_ID }: TimelineLine & { type: 'frame.exchanged' },
  captured: StoredRecording['captured'],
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
      nodeId,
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
