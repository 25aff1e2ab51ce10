/** English text for the exported replay page. */
export const replayPageEn = {
  'page.title.fencing': 'How Kafka fences a transactional producer',
  'page.title.story': 'A Kafka run, step by step',
  'page.title.logs': 'Kafka partitions',
  'page.description.fencing':
    'Producers write records to a Kafka log in transactions. The coordinator lets only one producer use a transactional.id at a time. This is a recording of a real run: press Next.',
  'page.otherLanguage': '한국어',
  'page.darkTheme': 'Dark theme',
  'page.program': 'Program',
  'page.steps': 'Steps',
  'page.back': 'Back',
  'page.next': 'Next',
  'page.logs.headline': 'The partitions at the time of the export',
  'page.logs.noHistory': 'This source has no history, so there are no steps to replay.',
  'page.logs.noSteps': 'The steps of this run are not included.',
  'page.selectHint': 'Select a record or a marker to see its details.',
  'page.notes': 'Notes',
  'page.terms': 'Terms',
  'page.details': 'Details',
  'page.record': '{partition}, offset {offset}',
  'page.rejectedWrite': '{partition}, rejected write',
  'page.key': 'key',
  'page.value': 'value',
  'page.error': 'error',
  'page.currentEpoch': 'partition’s epoch',
  'page.omitted.partial': 'Some steps of the run were not recorded or not selected.',
  'page.omitted.steps':
    'To limit the file’s size, {count, plural, one {# earlier step is} other {# earlier steps are}} left out.',
  'page.omitted.partitions':
    '{count, plural, one {# more partition is} other {# more partitions are}} left out.',
  'page.omitted.offsets':
    '{partition}: the log has offsets {logOffsets}, of which {offsets, select, none {none} other {only {offsets}}} are included.',
  'page.redacted': 'Keys, values and header values are replaced by tokens. Equal contents have equal tokens.',
  'page.origin': 'Exported by {writtenBy} on {date}. Long keys and values are shortened.',
};
