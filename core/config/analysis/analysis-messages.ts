import { defineMessages } from '#core/base/message.ts';

/** The results of a configuration analysis, shared by the CLI and the window. The Doctor feature has the Korean text. */
export const analysisMessage = defineMessages({
  'doctor.starts': '{library} {release} starts with these settings',
  'doctor.rejected': '{library} {release} does not start with these settings',
  'doctor.idempotent': 'This producer is idempotent.',
  'doctor.notIdempotent': 'This producer is not idempotent.',
  'doctor.nearest': 'Did you mean {key}?',
  'doctor.unknown.later': 'This setting requires a newer client. The selected version ignores it.',
  'doctor.unknown.earlier': 'Only older clients support this setting. The selected version ignores it.',
  'doctor.unknown.producer': 'This is a producer setting. The consumer ignores it.',
  'doctor.unknown.consumer': 'This is a consumer setting. The producer ignores it.',
  'doctor.unknown.admin': 'This is an admin client setting. This client ignores it.',
  'doctor.unknown.broker': 'This is a broker setting. The client ignores it.',
  'doctor.unknown.custom':
    'This is not a known Kafka client setting, so the client ignores it. A serializer or an interceptor may still use it.',
  'doctor.finding.order-at-risk':
    'Without idempotence and with up to {inFlight} requests in flight, a retry can reorder records.',
  'doctor.finding.duplicates-possible':
    'Without idempotence, a retry after a lost ACK can write the batch twice.',
  'doctor.finding.acks-none':
    'The broker sends no ACK, so lost records go undetected and the reported offset is −1.',
  'doctor.finding.acks-leader-only': 'Records that are not yet replicated are lost if the leader fails.',
  'doctor.finding.idempotence-lost-silently':
    'Idempotence is enabled by default, but the client disables it because it conflicts with {because}.',
  'doctor.finding.retries-bounded-by-timeout':
    'A batch fails when its retries ({retries}) run out or the delivery timeout ({deliveryTimeoutMs} ms) expires, whichever comes first.',
  'doctor.finding.security-unchecked':
    'Only the syntax of TLS and SASL settings is checked. Key stores and logins are not tested.',
  'doctor.finding.batch-over-request-size':
    'batch.size ({batchSize} bytes) exceeds max.request.size ({maxRequestSize} bytes). A full batch is still sent, alone in its request, and the broker may reject it as too large.',
  'doctor.finding.buffer-under-batch-size':
    'buffer.memory ({bufferMemory} bytes) is less than batch.size ({batchSize} bytes), so no batch can be allocated and send() fails.',
  'doctor.finding.batching-off': 'A batch size of 0 disables batching.',
  'doctor.finding.transaction-timeout-over-broker-max':
    'The transaction timeout ({timeoutMs} ms) exceeds the default transaction.max.timeout.ms (900000 ms). Unless the broker allows more, initTransactions() fails with INVALID_TRANSACTION_TIMEOUT (50).',
  'doctor.finding.transaction-timeout-unused': 'This setting has no effect without transactional.id.',
  'doctor.finding.no-group':
    'Without group.id, the consumer reads only manually assigned partitions and cannot commit offsets.',
  'doctor.finding.auto-commit':
    'Every {intervalMs} ms, poll() commits the offsets of the records it has returned, even if they are not yet processed. After a crash, records since the last commit are redelivered.',
  'doctor.finding.begins-at-end':
    'Without a committed offset, the consumer starts at the end of the log and skips earlier records. This also applies to partitions that are added later.',
  'doctor.finding.coordinator-decides':
    'With group.protocol=consumer, the broker sets the session timeout, heartbeat interval and assignors. This protocol requires Kafka 4.0 (early access since 3.7).',
  'doctor.finding.reads-uncommitted':
    'The consumer also receives records of open and aborted transactions. Use read_committed to exclude them.',
  'doctor.finding.class-not-of-kafka':
    '{class} is not a known class of this Kafka version. If it is not on the class path, the client fails with: {sentence}',
  'doctor.finding.serializer-not-given':
    'Set {key} here or pass an instance to the constructor. Otherwise startup fails with: {sentence}',
  'doctor.finding.hosts-unchecked':
    'DNS resolution of {hosts} is not checked. If no host resolves, the Java client fails with ConfigException: {sentence}',
  'doctor.finding.jaas-elsewhere':
    'sasl.jaas.config is not set, so the client reads the JAAS file named by the system property java.security.auth.login.config. If that is not set either, startup fails with IllegalArgumentException: {sentence}',
  'doctor.finding.jaas-untried':
    'The JAAS syntax is valid. This check does not load the login module {module} or verify the credentials.',
  'doctor.finding.byte-order-mark':
    'The text starts with a byte order mark (BOM). Java reads it as part of the first key, so "{key}" is ignored. Save the file as UTF-8 without a BOM.',
  'doctor.finding.given-twice':
    'This setting appears more than once (lines {lines}). The value on line {line} is used.',
  'doctor.finding.spaces-at-end': 'The value has trailing spaces, which the client trims.',
  'doctor.finding.unresolved-value':
    'The value on line {line} is known only at run time. Replace it with a literal to have it checked.',
  'doctor.finding.unsupported-format':
    'This is not a Java producer or consumer configuration in a supported form. Paste properties, valid spring.kafka settings, props.put lines or the client’s start-up log. Kafka Streams settings are read only as properties or spring.kafka.streams. Other clients, such as librdkafka and kafkajs, have different defaults and rules.',
  'doctor.finding.bootstrap-assumed':
    'bootstrap.servers is missing, so the input is treated as a partial configuration. The client starts only if bootstrap.servers is set elsewhere.',
  'doctor.finding.several-configs':
    'The input configures {count} clients of this type. Only the first is checked.',
  'doctor.finding.spring-ignores':
    'Spring Boot has no such property and ignores it silently. Put Kafka settings under “{prefix}properties”.',
  'doctor.finding.spring-defaults': 'Spring sets this value by default; it is not in your configuration.',
  'doctor.transactional': 'It is transactional.',
  'doctor.notTransactional': 'It is not transactional.',
  'doctor.springProfiles':
    'Active Spring profiles: {profiles}. Other files, environment variables and arguments are assumed not to override these settings.',
  'doctor.finding.placeholder-default':
    '{name} is not defined in the input, so its default "{value}" is assumed. The environment can override it.',
  'doctor.finding.spring-profile-unresolved':
    'These profiles are known only at run time and are assumed to be unset. Choose a profile to have it checked.',
  'doctor.finding.spring-profile-absent': 'The input has no settings for these profiles: {profiles}.',
  'doctor.finding.spring-legacy-profiles':
    'This key is read as in Spring Boot 2. Spring Boot 3 does not start with it; use spring.config.activate.on-profile.',
  'doctor.finding.spring-profile-misplaced':
    'Spring Boot 2.4 and later reject this key in a profile-specific document, and this check ignores it. Use spring.profiles.group.',
  'doctor.finding.spring-cloud-platform':
    'This document applies only on a cloud platform and is assumed to be inactive.',
  'doctor.finding.spring-import': 'Imported configuration is not read. It can override these settings.',
  'doctor.finding.streams-defaults': 'Kafka Streams sets these for its producer: {values}.',
  'doctor.finding.streams-ignores': 'Kafka Streams ignores this value and sets its own.',
  'doctor.finding.streams-unchecked':
    'Only the producer, application.id, processing.guarantee and commit.interval.ms are checked, and only for Kafka Streams 4.3.1. Consumer, admin client, serde, state store and other Streams settings are not.',
  'doctor.finding.streams-separate':
    'The input also configures Kafka Streams. To check those settings, choose Streams as the client (--client streams).',
  'doctor.undetermined': 'Cannot determine whether the client starts',
});
