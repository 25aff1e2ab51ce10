import { describeError, type Message } from '#core/base/message.ts';
import { TlsError, type TlsSettings } from '#core/base/network.ts';
import type { ClientConnection } from '#core/protocol/client-connection.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { ConnectionError } from '../connection-error.ts';
import { connectionMessage } from '../connection-messages.ts';
import { formatAddress, type Node } from './cluster.ts';

/** The content type and major version of a TLS alert record. */
const TLS_ALERT_PREFIX = Buffer.from([0x15, 0x03]);

/** A failed connection attempt. */
interface ConnectAttempt {
  readonly node: Node;
  readonly tls: TlsSettings | undefined;
  /** Undefined if the socket did not open. */
  readonly connection: ClientConnection | undefined;
}

/** Diagnoses a failed connection attempt. A failure that a restarting broker could also cause stays retriable. */
export function toConnectionError(
  error: unknown,
  { node, tls, connection }: ConnectAttempt,
): ConnectionError {
  if (error instanceof ConnectionError) return error;
  const address = formatAddress(node);
  const cause = connection?.socketError ?? error;
  if (cause instanceof TlsError) return fromTlsError(cause, address, tls);
  const firstBytes = connection?.firstBytes;
  if (firstBytes?.equals(TLS_ALERT_PREFIX))
    return new ConnectionError('tls', connectionMessage('connection.tlsRequired', { address }));
  // A Kafka broker's first byte is zero: the high byte of the ApiVersions response's size prefix.
  if (firstBytes !== undefined && firstBytes[0] !== 0)
    return new ConnectionError('network', connectionMessage('connection.notKafka', { address }));
  if (firstBytes === undefined && getErrorCode(error) === 'NETWORK_EXCEPTION') {
    const key = tls === undefined ? 'connection.closedBeforeResponse' : 'connection.closedAfterTls';
    return new ConnectionError('network', connectionMessage(key, { address }));
  }
  return createUnreachableError(node, describeNetworkError(error));
}

/** Creates the retriable error for a bootstrap or advertised address that cannot be reached. */
export function createUnreachableError(node: Node, reason: Message): ConnectionError {
  const key = node.id < 0 ? 'connection.unreachable' : 'connection.advertisedUnreachable';
  return new ConnectionError('network', connectionMessage(key, { address: formatAddress(node), reason }));
}

function fromTlsError(
  { reason, message: detail }: TlsError,
  address: string,
  tls: TlsSettings | undefined,
): ConnectionError {
  if (reason === 'tlsNotEnabled')
    return new ConnectionError('network', connectionMessage('connection.tlsNotEnabled', { address }));
  const name = reason === 'certificateRejected' && tls?.cert === undefined ? 'certificateRequired' : reason;
  return new ConnectionError('tls', connectionMessage(`connection.${name}`, { address, detail }));
}

function getErrorCode(error: unknown): unknown {
  if (error instanceof KafkaError) return error.error;
  return error instanceof Error && 'code' in error ? error.code : undefined;
}

function describeNetworkError(error: unknown): Message {
  switch (getErrorCode(error)) {
    case 'ECONNREFUSED':
      return connectionMessage('connection.refused');
    case 'ENOTFOUND':
    case 'EAI_AGAIN':
      return connectionMessage('connection.unknownHost');
    case 'ETIMEDOUT':
    case 'REQUEST_TIMED_OUT':
      return connectionMessage('connection.timedOut');
    case 'NETWORK_EXCEPTION':
      return connectionMessage('connection.closed');
    default:
      return describeError(error);
  }
}
