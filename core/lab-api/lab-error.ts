import { type Message, MessageError } from '#core/base/message.ts';
import type { LabErrorCode } from './lab-error-code.ts';
import { labMessage } from './texts/lab-messages.ts';
import type { LabFailure } from './views/lab-views.ts';

/** A failed lab call, with a message and a hint for the user. */
export class LabError extends MessageError {
  override readonly name = 'LabError';
  readonly failure: LabFailure;

  constructor(failure: LabFailure) {
    super(failure.localizable.message);
    this.failure = failure;
  }
}

type HintKey = Extract<keyof typeof labMessage.templates, `hint.${string}`>;

/** Creates an error that originates in the lab, optionally with a suggested remedy. */
export function labError(code: LabErrorCode, message: Message, hint?: HintKey): LabError {
  return new LabError(
    createLabFailure({ code, exception: null, message, hint: hint === undefined ? null : labMessage(hint) }),
  );
}

/** Creates a failure from its translatable message and hint. */
export function createLabFailure({
  code,
  exception,
  message,
  hint,
}: Pick<LabFailure, 'code' | 'exception'> & LabFailure['localizable']): LabFailure {
  return { code, exception, message: message.text, hint: hint?.text ?? null, localizable: { message, hint } };
}

/** Creates the error for input, usually a pasted text, that exceeds the limit of its call or of the transport. */
export function createTooLongError(): LabError {
  return labError('BAD_INPUT', labMessage('lab.textTooLong'), 'hint.shortenText');
}
