import { defineMessages, type Message } from '#core/base/message.ts';
import { type ErrorName, findErrorHint, getErrorDescription } from '#core/protocol/errors.ts';

/** The text of the Doctor's findings. */
export const diagnosisMessage = defineMessages({
  'diagnosis.title.corrupt-file': 'Corrupt file',
  'diagnosis.title.too-few-brokers': 'Too few brokers for an internal topic',
  'diagnosis.title.offline-partition': 'Offline partition',
  'diagnosis.title.below-min-isr': 'ISR below the minimum',
  'diagnosis.title.under-replicated': 'Under-replicated partition',
  'diagnosis.title.hanging-transaction': 'Hanging transaction',
  'diagnosis.title.lso-blocked': 'Blocked LSO',
  'diagnosis.title.stuck-in-prepare': 'Transaction stuck in Prepare',
  'diagnosis.title.held-markers': 'Transaction waiting for a held message',
  'diagnosis.title.fencing-loop': 'Transactional ID repeatedly taken over',
  'diagnosis.title.producer-fenced': 'Fenced producer',
  'diagnosis.title.transactional-id-expired': 'Expired transactional ID',
  'diagnosis.title.producer-error': 'Other rejected request',
  'diagnosis.title.rejected': 'Request rejected with {error}',
  'diagnosis.title.abort-then-init': 'Abort followed by initTransactions()',
  'diagnosis.title.topic-change': 'One transactional ID, different topics',
  'diagnosis.title.removed-id': 'Removed transactional ID',
  'diagnosis.title.sequence-gap': 'Sequence gap',
  'diagnosis.title.offset-below-log-start': 'Committed offset below the log start',
  'diagnosis.title.redelivery': 'Records that a group received twice',
  'diagnosis.title.pending-offsets': 'Pending transactional offsets',
  'diagnosis.title.lag-without-records': 'Lag without readable records',
  'diagnosis.title.key-skew': 'Key skew',
  'diagnosis.title.missing-indexes': 'Missing index files',
  'diagnosis.title.topic-id-conflict': 'Different topics with one name',
  'diagnosis.title.duplicate-node-id': 'Directories with one node ID',
  'diagnosis.title.skipped-folders': 'Folders that were not read',
  'diagnosis.title.cluster-assumed': 'Directory without a cluster ID',
  'diagnosis.advice.topic-id-conflict':
    'This happens if a topic is deleted and created again while a broker is down. kafka-topics --describe shows the current ID. To check or export one of them, open its directory alone.',
  'diagnosis.advice.duplicate-node-id':
    'That is normal for a broker with several log.dirs. If they are copies of one directory from different times, keep only one.',
  'diagnosis.advice.skipped-folders':
    'Kafka adds -stray to a replica that it no longer assigns to the broker, -delete to one that it is deleting, and -future to one that it is moving between log directories. Clients cannot read these folders.',
  'diagnosis.advice.cluster-assumed': 'If they are from different clusters, open each directory alone.',

  'diagnosis.ms': '{count} ms',
  'diagnosis.seconds': '{count} s',
  'diagnosis.minutes': '{count} min',
  'diagnosis.hours': '{count} h',
  'diagnosis.days': '{count} days',
  'diagnosis.unknownDuration': 'an unknown time',
  'diagnosis.producer': 'PID {producerId} (epoch {epoch})',
  'diagnosis.namedProducer': '{transactionalId} (PID {producerId}, epoch {epoch})',

  'diagnosis.offline-partition':
    '{topic} has partitions without a leader (partitions: {count}; broker IDs of their replicas: {brokers}).',
  'diagnosis.offline-partition.advice':
    'Clients cannot use these partitions, so start the broker that was their last leader; electing a replica from outside the ISR can lose acknowledged records.',
  'diagnosis.below-min-isr':
    '{topic} has partitions with fewer in-sync replicas than min.insync.replicas={minIsr} (partitions: {count}; broker IDs outside the ISR: {brokers}).',
  'diagnosis.below-min-isr.advice':
    'Writes with acks=all fail with NOT_ENOUGH_REPLICAS until enough replicas catch up, so start or repair these brokers.',
  'diagnosis.under-replicated':
    '{topic} has out-of-sync replicas (partitions: {count}; broker IDs outside the ISR: {brokers}).',
  'diagnosis.under-replicated.advice':
    'New records have fewer copies than the replication factor, so check whether these brokers are down, slow or still catching up.',
  'diagnosis.too-few-brokers':
    '{topic} does not exist, and its replication factor ({setting}={replicationFactor}) exceeds the number of running brokers ({brokerCount}).',
  'diagnosis.too-few-brokers.transactions':
    'Kafka cannot create it until the cluster has {replicationFactor} brokers, so initTransactions() times out. Add brokers, or set this setting and transaction.state.log.min.isr to {brokerCount} or less and restart.',
  'diagnosis.too-few-brokers.groups':
    'Kafka cannot create it until the cluster has {replicationFactor} brokers, so consumers can neither join a group nor commit offsets. Add brokers, or set this setting to {brokerCount} or less and restart.',
  'diagnosis.too-few-brokers.check':
    'By default, __transaction_state and __consumer_offsets need three brokers. With fewer, lower transaction.state.log.replication.factor, transaction.state.log.min.isr and offsets.topic.replication.factor.',

  'diagnosis.lso':
    'The LSO of {partition} stays at {lso} while the log ends at {end}: {producer} has an open transaction since offset {firstOffset}.',
  'diagnosis.lso.open':
    'It has been open for {age}, and read_committed consumers cannot read past it until it commits, aborts or times out.',
  'diagnosis.lso.decided':
    'The coordinator has already recorded its outcome, and read_committed consumers continue once its marker is written.',
  'diagnosis.lso.young':
    'It has been open for only {age}, which is normal; read_committed consumers continue when it ends.',
  'diagnosis.lso.stored':
    'It had been open for {age} at the end of the recorded data, and read_committed consumers cannot read past it until it commits, aborts or times out.',
  'diagnosis.hanging':
    '{producer} has an open transaction in {partition} since offset {firstOffset}, but its coordinator is in state {state} and does not list this partition.',
  'diagnosis.hanging.noOwner':
    '{producer} has had an open transaction in {partition} since offset {firstOffset} for {age}, and no transactional ID visible in this source uses that PID.',
  'diagnosis.hanging.advice':
    'A transaction that no coordinator tracks never times out, so it blocks read_committed consumers and compaction until you abort it. A two-phase sink such as Flink’s may still need to commit it, and aborting then loses its data.',
  'diagnosis.prepare': '{transactionalId} has been in {state} for at least {age}.',
  'diagnosis.prepare.held':
    'A WriteTxnMarkers request or its response is held in the sandbox, and the coordinator waits until it is delivered.',
  'diagnosis.prepare.advice':
    'The coordinator has recorded the outcome but has not completed it, so check that the coordinator is running and that these partitions have a leader and enough in-sync replicas: {partitions}.',
  'diagnosis.ending.fenced':
    'Another instance or an admin client took over {transactionalId}, which aborted the open transaction and fenced epoch {epoch}.',
  'diagnosis.ending.abort-then-init':
    'The transaction of {transactionalId} at epoch {epoch} was aborted just before an initTransactions() call. Fencing leaves these records, and so does an abort followed at once by a restart.',
  'diagnosis.fenced.advice':
    'This is expected after a crash and restart or a manual abort; if both instances should run, give each its own transactional.id.',
  'diagnosis.ending.timeout':
    'The transaction of {transactionalId} timed out after {age} (transaction.timeout.ms={timeoutMs}), which aborted it and fenced epoch {epoch}.',
  'diagnosis.ending.skipped':
    'The transaction of {transactionalId} was open when the lab skipped to its timeout (transaction.timeout.ms={timeoutMs}), which aborted it and fenced epoch {epoch}.',
  'diagnosis.timeout.advice':
    'Check whether the producer crashed or paused; if it was only slow, commit more often or raise the timeout.',
  'diagnosis.loop':
    '{count} transactions of {transactionalId} were aborted within {age}, each followed by initTransactions().',
  'diagnosis.loop.advice':
    'Either two instances share this transactional.id and each needs its own, or one instance keeps restarting.',
  'diagnosis.ending.init':
    'initTransactions() started epoch {nextEpoch} of {transactionalId} between transactions. That fences an earlier instance that is still running, but a clean restart leaves the same records.',
  'diagnosis.ending.commit':
    'The transaction of {transactionalId} was committed, and that commit raised the epoch from {epoch} to {nextEpoch}.',
  'diagnosis.ending.abort':
    'The transaction of {transactionalId} was aborted, and that abort raised the epoch from {epoch} to {nextEpoch}.',
  'diagnosis.ended.advice':
    'A later request with the old epoch is rejected, but the outcome stands: if it repeated a successful commit, as a restored Flink job does, no records were lost.',
  'diagnosis.repeatedCommit':
    'The rejected request repeated that commit, as a restored Flink job does, so no records were lost.',
  'diagnosis.withOmitted': '{observation} (+ {count} more like this)',
  'diagnosis.lastState':
    '{transactionalId} was last in state {state}, with PID {producerId} and epoch {epoch}.',
  'diagnosis.topicChange':
    'The instance that took over {transactionalId} at epoch {nextEpoch} wrote to {after}, but the previous one wrote to {before}, so two applications may share this ID.',
  'diagnosis.takeover': '{client} took over {transactionalId} at epoch {epoch}.',
  'diagnosis.takeover.anonymous': 'Another instance or an admin client took over {transactionalId}.',
  'diagnosis.timeout.observed': 'The transaction of {transactionalId} timed out.',
  'diagnosis.expired':
    '{transactionalId} expired because it was idle for longer than the broker’s transactional.id.expiration.ms.',
  'diagnosis.expired.idle':
    '{transactionalId} expired after {age} without a transaction, because of the broker’s transactional.id.expiration.ms.',
  'diagnosis.expired.orRemoved':
    '{transactionalId} was removed. A broker does this after transactional.id.expiration.ms, but the lab also removes the IDs of its earlier runs.',
  'diagnosis.expired.advice':
    'A producer that still uses it fails with INVALID_PRODUCER_ID_MAPPING, and the application must create a new producer; to prevent this, run transactions more often or raise the broker’s transactional.id.expiration.ms.',
  'diagnosis.rejected': 'The {api} request of {client} was rejected with {error}.',
  'diagnosis.rejected.topic': 'The write of {client} to {topic} was rejected with {error}.',
  'diagnosis.unnamedClient': 'a client without a client.id',
  'diagnosis.sentences': '{first} {second}',
  'diagnosis.gap': 'Sequence {baseSequence} followed sequence {lastSequence} in {partition}.',
  'diagnosis.gap.lost':
    'The records in between had been acknowledged and are no longer in the log (records: {count}; first offset: {offset}).',
  'diagnosis.gap.lost.advice':
    'The producer will not send them again. Look for an unclean leader election, or a broker that lost unflushed data and had no other in-sync replica.',
  'diagnosis.gap.filled':
    'An earlier batch had not been written. The producer then retried it, so the order is preserved.',
  'diagnosis.lostPartitions': 'The consumer was no longer a member of its group’s current generation.',
  'diagnosis.lostPartitions.advice':
    'The likely cause is processing that takes longer than the maximum poll interval, or a pause longer than the session timeout. Poll fewer records or raise the limit, and make it safe to process a record twice.',
  'diagnosis.redelivery':
    '{client} received {partition} from offset {offset} (number of offsets: {count}), and {otherClient} received the same records again for group {groupId}.',
  'diagnosis.redelivery.rejected':
    'The commit of {client}, {age} after it received them, was rejected with {error}.',
  'diagnosis.redelivery.left':
    '{client} left the group {age} after it received them, without committing them.',
  'diagnosis.redelivery.rejoined':
    '{client} left the group {age} after it received them, without committing them, and later joined again.',
  'diagnosis.redelivery.stopped': '{client} had stopped or left the group without committing them.',
  'diagnosis.redelivery.removed':
    'The coordinator had removed {client} from the group before it committed them.',
  'diagnosis.redelivery.crashed':
    '{client} disconnected without committing them or leaving the group, and the coordinator removed it when its session timed out.',
  'diagnosis.redelivery.crashed.advice':
    'The likely cause is that the program was killed, or ended without leaving its group. Any records that it had already processed are processed again, so make it safe to process a record twice.',
  'diagnosis.redelivery.committed':
    'It had committed offset {offset}, and a group resumes with the record at its committed offset.',
  'diagnosis.redelivery.earlier': 'Earlier, the group also received these offsets again: {offsets}.',
  'diagnosis.redelivery.rebalanced.advice':
    'A rebalance can also reject the commit of a correct consumer. Any records that the consumer had already processed are processed again.',
  'diagnosis.redelivery.behind':
    'This record returned at two restarts, and both consumers had committed offset {offset}, the record’s own offset. A group resumes at its committed offset, not after it.',
  'diagnosis.redelivery.behind.advice':
    'This is expected if neither consumer finished processing that record. Otherwise, the commit was too low by 1.',
  'diagnosis.redelivery.shutdown':
    'This is harmless if the consumer shut down before processing the records. Otherwise they are processed twice, as when a consumer exceeds the maximum poll interval.',
  'diagnosis.pending':
    '{producer} sent an offset of group {groupId} for {partition} in a transaction that has been open for {age}.',
  'diagnosis.pending.unread':
    '{producer} wrote consumer offsets to {partition} in a transaction that has been open for {age}.',
  'diagnosis.pending.advice':
    'Until it ends, the committed offset does not move, and a consumer that takes over the partition waits with UNSTABLE_OFFSET_COMMIT.',
  'diagnosis.lag':
    'Group {groupId} has a lag of {lag} on {partition}, but none of it is a committed record (markers: {markers}, aborted records: {aborted}).',
  'diagnosis.lag.advice':
    'A read_committed consumer has nothing left to process, so allow for this lag in your alerts.',
  'diagnosis.belowStart':
    'Group {groupId} has committed offset {committedOffset} of {partition}, but the log starts at {logStartOffset}. The offsets in between were deleted before the group committed them (deleted: {deleted}; still in the log: {retained}).',
  'diagnosis.belowStart.others': 'The same applies to {others}.',
  'diagnosis.belowStart.advice':
    'Any unread records among the deleted offsets are lost to this group. Its next consumer resets its position, and with auto.offset.reset=latest, the default of Java and librdkafka, it skips the remaining records too. To read those, stop the consumers and reset only the affected partitions to the earliest offset; resetting others redelivers their records. Then keep records for longer than the group can be down or behind.',
  'diagnosis.skew':
    '{partition} holds {share}% of the offsets in {partitions} partitions, and {keyShare}% of {records} recent records in it have the key "{key}".',
  'diagnosis.skew.advice':
    'Records with the same key go to the same partition and consumer, so choose a more evenly distributed key instead of adding partitions.',
  'diagnosis.missingIndexes': 'Index files are missing (partitions: {count}; first: {partition}).',
  'diagnosis.missingIndexes.advice': 'No records are affected, and Kafka rebuilds the files on startup.',
  'diagnosis.corrupt': '{file} failed verification: {found}.',
  'diagnosis.corrupt.at': '{file} is corrupt at byte {position}: expected {expected}, found {found}.',
  'diagnosis.corrupt.log':
    'Consumers can fail or miss records here and recovery can truncate the log, so copy the directory and restore the partition from a healthy replica.',
  'diagnosis.corrupt.auxiliary':
    'This file holds no records, but Kafka can rely on it at startup, so copy the directory and rebuild or restore the file first.',

  'diagnosis.status.confirmed': 'Found',
  'diagnosis.status.possible': 'Possible',
  'diagnosis.status.unknown': 'Cannot be checked',
  'diagnosis.status.ruled-out': 'Ruled out',
  'diagnosis.noCauseFits': 'No cause was found among those that this source can show.',
  'diagnosis.scope.all':
    'The text does not identify its client, so a cause found below may concern another one.',
  'diagnosis.facts': 'Observed',
  'diagnosis.unknownError':
    'The text shows no error that Doctor knows to be Kafka’s. Paste the exception with its package, the whole log line, or a broker error’s name (such as PRODUCER_FENCED) or code.',
  'diagnosis.cause.injected': 'Fault injection',
  'diagnosis.injected': 'A fault rule returned this error instead of the broker.',
  'diagnosis.cause.new-instance': 'Another instance with the same transactional.id',
  'diagnosis.cause.timeout': 'Transaction timeout',
  'diagnosis.cause.ended-transaction': 'The end of a transaction raised the epoch',
  'diagnosis.cause.expired': 'Expired transactional ID',
  'diagnosis.cause.records-lost': 'Acknowledged records lost',
  'diagnosis.cause.lost-partitions': 'The consumer lost its partitions before it committed',
  'diagnosis.cause.late-request': 'Request outside its transaction',
  'diagnosis.lateRequest':
    '{transactionalId} had no open transaction when the request arrived: its state was {state}.',
  'diagnosis.lateRequest.advice':
    'The request was late or out of order, or, under TV1, a delayed EndTxn ended its transaction early. Check with a read_committed consumer which records were committed.',
  'diagnosis.emptyTransaction.advice':
    'The producer had written nothing since it was initialised. The coordinator opens a transaction only when the producer adds a partition or consumer offsets to it.',
  'diagnosis.lateAbort.advice':
    'This abort came after a commit, so the records written before that commit are committed, and sending them again duplicates them. Under TV1, a delayed EndTxn can commit part of the next transaction; TV2 prevents that.',
  'diagnosis.cause.new-producer-id': 'The transactional ID has a new PID',
  'diagnosis.ending.new-producer-id':
    'The PID of {transactionalId} changed from {producerId} to {nextProducerId}.',
  'diagnosis.new-producer-id.advice':
    'Kafka assigns a new PID when an expired ID is used again or its epochs run out, so close the producer that has the old one.',
  'diagnosis.cause.sequence-gap': 'An earlier batch failed',
  'diagnosis.gap.advice':
    'Look for an earlier error in the producer’s log. If there is none, the missing records may have been acknowledged and then lost.',
  'diagnosis.cause.producer-state-lost': 'The partition lost the producer’s state',
  'diagnosis.producer-state-lost.advice':
    'Check whether the producer was idle for producer.id.expiration.ms, the topic was recreated, or an unclean leader election truncated the log.',
  'diagnosis.cause.missing-topic': 'The topic does not exist',
  'diagnosis.topic.missing': 'This source has no topic {topic}, or you lack Describe permission for it.',
  'diagnosis.topic.exists': 'The topic {topic} exists.',
  'diagnosis.topic.unnamed': 'Doctor found no missing topic’s name in the text.',
  'diagnosis.cause.unreachable': 'The client cannot reach a broker in time',
  'diagnosis.unreachable.advice':
    'Check that every address in advertised.listeners is reachable from the client, that the security protocol matches, and that the producer does not send faster than the brokers accept.',

  'diagnosis.client': 'raised by the client',
  'diagnosis.client.delivery-timeout': 'Delivery timeout',
  'diagnosis.client.delivery-timeout.description':
    'The producer received no acknowledgement within its delivery timeout and stopped retrying. If the batch had been sent, it may still be stored.',
  'diagnosis.client.metadata-timeout': 'Metadata timeout',
  'diagnosis.client.metadata-timeout.description':
    'send() received no metadata for the topic or partition in time. The record was not sent.',
  'diagnosis.client.buffer-exhausted': 'Producer buffer full',
  'diagnosis.client.buffer-exhausted.description':
    'The producer’s buffer stayed full for as long as send() may block, because earlier batches were still waiting. The record was not sent.',
  'diagnosis.client.init-timeout': 'initTransactions() timed out',
  'diagnosis.client.init-timeout.description':
    'The producer received no PID from a transaction coordinator in time. No transaction has begun.',
  'diagnosis.client.end-timeout': 'Commit or abort timed out',
  'diagnosis.client.end-timeout.description':
    'The transaction’s pending writes or its EndTxn request did not complete in time. A commit may still take effect, so sending the records again can duplicate them. Repeating the same call is safe after the Java client’s “while awaiting EndTxn”, but does not help once a client reports that the transaction has failed.',
  'diagnosis.client.offsets-timeout': 'Offset request timed out',
  'diagnosis.client.offsets-timeout.description':
    'A request to commit or read a group’s offsets did not complete in time. A commit may still take effect.',
  'diagnosis.client.call-timeout': 'Client call timeout',
  'diagnosis.client.call-timeout.description':
    'A blocking call exceeded its time limit, and may still complete. The causes depend on the call, which Doctor did not recognise; it knows send(), the transaction methods and offset commits.',
  'diagnosis.client.commit-failed': 'Consumer no longer in its group',
  'diagnosis.client.commit-failed.description':
    'The consumer no longer belongs to the current generation of its group, so it cannot commit, and another member may process the same records again.',
  'diagnosis.client.no-connection': 'No connection to a broker',
  'diagnosis.client.no-connection.description':
    'The client could not get a working connection to a broker. Negative node IDs stand for the bootstrap addresses.',
  'diagnosis.client.idempotence-config': 'Settings conflict with idempotence',
  'diagnosis.client.idempotence-config.description':
    'The producer does not start, because idempotence, which transactions also need, conflicts with another setting. It needs ACKs from all in-sync replicas, at least one retry and at most 5 requests in flight, and must not be turned off. For the Java client, the Configuration tab shows which setting it is.',
  'diagnosis.client.transaction-in-progress': 'beginTransaction() called twice',
  'diagnosis.client.transaction-in-progress.description':
    'A producer has one transaction at a time. Either threads share this producer, so give each its own with its own transactional.id, or an error path neither commits nor aborts.',
  'diagnosis.client.no-transaction': 'Transactional template used outside a transaction',
  'diagnosis.client.no-transaction.description':
    'With a transaction-id-prefix, Spring’s KafkaTemplate sends only inside a transaction. Use executeInTransaction() or @Transactional.',

  'diagnosis.client.unexplained': 'not explained',
  'diagnosis.client.unexplained.description':
    'This is an error of Kafka’s, but Doctor has no explanation for it. Start from its message, and from any later “Caused by” line.',
  'diagnosis.settings.java': 'Related settings of the Java client: {names}.',
  'diagnosis.settings.librdkafka': 'Related settings of librdkafka: {names}.',
  'diagnosis.reason.noSource': 'No source was examined.',
  'diagnosis.reason.noRecords':
    'No record of {transactionalId} was found in __transaction_state. The ID may belong to another broker or cluster, or its records were compacted or not read.',
  'diagnosis.reason.noIds': 'This source has no transactional IDs.',
  'diagnosis.reason.notRecorded': 'The coordinator’s records in this source show no such event.',
  'diagnosis.reason.olderRecords':
    'The coordinator’s recent records show no such event, but older ones were compacted or not read.',
  'diagnosis.reason.otherCause': 'The recorded request failed for another reason.',
  'diagnosis.reason.noRequest':
    'Rejected requests leave nothing in the logs, and this source has no record of one that shows this.',
  'diagnosis.reason.notNow':
    'The source does not have this problem now. An earlier occurrence would not be visible.',
  'diagnosis.reason.needsCluster': 'Only a running cluster shows this.',
  'diagnosis.reason.brokerLog': 'Only the broker’s own log shows this.',
  'diagnosis.reason.clientLog': 'Only the client’s own log shows this.',

  'diagnosis.unobservable.requests':
    'Kafka does not store rejected requests, so errors such as a sequence gap or a rejected offset commit are not checked, and fencing an idle producer looks like a restart.',
  'diagnosis.unobservable.evicted': 'Older requests are no longer in the history.',
  'diagnosis.unobservable.client':
    'Errors that arise inside a client, such as an expired delivery.timeout.ms, a full buffer or a failed serializer, never reach a broker. A broker sees which records a consumer received, not which it processed. Records that return after a rebalance or a seek, while their consumer stays in its group, are not reported unless its commit was rejected, because a correct consumer also discards records that it has fetched ahead.',
  'diagnosis.unobservable.reads':
    'Some Fetch requests were only counted, or could not be attributed to one consumer, so their records were not checked.',

  'diagnosis.abortChanged':
    'The transaction was not aborted because its state changed after the preview. Check it again.',
  'diagnosis.link.firstRecord': 'First record',
  'diagnosis.link.committedOffset': 'Committed offset',
  'diagnosis.link.log': 'Log',
  'diagnosis.link.tombstone': 'Tombstone',
  'diagnosis.link.example': 'Example',

  'diagnosis.skip.noTransactions':
    'The transaction state (__transaction_state) is not available from this source.',
  'diagnosis.skip.noGroups': 'The committed offsets (__consumer_offsets) are not available from this source.',
  'diagnosis.skip.noOwner':
    'An open transaction has no coordinator state in this source. The state may be on another broker or hidden by ACLs.',
  'diagnosis.skip.noFiles':
    'The Kafka protocol gives no access to files. Open a copy of the log directory to verify them.',
  'diagnosis.skip.unverified': 'The checksums of some batches have not been verified yet.',
  'diagnosis.skip.offsets': 'The offsets of some partitions, such as {partition}, are unavailable.',
  'diagnosis.skip.missing': 'This source lacks partitions that are in use, such as {partition}.',
  'diagnosis.skip.firstSegments':
    'The files of {partition} begin at offset {offset}, and do not show that the broker deleted all earlier offsets. Copy the whole partition directory.',
  'diagnosis.skip.unread': 'Some files were not read, such as {file}: {reason}.',
  'diagnosis.skip.limit': 'Only {count} of {total} candidates were examined.',
  'diagnosis.skip.history':
    'Only recent records of __transaction_state were read, up to {count} per partition.',
  'diagnosis.skip.findings': 'Only {count} of {total} findings are listed.',
});

/** Names a producer by its PID and epoch, and by its transactional ID if that is known. */
export function describeProducer(
  producerId: number,
  epoch: number,
  transactionalId?: string | null,
): Message {
  return transactionalId == null
    ? diagnosisMessage('diagnosis.producer', { producerId, epoch })
    : diagnosisMessage('diagnosis.namedProducer', { transactionalId, producerId, epoch });
}

/** Joins two sentences into one message. */
export function joinSentences(first: Message, second: Message): Message {
  return diagnosisMessage('diagnosis.sentences', { first, second });
}

/** Returns the description of a Kafka error, followed by its hint if it has one. */
export function describeWithHint(name: ErrorName): Message {
  const hint = findErrorHint(name);
  return hint ? joinSentences(getErrorDescription(name), hint) : getErrorDescription(name);
}
