import type { StoredField } from '#core/lab-api/views/stored-fields.ts';

/** What the byte ruler says of the fields in the internal topics, in English: this value in this record. */
export const storedFieldsEn = {
  'bytes.stored.is.transactionalId': 'The transactional.id {value}: all instances of one producer share it.',
  'bytes.stored.is.producerId': 'Producer ID {value} is assigned to this transactional.id.',
  'bytes.stored.is.previousProducerId':
    'The producer ID was {value} when the last transaction ended. A retried EndTxn may still use it.',
  'bytes.stored.is.nextProducerId':
    'The producer ID to use after epoch exhaustion: {value}; −1: not assigned.',
  'bytes.stored.is.producerEpoch':
    'The current producer epoch is {value}. Producers with a lower epoch are fenced.',
  'bytes.stored.is.nextProducerEpoch':
    'The producer epoch after the markers are written: {value}; −1: not set.',
  'bytes.stored.is.transactionTimeoutMs':
    'A transaction that is open for more than {value} ms is aborted by the coordinator.',
  'bytes.stored.is.transactionPartitions':
    'Topics with partitions in the transaction: {value}. Each of these partitions gets a marker. null: none.',
  'bytes.stored.is.topic': 'The topic is {value}.',
  'bytes.stored.is.partitionIds': 'Partitions of this topic in the transaction: {value}.',
  'bytes.stored.is.transactionLastUpdateTimestampMs': 'The state last changed at {value}, in ms since 1970.',
  'bytes.stored.is.transactionStartTimestampMs':
    'The transaction began at {value}, in ms since 1970; −1: none is open. The timeout counts from here.',
  'bytes.stored.is.clientTransactionVersion':
    'The client used transaction version {value}. From version 2, every transaction has its own epoch.',
  'bytes.stored.is.group': 'The group is {value}.',
  'bytes.stored.is.partition': 'The partition is number {value}.',
  'bytes.stored.is.offset': 'The committed offset: the group resumes consuming at {value}.',
  'bytes.stored.is.leaderEpoch': 'The leader epoch of the last consumed record is {value}; −1: unknown.',
  'bytes.stored.is.metadata': 'Metadata supplied by the consumer: {value}.',
  'bytes.stored.is.commitTimestamp':
    'Committed at {value}, in ms since 1970. offsets.retention.minutes counts from the commit or from when the group became empty.',
  'bytes.stored.is.expireTimestamp':
    'The offset expires at {value}; −1: the broker’s offsets.retention.minutes applies.',
  'bytes.stored.is.topicId': 'The topic ID is {value}. A topic recreated with the same name gets a new ID.',
  'bytes.stored.is.protocolType': 'The protocol type is {value}. Consumer groups use “consumer”.',
  'bytes.stored.is.generation':
    'Generation {value}. Each rebalance increments it; requests with an older one get ILLEGAL_GENERATION (22).',
  'bytes.stored.is.protocol': 'The group’s assignor is {value}; null: not selected yet.',
  'bytes.stored.is.leader': 'The member {value} computes the assignment; null: there is none.',
  'bytes.stored.is.currentStateTimestamp':
    'The group entered this state at {value}, in ms since 1970; −1: unknown.',
  'bytes.stored.is.members': 'Members of this generation: {value}.',
  'bytes.stored.is.memberId': 'The member ID is {value}.',
  'bytes.stored.is.groupInstanceId':
    'group.instance.id {value}: the member keeps its partitions through a restart; null: a dynamic member.',
  'bytes.stored.is.clientId': 'The member’s client.id is {value}.',
  'bytes.stored.is.clientHost': 'The member connected from {value}.',
  'bytes.stored.is.rebalanceTimeout':
    'During a rebalance, the coordinator waits up to {value} ms for the member to rejoin.',
  'bytes.stored.is.sessionTimeout': 'The member is removed after {value} ms without a heartbeat.',
  'bytes.stored.is.subscription': 'The member’s serialised subscription: {value}.',
  'bytes.stored.is.assignment': 'The member’s serialised partition assignment: {value}.',
  'bytes.stored.is.length': '{value} bytes follow.',
  'bytes.stored.is.version': 'Version {value}.',
  'bytes.stored.is.topics': 'Number of topics: {value}.',
  'bytes.stored.is.userData': 'Assignor-specific user data: {value}.',
  'bytes.stored.is.ownedPartitions': 'Topics in which the member owned partitions when it joined: {value}.',
  'bytes.stored.is.generationId': 'The member owned these partitions in generation {value}; −1: unknown.',
  'bytes.stored.is.rackId': 'The member’s rack is {value}; null: not set.',
  'bytes.stored.is.assignedPartitions': 'Topics with partitions assigned to the member: {value}.',
  'bytes.stored.is.partitions': 'Partitions of this topic: {value}.',
  'bytes.stored.is.groupId': 'The group is {value}.',
  'bytes.stored.is.epoch': 'The group has epoch {value}. Each change of members or topics raises it.',
  'bytes.stored.is.metadataHash':
    'A hash of the subscribed topics’ metadata, used to detect changes; 0: not computed.',
  'bytes.stored.is.instanceId': 'group.instance.id {value}: a static member; null: a dynamic one.',
  'bytes.stored.is.subscribedTopicNames': 'Topics the member subscribed to by name: {value}.',
  'bytes.stored.is.subscribedTopicRegex': 'The pattern the member subscribed to: {value}; null: none.',
  'bytes.stored.is.rebalanceTimeoutMs': 'The member has {value} ms to revoke partitions during a rebalance.',
  'bytes.stored.is.serverAssignor': 'The member requested the assignor {value}; null: no preference.',
  'bytes.stored.is.classicMemberMetadata': 'Metadata of a member that uses the classic protocol: {value}.',
  'bytes.stored.is.sessionTimeoutMs': 'The member is removed after {value} ms without a heartbeat.',
  'bytes.stored.is.supportedProtocols': 'Assignors the member supports: {value}.',
  'bytes.stored.is.name': 'The name is {value}.',
  'bytes.stored.is.assignmentEpoch': 'The assignment was computed for epoch {value} of the group.',
  'bytes.stored.is.assignmentTimestamp': 'The assignment was computed at {value}, in ms since 1970.',
  'bytes.stored.is.topicPartitions': 'Topics in the member’s target assignment: {value}.',
  'bytes.stored.is.memberEpoch':
    'The member epoch is {value}. It catches up with the group epoch as the assignment is reconciled.',
  'bytes.stored.is.previousMemberEpoch':
    'The previous member epoch is {value}. A retried heartbeat with it is still accepted.',
  'bytes.stored.is.partitionsPendingRevocation': 'Topics with partitions pending revocation: {value}.',
  'bytes.stored.is.assignmentEpochs': 'Assignment epochs, one per partition: {value}.',
  'bytes.stored.is.regularExpression': 'The pattern is {value}.',
  'bytes.stored.is.timestamp': 'The pattern was resolved at {value}, in ms since 1970.',
  'bytes.stored.is.topicName': 'The topic is {value}.',
  'bytes.stored.is.numPartitions': 'The topic had {value} partitions.',
  'bytes.stored.is.partitionMetadata': 'Partitions with rack metadata: {value}.',
  'bytes.stored.is.racks': 'Racks with a replica of this partition: {value}.',
  'bytes.stored.is.tags':
    '{value, plural, =0 {No tagged fields.} one {One tagged field.} other {# tagged fields.}}',
} as const satisfies { readonly [K in `bytes.stored.is.${StoredField}`]: string };
