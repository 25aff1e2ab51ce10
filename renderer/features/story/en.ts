/** English text for the narration of stories. */
export const storyEn = {
  'story.subject':
    '{role, select, producer {Producer } consumer {Consumer } processor {Processor } other {}}{client}',

  'caption.ready': 'The log before producer A started',
  'caption.ready.detail':
    'A and B are two instances of one service, which writes orders to the topic {topic} in transactions. Both use the transactional.id {transactionalId}.',
  'caption.open':
    '{hasCommitted, select, true {{producer} started, committed one transaction and opened a second.} other {{producer} opened a transaction.}}',
  'caption.restarted': '{producer} restarted with the same transactional.id, which fenced its old epoch.',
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
  'caption.abortedByInit': 'The ABORT marker is at offset {abortOffset}.',
  'caption.commitKeptEpoch': 'The commit left the epoch at {commitEpoch}.',
  'caption.commitRaisedEpoch': 'The commit raised the epoch to {commitEpoch}.',
};
