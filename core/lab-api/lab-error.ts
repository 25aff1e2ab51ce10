import { parseMessage } from './message.ts';
import type { LabFailure } from './views/lab-views.ts';

/** A failed lab call, with a message and a hint for the user. */
export class LabError extends Error {
  override readonly name = 'LabError';
  readonly failure: LabFailure;

  constructor(failure: LabFailure) {
    super(failure.message);
    this.failure = failure;
  }
}

/**
 * Creates an error that originates in the lab. `message` and `hint` must match English templates in
 * core/lab-api/messages to be translated.
 *
 * @param code An error code in UPPER_SNAKE_CASE.
 * @param hint The suggested remedy.
 */
export function labError(code: string, message: string, hint: string | null = null): LabError {
  return new LabError(createLabFailure({ code, exception: null, message, hint }));
}

/** Adds the translatable forms of a failure's message and hint. */
export function createLabFailure(failure: Omit<LabFailure, 'says'>): LabFailure {
  const { message, hint } = failure;
  const messages = {
    message: parseMessage(message, 'failure'),
    hint: hint === null ? null : parseMessage(hint, 'hint'),
  };
  return { ...failure, says: messages };
}
