import { Task } from '#core/base/task.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import { toSnapshotError } from '../export/snapshot-service.ts';
import type { Lab } from '../lab.ts';
import type { NamespaceHandlers } from './handler-support.ts';

/** Returns the handler that builds transaction traces. */
export function createTraceCalls(lab: Lab): NamespaceHandlers<'trace'> {
  const { clock } = lab.platform;
  return {
    'trace.read': async ({ target, ...ref }, control) => {
      const read = async (task: Task) => (await lab.getSource(ref)).readTrace(target, task);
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
