/** Trace nodes derived from recorded events: process activity, requests and rejections. */

import { findFirstIndex } from '#core/base/find-first-index.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import { findErrorCode } from '#core/history/request.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { TraceMessageId } from '#core/lab-api/views/trace-messages.ts';
import type { TraceMessage, TraceNode, TracePhase } from '#core/lab-api/views/trace-views.ts';
import { ERRORS, errorName } from '#core/protocol/errors.ts';
import { CONSUMER_OFFSETS } from '#core/protocol/internal-topics.ts';
import { toBatchNodeId, toMarkerNodeId, toStateNodeId } from './log-nodes.ts';
import { type FrameEvent, getPhaseAt, isLateRejection, isWithin, type TraceBounds } from './trace-bounds.ts';
import { createTraceMessage, type TraceGraph } from './trace-graph.ts';
import type { TraceEvents } from './trace-source.ts';

/** Maximum output lines in a trace. Later lines are omitted. */
const LINES_MAX = 40;

/**
 * More than this many consecutive requests with the same API, process, epoch and error code are collapsed into one
 * node.
 */
const COLLAPSE_THRESHOLD = 3;
/** APIs that are irrelevant to a transaction's progress. */
const IGNORED_APIS = new Set([
  'ApiVersions',
  'Metadata',
  'FindCoordinator',
  'Fetch',
  'ListOffsets',
  'Heartbeat',
]);

/** Adds the nodes for recorded events and links them to the nodes derived from the logs. */
export function addEvents(graph: TraceGraph, recorded: TraceEvents, bounds: TraceBounds): void {
  const events = recorded.events.filter((event) => isWithin(event, bounds) || isLateRejection(event, bounds));
  const frames = events.filter((event): event is FrameEvent => isRelevantFrame(event, bounds));
  addFrames(graph, recorded, frames, bounds);
  for (const frame of frames) addRejectedWrites(graph, frame, bounds);
  for (const event of events) addRejectionOrDuplicate(graph, event, bounds);
  linkCauses(graph, events, frames);
}

function isRelevantFrame(event: AnyEvent, bounds: TraceBounds): boolean {
  if (event.type !== 'frame.exchanged' || IGNORED_APIS.has(event.data.api)) return false;
  const { transactionalId, producerId } = event.data;
  if (bounds.transactionalId !== null && transactionalId === bounds.transactionalId) return true;
  return producerId === bounds.producerId && producerId >= 0;
}

/** Returns the ID of the node for a request. */
const toFrameNodeId = (frame: number): string => `frame ${frame}`;

/** Adds the nodes for requests and for the processes that sent them. */
function addFrames(
  graph: TraceGraph,
  recorded: TraceEvents,
  frames: readonly FrameEvent[],
  bounds: TraceBounds,
): void {
  const processes = new Set(frames.flatMap(({ data }) => recorded.findProcessId(data.clientId) ?? []));
  const processNodes = addProcesses(graph, recorded.events, { processes, bounds });
  for (const group of groupFrames(frames, recorded)) {
    const [first] = group;
    const last = group.at(-1);
    if (first === undefined || last === undefined) continue;
    const { data, seq } = first;
    const process = recorded.findProcessId(data.clientId);
    const code = findErrorCode(data);
    const isRejected = code !== 0 && !ERRORS[errorName(code)].retriable;
    const cause = processNodes.get(process ?? '')?.findLast((mark) => mark.seq < seq)?.id;
    const params = {
      api: data.api,
      version: data.version,
      correlationId: data.correlationId,
      frame: data.frame,
      epoch: data.producerEpoch,
      tookMs: Math.round(data.tookMs * 10) / 10,
      error: errorName(code),
      code,
    };
    graph.add({
      id: toFrameNodeId(data.frame),
      column: 'requests',
      phase: findApiPhase(data.api) ?? getPhaseAt(seq, bounds),
      atMs: data.receivedAtMs,
      lastAtMs: last.data.receivedAtMs,
      count: group.length,
      description: createTraceMessage(
        data.responseSize < 0
          ? 'requests.noResponse'
          : code === 0
            ? 'requests.exchange'
            : 'requests.rejected',
        params,
      ),
      tone: isRejected ? 'rejected' : 'normal',
      causes: [cause],
      bytes: group
        .filter(({ data: { frame } }) => recorded.hasFrame(frame))
        .slice(0, COLLAPSE_THRESHOLD)
        .flatMap(({ data: { frame, responseSize } }) => [
          { kind: 'frame', frame, side: 'request' } as const,
          ...(responseSize < 0 ? [] : [{ kind: 'frame', frame, side: 'response' } as const]),
        ]),
      process,
    });
  }
}

