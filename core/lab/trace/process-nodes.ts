/** Trace nodes for the lifecycle events and output of producer processes. */

import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { TraceNode } from '#core/lab-api/views/trace-views.ts';
import { getPhaseAt, isWithin, type TraceBounds } from './trace-bounds.ts';
import { createTraceMessage, type TraceGraph } from './trace-graph.ts';

/** Maximum output lines in a trace. Later lines are omitted. */
const LINES_MAX = 40;
export interface ProcessNodes {
  /** The nodes of each process in event order, by process ID. */
  readonly byProcess: ReadonlyMap<string, readonly { readonly seq: number; readonly id: string }[]>;
}

/** Adds the process nodes, linking each to the previous node of the same process. */
export function addProcesses(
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
      chapter: getPhaseAt(event.seq, bounds),
      atMs: event.atMs,
      causes: cause === undefined ? [] : [cause],
    });
    byProcess.set(node.process, [...before, { seq: event.seq, id }]);
  }
  return { byProcess };
}

function toProcessNode(
  event: AnyEvent,
  processes: ReadonlySet<string>,
): (Pick<TraceNode, 'description' | 'tone'> & { readonly process: string }) | undefined {
  const data = event.data as { readonly process?: unknown };
  if (typeof data.process !== 'string' || !processes.has(data.process)) return undefined;
  const { process } = data;
  const label = toProcessLabel(process);
  switch (event.type) {
    case 'process.started':
      return {
        process,
        tone: 'normal',
        description: createTraceMessage('process.started', { process: label, osPid: event.data.osPid }),
      };
    case 'process.output':
      return {
        process,
        tone: 'normal',
        description: createTraceMessage('process.output', { process: label, text: event.data.text }),
      };
    case 'process.stateChanged':
      return toStateNode(event.data, process);
    default:
      return undefined;
  }
}

function toStateNode({ state, signal }: LabEvent<'process.stateChanged'>['data'], process: string) {
  const label = toProcessLabel(process);
  switch (state) {
    case 'frozen':
      return {
        process,
        tone: 'signal',
        description: createTraceMessage('process.frozen', { process: label }),
      } as const;
    case 'running':
      return {
        process,
        tone: 'normal',
        description: createTraceMessage('process.thawed', { process: label }),
      } as const;
    case 'fenced':
      return {
        process,
        tone: 'rejected',
        description: createTraceMessage('process.fenced', { process: label }),
      } as const;
    case 'dead':
      return signal === null
        ? ({
            process,
            tone: 'normal',
            description: createTraceMessage('process.ended', { process: label }),
          } as const)
        : ({
            process,
            tone: 'rejected',
            description: createTraceMessage('process.killed', { process: label, signal }),
          } as const);
    default:
      return undefined;
  }
}
