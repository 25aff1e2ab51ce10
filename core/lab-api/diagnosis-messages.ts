import { defineMessages, type Message } from '#core/base/message.ts';

/** The text of the Doctor's findings. */
export const diagnosisMessage = defineMessages({
  'diagnosis.title.corrupt-file': 'Corrupt file',
  'diagnosis.title.offline-partition': 'Offline partition',
  'diagnosis.title.below-min-isr': 'ISR below the minimum',
  'diagnosis.title.under-replicated': 'Under-replicated partition',
  'diagnosis.title.hanging-transaction': 'Hanging transaction',
  'diagnosis.title.lso-blocked': 'Blocked LSO',
  'diagnosis.title.stuck-in-prepare': 'Transaction stuck in Prepare',
  'diagnosis.title.fencing-loop': 'Instances fencing each other',
  'diagnosis.title.producer-fenced': 'Fenced producer',
  'diagnosis.title.pending-offsets': 'Pending transactional offsets',
  'diagnosis.title.lag-without-records': 'Lag without readable records',
  'diagnosis.title.key-skew': 'Key skew',
  'diagnosis.title.tiny-batches': 'Tiny batches',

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

  'diagnosis.lso':
    'The LSO of {partition} stays at {lso} while the log ends at {end}: {producer} has an open transaction since offset {firstOffset}.',
  'diagnosis.lso.open':
    'It has been open for {age}, and read_committed consumers cannot read past it until it commits, aborts or times out.',
  'diagnosis.lso.young':
    'It has been open for only {age}, which is normal; read_committed consumers continue when it ends.',
  'diagnosis.lso.stored':
    'It had been open for {age} at the end of the recorded data, and read_committed consumers cannot read past it until it commits, aborts or times out.',
  'diagnosis.hanging':
    '{producer} has an open transaction in {partition} since offset {firstOffset}, but its coordinator is in state {state} and does not list this partition.',
  'diagnosis.hanging.noOwner':
    '{producer} has had an open transaction in {partition} since offset {firstOffset} for {age}, and no transactional ID visible in this source uses that PID.',
  'diagnosis.hanging.advice':
    'A transaction that no coordinator tracks never times out, so it blocks read_committed consumers and compaction until you abort it.',
  'diagnosis.prepare': '{transactionalId} has been in {state} for at least {age}.',
  'diagnosis.prepare.advice':
    'The outcome is decided but the coordinator has not completed it, so check that the coordinator is running and that these partitions have a leader and enough in-sync replicas: {partitions}.',
  'diagnosis.fenced':
    'Another instance or an admin client took over {transactionalId}, which aborted the open transaction and fenced epoch {epoch}.',
  'diagnosis.fenced.inferred':
    'The transaction of {transactionalId} at epoch {epoch} was aborted just before an initTransactions() call, so another instance probably fenced it.',
  'diagnosis.fenced.advice':
    'This is expected after a crash and restart or a manual abort; if both instances should run, give each its own transactional.id.',
  'diagnosis.timeout':
    'The transaction of {transactionalId} timed out after {age} (transaction.timeout.ms={timeoutMs}), which aborted it and fenced epoch {epoch}.',
  'diagnosis.timeout.advice':
    'Check whether the producer crashed or paused; if it was only slow, commit more often or raise the timeout.',
  'diagnosis.loop': '{transactionalId} was fenced in the middle of a transaction {count} times within {age}.',
  'diagnosis.loop.idle':
    'initTransactions() was called for {transactionalId} {count} times within {age}, and each call fences any earlier instance.',
  'diagnosis.loop.advice':
    'Either two instances share this transactional.id and each needs its own, or one instance keeps restarting.',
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
  'diagnosis.skew':
    '{partition} holds {share}% of the offsets in {partitions} partitions, and {keyShare}% of {records} recent records in it have the key "{key}".',
  'diagnosis.skew.advice':
    'Records with the same key go to the same partition and consumer, so choose a more evenly distributed key instead of adding partitions.',
  'diagnosis.tiny':
    '{batches} recent batches of {partition} average {records} records and {bytes} bytes, although {share}% followed the previous one within {gapMs} ms.',
  'diagnosis.tiny.advice':
    'Each batch has a 61-byte header and is compressed separately, so raise linger.ms and avoid waiting for each send.',
  'diagnosis.corrupt': '{file} failed verification: {found}.',
  'diagnosis.corrupt.at': '{file} is corrupt at byte {position}: expected {expected}, found {found}.',
  'diagnosis.corrupt.log':
    'Consumers can fail or miss records here and recovery can truncate the log, so copy the directory and restore the partition from a healthy replica.',
  'diagnosis.corrupt.auxiliary':
    'This file holds no records, but Kafka can rely on it at startup, so copy the directory and rebuild or restore the file first.',

  'diagnosis.abortChanged':
    'The transaction was not aborted because its state changed after the preview. Check it again.',
  'diagnosis.link.firstRecord': 'First record',
  'diagnosis.link.committedOffset': 'Committed offset',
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