function findApiPhase(api: string): TracePhase | undefined {
  return api === 'EndTxn' || api === 'WriteTxnMarkers' ? 'end' : undefined;
}

/** Groups long runs of equivalent requests. Every other request forms its own group. */
function groupFrames(
  frames: readonly FrameEvent[],
  recorded: TraceEvents,
): readonly (readonly FrameEvent[])[] {
  const groups: FrameEvent[][] = [];
  const toGroupKey = (frame: FrameEvent): string =>
    `${frame.data.api} ${findErrorCode(frame.data)} ${recorded.findProcessId(frame.data.clientId)} ${frame.data.producerEpoch}`;
  for (const frame of frames) {
    const group = groups.at(-1);
    const [before] = group ?? [];
    if (group !== undefined && before !== undefined && toGroupKey(before) === toGroupKey(frame))
      group.push(frame);
    else groups.push([frame]);
  }
  return groups.flatMap((group) =>
    group.length > COLLAPSE_THRESHOLD ? [group] : group.map((frame) => [frame]),
  );
}

function addRejectionOrDuplicate(graph: TraceGraph, event: AnyEvent, bounds: TraceBounds): void {
  if (event.type === 'txn.refused' && event.data.transactionalId === bounds.transactionalId) {
    const { api, producerEpoch, currentEpoch, state, errorCode } = event.data;
    graph.add({
      id: `event ${event.seq}`,
      column: 'coordinator',
      phase: getPhaseAt(event.seq, bounds),
      atMs: event.atMs,
      description: createTraceMessage('coordinator.rejected', {
        api,
        epoch: producerEpoch,
        currentEpoch,
        state,
        code: errorCode,
        error: errorName(errorCode),
      }),
      tone: 'rejected',
    });
  }
  if (event.type !== 'log.duplicate' || event.data.producerId !== bounds.producerId) return;
  const { topic, partition, producerEpoch, baseSequence } = event.data;
  graph.add({
    id: `event ${event.seq}`,
    column: 'partition',
    phase: getPhaseAt(event.seq, bounds),
    atMs: event.atMs,
    description: createTraceMessage('partition.duplicate', {
      topicPartition: partitionName({ topic, partition }),
      epoch: producerEpoch,
      sequence: baseSequence,
    }),
    topicPartition: { topic, partition },
  });
}

/**
 * Adds a node for each non-retriable partition error in a Produce response. Rejected writes leave nothing in the log.
 */
function addRejectedWrites(graph: TraceGraph, { seq, atMs, data }: FrameEvent, bounds: TraceBounds): void {
  if (data.api !== 'Produce') return;
  for (const { topic, partition, errorCode: code } of data.partitionErrors) {
    const error = errorName(code);
    if (ERRORS[error].retriable) continue;
    const partitionLabel = partitionName({ topic, partition });
    graph.add({
      id: `refused ${data.frame} ${partitionLabel}`,
      column: 'partition',
      phase: getPhaseAt(seq, bounds),
      atMs,
      description: createTraceMessage('partition.rejected', {
        topicPartition: partitionLabel,
        epoch: data.producerEpoch,
        code,
        error,
      }),
      tone: 'rejected',
      causes: [toFrameNodeId(data.frame)],
      topicPartition: { topic, partition },
    });
  }
}

/**
 * Links each append, state change, duplicate or rejection to its request. That is the first matching request event after it,
 * because a request's event is published after its effects.
 */
function linkCauses(graph: TraceGraph, events: readonly AnyEvent[], frames: readonly FrameEvent[]): void {
  const nodes = mapFramesToNodes(graph, frames);
  const findNodeAfter = (seq: number, matches: (frame: FrameEvent) => boolean): string | undefined => {
    for (let i = findFirstIndex(frames, (frame) => frame.seq > seq); i < frames.length; i++)
      if (matches(frames[i] as FrameEvent)) return nodes[i];
    return undefined;
  };
  for (const event of events) {
    const found = findEffect(event);
    if (found === undefined || !graph.has(found.effect)) continue;
    // Use the broker's time instead of the record timestamp.
    graph.setTimestamp(found.effect, event.atMs);
    const cause = findNodeAfter(event.seq, found.matches);
    if (cause !== undefined) graph.link(cause, found.effect);
  }
}

/** Returns the node ID of each frame. Collapsed frames share the node of their group. */
function mapFramesToNodes(graph: TraceGraph, frames: readonly FrameEvent[]): readonly string[] {
  let last: string | undefined;
  return frames.map(({ data }) => {
    const nodeId = toFrameNodeId(data.frame);
    if (last === undefined || graph.has(nodeId)) last = nodeId;
    return last;
  });
}

