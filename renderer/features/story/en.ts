/** English text for the narration of stories. */
export const storyEn = {
  'story.subject':
    '{role, select, producer {Producer } consumer {Consumer } processor {Processor } other {}}{client}',
  'story.process':
    '{subject} {change, select, killed {was killed} exited {exited} paused {was paused} resumed {was resumed} other {restarted}}.',
  'story.process.detail':
    '{change, select, paused {It sends no requests, as in a long garbage collection pause.} resumed {It continues with the state that it had in memory.} restarted {The new OS process has the same settings and an empty buffer.} other {It sends no more requests.}}{hasOpenTransaction, select, true { Its transaction is still open, so read_committed consumers cannot read past its first record.} other {}}',
  'story.fault':
    'The {api} {phase, select, request {request from} other {response to}} {client} was {action, select, hold {held} delay {delayed} disconnect {cut off by a disconnect} error {replaced by an error} other {lost}}.',
  'story.fault.detail':
    'The fault was injected {phase, select, request {before} other {after}} the broker handled the request.',
  'story.broker':
    'Broker {nodeId} {change, select, crashed {was killed} stopped {was stopped} paused {was paused} resumed {was resumed} other {started}}.',
  'story.broker.detail':
    '{change, select, crashed {It had no clean shutdown, so it recovers its logs when it starts.} stopped {It shut down cleanly.} paused {Its connections stay open, but it handles no requests.} other {Clients and other brokers can reach it again.}}',
  'story.leader':
    '{leader, plural, =-1 {{partition} has no leader} other {Broker {leader} became the leader of {partition}}}.',
  'story.leader.detail':
    'The leader epoch is {leaderEpoch} and the ISR is [{isr}].{isUnclean, select, true { The election was unclean, so acknowledged records may be lost.} other {}}',
  'story.rebalance': '{subject} {change, select, joined {joined} other {left}} the group {groupId}.',
  'story.rebalance.detail':
    '{count, plural, =0 {The group assigns each partition to at most one member.} one {This rebalance moved # partition. Its new owner continues at the committed offset.} other {This rebalance moved # partitions. Their new owners continue at the committed offsets.}}',
  'story.endedBlocked.detail':
    'Its marker is at offset {offset} of {partition}, but another open transaction still blocks read_committed consumers.',
  'story.routine':
    '{isCounted, select, true {{transactions, plural, =0 {{records, number} more records were stored in} one {# more transaction was committed to} other {# more transactions were committed to}} {topic}} other {The writes to {topic} continued}}.',
  'story.routine.detail':
    '{isCounted, select, true {This step summarises the writes of {records, plural, one {# record} other {# records}}.} other {Only some requests of this period are recorded, so its writes are not counted.}}',
  'story.zombie.detail':
    '{by} initialized the transactional.id {transactionalId}, so the coordinator raised the epoch from {oldEpoch} to {epoch}. Requests with the old epoch are rejected.',
  'story.rejected.detail': 'The response was {error}.',
  'story.reprocessing.detail':
    'The offsets in {topic} were not committed, so the same records were delivered again.',
  'story.overtaken.detail':
    'The original EndTxn request is still held and can arrive during a later transaction.',
  'story.lostInFailover.detail':
    'The leader of {partition} sent the ACK for offset {offset} and failed before the new leader had fetched it.',

  'caption.ready': 'The log before producer A started',
  'caption.ready.detail':
    'A is an application that writes orders to the topic {topic} in transactions. The records that are already there were written without one.',
  'caption.open':
    '{hasCommitted, select, true {{producer} started, committed one transaction and opened a second.} other {{producer} opened a transaction.}}',
  'caption.restarted':
    '{producer} restarted{hasAborted, select, true {, and the coordinator aborted its open transaction} other {}}.',
  'caption.takenOver':
    '{producer} started with the same transactional.id{hasAborted, select, true {, which aborted the open transaction} other {}}.',
  'caption.resent': '{producer} sent the aborted orders again and committed them.',
  'caption.resent.sender':
    'The application sent them again in a new transaction; Kafka never resends aborted records.',
  'caption.resent.consumer':
    'A read_committed consumer skips the aborted copies, so it receives each order once.',
  'caption.zombie':
    '{producer} {hasTimedOut, select, true {ran on after the timeout, with an old epoch} other {resumed with its old epoch. It is now a zombie}}.',
  'caption.clientError': 'The client reported {exception}.',
  'caption.abortedByInit':
    'When {producer} initialized, the coordinator ended the transaction with an ABORT marker at offset {abortOffset}.',
  'caption.earlierCommit': 'The first ended with the COMMIT marker at offset {commitOffset}.',
  'caption.commitRaisedEpoch': 'The commit raised the epoch to {commitEpoch}.',
  'caption.takeoverRaisedEpoch':
    'The epoch rose twice: to {abortEpoch} for the abort, then to {epoch} for the new process.',
  'caption.epochRose':
    'The epoch rose to {newEpoch}{epochCause, select, initTransactions { when {epochBy} completed initTransactions()} endTxnCommit { with the latest commit} endTxnAbort { with the abort} fence { when the open transaction was aborted for a new instance} timeout { with the timeout} other {}}.',
};
