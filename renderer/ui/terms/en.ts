/** English text for the definitions of Kafka's terms. The glossary takes the text before the first colon as the name. */
export const termsEn = {
  'term.broker':
    'Broker: a Kafka server. It stores partitions, and serves the requests of producers and consumers.',
  'term.cluster': 'Cluster: the brokers that work together and share the partitions of all topics.',
  'term.topic': 'Topic: a named stream of records, such as orders. It is stored in one or more partitions.',
  'term.producer': 'Producer: a client that writes records to topics.',
  'term.consumer': 'Consumer: a client that reads records from topics. Reading a record does not delete it.',
  'term.record': 'Record (message): one entry of a partition, with a value and an optional key.',
  'term.loss': 'Loss: a record that was sent is not stored, or a stored one is never processed.',
  'term.partition':
    'Partition: one of the ordered logs into which a topic is divided. Records keep their order only within a partition.',
  'term.offset': 'Offset: the position of a record in its partition. The broker assigns it, counting from 0.',
  'term.batch': 'Batch: records for one partition that are sent, compressed and stored together.',
  'term.compression': 'Compression: encoding a batch with gzip, Snappy, LZ4 or zstd to make it smaller.',
  'term.transaction': 'Transaction: records, in any partitions, that are all committed or all aborted.',
  'term.consumerGroup':
    'Consumer group: the consumers with the same group.id. They share the committed offsets, and each partition is assigned to one of them.',
  'term.replica':
    'Replica: one broker’s copy of a partition. The leader accepts writes, and the followers copy them.',
  'term.replicationFactor': 'Replication factor: the number of replicas of each partition.',
  'term.retention':
    'Retention: deleting the oldest segments of a partition once they exceed retention.ms or the log exceeds retention.bytes.',
  'term.lso':
    'Last stable offset (LSO): the first offset of the oldest open transaction, or the high watermark if none is open. read_committed consumers read only below it.',
  'term.hw':
    'High watermark (HW): all in-sync replicas have the records below this offset. Consumers read only below it.',
  'term.leo': 'Log end offset (LEO): the offset that the next record in the partition will get.',
  'term.isr': 'In-sync replicas (ISR): the leader and the followers that are caught up with it.',
  'term.elr':
    'Eligible leader replicas (ELR): replicas that left an ISR below min.insync.replicas. They have every record below the high watermark, so one can safely become the leader.',
  'term.minIsr':
    'min.insync.replicas: the smallest ISR with which the leader accepts acks=all writes and advances the high watermark.',
  'term.pid':
    'Producer ID (PID): the number that the broker assigns to an idempotent or transactional producer. It is not an OS process ID.',
  'term.epoch':
    'Producer epoch: a counter that identifies the current owner of a PID. The coordinator stores the current epoch of each transactional.id, and the broker rejects writes with an older epoch.',
  'term.leaderEpoch': 'Leader epoch: a counter that increases with each leader election of a partition.',
  'term.coordinatorEpoch':
    'Coordinator epoch: a counter that lets a partition reject markers from a former transaction coordinator. It is unrelated to producer epochs.',
  'term.sequence':
    'Sequence number: a counter that the producer assigns to each record, per PID, epoch and partition. The broker uses it to detect duplicates and gaps.',
  'term.transactionalId':
    'transactional.id: a name that identifies a producer across restarts. A new producer with the same name fences the previous one.',
  'term.fencing': 'Fencing: rejecting the requests of a producer whose epoch is out of date.',
  'term.groupFencing':
    'Group fencing: rejecting the offset commit of a consumer that is no longer a member of its group, or whose generation is out of date. It does not use the producer epoch. It covers offsets in a transaction too, so with subscribe() and consumer.groupMetadata(), a transactional.id only has to differ between running instances.',
  'term.fencedBroker':
    'Fenced broker: a broker that the controller has excluded from leadership and ISRs. This is unrelated to producer epochs.',
  'term.zombie': 'Zombie: a producer that still runs after a new instance took over its transactional.id.',
  'term.coordinator':
    'Coordinator: the broker that manages a transactional.id (its state and markers) or a consumer group (its members and offsets).',
  'term.marker':
    'Marker: a COMMIT or ABORT control record that ends a transaction in one partition. It takes an offset, but applications never receive it.',
  'term.twoPhaseCommit':
    'Two-phase commit: the coordinator first records its decision, and then writes the markers. Unlike in a database’s two-phase commit, the partitions do not vote.',
  'term.transactionVersion':
    'transaction.version: the version of the transaction protocol. TV2 (KIP-890, Kafka 4.0) bumps the epoch after every transaction; TV1 does not. A client without TV2 support uses the older protocol on any broker.',
  'term.readCommitted':
    'read_committed: the consumer reads up to the last stable offset and skips aborted records.',
  'term.readUncommitted':
    'read_uncommitted: the consumer reads up to the high watermark, including records of open and aborted transactions.',
  'term.idempotence':
    'Idempotence: the broker recognises a retried batch by its PID, epoch and sequence number, and does not write it again.',
  'term.ack': 'Acknowledgement (ACK): the response in which the broker confirms that it wrote a batch.',
  'term.acks':
    'acks: the confirmation that a producer waits for: none (0), the leader (1) or all in-sync replicas (all).',
  'term.atMostOnce': 'At most once: a record may be lost but is never duplicated.',
  'term.atLeastOnce': 'At least once: a record is sent until it is acknowledged, so it may be duplicated.',
  'term.exactlyOnce':
    'Exactly once (EOS): output records and consumed offsets are committed in one transaction.',
  'term.partitioner': 'Partitioner: the part of the producer that chooses the partition of each record.',
  'term.sticky':
    'Sticky partitioning: records without a key go to the same partition until about one batch is filled; then the producer switches partition.',
  'term.accumulator':
    'Record accumulator: the producer’s buffer, in which send() collects records into batches for each partition. A background thread sends the batches.',
  'term.batchSize':
    'batch.size: the size in bytes at which the batch for a partition is full and ready to send.',
  'term.lingerMs': 'linger.ms: how long a batch that is not full waits for more records.',
  'term.bufferMemory':
    'buffer.memory: the bytes available for unacknowledged batches. When the buffer is full, send() blocks for up to max.block.ms.',
  'term.lag':
    'Lag: the high watermark minus the committed offset. It includes markers and aborted records. A consumer that commits just past its last record stays at lag 1 after a transaction, because the marker follows that record.',
  'term.committedOffset':
    'Committed offset: the offset from which a group continues after a restart or rebalance.',
  'term.pendingOffset':
    'Pending offset: an offset sent in an open transaction. It becomes the committed offset only if the transaction commits.',
  'term.rebalance': 'Rebalance: reassigning partitions after the members or subscriptions of a group change.',
  'term.generation':
    'Generation: a counter that increases with each rebalance of a group. The coordinator rejects a commit from an earlier generation.',
  'term.heartbeat':
    'Heartbeat: a periodic request that shows that a process is alive. A consumer sends it from a background thread, so it continues while a listener is slow.',
  'term.sessionTimeout':
    'Session timeout: how long the coordinator waits for a heartbeat before it removes a consumer from its group. It detects a dead or frozen process, not a slow listener.',
  'term.maxPollInterval':
    'max.poll.interval.ms: the longest time between two calls of poll(). A consumer that takes longer leaves its group, and its next commit fails.',
  'term.autoCommit':
    'Automatic commit: poll() periodically commits the offsets of the records that it returned earlier, whether or not they have been processed.',
  'term.poisonPill':
    'Poison pill: a record that fails on every attempt. It blocks its partition until the consumer skips it or moves it to a dead-letter topic.',
  'term.deadLetter':
    'Dead-letter topic (DLT): a topic to which a consumer writes the records that it cannot process, so that it can continue without losing them.',
  'term.outbox':
    'Outbox: a database table of messages to send, written in the same database transaction as the data. A relay sends its rows to Kafka at least once.',
  'term.consumerProtocol':
    'KIP-848 (group.protocol=consumer): the broker computes the assignment and moves partitions without pausing the whole group.',
  'term.correlationId':
    'Correlation ID: a number in a request that the broker repeats in the response, so that the client can match them.',
  'term.segment': 'Segment: one file of a partition log, named after its base offset.',
  'term.producerSnapshot':
    'Producer snapshot: a .snapshot file with the epoch and latest sequence numbers of each PID in a partition, so that a restart need not read the whole log.',
  'term.compaction':
    'Compaction: retaining only the latest record for each key in the closed segments. The remaining records keep their offsets.',
  'term.tombstone': 'Tombstone: a record with a null value. In a compacted topic, it deletes its key.',
  'term.crc': 'Cyclic redundancy check (CRC): the checksum that detects corruption in a batch.',
};
