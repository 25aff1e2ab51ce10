import { Task } from '#core/base/task.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { TransactionTraceView } from '#core/lab-api/views/trace-views.ts';
import type { Lab } from '../lab.ts';
import { toSnapshotError } from '../snapshots/snapshot-errors.ts';
import { captureSourceLogs } from '../snapshots/snapshot-refs.ts';
import { readTrace } from '../trace/read-trace.ts';
import { readRemoteTrace } from '../trace/remote-trace.ts';
import type { TraceEvents } from '../trace/trace-source.ts';
import type { NamespaceHandlers } from './handler-support.ts';

/** Returns the handler that builds transaction traces. */
export function createTraceCalls(lab: Lab): NamespaceHandlers<'trace'> {
  const { clock } = lab.platform;
  return {
    'trace.read': async ({ source, target }, control) => {
      const read = async (task: Task): Promise<TransactionTraceView> => {
        const { disk } = lab.getSource(source).files ?? lab.platform;
        if (source === undefined && lab.cluster.fetcher)
          return readRemoteTrace(lab.cluster, { disk, task }, target);
        const logs = await captureSourceLogs(lab, source, task.yieldIfDue);
        try {
          return await readTrace({ disk, logs, recorded: await findTraceEvents(lab, source), task }, target);
        } finally {
          logs.release();
        }
      };
      try {
        return await (lab.snapshots === undefined
          ? read(new Task({ clock, ...control }))
          : lab.snapshots.jobs.run(control, read));
      } catch (error) {
        throw toSnapshotError(error, (reason) => labMessage('lab.traceFailed', { reason }));
      }
    },
  };
}

/**
 * Returns the recorded events of the running lab or a snapshot archive. Returns null if the source has only log files.
 */
async function findTraceEvents(lab: Lab, source: string | undefined): Promise<TraceEvents | null> {
  const history = await lab.readHistory(source);
  if (history === null) return null;
  const processes = source === undefined ? lab.processes : history;
  return {
    events: history.journal.since(0),
    isComplete: history.journal.hasAllSince(0),
    findProcessId: (clientId) => processes.findProcessId(clientId),
    hasFrame: (frame) => history.frames.get(frame) !== undefined,
  };
}
