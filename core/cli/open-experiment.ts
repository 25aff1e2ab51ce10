import { Task } from '#core/base/task.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import { readArchiveText } from '#core/lab/calls/snapshot-calls.ts';
import { readExperiment } from '#core/lab/commands/plan-rerun.ts';
import type { Lab } from '#core/lab/lab.ts';
import { describeMissing } from '#core/lab-api/texts/experiment/describe-steps.ts';
import { CommandError, EXIT_INTERRUPTED, resolvePath } from './command.ts';
import { withTemporaryLab } from './temporary-lab.ts';

/** Like `withTemporaryLab`, but reports any error after an interruption as that. */
export const withExperimentLab: typeof withTemporaryLab = (action) =>
  withTemporaryLab((running, signal) =>
    action(running, signal).catch((error: unknown) => {
      throw signal.aborted ? new CommandError('interrupted', EXIT_INTERRUPTED) : error;
    }),
  );

/** Opens a log snapshot in a lab, and reads its experiment and its author's text. @throws {CommandError} If it has no experiment. */
export async function openExperiment(lab: Lab, file: string, signal: AbortSignal) {
  const task = new Task({ clock: lab.clock, signal });
  const { archiveId: source } = await createLabHandlers(lab)['snapshots.open'](
    { path: resolvePath(file), upload: null },
    { signal },
  );
  const opened = await lab.getSource({ source });
  const found = await readExperiment(opened, task);
  if ('missing' in found) throw new CommandError(`${file}: ${describeMissing(found.missing, 'en')}`);
  return { task, source, opened, found, text: await readArchiveText(lab, source, task) };
}
