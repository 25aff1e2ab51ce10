import { KafkaError } from '#core/protocol/kafka-error.ts';
import { createKafkaError } from '../../client-error.ts';

const PROTOCOL_NOT_SUPPORTED_MESSAGE =
  'The cluster does not support the new CONSUMER group protocol. Set group.protocol=classic on the consumer configs to revert to ' +
  'the CLASSIC protocol until the cluster is upgraded.';

/**
 * Converts a fatal ConsumerGroupHeartbeat failure to the error that `poll()` rejects with.
 * @see Kafka's `ConsumerHeartbeatRequestManager`
 */
export function toHeartbeatError(error: unknown): Error {
  if (!(error instanceof KafkaError)) return error instanceof Error ? error : new Error(String(error));
  switch (error.error) {
    case 'UNSUPPORTED_VERSION':
      return createKafkaError('UNSUPPORTED_VERSION', PROTOCOL_NOT_SUPPORTED_MESSAGE);
    case 'INVALID_REGULAR_EXPRESSION':
      return createKafkaError(
        'INVALID_REGULAR_EXPRESSION',
        `Invalid RE2J SubscriptionPattern provided in the call to subscribe. ${error.message}`,
      );
    default:
      return error;
  }
}
