/** Trace nodes derived from the history: process activity, requests and rejections. */

import { partitionName } from '#core/base/topic-partition.ts';
import type { Entry } from '#core/history/entry.ts';
import { findErrorCode } from '#core/history/request.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { TraceMessageId } from '#core/lab-api/views/trace-messages.ts';
import type { TraceMessage, TraceNode } from '#core/lab-api/views/trace-views.ts';
import { ERRORS, errorName } from '#core/protocol/errors.ts';
import type { FrameStore } from '../../sources/frames/frame-store.ts';
import { toBatchNodeId, toMarkerNodeId, toStateNodeId } from './log-nodes.ts';
import { createTraceMessage, type TraceGraph } from './trace-graph.ts';
import type { TracedEntries, TracedWrite } from './traced-entries.ts';

/** Maximum output lines in a trace. Later lines are omitted. */
const LINES_MAX = 40;
/** More than this many consecutive requests with the same API, process, epoch and error code are collapsed into one node. */
const COLLAPSE_THRESHOLD = 3;

type Exchange = Entry<'requestCompleted'>;

/** The nodes of each process in order, by process ID. */
type ProcessNodes = ReadonlyMap<string | null, readonly { readonly seq: number; readonly id: string }[]>;

/** The ID of each request's node, by request number. Collapsed requests share a node. */
type RequestNodes = ReadonlyMap<number | undefined, string>;

/** Adds the nodes for recorded entries, and links each node derived from the logs to the request that caused it. */
export function addHistory(
  graph: TraceGraph,
  write: TracedWrite,
  traced: TracedEntries,
  frames: FrameStore,
): void {
  const exchanges = traced.entries.filter((entry) => isProducerExchange(entry, write));
  const processes = addProcesses(graph, traced, new Set(exchanges.map(({ request }) => request.process)));
  const requests = addRequests(graph, traced, groupExchanges(exchanges), processes, frames);
  for (const entry of traced.entries) {
    const node = toUnstoredNode(entry, write, requests);
    if (node)
      graph.add({ ...node, id: `event ${entry.seq}`, phase: traced.getPhase(entry.seq), atMs: entry.atMs });
  }
  for (const entry of traced.stored) {
    const id = toStoredNodeId(entry);
    // Use the broker's time instead of the record timestamp.
    graph.setTimestamp(id, entry.atMs);
    const cause = requests.get(entry.kind === 'appended' ? entry.copy.frame : entry.change.frame);
    if (cause !== undefined) graph.link(cause, id);
  }
}

function isProducerExchange(entry: Entry, { transactionalId, producerId }: TracedWrite): entry is Exchange {
  if (entry.kind !== 'requestCompleted' || entry.request.api === 'FindCoordinator') return false;
  if (transactionalId !== null && entry.completion.transactionalId === transactionalId) return true;
  return producerId >= 0 && entry.completion.producerId === producerId;
}

function toStoredNodeId(entry: TracedEntries['stored'][number]): string {
  if (entry.kind === 'transactionChanged')
    return toStateNodeId(entry.change.logPartition, entry.change.logOffset);
  const { append } = entry.copy;
  return (append.marker === '' ? toBatchNodeId : toMarkerNodeId)(partitionName(append), append.baseOffset);
}

/** Groups long runs of equivalent requests. Every other request forms its own group. */
function groupExchanges(exchanges: readonly Exchange[]): readonly (readonly Exchange[])[] {
  const groups: Exchange[][] = [];
  let lastKey: string | undefined;
  for (const exchange of exchanges) {
    const { request, completion } = exchange;
    const key = `${request.api} ${findErrorCode(completion)} ${request.process} ${completion.producerEpoch}`;
    if (key !== lastKey) groups.push([]);
    groups.at(-1)?.push(exchange);
    lastKey = key;
  }
  return groups.flatMap((group) =>
    group.length > COLLAPSE_THRESHOLD ? [group] : group.map((each) => [each]),
  );
}

