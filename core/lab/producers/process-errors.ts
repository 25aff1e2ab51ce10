import { createLabFailure, LabError, labError } from '#core/lab-api/lab-error.ts';
import type { CommandFailure } from './producer-messages.ts';

/** Creates the error for a command sent to a process that has exited. */
export function createProcessEndedError(process: string): LabError {
  return labError('PROCESS_ENDED', `Process ${process} has ended.`, 'Restart it or remove it.');
}

/** Converts a command failure to a `LabError`, keeping Kafka's error name and message. */
export function createCommandError(process: string, failure: CommandFailure): LabError {
  const code = failure.code === null ? '' : `${failure.code} ${failure.error}: `;
  const message = `${process}: ${code}${failure.message}`;
  return new LabError(
    createLabFailure({ code: failure.error, exception: failure.exception, message, hint: null }),
  );
}
