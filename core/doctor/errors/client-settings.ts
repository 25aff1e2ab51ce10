/** The client settings behind an error. Clients name them differently, so the remedies themselves name none. */
import type { Message } from '#core/base/message.ts';
import { diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';
import type { ErrorId } from './causes.ts';

/** A client library whose settings Doctor knows. */
export type ClientLibrary = 'java' | 'librdkafka';

type Names = { readonly [library in ClientLibrary]?: string };

const inBoth = (names: string): Names => ({ java: names, librdkafka: names });
const MEMBERSHIP = {
  java: 'max.poll.interval.ms, max.poll.records, session.timeout.ms',
  librdkafka: 'max.poll.interval.ms, session.timeout.ms',
};
/** librdkafka takes these limits as arguments of its calls. */
const BLOCKING_CALL = { java: 'max.block.ms' };
const TRANSACTION_TIMEOUT = inBoth('transaction.timeout.ms');

const NAMES_BY_ERROR: { readonly [error in ErrorId]?: Names } = {
  OFFSET_OUT_OF_RANGE: inBoth('auto.offset.reset'),
  REQUEST_TIMED_OUT: inBoth('request.timeout.ms'),
  MESSAGE_TOO_LARGE: { java: 'batch.size, max.request.size', librdkafka: 'batch.size, message.max.bytes' },
  INCONSISTENT_GROUP_PROTOCOL: inBoth('partition.assignment.strategy'),
  INVALID_SESSION_TIMEOUT: inBoth('session.timeout.ms'),
  INVALID_TRANSACTION_TIMEOUT: TRANSACTION_TIMEOUT,
  PRODUCER_FENCED: TRANSACTION_TIMEOUT,
  INVALID_PRODUCER_EPOCH: TRANSACTION_TIMEOUT,
  INVALID_TXN_STATE: TRANSACTION_TIMEOUT,
  UNKNOWN_MEMBER_ID: MEMBERSHIP,
  ILLEGAL_GENERATION: MEMBERSHIP,
  'commit-failed': MEMBERSHIP,
  'delivery-timeout': { java: 'delivery.timeout.ms', librdkafka: 'message.timeout.ms' },
  'metadata-timeout': BLOCKING_CALL,
  'buffer-exhausted': { java: 'buffer.memory, max.block.ms' },
  'init-timeout': BLOCKING_CALL,
  'end-timeout': BLOCKING_CALL,
  'no-connection': inBoth('bootstrap.servers, security.protocol'),
  'idempotence-config': inBoth('enable.idempotence, acks, retries, max.in.flight.requests.per.connection'),
};

/** Returns the sentence that names an error's settings, or undefined if it has none or the client is unknown. */
export function describeSettings(error: ErrorId, library: ClientLibrary | undefined): Message | undefined {
  if (library === undefined) return undefined;
  const names = NAMES_BY_ERROR[error]?.[library];
  return names === undefined ? undefined : diagnosisMessage(`diagnosis.settings.${library}`, { names });
}