function addRequests(
  graph: TraceGraph,
  { getPhase }: TracedEntries,
  groups: readonly (readonly Exchange[])[],
  processes: ProcessNodes,
  frames: FrameStore,
): RequestNodes {
  const nodes = new Map<number, string>();
  for (const group of groups) {
    const { seq, request, completion } = group[0] as Exchange;
    const { api, version, correlationId, frame, producerEpoch: epoch, responseSize } = completion;
    const code = findErrorCode(completion);
    const error = errorName(code);
    const tookMs = Math.round(completion.tookMs * 10) / 10;
    const key =
      responseSize < 0 ? 'requests.noResponse' : code === 0 ? 'requests.exchange' : 'requests.rejected';
    const id = graph.add({
      id: `frame ${frame}`,
      column: 'requests',
      phase: api === 'EndTxn' || api === 'WriteTxnMarkers' ? 'end' : getPhase(seq),
      atMs: completion.receivedAtMs,
      lastAtMs: (group.at(-1) as Exchange).completion.receivedAtMs,
      count: group.length,
      description: createTraceMessage(key, {
        api,
        version,
        correlationId,
        frame,
        epoch,
        tookMs,
        error,
        code,
      }),
      tone: code !== 0 && !ERRORS[error].retriable ? 'rejected' : 'normal',
      causes: [processes.get(request.process)?.findLast((node) => node.seq < seq)?.id],
      bytes: group
        .filter((each) => frames.get(each.request.frame) !== undefined)
        .slice(0, COLLAPSE_THRESHOLD)
        .flatMap(({ completion: { frame, responseSize } }) => [
          { kind: 'frame', frame, side: 'request' } as const,
          ...(responseSize < 0 ? [] : [{ kind: 'frame', frame, side: 'response' } as const]),
        ]),
      process: request.process,
    });
    for (const each of group) nodes.set(each.request.frame, id);
  }
  return nodes;
}

/** Describes a rejection or a deduplicated retry, which leave nothing in the logs. */
function toUnstoredNode(entry: Entry, write: TracedWrite, requests: RequestNodes) {
  if (entry.kind === 'coordinatorRejected' && entry.rejection.transactionalId === write.transactionalId) {
    const { api, producerEpoch: epoch, currentEpoch, state, errorCode: code, frame } = entry.rejection;
    const params = { api, epoch, currentEpoch, state, code, error: errorName(code) };
    const description = createTraceMessage('coordinator.rejected', params);
    return { column: 'coordinator', description, tone: 'rejected', causes: [requests.get(frame)] } as const;
  }
  if (entry.kind === 'deduplicated' && entry.duplicate.producerId === write.producerId) {
    const { producerEpoch: epoch, baseSequence: sequence, frame } = entry.duplicate;
    const topicPartition = entry.partition;
    const params = { topicPartition: partitionName(topicPartition), epoch, sequence };
    const description = createTraceMessage('partition.duplicate', params);
    return { column: 'partition', description, causes: [requests.get(frame)], topicPartition } as const;
  }
  if (entry.kind !== 'rejected') return undefined;
  const { producerEpoch: epoch, errorCode: code, frame } = entry.write;
  const error = errorName(code);
  if (!requests.has(frame) || ERRORS[error].retriable) return undefined;
  const params = { topicPartition: partitionName(entry.write), epoch, code, error };
  const description = createTraceMessage('partition.rejected', params);
  return {
    column: 'partition',
    description,
    tone: 'rejected',
    causes: [requests.get(frame)],
    topicPartition: entry.write,
  } as const;
}

/** Adds the process nodes, linking each to the previous node of the same process. */
function addProcesses(
  graph: TraceGraph,
  traced: TracedEntries,
  processes: ReadonlySet<string | null>,
): ProcessNodes {
  const byProcess = new Map<string, { seq: number; id: string }[]>();
  let lines = 0;
  for (const entry of traced.entries) {
    if (entry.kind !== 'processChanged' && entry.kind !== 'processPrinted') continue;
    const { seq, atMs, process } = entry;
    const node = processes.has(process) && describeProcess(entry);
    if (!node || (entry.kind === 'processPrinted' && ++lines > LINES_MAX)) continue;
    const nodes = byProcess.get(process) ?? [];
    const causes = [nodes.at(-1)?.id];
    const phase = traced.getPhase(seq);
    nodes.push({
      seq,
      id: graph.add({ ...node, id: `event ${seq}`, column: 'process', phase, atMs, causes, process }),
    });
    byProcess.set(process, nodes);
  }
  return byProcess;
}

function describeProcess(entry: Entry<'processChanged' | 'processPrinted'>) {
  const create = (key: TraceMessageId, tone: TraceNode['tone'], params: TraceMessage['params'] = {}) => ({
    tone,
    description: createTraceMessage(key, { process: toProcessLabel(entry.process), ...params }),
  });
  if (entry.kind === 'processPrinted') return create('process.output', 'normal', { text: entry.text });
  const { state, signal, instance } = entry;
  if (state === 'starting') return create('process.started', 'normal', { osPid: instance.osPid });
  if (state === 'paused') return create('process.paused', 'signal');
  if (state === 'running') return create('process.running', 'normal');
  if (state === 'fenced') return create('process.fenced', 'rejected');
  if (state !== 'dead') return undefined;
  return signal === null
    ? create('process.ended', 'normal')
    : create('process.killed', 'rejected', { signal });
}
