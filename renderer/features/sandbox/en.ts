/** English text for the sandbox. */
export const sandboxEn = {
  'lab.addTopic': 'Add topic',

  'producer.title': 'Add a producer',
  'producer.name': 'name',
  'producer.topic': 'topic',
  'producer.more': 'additional producer.properties',
  'producer.start': 'Start the producer',
  'producer.ignored':
    '{key} is not a producer setting, so it has no effect.{nearest, select, none {} other { Did you mean {nearest}?}}',
  'producer.ok': 'The configuration is valid.',
  'producer.problem.topic': 'The topic name must be 1 to 249 letters, digits, dots, underscores or hyphens.',
  'producer.problem.line': 'Line {line} is not in the form key=value.',
  'producer.problem.reserved':
    'The value of {name} is set by the lab or by a field above. Remove the line that sets it.',

  'producer.problem.name': 'Enter a name of 1 to {max, number} characters.',
  'producer.problem.id': 'Enter a transactional.id of 1 to {max, number} characters.',
  'producer.problem.timeout':
    'transaction.timeout.ms must be from 1 to {max, number}, the broker’s transaction.max.timeout.ms.',
  'producer.conflict.acks':
    'Idempotence requires acks=all: with acks={acks}, a lost batch would leave a gap in the sequence numbers. The Java producer throws a ConfigException. Choose acks=all or enable.idempotence=false.',
  'producer.conflict.idempotence':
    'Transactions require idempotence, because they use the producer ID (PID) and the epoch that idempotence provides. The Java producer throws a ConfigException. Choose enable.idempotence=true or another delivery guarantee.',
  'producer.topicHint': 'A new topic gets 2 partitions',
  'producer.unset': 'unset',
  'producer.default': 'default',
  'producer.hint.batch.size': 'Maximum bytes per batch',
  'producer.hint.linger.ms': 'How long a batch waits to fill',
  'producer.hint.request.timeout.ms': 'Response timeout. Kafka’s default: 30000 ms',
  'producer.hint.transaction.timeout.ms': 'Kafka’s default: 60000 ms (one minute)',
  'producer.restart': 'After a restart',
  'producer.restart.checks': 'Check the log for the last commit',
  'producer.restart.goesOn': 'Go on after the last send()',
  'producer.restart.resends': 'Send again what was not confirmed',
  'producer.partitioner.default': 'Default (key hash or sticky)',
  'producer.guarantee': 'Delivery guarantee',
  'producer.batching': 'Partitioner, batching and compression',
  'producer.configure': 'Configure',
  'producer.configureTitle': 'Configure producer {process}',
  'producer.configureWarning':
    'Applying the settings kills and restarts the producer. Its unsent records are lost, and its open transaction cannot be committed.',
  'producer.apply': 'Apply and restart',

  'guarantee.atMostOnce': 'At most once',
  'guarantee.atMostOnce.about':
    'The producer never retries. If a request is lost, the records in it are lost too.',
  'guarantee.atLeastOnce': 'At least once',
  'guarantee.atLeastOnce.about':
    'The producer retries until it receives an ACK, so a lost ACK causes a duplicate.',
  'guarantee.leaderOnly': 'acks=1: loss possible',
  'guarantee.leaderOnly.about':
    'With acks=1, the leader acknowledges a record without waiting for other brokers to copy it. If the leader then fails, the record can be lost.',
  'guarantee.idempotent': 'Idempotent',
  'guarantee.idempotent.about':
    'The broker detects a retry by its PID and sequence number, and stores the batch once.',
  'guarantee.transactional': 'Transactional',
  'guarantee.transactional.about':
    'Records are committed or aborted together. A new producer with the same transactional.id fences (shuts out) the previous producer.',

  'compose.key': 'Key',
  'compose.nullKey': 'null key',
  'compose.value': 'Value',
  'compose.headers': 'Headers',
  'compose.count': 'Records per Send',
  'compose.rate': 'Rate per second',
  'compose.auto': 'Auto-send',
  'compose.sendsPerSecond': 'sends per second',
  'compose.transactionsPerSecond': 'transactions per second',
  'compose.tombstone': 'Send tombstone',
  'compose.tombstoneHint':
    'Sends the key of the last record with a null value, which deletes the key in a compacted topic.',
  'compose.flushHint': 'Sends buffered batches now, without waiting for linger.ms',
  'compose.placeholderHint':
    '{placeholder} is the record’s number. {letter} is a letter that differs for each producer of a topic.',
  'compose.next': 'next',
  'compose.edit': 'Edit the records, or use a list of your own',
  'compose.invalidRate': 'Enter a send rate from 0.1 to 100 per second.',
  'compose.title': 'Records of Producer {process}',
  'compose.kept': 'Kept with this producer and its other instances',
  'compose.unchanged': 'The producer’s records are unchanged.',
  'compose.autoStopped': 'Typing turned auto-send off, so that no unfinished record is sent.',
  'compose.restartAuto': 'Turn it on again',
  'compose.listStays': 'The producer keeps its list until you enter another one or choose Pattern.',
  'compose.hasDraft': 'Your last edit is not stored. Open the editor to see why. The records are unchanged.',
  'compose.discardsEdit':
    'An edit of a producer’s records has a mistake and is not stored. It is deleted with the producer.',
  'compose.mode': 'Kind of records',
  'compose.mode.pattern': 'Pattern',
  'compose.mode.list': 'List',
  'compose.more': 'Headers and partition',
  'compose.anyPartition': 'automatic',
  'compose.severalLines': 'These {count, number} lines are sent as one value.',
  'compose.asList': 'Read them as a list of records',
  'compose.patternReplaces':
    'This producer sends a list of {count, plural, one {# record} other {# records}}. A pattern would replace it.',
  'compose.replaceList': 'Replace the list',
  'compose.listDropped':
    'The pattern has replaced the list of {count, plural, one {# record} other {# records}}. To keep the list, choose List before you close the editor.',
  'compose.text': 'Text of the list',
  'compose.textHint':
    'Paste JSON lines, a JSON array or one value per line, or drop a file here, such as a CSV table.',
  'compose.tooLong':
    'The text is too long to edit here, so only its start is shown. Paste or open another to replace it.',
  'compose.continue':
    '{isAtEnd, select, true {Send nothing again} other {Continue with record {number, number}}}',
  'compose.sendAll': 'Rewind to the top, with all {count, number}',
  'compose.recent': 'Recent lists',
  'compose.recentList': '{name} ({count, plural, one {# record} other {# records}})',
  'compose.openFile': 'Open a file…',
  'compose.recordCount': '{count, plural, one {# record} other {# records}}',
  'compose.form': 'Read as',
  'compose.form.none': 'Choose…',
  'compose.form.jsonRecords': 'JSON with key and value fields',
  'compose.form.jsonValues': 'JSON values',
  'compose.form.tableRecords': 'a table with a value column',
  'compose.form.tableRows': 'table rows as JSON objects',
  'compose.form.lines': 'one value per line',
  'compose.hasHeader': 'Header row',
  'compose.firstIsHeader': 'It names the columns',
  'compose.firstIsRecord': 'It is a record',
  'compose.reordered': 'The records are sorted by offset and timestamp, oldest first.',
  'compose.ignoredFields': 'Ignored fields: {names}',
  'compose.keySeparator': 'Key separator',
  'compose.keySeparatorHint': ': or \\t',
  'compose.preview': 'Records of the list',
  'compose.column.topic': 'topic',
  'compose.column.partition': 'partition',
  'compose.column.key': 'key',
  'compose.column.value': 'value',
  'compose.column.headers': 'headers',
  'compose.binary': '(binary, {count, plural, one {# byte} other {# bytes}})',
  'compose.atEnd': 'end of the list',
  'compose.rewind': 'Rewind list',
  'compose.rewindHint': 'Rewind to the top of the list',

  'topic.label': 'Topic',
  'topic.name': 'name',
  'topic.partitions': 'partitions',
  'topic.replicationFactor': 'replication factor',
  'topic.problem.replicas': 'Enter a number from 1 to {max}.',
  'topic.edit': 'Edit topic',
  'topic.create': 'Create topic',
  'topic.create.title': 'Add a topic',
  'topic.create.about':
    'Topics created here have a size limit (retention.bytes). When a partition exceeds it, the broker deletes the oldest segments.',
  'topic.save': 'Save',
  'topic.save.title': 'Edit {topic}',
  'topic.grow.about':
    'You can add partitions, but you cannot remove them. Existing records stay where they are. New records with the same key may go to another partition once the producer refreshes its metadata (metadata.max.age.ms).',
  'topic.askDelete': 'Delete topic…',
  'topic.delete': 'Delete permanently',
  'topic.delete.title': 'Delete {topic}?',
  'topic.delete.about': 'All records in the topic are deleted. This cannot be undone.',
  'topic.delete.recorded':
    'The timeline and the saved runs keep copies of the records. To remove those too, {isCopy, select, true {delete the saved runs in the Source menu, and } other {}}press Reset lab in Settings, which empties the whole lab.',
  'topic.delete.clients':
    'The lab clients that write to this topic are also removed: {clients}. Their open transactions are aborted.',
  'topic.delete.guests':
    'The producers that also use another topic are only killed, so that they do not create this one again: {clients}. They keep their patterns and lists, and you can restart them.',
  'topic.problem.partitions': 'Enter a partition count from {min} to {max}.',

  'cleanup.controls': 'Segments of {name}',
  'cleanup.rollSegment': 'Roll segment',
  'cleanup.rollSegment.hint':
    'Closes the active segment and starts a new file, without waiting for segment.bytes or segment.ms',
  'cleanup.cleanLog': 'Clean up',
  'cleanup.cleanLog.hint': 'Runs retention or compaction now, according to the topic’s cleanup.policy',
  'cleanup.confirm': 'Allow deletion',
  'cleanup.confirm.title': 'Allow deleting records from {name}?',
  'cleanup.confirm.external': 'An external client has written to the topic {name}.',
  'cleanup.confirm.unknown':
    'The lab cannot determine which client wrote some of the records in the topic {name}. They may belong to an external client.',
  'cleanup.confirm.rollSegment':
    'Once the segment is closed, compaction may permanently delete its records within seconds.',
  'cleanup.confirm.cleanLog':
    'Cleaning up runs retention or compaction now, according to the topic’s cleanup.policy. The records that it removes are deleted permanently.',
  'cleanup.confirm.configure':
    'With these settings, the broker may permanently delete records within seconds.',
  'cleanup.policy.delete':
    'Retention deletes the oldest segments when they are too old or the partition is too large.',
  'cleanup.policy.compact': 'Compaction keeps the latest record of each key, so every record needs a key.',
  'cleanup.policy.unbounded': 'There is no size limit, so auto-send can fill the disk.',
  'cleanup.invalid': 'The broker rejected the settings. {reason}',
  'cleanup.limits': 'Segment and cleanup settings',
  'cleanup.config.segment.bytes': 'A new segment starts when the current one reaches this size',
  'cleanup.config.segment.ms': 'A write starts a new segment if the current one is older than this',
  'cleanup.config.retention.bytes': 'How many bytes each partition keeps (-1 for no limit)',
  'cleanup.config.retention.ms': 'How long a segment is kept (-1 for no limit)',
  'cleanup.config.min.cleanable.dirty.ratio':
    'Compaction starts once this share of the log is uncompacted (0 to 1)',
  'cleanup.config.min.compaction.lag.ms': 'Records newer than this are not compacted',
  'cleanup.config.delete.retention.ms': 'How long compaction keeps tombstones and markers',

  'sandbox.clients': 'Clients',
  'sandbox.role.producer': 'Producer',
  'sandbox.role.consumer': 'Consumer',
  'sandbox.role.processor': 'Processor',
  'sandbox.stopAll': 'Stop all auto-sending',
  'sandbox.secondInstanceHint':
    'Starts another process with the same transactional.id, which fences this one',
  'sandbox.views': 'Views',
  'sandbox.tab.system': 'System',
  'sandbox.tab.sequence': 'Sequence',
  'sandbox.tab.batches': 'Batches',
  'sandbox.tab.replicas': 'Replicas',
  'replicas.partition': 'Partition',
  'replicas.offline': '{name} (offline)',
  'replicas.underReplicated': '{name} (under-replicated)',
  'replicas.start': 'Start',
  'sandbox.noBatches': 'Select a lab producer',
  'sandbox.noBatches.body':
    'Batches fill inside the producer’s process, so only the lab’s own producers report them.',
  'sandbox.details': 'Output and details',
  'sandbox.suggestions': 'Things to try',

  'sandbox.add.consumer': 'Add consumer',
  'sandbox.add.consumer.hint':
    'Starts a read_committed consumer, in the group that already reads this topic if there is one',
  'sandbox.add.consumer.other': 'Other consumers',
  'sandbox.add.producer': 'Add producer',
  'sandbox.add.producer.hint': 'Starts a transactional producer',
  'sandbox.add.producer.other': 'Other producers',
  'sandbox.add.processor': 'Processor…',
  'sandbox.add.custom': 'Custom settings…',
  'sandbox.add': 'Add',
  'sandbox.more': 'More',
  'sandbox.more.hint': 'Faults, auto-send, settings and output',
  'sandbox.empty.producers': 'Each client that you add is an OS process that you can pause and kill.',
  'sandbox.empty.broker': 'No topics yet. The first client creates one.',
  'sandbox.empty.consumers': 'No consumers yet.',
  'sandbox.seeRejection': 'See a late write rejected',
  'sandbox.seeRejection.hint':
    'Starts the recipe “Deliver a late write” with a new producer and topic, and removes the clients of the previous recipe.',
  'sandbox.status': 'Sandbox state',
  'status.empty': 'Add a producer and send a record.',
  'status.empty.detail':
    'You can also connect your own application to {bootstrap}. Each of its producers and consumers that has a client.id gets a card.',
  'removal.title': 'The broker removed data from the sandbox.',
  'removal.recovery':
    'Log recovery found corrupt data in {names}, and truncated {count, plural, one {that log} other {those logs}}. The records from that point on are lost, unless another replica has them.',
  'removal.replica': '{name} on broker {nodeId}',
  'removal.size': 'The oldest records of {names} were deleted to meet the size limit (retention.bytes).',
  'removal.time': 'Records of {names} were deleted because they were older than retention.ms.',
  'removal.transactionalId':
    'The unused transactional {count, plural, one {ID} other {IDs}} {names} expired (transactional.id.expiration.ms). The records remain, and a restarted producer gets a new PID.',
  'removal.offsets':
    'Committed offsets of the {count, plural, one {group} other {groups}} {names} expired (offsets.retention.minutes) or were deleted by a client. Without them, auto.offset.reset decides where a consumer starts.',
  'status.restored': 'These are the logs of your last visit.',
  'status.restored.copy': 'These logs are a copy of the log snapshot.',
  'status.restored.clients': 'Its clients have stopped.',
  'status.restored.open':
    'The transaction of {transactionalId} is still open, and restarting its producer will abort it.',
  'afresh.action': 'Start afresh',
  'afresh.hint':
    '{savesRuns, select, true {Saves this run and then empties the lab. You can open the saved run from the Source menu. If anything would be lost, you are asked to confirm first.} other {Empties the lab without saving this run. You are asked to confirm first.}}',
  'afresh.title': 'Start afresh?',
  'afresh.warning':
    'Starting afresh empties the lab, and that also deletes the items below. {isBuiltIn, select, true {If you want to keep them in a file, press Cancel and then Export.} other {If you want to keep the logs in a file, press Cancel and then Export. The timeline of a remote cluster cannot be exported.}}',
  'afresh.saved':
    'Before the lab is emptied, this run is saved, and you can open it later from the Source menu. Any records that a program writes between the saving and the emptying are lost.',
  'afresh.loss.external': 'Topics that other programs created or used, with their committed offsets',
  'afresh.loss.transactionalId': 'The transactional IDs of other programs',
  'afresh.loss.topic': 'Topics whose logs cannot be saved. Their records are deleted permanently.',
  'afresh.loss.run':
    'The recorded steps of the sandbox and the demo. They could not be saved for this reason:',
  'afresh.loss.temporaryRun':
    'The lab’s clients, their consumer groups and the timeline. Fencepost does not save runs when you use a remote cluster or a temporary lab.',
  'afresh.loss.demo': 'The unfinished demo, which cannot be continued afterwards',
  'afresh.confirm': 'Delete and start afresh',
  'status.none': 'No action is recorded up to this point.',
};
