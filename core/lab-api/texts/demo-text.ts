/** Ends every sentence about a raised epoch that fences a producer, so that each path gives the rule before the zombie writes. */
const FENCING_RULE = 'Kafka rejects writes with an older epoch, which is called fencing.';

/**
 * The demo's English narration, shared by the window and the CLI. Placeholders are fields of `DemoValues`. Log snapshots store the
 * names of headlines and sentences, so story-schema.ts must convert a name that is changed or removed here.
 */
export const DEMO_TEXT = {
  'demo.headline.ready': 'Kill or pause a producer mid-transaction',
  'demo.headline.starting': '{producer} is starting…',
  'demo.headline.working': '{producer} is sending requests…',
  'demo.headline.completing': 'The coordinator is writing markers…',
  'demo.headline.polling': 'Waiting for the cluster to report its state…',
  'demo.headline.idle': '{producer} is running. No transaction is open.',
  'demo.headline.open': '{producer} has an open transaction. What if it stops now?',
  'demo.headline.killed': '{producer} was killed. Its transaction stays open.',
  'demo.headline.exited': '{producer} ended unexpectedly. Its transaction stays open.',
  'demo.headline.paused': '{producer} is paused. Its transaction stays open.',
  'demo.headline.suspended': '{producer} is paused before finishing its work.',
  'demo.headline.timedOut': 'The transaction timed out and was aborted.',
  'demo.headline.dead': '{producer} has exited. No transaction is open.',
  'demo.headline.restarted': '{producer} restarted with the same ID. Its old epoch is fenced.',
  'demo.headline.takenOver': 'B took over with the same transactional.id.',
  'demo.headline.committed': '{producer} resent the aborted orders, added the rest and committed.',
  'demo.headline.zombie': '{producer} is a zombie: replaced, but still running.',
  'demo.headline.rejected': '{producer}’s write was rejected. Nothing reached the log.',
  'demo.headline.recovered': 'Recovered. Each order was committed exactly once.',
  'demo.headline.comparing': 'Repeating the run with different transactional.ids…',
  'demo.headline.compared': 'Without fencing, the zombie’s commit succeeds.',
  'demo.headline.notCompared': 'The run without fencing did not finish.',
  'demo.headline.stuck': '{producer} could not finish its step.',
  'demo.headline.topicDeleted': 'The topic {topic} was deleted.',
  'demo.headline.idTaken': 'Another client took over {transactionalId}.',
  'demo.headline.idExpired': 'The coordinator no longer has {transactionalId}.',

  'demo.sentence.intro':
    'A and B are two instances of one order service, so they share one ID: the transactional.id. Each is a real OS process. They write orders in transactions, whose records are either all committed or all aborted.',
  'demo.sentence.initializing':
    'The coordinator (a broker) gives each starting producer an epoch (e), a number that every write carries.',
  'demo.sentence.holdsEpoch': '{producer} holds PID {producerId}, epoch {epoch}.',
  'demo.sentence.newRun': 'This run has a new transactional.id, {transactionalId}, and therefore a new PID.',
  'demo.sentence.firstCommitRaisedEpoch':
    'The first commit raised the epoch to {commitEpoch}, as every commit does in Kafka 4.0 and later (TV2). Under TV1, commits leave it unchanged.',
  'demo.sentence.takeoverRaisedEpoch': `An ID has only one owner, so the coordinator aborted the open transaction. It raised the epoch to {abortEpoch} for the abort, then to {epoch} for the new process. ${FENCING_RULE}`,
  'demo.sentence.initRaisedEpoch': `The coordinator raised the epoch to {epoch}, as it does whenever a producer starts with an existing transactional.id. ${FENCING_RULE}`,
  'demo.sentence.timeoutRaisedEpoch': `The coordinator raised the epoch to {abortEpoch} for the abort. ${FENCING_RULE}`,
  'demo.sentence.earlierCommit': 'The COMMIT marker at offset {commitOffset} ended the previous transaction.',
  'demo.sentence.noMarker': 'Offsets {openFirst}–{openLast} have no marker yet.',
  'demo.sentence.consumerWaits':
    'The read_committed consumer gets only committed records, so it waits at offset {lso}, the last stable offset (LSO) of {partition}.',
  'demo.sentence.consumerContinued':
    'The read_committed consumer skips aborted records, and is now at offset {consumerPosition}.',
  'demo.sentence.endedBySignal': 'Its OS process received {exitSignal}, which the lab did not send.',
  'demo.sentence.endedWithCode': 'Its OS process exited with code {exitCode}; the lab did not kill it.',
  'demo.sentence.killAbortsNothing':
    'A disconnect does not abort the transaction; a restart or the timeout does.',
  'demo.sentence.pauseKeepsState':
    'As in a long GC pause, {producer} sends nothing. It looks dead, so the service would start a replacement.',
  'demo.sentence.resumeToContinue': '{producer} sends nothing until it is resumed.',
  'demo.sentence.abortedByInit':
    'InitProducerId found the transaction open, so the coordinator wrote an ABORT marker at offset {abortOffset} with epoch {abortEpoch}.',
  'demo.sentence.abortedByTimeout':
    'transaction.timeout.ms expired, so the coordinator wrote an ABORT marker at offset {abortOffset} with epoch {abortEpoch}.',
  'demo.sentence.restartToContinue': 'After a restart, {producer} continues with the same transactional.id.',
  'demo.sentence.commitMarker':
    'The marker at offset {commitOffset} commits offsets {commitFirst}–{commitLast}.',
  'demo.sentence.commitRaisedEpoch':
    'The commit request (EndTxn, version {endTxnVersion}) raised the epoch to {commitEpoch}.',
  'demo.sentence.commitKeptEpoch':
    'The commit request (EndTxn, version {endTxnVersion}) left the epoch at {commitEpoch}.',
  'demo.sentence.staleEpoch':
    'Kafka does not notify {producer}, so {producer}’s next write still carries epoch {epoch}. The current epoch is {coordinatorEpoch}.',
  'demo.sentence.whyZombie':
    'A killed producer sends nothing more, but a paused or slow producer can later send with its old epoch.',
  'demo.sentence.whyNoZombie':
    'A killed producer sends nothing more, but a paused one can wake up as a zombie and write with its old epoch.',
  'demo.sentence.partitionRejection':
    'The partition’s leader learns new epochs from its log, and had already seen epoch {requiredEpoch} for {producer}’s ID. It rejected epoch {rejectedEpoch} with {rejectedError} ({rejectedCode}).',
  'demo.sentence.partitionEpochLags': 'The current epoch, {coordinatorEpoch}, had not reached this log yet.',
  'demo.sentence.rejection':
    '{producer} sent {rejectedApi} with epoch {rejectedEpoch}, but the current epoch was {requiredEpoch}: {rejectedError} ({rejectedCode}).',
  'demo.sentence.endTxnRejected': 'Its EndTxn failed with {endTxnError} ({endTxnCode}).',
  'demo.sentence.endTxnAccepted': '{producer} then aborted its transaction, and now has epoch {epoch}.',
  'demo.sentence.sameSteps':
    'In both runs, A pauses, B redoes its work, and A resumes and sends the rest. Each transactional.id has its own epoch, so with another ID, B does not fence A, and both commit.',
  'demo.sentence.comparisonError': 'It ended with {comparisonException}.',
  'demo.sentence.clientError':
    'The client reported {exception}. Kill {producer} and restart it to get a new epoch.',
  'demo.sentence.startOver': 'Start over to run the demo with a new topic and transactional.id.',

  'demo.action.start': 'Start producer {producer}',
  'demo.action.open': 'Let {producer} open a transaction',
  'demo.action.kill': 'Kill {producer}',
  'demo.action.pause': 'Pause {producer}',
  'demo.action.resume': 'Resume {producer}',
  'demo.action.restart': 'Restart {producer}',
  'demo.action.skipToTimeout': 'Skip to the timeout',
  'demo.action.commit': 'Let {producer} write and commit',
  'demo.action.send': 'Let {producer} send',
  'demo.action.compare': 'Run without fencing',
} as const;
