/** English text for the sandbox, process status, marker causes and resetting the lab. */
export const sandboxEn = {
  'workspace.demo': 'demo',
  'workspace.scenario': 'scenario',
  'workspace.experiment': 'experiment',
  'workspace.sandbox': 'sandbox',
  'sandbox.dataFolder': 'Data folder: {directory}',
  'sandbox.allHidden': 'All topics are hidden',
  'sandbox.allHidden.body': 'Choose the topics to show in the Topics menu.',
  'sandbox.detached': 'Other open transactions',
  'sandbox.detached.earlierLaunch': 'Still open from before Fencepost was restarted.',
  'sandbox.detached.otherClient': 'Opened by an external client or a removed producer.',
  'reset.action': 'Reset lab',
  'reset.title': 'Reset the lab?',
  'reset.warning': 'This stops everything that is running and permanently deletes:',
  'reset.topics': 'All topics and their records, including those of external clients',
  'reset.clients': 'All producer processes, transactional IDs, consumer groups and committed offsets',
  'reset.history': 'The timeline, the demo run and experiment results',
  'reset.progress': 'Also delete my course progress',
  'reset.kept': 'Settings, exported files and logs opened from other folders are kept.',
  'reset.confirm': 'Delete and reset',
  'markerCause.label': 'cause',
  'markerCause.commit': 'the producer committed',
  'markerCause.abort': 'the producer aborted',
  'markerCause.fence': 'fenced by a new instance',
  'markerCause.timeout': 'transaction timeout',
  'markerCause.admin': 'administrative action',
  'markerCause.unknown': 'unknown (log files do not store it)',
  'processStatus.starting': '{process} has not finished initialising its producer.',
  'processStatus.dead': '{process} has exited. It cannot send anything, so it cannot become a zombie.',
  'processStatus.deadWithTransaction':
    '{process} has exited, but its transaction is still open. It is aborted when it times out or when a producer with the same transactional.id starts.',
  'processStatus.fatal':
    '{process} received a fatal error, shown in its output, and cannot send again. Kill and restart it to continue.',
  'processStatus.timedOut':
    'The coordinator aborted the transaction of {process} on timeout and raised the epoch. That transaction can no longer be committed.',
  'processStatus.zombie':
    '{process} is a zombie: it is still alive, but a newer instance has taken over its transactional.id. Writes with its old epoch are rejected.',
  'processStatus.paused': '{process} is paused and sends nothing until it is resumed.',
  'processStatus.pausedWithTransaction':
    '{process} is paused with its transaction open. It can still commit if it is resumed before the transaction times out or a second instance starts.',
  'processStatus.nonTransactional':
    '{process} has no transactional.id. Its records need no commit, and another instance cannot fence it.',
  'processStatus.mustAbort':
    'An operation of {process} failed. It must abort the transaction before it can begin another.',
  'processStatus.inTransaction':
    '{process} has an open transaction. read_committed consumers receive its records only after a commit.',
  'processStatus.begunLocally':
    '{process} has called beginTransaction, which sends no request. The coordinator opens the transaction with the first record.',
  'processStatus.idle': '{process} is running and has no open transaction.',
} as const;
