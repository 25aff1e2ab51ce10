/** English text for the exported replay page. */
export const replayPageEn = {
  'page.title.fencing': 'How Kafka fences a transactional producer',
  'page.title.recovery': 'What happens to a Kafka transaction when its producer stops',
  'page.title.story': 'A Kafka run, step by step',
  'page.title.logs': 'Kafka partitions',
  'page.description.demo':
    'A recording of a real run. A producer writes records in transactions under a name, its transactional.id. The coordinator, a part of the broker, keeps track of them.',
  'page.otherLanguage': '한국어',
  'page.darkTheme': 'Dark theme',
  'page.program': 'Program',
  'page.report': 'Report',
  'page.logs.headline': 'The partitions at the time of the export',
  'page.logs.noHistory': 'This source has no history, so there are no steps to replay.',
  'page.logs.noSteps': 'The steps of this run are not included.',
  'page.otherLogs.headline': 'The other topics at the time of the export',
  'page.otherLogs': 'These topics have records, but no steps in this replay.',
  'page.legend.epochs':
    'Each producer’s card compares its epoch with the current epoch; e1 is short for epoch 1.',
  'page.selectHint': 'Each record and marker shows its details when selected.',
  'page.closeDetails': 'Close the details',
  'page.term.partition':
    'Partition: one of the ordered logs that make up a topic. An offset is a position in it.',
  'page.term.transaction': 'Transaction: records, in any partitions, that are all committed or all aborted.',
  'page.notes': 'Notes',
  'page.terms': 'Terms',
  'page.details': 'Details',
  'page.record': '{partition}, offset {offset}',
  'page.rejectedWrite': '{partition}, rejected write',
  'page.key': 'key',
  'page.value': 'value',
  'page.noContents': 'The record was deleted before the export, or has neither a key nor a value.',
  'page.error': 'error',
  'page.currentEpoch': '{checker, select, coordinator {current epoch} other {epoch stored for this PID}}',
  'page.omitted.partial': 'Some steps of the run were not recorded or not selected.',
  'page.omitted.partitions':
    '{count, plural, one {# more partition is} other {# more partitions are}} left out.',
  'page.omitted.offsets':
    '{partition}: the log has offsets {logOffsets}, of which {offsets, select, none {none} other {only {offsets}}} are included.',
  'page.redacted':
    'Keys, values and header values are replaced by tokens. In a log, equal contents have equal tokens.',
  'page.builtInBroker': 'This run is from Fencepost’s own Kafka-compatible broker.',
  'page.origin': 'Exported by {writtenBy} on {date}. Long keys and values are shortened.',
};
