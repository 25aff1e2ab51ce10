import { expect, it } from 'vitest';
import { parseErrorText } from '#core/doctor/errors/parse-error-text.ts';
import { ERROR_TEXT_MAX } from '#core/lab-api/views/diagnosis-views.ts';
import { ERRORS } from '#core/protocol/errors.ts';

const JAVA = 'org.apache.kafka.common.errors';

it('recognises every error by its name, its code and its Java exception', () => {
  for (const [name, { code, exception }] of Object.entries(ERRORS).filter(([, { code }]) => code !== 0)) {
    for (const text of [name, `KafkaError{code=${name}}`, `${code}`])
      expect(parseErrorText(text)?.id, text).toBe(name);
    const id = exception === 'TimeoutException' ? 'call-timeout' : name;
    expect(parseErrorText(`${JAVA}.${exception}: x`)?.id, exception).toBe(id);
  }
});

it.each([
  ['producer fenced', 'PRODUCER_FENCED'],
  ['commit failed: ProducerFencedException', 'PRODUCER_FENCED'],
  ['KafkaError{FATAL,code=_FENCED,val=-144,str="Failed to end transaction"}', 'PRODUCER_FENCED'],
  ['Local: This instance has been fenced by a newer instance', 'PRODUCER_FENCED'],
  ['KafkaJSProtocolError: Producer attempted an operation with an old epoch', 'INVALID_PRODUCER_EPOCH'],
  ['kafka.errors.OutOfOrderSequenceNumberError', 'OUT_OF_ORDER_SEQUENCE_NUMBER'],
  ['kafka server: Messages are rejected since there are fewer in-sync replicas', 'NOT_ENOUGH_REPLICAS'],
  [
    'kafka server: Messages are written to the log, but to fewer in-sync replicas',
    'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
  ],
  ['send failed: This message has failed its CRC checksum, exceeds the valid size', 'CORRUPT_MESSAGE'],
  ['Broker: Unknown topic or partition', 'UNKNOWN_TOPIC_OR_PARTITION'],
  [
    'INFO Fetch position FetchPosition{offset=2} is out of range for partition a-0, resetting',
    'OFFSET_OUT_OF_RANGE',
  ],
  [
    'INFO [Consumer clientId=shop, groupId=shop] The following partitions still have unstable offsets which are not cleared on the broker side: [orders-0]',
    'UNSTABLE_OFFSET_COMMIT',
  ],
  ['Broker: There are unstable offsets that need to be cleared', 'UNSTABLE_OFFSET_COMMIT'],
  ['EndTxnResponseData(throttleTimeMs=0, errorCode=48)', 'INVALID_TXN_STATE'],
  [
    'TransactionAbortableException\n\tat a.B.c(B.java:1)\nCaused by: InvalidTxnStateException',
    'INVALID_TXN_STATE',
  ],
  ['InvalidPidMappingException\n[Producer clientId=a] NETWORK_EXCEPTION', 'INVALID_PRODUCER_ID_MAPPING'],
  ['Expiring 1 record(s)\nCaused by: ProducerFencedException', 'PRODUCER_FENCED'],
  [`${JAVA}.TimeoutException: The request timed out.`, 'REQUEST_TIMED_OUT'],
])('reads %j as the broker’s %s', (text, id) => {
  expect(parseErrorText(text)?.id).toBe(id);
});

it.each([
  ['TimeoutException: Expiring 1 record(s) for a-0:120000 ms has passed', 'delivery-timeout'],
  ['KafkaError{code=_MSG_TIMED_OUT,val=-192}', 'delivery-timeout'],
  ['TimeoutException: Topic a not present in metadata after 60000 ms.', 'metadata-timeout'],
  ['BufferExhaustedException: Failed to allocate 16384 bytes', 'buffer-exhausted'],
  ['TimeoutException: Timeout expired after 60000ms while awaiting InitProducerId', 'init-timeout'],
  ['    producer.init_transactions(10)\nKafkaError{code=_TIMED_OUT,val=-185}', 'init-timeout'],
  ['Timeout expired after 60000ms while awaiting EndTxn(true)\nCOORDINATOR_NOT_AVAILABLE', 'end-timeout'],
  [
    `${JAVA}.TimeoutException: Timeout of 60000ms expired before successfully committing offsets`,
    'offsets-timeout',
  ],
  ['KafkaError{code=_TIMED_OUT,val=-185}', 'call-timeout'],
  [
    `INFO [Consumer clientId=c] rebalance failed (MemberIdRequiredException)\n${JAVA}.TimeoutException\n\tat KafkaProducer.initTransactions`,
    'init-timeout',
  ],
  [
    `${JAVA}.TimeoutException: Call timed out\nCaused by: Timed out waiting for a node assignment.`,
    'no-connection',
  ],
  ['Failed to initialize Producer ID: Local: Timed out', 'init-timeout'],
  ['init_transactions ok\ncommit_transaction\nLocal: Timed out', 'call-timeout'],
  ['org.apache.kafka.clients.consumer.CommitFailedException: x', 'commit-failed'],
  ['KafkaError{code=_MAX_POLL_EXCEEDED,val=-147}', 'commit-failed'],
  ['WARN Connection to node -1 (localhost/127.0.0.1:9092) could not be established.', 'no-connection'],
  ['ConfigException: Must set acks to all in order to use the idempotent producer.', 'idempotence-config'],
  [
    'Invalid transition attempted from state IN_TRANSACTION to state IN_TRANSACTION',
    'transaction-in-progress',
  ],
  ['java.lang.IllegalStateException: No transaction is in process', 'no-transaction'],
  ['KafkaError{code=_TRANSPORT,val=-195,str="Local: Broker transport failure"}', 'no-connection'],
  ['TimeoutException', 'call-timeout'],
])('reads %j as the client’s %s', (text, id) => {
  expect(parseErrorText(text)?.id).toBe(id);
});

