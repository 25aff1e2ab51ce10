import { defineMessages } from '#core/base/message.ts';

/** The results of a configuration analysis, shared by the CLI and the window. The Doctor feature has the Korean text. */
export const analysisMessage = defineMessages({
  'doctor.starts': 'kafka-clients {release} starts with these settings',
  'doctor.rejected': 'kafka-clients {release} does not start with these settings',
  'doctor.idempotent': 'Idempotent.',
  'doctor.notIdempotent': 'Not idempotent.',
  'doctor.nearest': 'Did you mean {key}?',
  'doctor.unknown.later': 'Added in a later client version. This version warns and ignores it.',
  'doctor.unknown.earlier': 'Supported only by earlier client versions. This version warns and ignores it.',
  'doctor.unknown.producer': 'A producer setting: the consumer warns and ignores it.',
  'doctor.unknown.consumer': 'A consumer setting: the producer warns and ignores it.',
  'doctor.unknown.admin': 'An admin client setting: this client warns and ignores it.',
  'doctor.unknown.broker': 'A broker setting: the client warns and ignores it.',
  'doctor.unknown.custom':
    'Not a Kafka setting: the client warns. A serializer or an interceptor may read it.',
  'doctor.finding.order-at-risk':
    'Without idempotence and with {inFlight} requests in flight, a retry can reorder records.',
  'doctor.finding.duplicates-possible':
    'Without idempotence, a retry after a lost ACK writes the batch twice.',
  'doctor.finding.acks-none':
    'The broker sends no ACK, so lost records go undetected and the reported offset is −1.',
  'doctor.finding.acks-leader-only': 'Records that are not yet replicated are lost if the leader fails.',
  'doctor.finding.idempotence-lost-silently': 'Idempotence was on by default, and {because} turned it off.',
  'doctor.finding.retries-bounded-by-timeout':
    'delivery.timeout.ms {deliveryTimeoutMs} usually expires before all {retries} retries are used.',
  'doctor.finding.security-unchecked':
    'Only the syntax of TLS and SASL settings is checked. Key stores and logins are not tested.',
  'doctor.finding.batch-over-request-size':
    'batch.size {batchSize} is more than max.request.size {maxRequestSize}: a full batch cannot be sent.',
  'doctor.finding.buffer-under-batch-size':
    'buffer.memory {bufferMemory} is less than batch.size {batchSize}: no batch can be allocated.',
  'doctor.finding.batching-off': 'Every record goes in a batch of its own.',
  'doctor.finding.transaction-timeout-over-broker-max':
    '{timeoutMs} exceeds the broker’s default transaction.max.timeout.ms (900000) and is rejected with INVALID_TRANSACTION_TIMEOUT (50).',
  'doctor.finding.transaction-timeout-unused': 'This setting has no effect without transactional.id.',
  'doctor.finding.no-group':
    'Without group.id, the consumer reads only manually assigned partitions and cannot commit offsets.',
  'doctor.finding.auto-commit':
    'Every {intervalMs} ms, poll() commits the offsets of records already returned, processed or not. After a crash, records since the last commit are redelivered.',
  'doctor.finding.begins-at-end':
    'Without a committed offset, the consumer starts at the end of the log and skips earlier records, even in newly added partitions.',
  'doctor.finding.coordinator-decides':
    'With this protocol, the broker sets the session timeout, heartbeat interval and assignors. It requires Kafka 4.0 (early access since 3.7).',
  'doctor.finding.reads-uncommitted':
    'The consumer also receives records of open and aborted transactions. Use read_committed to exclude them.',
  'doctor.finding.class-not-of-kafka':
    '{class} is not a Kafka class. If it is not on the class path, the client fails with: {sentence}',
  'doctor.finding.serializer-not-given':
    'Set {key} here or pass a serializer to the constructor. Otherwise startup fails with: {sentence}',
  'doctor.finding.hosts-unchecked':
    'DNS resolution of {hosts} is not checked. The Java client warns about unresolvable hosts and fails if none resolves: ConfigException, "{sentence}".',
  'doctor.finding.jaas-elsewhere':
    'No JAAS configuration is set, so Java reads the file in the system property java.security.auth.login.config. Without that property it fails: IllegalArgumentException, "{sentence}".',
  'doctor.finding.jaas-untried': 'The JAAS syntax is valid. Loading {module} and logging in are not tested.',
  'doctor.finding.byte-order-mark':
    'The text starts with a byte order mark (BOM). Java reads it as part of the first key, so "{key}" is ignored. Save the file as UTF-8 without a BOM.',
  'doctor.finding.given-twice': 'Set on lines {lines}: line {line} takes effect.',
  'doctor.finding.spaces-at-end': 'The value has trailing spaces, which the client trims.',
  'doctor.finding.unresolved-value':
    'The value on line {line} is known only at run time. Replace it with a literal to have it checked.',
  'doctor.finding.unsupported-format':
    'This is not a Java producer or consumer configuration in a supported form. Paste properties, valid spring.kafka settings, props.put lines or the client’s start-up log. Other clients, such as librdkafka and kafkajs, have different defaults and rules.',
  'doctor.finding.bootstrap-assumed':
    'The text is treated as a fragment. The client does not start unless bootstrap.servers is set elsewhere.',
  'doctor.finding.several-configs':
    'The text configures {count} clients of this type. Only the first is checked.',
  'doctor.finding.spring-ignores':
    'Spring Boot has no such property and ignores it silently. Put Kafka settings under {prefix}properties.',
  'doctor.finding.spring-defaults': 'Set by Spring rather than by this text.',
  'doctor.undetermined': 'Cannot determine whether the client starts',
});
