import { Task } from '#core/base/task.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { SnapshotRef } from '#core/lab-api/views/snapshot-views.ts';
import type { TransactionTraceView } from '#core/lab-api/views/trace-views.ts';
import type { Lab } from '../lab.ts';
import { toSnapshotError } from '../snapshots/snapshot-errors.ts';
import { resolveLogSource } from '../snapshots/snapshot-refs.ts';
import { readTrace } from '../trace/read-trace.ts';
import type { TraceEvents } from '../trace/trace-source.ts';
import type { NamespaceHandlers } from './handler-support.ts';

/** Returns the handler that builds transaction traces. */
export function createTraceCalls(lab: Lab): NamespaceHandlers<'trace'> {
  const { disk, clock } = lab.platform;
  return {
    'trace.read': async ({ source, target }, control) => {
      const read = async (task: Task): Promise<TransactionTraceView> => {
        const logs = await resolveLogSource(lab, source, task.yieldIfDue);
        try {
          return await readTrace({ disk, logs, lab: findTraceEvents(lab, source), task }, target);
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
function findTraceEvents(lab: Lab, source: SnapshotRef): TraceEvents | null {
  switch (source.kind) {
    case 'lab':
      return {
        events: lab.journal.since(0),
        isComplete: lab.journal.hasAllSince(0),
        findProcessId: (clientId) => lab.processes.findProcessId(clientId),
        hasFrame: (frame) => lab.frames.get(frame) !== undefined,
      };
    case 'path':
      return null;
    case 'archive': {
      const archive = lab.snapshots?.getArchive(source.archiveId);
      if (archive === undefined)
        throw labError(
          'NO_SUCH_SNAPSHOT',
          labMessage('lab.snapshotNotOpen', { id: source.archiveId }),
          'hint.reopen',
        );
      if (archive.lines.length === 0) return null;
      const frames = new Set(
        archive.lines.flatMap((line) =>
          line.type === 'frame.exchanged' && line.packets != null ? [line.data.frame] : [],
        ),
      );
      return {
        events: archive.lines,
        isComplete: archive.view.checks.every(({ check }) => check !== 'timelineForgotten'),
        findProcessId: (clientId) => archive.findProcessId(clientId),
        hasFrame: (frame) => frames.has(frame),
      };
    }
  }
}
