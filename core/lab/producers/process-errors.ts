import { LabError, labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';

/** Creates the error for a command sent to a process that has exited. */
export function createProcessEndedError(process: string): LabError {
  return labError('PROCESS_ENDED', labMessage('lab.processExited', { process }), 'hint.restartProcess');
}

/** Converts a command failure to a `LabError`, prefixing its message with the process label. */
export function createCommandError(process: string, failure: LabFailure): LabError {
  const message = labMessage('lab.commandFailed', { process, reason: failure.localizable.message });
  return new LabError({
    ...failure,
    message: message.text,
    localizable: { ...failure.localizable, message },
  });
}
