import { defineMessages, type Message } from '#core/base/message.ts';

/**
 * Descriptions of corrupt files. `lab.corruption` messages are the two halves of "expected …, found …" for a segment;
 * `lab.side` messages follow the name of an auxiliary file. The keys, parameter names and
 * English texts appear in `--json` output and in snapshots, so they are fixed.
 */
export const corruptionMessage = /* @__PURE__ */ defineMessages({
  'lab.corruption.bytes': '{count} bytes',
  'lab.corruption.batch': 'a batch',
  'lab.corruption.header': 'a batch header of {size} bytes',
  'lab.corruption.lengthFrom': 'a length of at least {least}',
  'lab.corruption.magic': 'magic 0, 1 or 2',
  'lab.corruption.batchOf': 'a batch of {size} bytes',
  'lab.corruption.checksum': 'a matching checksum',
  'lab.corruption.lastOffsetDelta': 'a last offset delta of at least 0',
  'lab.corruption.recordCount': '0 to {most} records',
  'lab.corruption.messages': 'decodable messages',
  'lab.corruption.records': 'decodable records',
  'lab.corruption.offsetInSegment': 'an offset of at least {from} within the range of the segment',
  'lab.corruption.offsetFrom': 'an offset of at least {from}',
  'lab.corruption.offsetBetween': 'an offset of at least {from} and below {below}',
  'lab.corruption.endOfFile': 'the end of the file',
  'lab.corruption.zeros': 'zeros',
  'lab.corruption.checksums': 'stored CRC {stored}, computed CRC {computed}',
  'lab.corruption.offset': 'offset {offset}',
  'lab.corruption.cutField': '{count} bytes: {field} has {there} of {size} bytes',
  'lab.corruption.cutFieldWithout': '{count} bytes: {field} has {there} of {size} bytes; missing {fields}',
  'lab.corruption.without': '{count} bytes; missing {fields}',
  'lab.corruption.crcMismatch': 'batch checksum mismatch',
  'lab.corruption.trailingBytes': '{size} trailing bytes are not a complete batch',
  'search.unreadableBatch': 'the batch at offset {offset} is malformed or too large to search',
  'search.changedLog':
    'the batch at offset {offset} has since lost records, so only the records that remain were searched. Logs shows what removed them',
  'lab.side.cannotRead': 'it cannot be read: {reason}',
  'lab.side.missing': 'the file is missing',
  'lab.side.missingAborted':
    'the file is missing, but the log has an ABORT marker for producer ID {producerId} at offset {offset}',
  'lab.side.oddSize':
    'file size {size} is not a multiple of {entrySize}: the last {rest} bytes are a partial entry',
  'lab.side.indexUnsorted':
    'entry {entry} (offset {offset}, position {position}) is not sorted: the previous entry has offset {previousOffset}, position {previousPosition}',
  'lab.side.pastLog':
    'entry {entry} (offset {offset}) points to byte {position}, outside the segment of {size} bytes',
  'lab.side.noBatch': 'entry {entry} (offset {offset}) points to byte {position}, where no batch begins',
  'lab.side.otherBatch':
    'entry {entry} (offset {offset}) points to byte {position}, where the batch of offset {first} begins',
  'lab.side.timesUnsorted':
    'entry {entry} (timestamp {timestamp}, offset {offset}) is not sorted: the previous entry has timestamp {previousTimestamp}, offset {previousOffset}',
  'lab.side.entryVersion':
    'entry {entry} (byte {byte}) has version {version}, but only version {known} is supported',
  'lab.side.endsBelow': 'entry {entry} ends at offset {offset}, below {previous}',
  'lab.side.beginsBehind': 'entry {entry} begins at offset {offset}, after its last offset {end}',
  'lab.side.endsStart':
    'the file is malformed and prevents Kafka from starting; Kafka recreates it if it is absent',
  'lab.side.lostEnd':
    'the producer snapshot was taken at offset {offset}, but the log ends at {end}: the log has been truncated',
  'lab.side.snapshotCut': 'the producer snapshot is truncated after {size} bytes',
  'lab.side.notIndexed':
    'no entry for the transaction that producer ID {producerId} aborted at offset {offset}',
  'lab.side.otherProducer':
    'the transaction that producer ID {producerId} aborted at offset {offset} is indexed under producer ID {found}',
  'lab.side.otherFirst':
    'the transaction that producer ID {producerId} aborted at offset {offset} begins at offset {first}, but the index has {found}',
  'lab.side.otherStable':
    'the last stable offset after producer ID {producerId} aborted at offset {offset} is {stable}, but the index has {found}',
  'lab.side.notAborted':
    'an entry for producer ID {producerId} ends at offset {offset}, where the log has no ABORT marker',
  'lab.side.noTopicId': 'expected "version: 0" and "topic_id: …" with a 22-character ID',
  'lab.side.indexTooLarge': 'an index of {size} bytes exceeds the limit of {most}',
  'lab.side.indexCut': 'the index shrank below {size} bytes while it was being read',
  'lab.side.snapshotTooLarge': 'a producer snapshot of {size} bytes exceeds the limit of {most}',
  'lab.side.noOffset':
    'the file name does not begin with an offset: Kafka throws a NumberFormatException and does not start',
  'lab.side.notTwentyDigits': 'the file name does not have {digits} digits: Kafka ignores the file',
  'lab.side.beforeOffsets': 'Kafka loads the file as a segment with the negative base offset {offset}',
  'lab.side.otherName':
    'Kafka parses the name as offset {offset}, ignores the file and creates an empty {file}',
  'lab.side.noLog':
    'the directory has no .log file: on startup, Kafka deletes the indexes and creates an empty log',
});

/** Returns whether a message reports a missing auxiliary file. */
export function isMissingFile({ key }: Message): boolean {
  return key === 'lab.side.missing' || key === 'lab.side.missingAborted';
}

/** The reasons for not reading a file that imply nothing about its contents, unlike an I/O error or an impossible size. */
const SKIP_REASONS = new Set(['disk.link', 'disk.specialFile', 'disk.denied', 'path.directory']);

/** Returns why a file was skipped, or undefined if the message reports corruption. */
export function findSkipReason({ key, params: { reason } }: Message): Message | undefined {
  const isSkipped =
    key === 'lab.side.cannotRead' && typeof reason === 'object' && SKIP_REASONS.has(reason.key);
  return isSkipped ? reason : undefined;
}

/** Returns true for a missing file that Kafka rebuilds on any startup. It is reported as a note, not as corruption. */
export function isRebuildable(corruption: {
  readonly messages: { readonly found: Message };
  readonly cleanStart: string;
  readonly uncleanStart: string;
}): boolean {
  const { messages, cleanStart, uncleanStart } = corruption;
  return isMissingFile(messages.found) && cleanStart === 'rebuilt' && uncleanStart === 'rebuilt';
}
