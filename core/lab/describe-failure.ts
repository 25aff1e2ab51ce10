import { AssertionError } from '#core/base/assert.ts';
import { ConfigException } from '#core/config/definition/config-exception.ts';
import { createLabFailure, LabError } from '#core/lab-api/lab-error.ts';
import { parseMessage } from '#core/lab-api/message.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import { IllegalStateError, KafkaError } from '#core/protocol/kafka-error.ts';

/** Converts any thrown value to a user-facing failure. */
export function describeFailure(error: unknown): LabFailure {
  if (error instanceof LabError) return error.failure;
  return error instanceof KafkaError
    ? describeKafkaError(error)
    : createLabFailure(describeOtherError(error));
}

/** Describes a Kafka error by its own message if it has one, otherwise by the error code's standard description. */
function describeKafkaError({ error, exception, message }: KafkaError): LabFailure {
  const { code, description, hint } = ERRORS[error];
  const hasDefaultMessage = message === error;
  const reason = hasDefaultMessage
    ? ({ key: `lab.kafka.${error}`, params: {}, text: description } as const)
    : parseMessage(message, 'failure');
  return {
    code: error,
    exception,
    message: `${code} ${error}: ${hasDefaultMessage ? description : message}`,
    hint,
    says: {
      message: {
        key: 'lab.kafka',
        params: { code: String(code), name: error, reason },
        text: `${code} ${error}: ${reason.text}`,
      },
      hint: { key: `lab.kafka.${error}.hint`, params: {}, text: hint },
    },
  };
}

function describeOtherError(error: unknown): Omit<LabFailure, 'says'> {
  if (error instanceof ConfigException) {
    return { code: 'CONFIG', exception: 'ConfigException', message: error.message, hint: null };
  }
  if (error instanceof IllegalStateError) {
    return { code: 'ILLEGAL_STATE', exception: error.exception, message: error.message, hint: null };
  }
  const message = error instanceof Error ? error.message : String(error);
  const isBug = error instanceof AssertionError || error instanceof TypeError;
  return {
    code: isBug ? 'LAB_BUG' : 'FAILED',
    exception: null,
    message: isBug ? `The lab has a bug: ${message}` : message,
    hint: isBug ? 'Start the lab again; what is in the logs is safe.' : null,
  };
}
