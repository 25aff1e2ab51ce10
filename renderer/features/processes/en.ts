/** English text for producer processes and rejected writes. */
export const processesEn = {
  'rejection.title': 'Why the write was rejected',
  'rejection.loadFailed': 'The rejected write could not be loaded. Select it again to retry.',
  'rejection.injected': 'Fault injection returned this error. The broker did not check or append the batch.',
  'rejection.acksZero':
    'The client did not receive this error: with acks=0 the broker closes the connection instead of responding.',
  'rejection.responseDropped': 'The client did not receive this error: fault injection dropped the response.',
  'rejection.responseReplaced': 'Fault injection replaced the response. The client received {error}.',
  'rejection.checks': 'The broker’s checks, in order',
  'rejection.passed': '(passed)',
  'rejection.failed': '(failed)',
  'rejection.failedCheck': 'Failed check: {check}',
  'rejection.coordinatorResult':
    'The coordinator returns this result to the partition leader, not to the client.',
  'rejection.fencedRequests': 'Fencing errors returned for this epoch',
  'rejection.fencingCodes':
    'A Produce request with an old epoch fails with INVALID_PRODUCER_EPOCH. Coordinator requests fail with PRODUCER_FENCED in request version 2 and later (4 and later for InitProducerId).',
  'rejection.inPartition': 'Recent rejected writes in this partition',
  'rejection.withoutLane': 'Rejected writes to unknown or internal partitions',
  'rejection.check.requestFraming': 'The record batches in the request must be well-formed',
  'rejection.check.transactionalId': 'transactional.id must be set',
  'rejection.check.partitionExists': 'The partition must exist',
  'rejection.check.batchFormat': 'The request must contain exactly one v2 record batch per partition',
  'rejection.check.topicWritable': 'The topic must accept client writes',
  'rejection.check.acks': 'acks must be 0, 1 or -1 (all)',
  'rejection.check.singleProducer':
    'All transactional batches in the request must have the same PID and epoch',
  'rejection.check.epochBeforeVerification':
    'The producer epoch must not be older than the one that the partition stores for this PID',
  'rejection.check.coordinatorVerify':
    'The coordinator must confirm that the partition is in the transaction',
  'rejection.check.coordinatorAdd': 'The coordinator must accept the epoch and add the partition',
  'rejection.check.leader': 'This broker must be the partition’s leader',
  'rejection.check.minIsr': 'With acks=all, the ISR must have at least min.insync.replicas members',
  'rejection.check.baseOffset': 'The batch’s base offset must be 0',
  'rejection.check.batchSize': 'The batch must not be larger than max.message.bytes',
  'rejection.check.headerSize': 'The batch header must be complete',
  'rejection.check.crc': 'The batch’s CRC-32C must match its data',
  'rejection.check.records': 'The records must be valid for the topic',
  'rejection.check.segmentSize': 'The batch must not be larger than segment.bytes',
  'rejection.check.duplicate':
    'The batch’s sequence numbers must differ from those of the producer’s last five batches',
  'rejection.check.producerEpoch':
    'When the batch is appended, its producer epoch must not be older than the one stored for this PID',
  'rejection.check.transactionVerified':
    'If verification is enabled, the partition must be part of the open transaction',
  'rejection.check.sequence':
    'The batch’s first sequence number must directly follow the producer’s last stored one',
  'rejection.check.noOpenTransaction':
    'A producer with an open transaction must send only transactional batches',
  'rejection.check.append': 'The log must be writable',
  'rejection.check.faultInjection': 'An injected fault rejected the batch before validation',

  'process.epoch': 'epoch {epoch}',
  'process.currentEpoch': 'current epoch {epoch}',
  'process.epoch.current': 'the producer’s epoch equals the current epoch',
  'process.epoch.stale': 'the producer’s epoch differs from the current epoch',
  'process.outcome.committed': 'last transaction committed',
  'process.outcome.aborted': 'last transaction aborted',
  'process.pid': 'PID {pid}',
  'process.osProcess': 'OS process {osPid}',
  'process.exitCode': 'exit code {code}',
  'process.exitSignal': 'killed by {signal}',
  'process.output': 'Output of {id} ({topic})',
  'process.noValue': '–',
  'process.transactionOpen': 'transaction open',
  'process.pausesByPipe': 'Blocks the event loop of the process, because this system has no SIGSTOP',
  'process.pause': 'Pause',
  'process.resume': 'Resume',
  'process.kill': 'Kill',
  'process.begin': 'Begin',
  'process.send': 'Send',
  'process.commit': 'Commit',
  'process.abort': 'Abort',
  'process.flush': 'Flush',
  'process.killInTransaction': 'Kill during the next transaction',
  'process.startSecondInstance': 'Second instance',
  'process.restart': 'Restart',
  'process.dismiss': 'Remove',

  'timeout.remaining': 'Times out in {seconds} s',
  'timeout.overdue': 'Timed out; abort pending',
  'timeout.hint':
    'After transaction.timeout.ms, the coordinator aborts the transaction at its next periodic check. Kafka’s default timeout is one minute.',
  'timeout.skip': 'Skip to the timeout',
  'timeout.skipHint':
    'Makes the coordinator time out this transaction now, after any earlier session timeout of its stopped processor. The clock, the client’s own timers and other transactions are not affected.',

  'workspace.demo': 'demo',
  'workspace.scenario': 'scenario',
  'workspace.sandbox': 'sandbox',

  'processStatus.starting': '{process} has not finished initialising its producer.',
  'processStatus.dead': '{process} has exited. It cannot send anything, so it cannot become a zombie.',
  'processStatus.deadWithTransaction':
    '{process} has exited, but its transaction is still open. The transaction is aborted when it times out or when a producer with the same transactional.id starts.',
  'processStatus.fatal':
    '{process} received a fatal error, shown in its output, and cannot send again. Kill and restart it to continue.',
  'processStatus.timedOut':
    'The coordinator aborted the transaction of {process} on timeout and raised the epoch. That transaction can no longer be committed.',
  'processStatus.zombie':
    '{process} is a zombie: it is still alive, but a newer instance has taken over its transactional.id. The coordinator rejects its old epoch.',
  'processStatus.paused': '{process} is paused and sends nothing until it is resumed.',
  'processStatus.pausedWithTransaction':
    '{process} is paused with its transaction open. It can still commit if it is resumed before the transaction times out or a second instance starts.',
  'processStatus.nonTransactional':
    '{process} has no transactional.id. Its records need no commit, and another instance cannot fence it.',
  'processStatus.mustAbort':
    'An operation in the transaction of {process} failed. The producer must abort this transaction before it can begin another.',
  'processStatus.inTransaction':
    '{process} has an open transaction. read_committed consumers receive its records only after a commit.',
  'processStatus.begunLocally':
    '{process} has called beginTransaction, which sends no request. The coordinator opens the transaction when the first record is sent.',
  'processStatus.idle': '{process} is running and has no open transaction.',

  'writes.readOnly': 'This connection is read-only',
  'writes.readOnly.body':
    'The demo and the sandbox create topics and run producers on the cluster. The Logs, Transactions, Groups and Doctor screens need no write access.',
  'writes.enable': 'Enable writing…',
  'writes.title': 'Enable writing to this cluster?',
  'writes.creates':
    'The demo and the sandbox create topics, groups and transactional IDs, by default with the prefix “{prefix}”. Topics get the cluster’s default replication factor.',
  'writes.deletes':
    'The lab deletes only topics that it created. It deletes the demo’s topic when you disable writing or disconnect from the cluster, unless another client has written to that topic. A sandbox topic stays until you delete it or reset the lab. All its records are then deleted, including those that other clients wrote.',
  'writes.warns':
    'You are asked to confirm again before Fencepost writes to another application’s topic, fences that application’s producer or aborts its transaction.',
  'writes.confirm': 'Enable writing',
  'writes.accept': 'I understand that this can affect other applications on the cluster',
  'writes.reset.topics': 'Only the topics that this lab created on {bootstrap}',
  'writes.reset.clients':
    'The lab’s client processes connected to the remote cluster, and the consumer groups that they created',
  'remoteLab.stale': 'The last refresh of the cluster was incomplete. Some values may be out of date.',
  'remoteLab.leftovers': 'The cleanup of {bootstrap} is incomplete',
  'remoteLab.leftovers.body':
    '{topicCount, plural, =0 {} other {The demo topic {topics} remains on that cluster until you delete it or run the demo there again. }}{idCount, plural, =0 {} one {The transaction of {ids} stays open until it times out.} other {The transactions of {ids} stay open until they time out.}}',
  'remoteLab.keptTopic': 'The demo topic {topic} was kept',
  'remoteLab.keptTopic.body':
    'Another client or an earlier version of the demo wrote to it. It stays on {bootstrap} until you delete it with kafka-topics.sh.',
  'remoteLab.noControl': 'The lab cannot stop the brokers of a remote cluster.',
  'remoteLab.foreignTopic': 'On a remote cluster, only topics created by this lab can be changed.',
  'remoteLab.noFaults': 'Fault injection needs the built-in broker.',
  'remoteLab.noSkip': 'The lab cannot advance the timers of a remote cluster.',
  'remoteLab.noSequence': 'No sequence diagram on a remote cluster',
  'remoteLab.noEvents': 'Only the built-in broker records its requests and the checks that it runs.',
  'remoteLab.status.empty':
    'The producer will write to the remote cluster. The Logs screen shows the topics of other applications.',
};
