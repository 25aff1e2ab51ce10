/** English text for the shared controls. */
export const uiEn = {
  'action.cancel': 'Cancel',

  'word.none': 'none',
  'word.omitted': '+ {count, number} {side, select, earlier {earlier} later {later} other {more}}',
  'word.omitted.atLeast':
    '+ at least {count, number} {side, select, earlier {earlier} later {later} other {more}}',
  'word.omitted.producers': '+ {count, number} more {count, plural, one {producer} other {producers}}',
  'word.omitted.clients':
    '+ {count, number} {side, select, earlier {earlier} other {more}} {count, plural, one {client} other {clients}}',
  'word.omitted.groups':
    '+ {count, number} {side, select, earlier {earlier} other {more}} {count, plural, one {consumer group} other {consumer groups}}',
  'word.omitted.offsets':
    '+ {count, number} {side, select, earlier {earlier} later {later} other {more}} {count, plural, one {offset} other {offsets}}',
  'word.omitted.partitions':
    '+ {count, number} {side, select, earlier {earlier} later {later} other {more}} {count, plural, one {partition} other {partitions}}',
  'word.omitted.topics': '+ {count, plural, one {# more topic} other {# more topics}}',
  'word.omitted.scrolled': '+ {count, plural, one {# partition} other {# partitions}} out of view',

  'known.stale': 'Last updated at {time}.',
  'known.unknown': 'Unknown',
  'known.evicted': 'This data is no longer kept.',
  'known.notRecorded': 'This source did not record this data.',
  'known.redacted': 'The export omitted this data.',
  'known.offline':
    'This partition has no reachable leader. Check that all brokers are running and reachable.',
  'known.denied': 'This user lacks the Read permission on the topic.',
  'known.failed': 'This data could not be read.',

  'question.correctOption': 'actual result',

  'stepper.step': 'Step {step} of {count}',
  'ui.close': 'Close',
  'ui.panelFailed': 'This panel could not be displayed.',
  'ui.retry': 'Retry',
  'ui.copy': 'Copy',
  'ui.copied': 'Copied',
  'ui.notKnown': 'unknown',
  'ui.loading': 'Loading',
  'ui.findName': 'Find by name',
  'ui.noMatchingName': 'No name matches.',
  'ui.percent': '{n}%',
  'ui.follow': 'Show {count, plural, one {# new item} other {# new items}}',
};
