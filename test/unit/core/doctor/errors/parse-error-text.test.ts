import { expect, it } from 'vitest';
import { parseErrorText } from '#core/doctor/errors/parse-error-text.ts';
import { ERRORS } from '#core/protocol/errors.ts';

it('recognises every error by its name, its code and its Java exception', () => {
  for (const [name, { code, exception }] of Object.entries(ERRORS).filter(([, { code }]) => code !== 0))
    for (const text of [
      name,
      `failed: ${name}.`,
      `${code}`,
      `org.apache.kafka.common.errors.${exception}: x`,
    ])
      expect(parseErrorText(text)?.error, text).toBe(name);
});

it.each([
  ['producer fenced', 'PRODUCER_FENCED'],
  ['KafkaError{FATAL,code=_FENCED,val=-144,str="Failed to end transaction"}', 'PRODUCER_FENCED'],
  ['Local: This instance has been fenced by a newer instance', 'PRODUCER_FENCED'],
  ['KafkaJSProtocolError: Producer attempted an operation with an old epoch', 'INVALID_PRODUCER_EPOCH'],
  ['kafka.errors.OutOfOrderSequenceNumberError', 'OUT_OF_ORDER_SEQUENCE_NUMBER'],
  ['Broker: Unknown topic or partition', 'UNKNOWN_TOPIC_OR_PARTITION'],
  ['KafkaError{code=_MSG_TIMED_OUT,val=-192}', 'REQUEST_TIMED_OUT'],
  ['EndTxnResponseData(throttleTimeMs=0, errorCode=48)', 'INVALID_TXN_STATE'],
  [
    'TransactionAbortableException\n\tat a.B.c(B.java:1)\nCaused by: InvalidTxnStateException',
    'INVALID_TXN_STATE',
  ],
  ['InvalidPidMappingException\nWARN NETWORK_EXCEPTION', 'INVALID_PRODUCER_ID_MAPPING'],
  ['java.util.concurrent.TimeoutException', undefined],
  ['the network had a timeout', undefined],
  ['0', undefined],
  ['999', undefined],
  ['', undefined],
])('reads %j as %s', (text, error) => {
  expect(parseErrorText(text)?.error).toBe(error);
});

it('reads the producer and the topic from the messages of the Java client', () => {
  expect(
    parseErrorText(
      "Producer with transactionalId 'pay tx' and (producerId=7, epoch=0) has been fenced by another producer with the same transactionalId",
    ),
  ).toMatchObject({ transactionalId: 'pay tx', producer: { producerId: 7, producerEpoch: 0 } });
  expect(
    parseErrorText('[Producer transactionalId=null] Expiring 3 record(s) for pay-eu-12:120000 ms has passed'),
  ).toEqual({ error: 'REQUEST_TIMED_OUT', clientError: 'delivery-timeout', topic: 'pay-eu' });
});

it.each([
  ['TimeoutException: Expiring 1 record(s) for a-0:120000 ms has passed', 'delivery-timeout'],
  ['KafkaError{code=_MSG_TIMED_OUT,val=-192}', 'delivery-timeout'],
  ['TimeoutException: Topic a not present in metadata after 60000 ms.', 'metadata-timeout'],
  ['BufferExhaustedException: Failed to allocate 16384 bytes', 'buffer-exhausted'],
  ['TimeoutException: Timeout expired after 60000ms while awaiting InitProducerId', 'call-timeout'],
  ['KafkaError{code=_TIMED_OUT,val=-185}', 'call-timeout'],
  ['org.apache.kafka.clients.consumer.CommitFailedException: x', 'commit-failed'],
  ['REQUEST_TIMED_OUT', undefined],
  ['Expiring 1 record(s)\nCaused by: ProducerFencedException', undefined],
])('reads %j as the client error %s', (text, clientError) => {
  expect(parseErrorText(text)).toMatchObject({ clientError });
});
