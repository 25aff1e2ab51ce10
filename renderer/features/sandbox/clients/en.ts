/** English text for consumers, processors and external clients. */
export const clientsEn = {
  'member.add.consumer': 'Add a consumer',
  'member.add.processor': 'Add a processor',
  'member.about.consumer':
    'Consumers with the same group.id share the partitions. A new group starts at the earliest offset.',
  'member.about.processor':
    'A processor is a consume-transform-produce client. It copies each input record to the output topic and adds the prefix “done” to the value.',
  'member.start': 'Start',
  'member.input': 'Input topic',
  'member.output': 'Output topic',
  'member.newTopic': 'This topic will be created.',
  'member.sameTopic': 'The output topic must differ from the input topic.',
  'member.invalidGroup': 'Enter a group.id of 1 to 200 characters.',
  'member.guarantee': 'Delivery guarantee',
  'member.exactlyOnce': 'Exactly once (transactions)',
  'member.atLeastOnce': 'At least once',
  'member.commitMode': 'When to commit',
  'member.commitMode.auto': 'Every poll',
  'member.commitMode.manual': 'Manually',
  'member.commitHint': 'With manual commits, you can pause or kill the process before it commits.',
  'member.status.dead': 'Restart the consumer to continue from the committed offsets.',
  'member.status.deadInTransaction':
    'The processor’s transaction is still open. A restart aborts it and processes the same input again.',
  'member.status.failed':
    'The processor’s producer received a fatal error. Kill and restart the processor to continue.',
  'member.status.oldEpoch':
    'The processor has an old epoch, so the broker rejects its commits. Kill and restart it to continue.',
  'member.status.paused':
    'The paused consumer sends no heartbeats. After 10 s the group reassigns its partitions.',
  'member.status.brokerDown': 'The consumer is waiting for the broker to start.',
  'member.status.noTopic': 'The input topic does not exist. Create it to continue.',
  'member.status.joining': 'Joining the group…',
  'member.status.unassigned': 'The group has assigned no partition to this consumer.',
  'member.status.findingOffsets':
    'Fetching the group’s committed offsets. If an open transaction includes offsets for this group, the consumer waits until it ends.',
  'member.status.inTransaction':
    'Output records and consumed offsets are in an open transaction. Commit it, or kill the processor before it commits.',
  'member.status.uncommitted':
    'After a restart, the consumer rereads all records since its last offset commit.',
  'member.status.polling': 'Polling for new records.',
  'member.offsets': 'Offsets by partition',
  'member.partition': 'partition',
  'member.position': 'position',
  'member.committed': 'committed offset',
  'member.lag': 'lag',
  'member.notAssigned': 'not assigned',
  'member.received': 'Received {count, plural, one {# record} other {# records}}, newest first',
  'member.offset': 'offset',
  'member.key': 'key',
  'member.value': 'value',
  'member.redelivered': 'redelivered',
  'member.consumerId': 'consumer',
  'member.osProcess': 'OS process',
  'member.software': 'client library',
  'member.noSoftware': 'not reported by the client',
  'member.topics': 'topics',
};
