import type { SnapshotCheckKey } from '#core/lab-api/views/snapshot-views.ts';

/** What is said of a pack before it is written and when it is opened, in English. */
export const evidenceChecksEn = {
  'evidence.check.oneTurn':
    'Consistent snapshot of {partitions, plural, one {# partition} other {# partitions}}.',
  'evidence.check.closedInOrder': 'The broker shut down cleanly. Segments are copied unchanged.',
  'evidence.check.notClosedInOrder':
    'Unclean shutdown: each log is included up to its last valid batch. A broker rebuilds the indexes on startup.',
  'evidence.check.openTransactions':
    '{count, plural, one {# transaction is open at this point and stays} other {# transactions are open at this point and stay}} open in the snapshot.',
  'evidence.check.decidedTransactions':
    '{count, plural, one {# transaction is} other {# transactions are}} prepared but still missing markers ({ids}). A broker started on these logs appends the markers; read_committed consumers then receive the committed records and skip the aborted ones.',
  'evidence.check.unknownTransactionalId': 'Transactional ID {transactionalId} was not found.',
  'evidence.check.unknownTopic': 'There is no topic {topic}.',
  'evidence.check.damagedFile': '{file} is corrupt and is included unchanged: {reason}.',
  'evidence.check.damage': 'Corrupt file, included unchanged: {file}: {reason}. {starts}',
  'evidence.check.damageNotListed':
    '{partition}: {count, plural, one {# more corrupt region} other {# more corrupt regions}}.',
  'evidence.check.topicIdMade':
    '{topic} has no topic ID, which current brokers require. An ID is derived from its name.',
  'evidence.check.cutTail':
    '{file}: omitted {bytes, plural, one {# byte} other {# bytes}} after the last valid batch: {reason}.',
  'evidence.check.segmentsLeftOut':
    '{partition}: omitted {segments, plural, one {# segment} other {# segments}} after a corrupt one, as Kafka’s log recovery would.',
  'evidence.check.recordsEnd':
    'The records end at byte {position} of {file}, where the log is corrupt: {reason}.',
  'evidence.check.leftOut': '{file} is omitted: {reason}.',
  'evidence.check.framesForgotten':
    'The bytes of {count, plural, one {# request} other {# requests}} are no longer kept.',
  'evidence.check.timelineForgotten': 'The oldest timeline events are no longer retained.',
  'evidence.check.onlyLogs': 'A snapshot of a log directory has no timeline or requests.',
  'evidence.check.roomEnough':
    'Enough disk space: {neededBytes, number} bytes needed before compression, {freeBytes, number} free.',
  'evidence.check.roomMissing':
    'Low disk space: {neededBytes, number} bytes needed before compression, {freeBytes, number} free.',
  'evidence.check.checksumsAgree':
    'Archive verified: the checksums of {files, plural, one {# file} other {# files}} match.',
} as const satisfies { readonly [K in SnapshotCheckKey]: string };