it.each([
  'java.sql.SQLException: statement failed, error code: 47',
  'java.util.concurrent.TimeoutException\n\tat org.apache.kafka.clients.producer.KafkaProducer.send(KafkaProducer.java:1)',
  'org.apache.pulsar.client.api.PulsarClientException$ProducerFencedException: Producer is fenced',
  'org.apache.iceberg.exceptions.CommitFailedException: Cannot commit',
  'botocore.errorfactory.InvalidRequestException: An error occurred',
  'net::ERR_TIMED_OUT',
  'TimeoutError',
  '[kafka-consumer-1] httpx.TimeoutException',
  'INFO [Consumer clientId=c] rebalance failed (MemberIdRequiredException)\njava.lang.IllegalStateException: x',
  'org.springframework.kafka.listener.ListenerExecutionFailedException: nested exception is feign.InvalidRequestException',
  '[kafka-listener-1] InvalidRequestException: 400',
  'the label is not present in metadata',
  'upload failed: NETWORK_EXCEPTION',
  'the network had a timeout',
  '0',
  '999',
  '',
])('finds no Kafka error in %j', (text) => {
  expect(parseErrorText(text)).toBeUndefined();
});

it.each([
  [`${JAVA}.TransactionAbortedException: Failing batch`, 'TransactionAbortedException'],
  [
    `[Producer clientId=p] NETWORK_EXCEPTION\nCaused by: ${JAVA}.SerializationException: x`,
    'SerializationException',
  ],
  [
    `${JAVA}.InvalidConfigurationException: Schema is incompatible; error code: 409`,
    'InvalidConfigurationException',
  ],
  ['cimpl.KafkaException: KafkaError{code=_QUEUE_FULL,val=-184}', '_QUEUE_FULL'],
  ['Confluent.Kafka.ProduceException`2[String]: Local: Queue full', 'Local: Queue full'],
  ['kafka server: Request was for a topic that is unheard of', 'kafka server'],
  ['KafkaJSNonRetriableError: Consumer group was not initialized', 'KafkaJSNonRetriableError'],
])('reads %j as an error of Kafka’s without an explanation', (text, name) => {
  expect(parseErrorText(text)).toMatchObject({ id: 'unexplained', name });
});

it.each([
  [`${JAVA}.RecordTooLargeException: x`, 'java'],
  ['RecordTooLargeException', 'java'],
  ['cimpl.KafkaException: KafkaError{code=MSG_SIZE_TOO_LARGE,val=10}', 'librdkafka'],
  ['MESSAGE_TOO_LARGE', undefined],
  ['KafkaJSProtocolError: The request included a message larger than the max message size', undefined],
])('identifies the client of %j as %s', (text, client) => {
  expect(parseErrorText(text)).toMatchObject({ id: 'MESSAGE_TOO_LARGE', client });
});

it('reads the producer and the topic from the messages of the Java client', () => {
  expect(
    parseErrorText(
      "Producer with transactionalId 'pay tx' and (producerId=7, epoch=0) has been fenced by another producer with the same transactionalId",
    ),
  ).toMatchObject({ transactionalIds: ['pay tx'], producer: { producerId: 7, producerEpoch: 0 } });
  expect(
    parseErrorText('[Producer transactionalId=null] Expiring 3 record(s) for pay-eu-12:120000 ms has passed'),
  ).toMatchObject({ id: 'delivery-timeout', transactionalIds: [], groupIds: [], topics: ['pay-eu'] });
  expect(
    parseErrorText('metadata with correlation id 3 : {pay_eu=UNKNOWN_TOPIC_OR_PARTITION}')?.topics,
  ).toEqual(['pay_eu']);
});

it('takes the transactional ID from the error’s own line, and otherwise considers every ID in the text', () => {
  const other = '[Producer transactionalId=b] Sending';
  expect(parseErrorText(`[transactionalId=a] PRODUCER_FENCED\n${other}`)?.transactionalIds).toEqual(['a']);
  expect(parseErrorText(`[transactionalId=a]\nPRODUCER_FENCED\n${other}`)?.transactionalIds).toEqual([
    'a',
    'b',
  ]);
});

it('reads only the end of a long text', () => {
  expect(parseErrorText(`PRODUCER_FENCED\n${'\n'.repeat(ERROR_TEXT_MAX)}x`)).toBeUndefined();
});
