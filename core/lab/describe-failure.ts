import { AssertionError } from '#core/base/assert.ts';
import { describeDiskError, findStorageError } from '#core/base/disk-error.ts';
import { describeError, type Message, verbatim } from '#core/base/message.ts';
import { ClientError } from '#core/client/client-error.ts';
import { ConnectionError } from '#core/client/connection-error.ts';
import { ConfigException } from '#core/config/definition/config-exception.ts';
import { createLabFailure, LabError, labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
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

/**
 * Describes a Kafka error by its code's translatable description. A more specific message from the client or broker
 * follows untranslated, because it imitates Java's.
 */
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
  const description = getErrorDescription(name);
  const hasDetail = message !== name && message !== description.text;
  return createLabFailure({
    code: name,
    exception,
    message: hasDetail
      ? labMessage('lab.kafkaErrorWithDetail', { code, name, description, detail: message })
      : labMessage('lab.kafkaError', { code, name, description }),
    hint: findErrorHint(name) ?? null,
  });
}
