import { AssertionError } from '#core/base/assert.ts';
import { describeDiskError, findStorageError } from '#core/base/disk-error.ts';
import { describeError, type Message, verbatim } from '#core/base/message.ts';
import { ClientError } from '#core/client/client-error.ts';
import { ConnectionError } from '#core/client/connection-error.ts';
import { ConfigException } from '#core/config/definition/config-exception.ts';
import { createLabFailure, LabError, labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import { findErrorHint, getErrorDescription } from '#core/protocol/errors.ts';
import { IllegalStateError, KafkaError } from '#core/protocol/kafka-error.ts';

const CONNECTION_ERROR_CODES = {
  settings: 'CONFIG',
  network: 'NETWORK_EXCEPTION',
  tls: 'AUTHENTICATION_FAILED',
  sasl: 'AUTHENTICATION_FAILED',
  readOnly: 'READ_ONLY',
} as const;

/** Converts any thrown value to a user-facing failure. */
export function describeFailure(error: unknown): LabFailure {
  if (error instanceof LabError) return error.failure;
  const failure = classifyError(error);
  return failure.exception === null ? failure : { ...failure, exceptionMessage: describeError(error).text };
}

/**
 * Converts an error of a lab client's call. The message names the Java exception and its causes instead of an error code, because a
 * client also raises exceptions, such as TimeoutException, whose code no broker has returned.
 */
export function describeClientFailure(error: unknown): LabFailure {
  const failure = describeFailure(error);
  if (!(error instanceof KafkaError) || error instanceof ConnectionError) return failure;
  const message = describeException(error);
  return { ...failure, message: message.text, localizable: { ...failure.localizable, message } };
}

/** Returns the name of the Java exception that an error represents, or else the error's own name. */
export function getExceptionName(error: Error): string {
  return classifyError(error).exception ?? error.name;
}

/** Creates the error for a failed file operation. `reason` gives the cause and the remedy. */
export function createDiskFailedError(reason: Message): LabError {
  return labError('DISK_FAILED', labMessage('lab.diskFailed', { reason }));
}

function classifyError(error: unknown): LabFailure {
  if (error instanceof KafkaError) return describeKafkaError(error);
  const cause = findStorageError(error);
  if (cause !== undefined) return createDiskFailedError(describeDiskError(cause)).failure;
  const message = describeError(error);
  if (error instanceof ConfigException)
    return createLabFailure({ code: 'CONFIG', exception: 'ConfigException', message, hint: null });
  if (error instanceof IllegalStateError)
    return createLabFailure({ code: 'ILLEGAL_STATE', exception: error.exception, message, hint: null });
  if (error instanceof AssertionError || error instanceof TypeError)
    return labError('INTERNAL_ERROR', labMessage('lab.internalError', { reason: message }), 'hint.restartApp')
      .failure;
  return labError('FAILED', message).failure;
}

function describeKafkaError(thrown: KafkaError): LabFailure {
  const { code, error: name, exception, message } = thrown;
  if (thrown instanceof ConnectionError) {
    return createLabFailure({
      code: CONNECTION_ERROR_CODES[thrown.kind],
      exception,
      message: thrown.description,
      hint: null,
    });
  }
  // A client-side exception has no code of its own. It often wraps the broker's error, as after fencing.
  if (thrown instanceof ClientError) {
    return thrown.cause instanceof KafkaError
      ? { ...describeKafkaError(thrown.cause), code: name, exception }
      : createLabFailure({ code: name, exception, message: verbatim(message), hint: null });
  }
  return createLabFailure({
    code: name,
    exception,
    message: describeCode(thrown, `${code} ${name}`),
    hint: findErrorHint(name) ?? null,
  });
}

function describeException(thrown: KafkaError): Message {
  const { exception: name, cause } = thrown;
  if (cause instanceof KafkaError)
    return labMessage('lab.causedBy', { name, cause: describeException(cause) });
  return thrown instanceof ClientError || thrown instanceof ConnectionError
    ? labMessage('lab.kafkaError', { name, description: describeError(thrown) })
    : describeCode(thrown, name);
}

/**
 * Returns `name` and the translatable description of an error's code. A more specific message from the client or broker
 * follows untranslated, because it imitates Java's.
 */
function describeCode({ error, message }: KafkaError, name: string): Message {
  const description = getErrorDescription(error);
  return message === error || message === description.text
    ? labMessage('lab.kafkaError', { name, description })
    : labMessage('lab.kafkaErrorWithDetail', { name, description, detail: message });
}
