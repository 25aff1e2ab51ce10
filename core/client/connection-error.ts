import type { Message } from '#core/base/message.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';

/** The closest error code and Java exception for each kind of failure. Only `network` is retriable. */
const KINDS = {
  settings: { error: 'INVALID_CONFIG', exception: 'InvalidConfigurationException' },
  network: { error: 'NETWORK_EXCEPTION', exception: 'NetworkException' },
  tls: { error: 'INVALID_CONFIG', exception: 'SslAuthenticationException' },
  sasl: { error: 'SASL_AUTHENTICATION_FAILED', exception: 'SaslAuthenticationException' },
  readOnly: { error: 'POLICY_VIOLATION', exception: 'PolicyViolationException' },
} as const;

/** A failure to configure, open or use a connection. Its translatable description includes the remedy. */
export class ConnectionError extends KafkaError {
  readonly kind: keyof typeof KINDS;
  readonly description: Message;

  constructor(kind: keyof typeof KINDS, description: Message) {
    super(KINDS[kind].error, description.text);
    this.kind = kind;
    this.description = description;
  }

  override get exception(): string {
    return KINDS[this.kind].exception;
  }
}

/** Returns true for a connection error that a retry cannot resolve. */
export function isFatalConnectionError(error: unknown): error is ConnectionError & { retriable: false } {
  return error instanceof ConnectionError && !error.retriable;
}
