/** English text for the hex view and its field descriptions. */
export const hexViewEn = {
  'bytes.batch.baseOffset':
    'The first record of this batch has offset {value}. The partition leader assigns the offset, and the CRC does not cover this field.',
  'bytes.batch.batchLength': '{value} bytes follow this field, so the whole batch is {total} bytes long.',
  'bytes.batch.partitionLeaderEpoch': 'The partition leader epoch was {value} when this batch was appended.',
  'bytes.batch.magic': 'Format version {value}: the record batch format used since Kafka 0.11.',
  'bytes.batch.crc':
    'The CRC-32C checksum is valid. It covers the batch from the attributes field to the end.',
  'bytes.batch.crcWrong':
    'The stored CRC-32C does not match the computed value {computed}. The batch is corrupt.',
  'bytes.batch.crcUnread':
    'The CRC-32C checksum of the batch. It cannot be verified because the batch is incomplete.',
  'bytes.batch.truncatedField':
    'The file ends inside the field {name}: only {there} of its {size} bytes are present.',
  'bytes.batch.truncatedRest':
    'The file ends {there, plural, one {one byte} other {# bytes}} into the field {name}.',
  'bytes.batch.attributesNonTransactional':
    'The batch is not transactional. Compression: {codec}. Timestamp type: {timestampType}.',
  'bytes.batch.attributesTransactional':
    'Bit 4 is set: these records belong to a transaction. Compression: {codec}. Timestamp type: {timestampType}.',
  'bytes.batch.attributesControl': 'Bit 5 is set: this is a control batch, such as a transaction marker.',
  'bytes.batch.lastOffsetDelta': 'The last record has offset {lastOffset} (the base offset + {value}).',
  'bytes.batch.baseTimestamp': 'The timestamp of the first record. The other records store a delta from it.',
  'bytes.batch.deleteHorizon':
    'After this time, compaction may remove the tombstones or the marker in this batch.',
  'bytes.batch.maxTimestamp': 'The largest timestamp in this batch.',
  'bytes.batch.producerId':
    'Producer ID {value} wrote this batch. A transactional.id keeps its producer ID across restarts.',
  'bytes.batch.noProducerId': '−1 means no producer ID: the producer is not idempotent.',
  'bytes.batch.producerEpoch':
    'The batch has producer epoch {value}. Once the partition has seen a higher epoch from this producer ID, the ID’s batches with epoch {value} get INVALID_PRODUCER_EPOCH (47).',
  'bytes.batch.markerEpoch':
    'The marker has producer epoch {value}. After this marker, the partition rejects batches from this producer ID with a lower epoch.',
  'bytes.batch.baseSequence':
    'The first record has sequence {value} and the last one {last}. The producer’s next batch must start with the next sequence number.',
  'bytes.batch.unusedProducerField': 'This field is ignored because the batch has no producer ID.',
  'bytes.batch.noSequence': '−1: this batch has no sequence numbers.',
  'bytes.batch.recordCount':
    '{value, plural, one {One record follows} other {# records follow}}, starting at byte 61 of the batch.',
  'bytes.batch.compressed':
    '{count, plural, one {One record} other {# records}}, compressed with {codec} into {size} bytes.',
  'bytes.record.length': 'The record is {value} bytes long, excluding this length field.',
  'bytes.record.attributes': 'Attributes of a record are not used; always 0.',
  'bytes.record.timestampDelta':
    'The record’s timestamp is {timestamp}, {value} ms after the batch’s base timestamp.',
  'bytes.record.offsetDelta': 'This record has offset {offset}: the batch’s base offset + {value}.',
  'bytes.record.keyLength': 'The key has {value} bytes.',
  'bytes.record.keyNull': '−1: the record has no key.',
  'bytes.record.key':
    'The record key. The default partitioner sends equal keys to the same partition while the partition count is unchanged.',
  'bytes.record.valueLength': 'The value has {value} bytes.',
  'bytes.record.valueNull':
    '−1 means a null value. In a compacted topic, the record is a tombstone that deletes its key.',
  'bytes.record.value': 'The record value, as the application sent it.',
  'bytes.record.headerCount':
    '{value, plural, =0 {No headers.} one {One header follows.} other {# headers follow.}}',
  'bytes.record.headerKeyLength': 'The name of the header has {value} bytes.',
  'bytes.record.headerKey': 'The header is named {value}.',
  'bytes.record.headerValueLength': 'The value of the header has {value} bytes; −1 means null.',
  'bytes.record.headerValue': 'The value of the header.',
  'bytes.control.keyVersion': 'The control record’s key has schema version {value}.',
  'bytes.control.abort': 'Type 0, ABORT: aborts this producer ID’s open transaction in this partition.',
  'bytes.control.commit':
    'Type 1, COMMIT: commits this producer ID’s open transaction in this partition. read_committed consumers receive the committed records once they are below the LSO.',
  'bytes.control.other': 'Control record type {value} ({name}) is not a transaction marker.',
  'bytes.control.valueVersion': 'The transaction marker’s value has schema version {value}.',
  'bytes.control.coordinatorEpoch':
    'The coordinator that wrote this marker had epoch {value}. A marker with a lower coordinator epoch would be rejected.',
  'bytes.index.relativeOffset':
    'This index entry is for offset {offset}: the segment’s base offset + {value}.',
  'bytes.index.position': 'This index entry points to the batch at byte {value} of the .log file.',
  'bytes.timeindex.timestamp': 'The largest record timestamp in the segment up to this index entry’s offset.',
  'bytes.timeindex.relativeOffset': 'This time index entry maps its timestamp to offset {offset}.',
  'bytes.txnindex.version': 'The transaction index entry has format version {value}.',
  'bytes.txnindex.producerId': 'The aborted transaction belongs to producer ID {value}.',
  'bytes.txnindex.firstOffset': 'The aborted transaction begins at offset {value} in this partition.',
  'bytes.txnindex.lastOffset': 'The transaction’s ABORT marker is at offset {value}.',
  'bytes.txnindex.lastStableOffset':
    'The partition’s last stable offset (LSO) was {value} right after this transaction was aborted.',
  'bytes.snapshot.version': 'The producer snapshot has format version {value}.',
  'bytes.snapshot.crc': 'CRC-32C over the rest of the file. The checksum is valid.',
  'bytes.snapshot.crcWrong':
    'CRC-32C mismatch (computed {computed}). Kafka would ignore this producer snapshot.',
  'bytes.snapshot.count':
    'The snapshot holds the state of {value, plural, one {one producer ID} other {# producer IDs}}.',
  'bytes.snapshot.producerId': 'This entry holds the state of producer ID {value}.',
  'bytes.snapshot.producerEpoch':
    'The stored producer epoch is {value}. Writes with a lower epoch fail with INVALID_PRODUCER_EPOCH (47).',
  'bytes.snapshot.lastSequence': 'The producer’s last sequence number is {value}.',
  'bytes.snapshot.noSequence':
    '−1: the snapshot has no batch for the producer’s current epoch, so there is no last sequence number.',
  'bytes.snapshot.lastOffset': 'The producer’s last record is at offset {value}.',
  'bytes.snapshot.noOffset':
    '−1: the snapshot has no batch for the producer’s current epoch, so there is no last offset.',
  'bytes.snapshot.offsetDelta':
    'The offset delta (last offset minus base offset) of the producer’s last batch is {value}.',
  'bytes.snapshot.timestamp':
    'The time of the producer’s last write. Unless a transaction is open, the producer state expires after producer.id.expiration.ms.',
  'bytes.snapshot.noTimestamp': '−1: the time of the last write is unknown.',
  'bytes.snapshot.coordinatorEpoch': 'The producer’s last marker has coordinator epoch {value}.',
  'bytes.snapshot.noMarker': '−1: the producer has no marker in this partition yet.',
  'bytes.snapshot.noTransaction': '−1: the producer has no open transaction in this partition.',
  'bytes.snapshot.currentTxnFirstOffset':
    'The producer’s open transaction begins at offset {value}. The LSO cannot pass this offset until the transaction ends.',
  'bytes.epochs.version': 'File format version {value}.',
  'bytes.epochs.count':
    'The checkpoint file lists {value, plural, one {one leader epoch} other {# leader epochs}}.',
  'bytes.epochs.entry': 'Leader epoch {epoch} starts at offset {startOffset}.',
  'bytes.metadata.version': 'File format version {value}.',
  'bytes.metadata.topicId': 'The topic ID. A topic recreated with the same name gets a new ID.',
  'bytes.legacy.offset':
    'This message has offset {value}. A compressed wrapper has the offset of its last inner message.',
  'bytes.legacy.innerOffset':
    'This inner message has offset {value}. Inside a compressed wrapper, format version 0 stores absolute offsets and version 1 stores relative offsets.',
  'bytes.legacy.relativeOffset':
    'This inner message has offset {offset}: its relative offset {value} plus {base}. The compressed wrapper stores the offset of its last inner message; subtracting that message’s relative offset gives {base}.',
  'bytes.legacy.size': 'The message is {value} bytes long, excluding its offset and size fields.',
  'bytes.legacy.crc': 'The CRC-32 checksum is valid. It covers the message from the magic byte to the end.',
  'bytes.legacy.crcWrong':
    'The stored CRC-32 does not match the computed value {computed}. The message is corrupt.',
  'bytes.legacy.magic': 'The message uses format version {value}, a legacy format from before Kafka 0.11.',
  'bytes.legacy.attributes': 'Compression: {codec}. Timestamp type: {timestampType}.',
  'bytes.legacy.timestamp': 'The timestamp of the message, in milliseconds. −1 means no timestamp.',
  'bytes.legacy.compressed': 'Inner messages, compressed with {codec} into {size} bytes.',
  'bytes.codec.magic': 'These magic bytes mark the start of {codec}-compressed data.',
  'bytes.codec.header': 'A field of the {codec} header. Value: {value}.',
  'bytes.codec.blockSize':
    '{value, plural, one {One compressed byte follows} other {# compressed bytes follow}}.',
  'bytes.codec.block': 'Compressed bytes. Select “Decompressed bytes” to see their content.',
  'bytes.codec.storedBlock': 'This block is stored uncompressed because compression did not reduce the size.',
  'bytes.codec.end': 'The end of the {codec} block.',
  'bytes.codec.checksum': 'The checksum of the {codec} block’s uncompressed data.',
  'bytes.codec.length': 'The uncompressed size is {value} bytes.',
  'bytes.codec.headerChecksum':
    'The LZ4 header checksum (the second byte of the frame descriptor’s xxHash32) is valid.',
  'bytes.codec.headerChecksumOld':
    'This LZ4 header checksum uses the incorrect calculation of early Kafka versions (the correct value is {computed}). Consumers accept it in message format version 0.',
  'bytes.codec.headerChecksumWrong':
    'The stored header checksum does not match the computed value {computed}. Consumers reject the block.',
  'bytes.codec.zstdSized': 'The zstd frame header: {value}. It includes the content size.',
  'bytes.codec.zstdUnsized':
    'The zstd frame header: {value}. It omits the content size, as the Java client always does.',
  'bytes.stored.type': 'The coordinator record has type {value} ({name}).',
  'bytes.stored.version': 'Value schema version {value}. It determines which fields follow.',
  'bytes.stored.unknownType':
    'Unknown record type {value}, possibly from a newer Kafka. The remaining bytes cannot be decoded.',
  'bytes.stored.unknownVersion':
    'Unsupported value version {value} (supported: {min} to {max}). The remaining bytes cannot be decoded.',
  'bytes.stored.item': 'Element {number} of the array {name} is {value}.',
  'bytes.stored.memberState': 'The group member’s state is {name} (code {value}).',
  'bytes.stored.field': 'The field {name} is {value}.',
  'bytes.stored.transactionStatus': 'The transaction state is {name} (code {value}).',
  'bytes.stored.rest': '{value, plural, one {One byte} other {# bytes}} that could not be decoded.',
  'bytes.stored.tombstone': '−1: a tombstone. It deletes the coordinator’s {name} entry for this key.',
  'bytes.checkpoint.version': 'File format version {value}.',
  'bytes.checkpoint.count':
    'The checkpoint file lists {value, plural, one {one partition} other {# partitions}}.',
  'bytes.checkpoint.entry': 'The checkpoint for partition {partition} of {topic} is offset {offset}.',
  'bytes.properties.comment': 'A comment. The broker uses it to record when the file was written.',
  'bytes.properties.entry': 'The property {name} is {value}.',
  'bytes.cleanShutdown.text': 'This file marks a clean shutdown. The broker deletes it on startup.',
  'bytes.frame.apiKey': 'The request type: {api}.',
  'bytes.frame.apiVersion': 'API version {value}. It determines which fields follow.',
  'bytes.frame.correlationId': 'Correlation ID {value} matches the response to its request.',
  'bytes.frame.clientId': 'The client.id of the sender.',
  'bytes.frame.tags':
    '{value, plural, =0 {No tagged fields.} one {One tagged field.} other {# tagged fields.}}',
  'bytes.frame.errorCode': '{value, plural, =0 {NONE: no error.} other {Error {value}, {name}.}}',
  'bytes.frame.field': 'The field {name} is {value}.',
  'bytes.stored.is.transactionalId':
    'The transactional.id is {value}. It identifies the same producer across restarts.',
  'bytes.stored.is.producerId': 'Producer ID {value} is assigned to this transactional.id.',
  'bytes.stored.is.previousProducerId':
    'The producer ID was {value} when the last transaction ended. A retried EndTxn request may still carry that ID after the producer ID has changed.',
  'bytes.stored.is.nextProducerId':
    'The producer ID to use after epoch exhaustion is {value}. −1 means that none is assigned yet.',
  'bytes.stored.is.producerEpoch':
    'The current producer epoch is {value}. Producers with a lower epoch are fenced.',
  'bytes.stored.is.nextProducerEpoch':
    'After the markers are written, the producer epoch becomes {value}. −1 means that no next epoch is set.',
  'bytes.stored.is.transactionTimeoutMs':
    'A transaction that is open for more than {value} ms is aborted by the coordinator.',
  'bytes.stored.is.transactionPartitions':
    'Number of topics in the transaction: {value} (null if none). Each partition in the transaction gets a marker.',
  'bytes.stored.is.topic': 'The topic is {value}.',
  'bytes.stored.is.partitionIds': 'Number of partitions of this topic in the transaction: {value}.',
  'bytes.stored.is.transactionLastUpdateTimestampMs':
    'The transaction state last changed at {value} (Unix time, ms).',
  'bytes.stored.is.transactionStartTimestampMs':
    'The transaction started at {value} (Unix time, ms). −1 means that no transaction is open.',
  'bytes.stored.is.clientTransactionVersion':
    'The client used transaction version {value}. From version 2, the producer epoch is bumped after every transaction.',
  'bytes.stored.is.group': 'The group ID is {value}.',
  'bytes.stored.is.partition': 'The partition number is {value}.',
  'bytes.stored.is.offset': 'The committed offset: the group resumes consuming at {value}.',
  'bytes.stored.is.leaderEpoch': 'The leader epoch of the last consumed record is {value} (−1 if unknown).',
  'bytes.stored.is.metadata': 'Metadata supplied by the consumer: {value}.',
  'bytes.stored.is.commitTimestamp': 'The offset was committed at {value} (Unix time, ms).',
  'bytes.stored.is.expireTimestamp':
    'The offset expires at {value} (Unix time, ms). −1 means that the broker’s offsets.retention.minutes applies.',
  'bytes.stored.is.topicId': 'The topic ID is {value}. A topic recreated with the same name gets a new ID.',
  'bytes.stored.is.protocolType': 'The protocol type is {value}. Consumer groups use “consumer”.',
  'bytes.stored.is.generation':
    'The group generation is {value}. Each rebalance increments it; requests with an older one get ILLEGAL_GENERATION (22).',
  'bytes.stored.is.protocol':
    'The group’s partition assignment strategy is {value}. It is null until a rebalance selects one.',
  'bytes.stored.is.leader':
    'The group leader, which computes the partition assignment, is {value} (null if there is no leader).',
  'bytes.stored.is.currentStateTimestamp':
    'The group entered its current state at {value} (Unix time, ms). −1 means that the time is unknown.',
  'bytes.stored.is.members': 'Number of group members in this generation: {value}.',
  'bytes.stored.is.memberId': 'The member ID is {value}.',
  'bytes.stored.is.groupInstanceId':
    'The group.instance.id is {value} (null for a dynamic member). A static member keeps its partitions across a restart.',
  'bytes.stored.is.clientId': 'The member’s client.id is {value}.',
  'bytes.stored.is.clientHost': 'The member connected from {value}.',
  'bytes.stored.is.rebalanceTimeout':
    'During a rebalance, the coordinator waits up to {value} ms for the member to rejoin.',
  'bytes.stored.is.sessionTimeout': 'The member is removed after {value} ms without a heartbeat.',
  'bytes.stored.is.subscription': 'The member’s serialised subscription: {value}.',
  'bytes.stored.is.assignment': 'The member’s serialised partition assignment: {value}.',
  'bytes.stored.is.length': 'The data after this length field is {value} bytes long.',
  'bytes.stored.is.version': 'This data has version {value}.',
  'bytes.stored.is.topics': 'Number of topics: {value}.',
  'bytes.stored.is.userData': 'Assignor-specific user data: {value}.',
  'bytes.stored.is.ownedPartitions':
    'Number of topics in which the member owned partitions when it joined: {value}.',
  'bytes.stored.is.generationId':
    'The member received the partitions in ownedPartitions in group generation {value} (−1 if unknown).',
  'bytes.stored.is.rackId': 'The member’s client.rack is {value} (null if not set).',
  'bytes.stored.is.assignedPartitions': 'Number of topics with partitions assigned to the member: {value}.',
  'bytes.stored.is.partitions': 'Number of partitions listed for this topic: {value}.',
  'bytes.stored.is.groupId': 'The group ID is {value}.',
  'bytes.stored.is.epoch':
    'The epoch is {value}. In group metadata, it is the group epoch, which increases when the members or their subscribed topics change. In a Streams topology record, it is the version of the topology.',
  'bytes.stored.is.metadataHash':
    'A hash of the subscribed topics’ metadata, used to detect changes (0 if not computed).',
  'bytes.stored.is.instanceId':
    'The member’s group.instance.id is {value}. It is null unless the member is static.',
  'bytes.stored.is.subscribedTopicNames': 'Number of topics the member subscribed to by name: {value}.',
  'bytes.stored.is.subscribedTopicRegex':
    'The member’s topic subscription pattern is {value} (null if it uses none).',
  'bytes.stored.is.rebalanceTimeoutMs': 'The member has {value} ms to revoke partitions during a rebalance.',
  'bytes.stored.is.serverAssignor':
    'The member requested the server-side assignor {value} (null if it has no preference).',
  'bytes.stored.is.classicMemberMetadata': 'Metadata of a member that uses the classic protocol: {value}.',
  'bytes.stored.is.sessionTimeoutMs': 'The member is removed after {value} ms without a heartbeat.',
  'bytes.stored.is.supportedProtocols': 'Number of assignors the member supports: {value}.',
  'bytes.stored.is.name':
    'The name of the assignor (in a Streams topology, of the internal topic) is {value}.',
  'bytes.stored.is.assignmentEpoch': 'The assignment was computed for epoch {value} of the group.',
  'bytes.stored.is.assignmentTimestamp': 'The assignment was computed at {value} (Unix time, ms).',
  'bytes.stored.is.topicPartitions': 'Number of topics in the member’s target assignment: {value}.',
  'bytes.stored.is.memberEpoch':
    'The member epoch is {value}. It catches up with the group epoch as the assignment is reconciled.',
  'bytes.stored.is.previousMemberEpoch':
    'The previous member epoch is {value}. A retried heartbeat with that epoch is still accepted.',
  'bytes.stored.is.partitionsPendingRevocation':
    'Number of topics with partitions pending revocation: {value}.',
  'bytes.stored.is.assignmentEpochs':
    'Number of assignment epochs (the epoch in which each partition was assigned to the member): {value}.',
  'bytes.stored.is.regularExpression': 'The topic subscription pattern is {value}.',
  'bytes.stored.is.timestamp': 'The subscription pattern was resolved to topics at {value} (Unix time, ms).',
  'bytes.stored.is.topicName': 'The topic is {value}.',
  'bytes.stored.is.numPartitions': 'The topic had {value} partitions when this record was written.',
  'bytes.stored.is.partitionMetadata': 'Number of partitions with rack metadata: {value}.',
  'bytes.stored.is.racks': 'Number of racks with a replica of this partition: {value}.',
  'bytes.stored.is.tags':
    '{value, plural, =0 {No tagged fields.} one {One tagged field.} other {# tagged fields.}}',

  'hexView.bytes': 'Bytes of {file}',
  'hexView.fields': 'Fields of {file}',
  'hexView.positions': 'Byte position in hex{position, plural, =0 {} other { (0x{hex} = {position})}}',
  'hexView.fieldPositions': 'Bytes of each field{origin, plural, =0 {} other {, counted from byte {origin}}}',
  'hexView.hoverHint': 'Hover over a byte or a field.',
  'hexView.notDecoded': 'byte not decoded',
  'hexView.decodeError': 'The field at byte {at} cannot be read.',
  'hexView.undecoded': 'the last {count, plural, one {byte is} other {# bytes are}} not decoded',
  'hexView.partial': 'showing the first {shown} of {whole}',
  'hexView.varint':
    'The varint {bits} decodes to {raw}. In each byte, the first bit is the continuation flag and the other 7 bits are data. The least significant byte comes first.',
  'hexView.zigZag':
    'The varint {bits} is {raw}, which ZigZag-decodes to {value}. In each byte, the first bit is the continuation flag and the other 7 bits are data. The least significant byte comes first.',
  'hexView.decompressed': 'Decompressed bytes',
  'hexView.copy': 'Copy the bytes',
  'hexView.copyField': 'Copy {name} as',
  'hexView.copyAll': 'Copy all as',
  'hexView.copy.hex': 'Hex',
  'hexView.copy.json': 'JSON',
  'hexView.copy.text': 'Annotated text',
  'hexView.goTo': 'Go to byte',
  'hexView.goToInvalid': 'Enter a byte position from {first} to {last}.',
  'hexView.byteName': 'byte {position}, {value}, {field}',
};
