/** English text for the narration of stories. */
export const storyEn = {
  'story.subject':
    '{role, select, producer {Producer } consumer {Consumer } processor {Processor } other {}}{client}',

  'caption.ready': 'The log before producer A started',
  'caption.ready.detail': 'A is an application that writes orders to the topic {topic} in transactions.',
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
};