function findEffect(
  event: AnyEvent,
): { readonly effect: string; readonly matches: (frame: FrameEvent) => boolean } | undefined {
  switch (event.type) {
    case 'log.appended': {
      const { topic, partition, baseOffset, marker, producerId } = event.data;
      const partitionLabel = partitionName({ topic, partition });
      if (marker !== '')
        return {
          effect: toMarkerNodeId(partitionLabel, baseOffset),
          matches: ({ data }) => data.api === 'WriteTxnMarkers',
        };
      const apis = topic === CONSUMER_OFFSETS ? ['TxnOffsetCommit'] : ['Produce'];
      return {
        effect: toBatchNodeId(partitionLabel, baseOffset),
        matches: ({ data }) => apis.includes(data.api) && data.producerId === producerId,
      };
    }
    case 'txn.stateChanged': {
      const { logPartition, logOffset, cause } = event.data;
      const apis = new Map([
        ['initProducerId', ['InitProducerId']],
        ['fence', ['InitProducerId']],
        ['addPartitions', ['AddPartitionsToTxn', 'AddOffsetsToTxn', 'Produce', 'TxnOffsetCommit']],
        ['endTxn', ['EndTxn']],
      ]);
      const causingApis = apis.get(cause) ?? [];
      return {
        effect: toStateNodeId(logPartition, logOffset),
        matches: ({ data }) => causingApis.includes(data.api),
      };
    }
    case 'log.duplicate':
      return { effect: `event ${event.seq}`, matches: ({ data }) => data.api === 'Produce' };
    case 'txn.refused':
      return { effect: `event ${event.seq}`, matches: ({ data }) => data.api === event.data.api };
    default:
      return undefined;
  }
}

/** The nodes of each process in event order, by process ID. */
type ProcessNodes = ReadonlyMap<string, readonly { readonly seq: number; readonly id: string }[]>;

/** Adds the process nodes, linking each to the previous node of the same process. */
function addProcesses(
  graph: TraceGraph,
  events: readonly AnyEvent[],
  { processes, bounds }: { readonly processes: ReadonlySet<string>; readonly bounds: TraceBounds },
): ProcessNodes {
  const byProcess = new Map<string, { seq: number; id: string }[]>();
  let lines = 0;
  for (const event of events) {
    const node = toProcessNode(event, processes);
    if (node === undefined) continue;
    // Also include the process's start, however early, and its state changes after the transaction.
    const isLaterStateChange = event.type === 'process.stateChanged' && event.seq > bounds.toSeq;
    const isRelevant = isWithin(event, bounds) || isLaterStateChange || event.type === 'process.started';
    if (!isRelevant || event.seq > Math.max(bounds.toSeq, bounds.lastStaleEpochSeq)) continue;
    if (event.type === 'process.output' && ++lines > LINES_MAX) continue;
    const before = byProcess.get(node.process) ?? [];
    const cause = before.at(-1)?.id;
    const id = graph.add({
      ...node,
      id: `event ${event.seq}`,
      column: 'process',
      phase: getPhaseAt(event.seq, bounds),
      atMs: event.atMs,
      causes: [cause],
    });
    byProcess.set(node.process, [...before, { seq: event.seq, id }]);
  }
  return byProcess;
}

function toProcessNode(
  event: AnyEvent,
  processes: ReadonlySet<string>,
): (Pick<TraceNode, 'description' | 'tone'> & { readonly process: string }) | undefined {
  const data = event.data as { readonly process?: unknown };
  if (typeof data.process !== 'string' || !processes.has(data.process)) return undefined;
  const { process } = data;
  const create = (key: TraceMessageId, tone: TraceNode['tone'], params: TraceMessage['params'] = {}) => ({
    process,
    tone,
    description: createTraceMessage(key, { process: toProcessLabel(process), ...params }),
  });
  if (event.type === 'process.started') return create(event.type, 'normal', { osPid: event.data.osPid });
  if (event.type === 'process.output') return create(event.type, 'normal', { text: event.data.text });
  if (event.type !== 'process.stateChanged') return undefined;
  const { state, signal } = event.data;
  if (state === 'paused') return create('process.paused', 'signal');
  if (state === 'running') return create('process.running', 'normal');
  if (state === 'fenced') return create('process.fenced', 'rejected');
  if (state !== 'dead') return undefined;
  return signal === null
    ? create('process.ended', 'normal')
    : create('process.killed', 'rejected', { signal });
}
