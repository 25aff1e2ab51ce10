import { defineMessages } from '#core/base/message.ts';

/** The results of a configuration analysis, shared by the CLI and the window. The Doctor feature has the Korean text. */
export const analysisMessage = defineMessages({
  'doctor.starts': 'kafka-clients {release} starts with these settings',
  'doctor.rejected': 'kafka-clients {release} does not start with these settings',
  'doctor.idempotent': 'This producer is idempotent.',
  'doctor.notIdempotent': 'This producer is not idempotent.',
  'doctor.unknown.later': 'This setting requires a newer client. The selected version ignores it.',
  'doctor.unknown.earlier': 'Only older clients support this setting. The selected version ignores it.',
  'doctor.unknown.producer': 'This is a producer setting. The consumer ignores it.',
  'doctor.unknown.consumer': 'This is a consumer setting. The producer ignores it.',
  'doctor.unknown.admin': 'This is an admin client setting. This client ignores it.',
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
  'doctor.finding.bootstrap-assumed':
    'bootstrap.servers is missing, so the input is treated as a partial configuration. The client starts only if bootstrap.servers is set elsewhere.',
  'doctor.finding.spring-defaults': 'Spring sets this value by default; it is not in your configuration.',
  'doctor.transactional': 'It is transactional.',
  'doctor.notTransactional': 'It is not transactional.',
  'doctor.finding.shared-prefix':
    'Instances that run at the same time with this prefix get the same transactional IDs and fence each other.',
  'doctor.finding.placeholder-id':
    '{name} gets its value at run time, so its name stands for it here. The result holds for any valid, non-empty ID.',
  'doctor.finding.placeholder-default':
    '{name} is not defined in the input, so its default "{value}" is assumed. The environment can override it.',
  'doctor.unknown.custom': 'The client ignores this setting. A serializer or your code may use it.',
  'doctor.springProfiles': 'Active Spring profiles: {profiles}.',
  'doctor.finding.spring-assumed':
    'The result applies to the client that Spring Boot configures from this file. Code, other files and environment variables can override it.',
  'doctor.undetermined': 'No verdict: the input was not fully understood',
  'doctor.getLog':
    'A Java client logs its effective settings under any framework. Set the logger org.apache.kafka to INFO, start the application and send or poll once. Then give Doctor the lines from “ProducerConfig values:” or “ConsumerConfig values:” to “Kafka version:”, for one client.',
  'doctor.form.compose':
    'This looks like a Docker Compose file, which is not checked. To check its broker, start it and connect to it.',
  'doctor.form.environment': 'The input has environment variables, which are not checked.',
  'doctor.form.binder': 'The input has Spring Cloud Stream binder settings, which are not checked.',
  'doctor.form.quarkus': 'The input has Quarkus or MicroProfile settings, which are not checked.',
  'doctor.form.connect': 'The input has Kafka Connect settings, which are not checked.',
  'doctor.form.streams': 'The input has Kafka Streams settings, which are not checked.',
  'doctor.form.librdkafka':
    'The input has librdkafka settings. Only the Java client is checked, and its defaults and rules differ.',
  'doctor.form.broker': 'The input has broker settings, which are not checked.',
  'doctor.form.code': 'The input has source code, which is not checked.',
  'doctor.finding.not-understood': 'Not understood. It may change the client’s settings.',
  'doctor.finding.misspelled': 'The Java client has no such setting. Did you mean {nearest}?',
  'doctor.finding.unresolved-value':
    'The value is a placeholder, or its notation is ambiguous. To check it, use a copy with the value that the client receives, without quotes or a comment.',
  'doctor.finding.malformed-escape':
    'Java cannot load a properties file with a malformed Unicode escape. Double each backslash in a path.',
  'doctor.finding.no-settings': 'No producer or consumer settings were found.',
  'doctor.finding.more-unread': 'Further problems from this line on are not listed: {count}.',
  'doctor.finding.several-configs': 'Another client of the same type starts here. Keep only one block.',
  'doctor.finding.log-incomplete':
    'This block lacks {key} (missing settings: {count}). Include all of it and the “Kafka version:” line. Clients before 2.7 are not checked.',
  'doctor.finding.log-unreliable':
    'Clients 3.0.0 and 3.1.0 log true even if idempotence is off (KAFKA-13598). Include the “Kafka version:” line, and upgrade if it is one of these.',
  'doctor.finding.logged-failure':
    'A client failed to start. The “Caused by” lines that follow give the reason.',
  'doctor.finding.spring-ignores':
    'Spring Boot has no such property, so it applies only if your code reads it. Put Kafka settings under “{prefix}properties”.',
  'doctor.finding.spring-profile-unresolved': 'The input does not determine the active profile. Choose one.',
  'doctor.finding.spring-profile-absent':
    'The settings of the profile {profile} may be in another file. To check only this input, choose the profile default.',
  'doctor.finding.documents-disagree':
    'Line {earlier} has a different value, and neither document names a profile.',
});
