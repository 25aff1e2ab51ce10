/** English text for the definitions of Kafka's terms. */
export const termsEn = {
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
    'Producer epoch: a counter that identifies the current owner of a PID. The broker rejects writes with an older epoch.',
  'term.leaderEpoch': 'Leader epoch: a counter that increases with each leader election of a partition.',
  'term.coordinatorEpoch':
    'Coordinator epoch: a counter that lets a partition reject markers from a former transaction coordinator.',
  'term.sequence':
    'Sequence number: a counter that the producer assigns to each record, per PID, epoch and partition. The broker uses it to detect duplicates and gaps.',
  'term.transactionalId':
    'transactional.id: a name that identifies a producer across restarts. A new producer with the same name fences the previous one.',
  'term.fencing': 'Fencing: rejecting the requests of a producer whose epoch is out of date.',
  'term.zombie': 'Zombie: a producer that still runs after a new instance took over its transactional.id.',
  'term.coordinator':
    'Coordinator: the broker that manages a transactional.id (its state and markers) or a consumer group (its members and offsets).',
  'term.marker':
    'Marker: a COMMIT or ABORT control record that ends a transaction in one partition. It takes an offset, but applications never receive it.',
  'term.transactionVersion':
    'transaction.version: the version of the transaction protocol. TV2 (KIP-890, Kafka 4.0) bumps the epoch after every transaction; TV1 does not.',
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
  'term.exactlyOnce': 'Exactly once: output records and consumed offsets are committed in one transaction.',
  'term.partitioner': 'Partitioner: the part of the producer that chooses the partition of each record.',
  'term.sticky':
    'Sticky partitioning: records without a key go to the same partition until about one batch is filled; then the producer switches partition.',
  'term.batchSize':
    'batch.size: the size in bytes at which the batch for a partition is full and ready to send.',
  'term.lingerMs': 'linger.ms: how long a batch that is not full waits for more records.',
  'term.bufferMemory':
    'buffer.memory: the bytes available for unacknowledged batches. When the buffer is full, send() blocks for up to max.block.ms.',
  'term.lag':
    'Lag: the high watermark minus the committed offset. It counts offsets, so it includes markers and aborted records.',
  'term.committedOffset':
    'Committed offset: the offset from which a group continues after a restart or rebalance.',
  'term.pendingOffset':
    'Pending offset: an offset sent in an open transaction. It becomes the committed offset only if the transaction commits.',
  'term.rebalance': 'Rebalance: reassigning partitions after the members or subscriptions of a group change.',
  'term.consumerProtocol':
    'KIP-848 (group.protocol=consumer): the broker computes the assignment and moves partitions without pausing the whole group.',
  'term.correlationId':
    'Correlation ID: a number in a request that the broker repeats in the response, so that the client can match them.',
  'term.segment': 'Segment: one file of a partition log, named after its base offset.',
  'term.compaction':
    'Compaction: retaining only the latest record for each key. The remaining records keep their offsets.',
  'term.tombstone': 'Tombstone: a record with a null value. In a compacted topic, it deletes its key.',
  'term.crc': 'Cyclic redundancy check (CRC): the checksum that detects corruption in a batch.',
};
