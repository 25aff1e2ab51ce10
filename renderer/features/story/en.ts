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
  'story.zombie.detail':
    '{by} initialized the transactional.id {transactionalId}, so the coordinator raised the epoch from {oldEpoch} to {epoch}. Requests with the old epoch are rejected.',
  'story.rejected.detail': 'The response was {error}.',
  'story.reprocessing.detail':
    'The offsets in {topic} were not committed, so the same records were delivered again.',
  'story.overtaken.detail':
    'The original EndTxn request is still held and can arrive during a later transaction.',
  'story.lostInFailover.detail':
    'The leader of {partition} sent the ACK for offset {offset} and failed before the new leader had fetched it.',
};
