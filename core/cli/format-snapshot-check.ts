import { pluralize } from '#core/base/pluralize.ts';
import { MISSING_INDEXES_NOTE } from '#core/inspect/views/startup-messages.ts';
import type { SnapshotCheck, SnapshotCheckName } from '#core/lab-api/views/snapshot-views.ts';
import { formatCorruptionCheck } from '#core/snapshot/summary/corruption-checks.ts';

type Params = SnapshotCheck['params'];

/** The message of each check. The check names are stored in `.fence` files. */
const MESSAGES: { readonly [name in SnapshotCheckName]: (params: Params) => string } = {
  oneTurn: ({ partitions }) =>
    `the end offsets of ${pluralize(partitions, 'partition')} were captured atomically`,
  fetched: () =>
    'indexes are rebuilt; a transaction that ended during the export may be open in some partitions',
  fetchedAtomically: () => 'indexes are rebuilt; no transaction ended while the end offsets were read',
  fetchIncomplete: ({ partition, offset, highWatermark }) =>
    `${partition} ends at offset ${offset}, below its high watermark ${highWatermark}: the rest is compacted, corrupt or unavailable`,
  partitionsOffline: ({ count, first }) =>
    `${pluralize(count, 'partition has', 'partitions have')} no reachable leader, starting with ${first}`,
  topicUnreadable: ({ topic }) =>
    `${topic} is omitted: you lack Read permission on the topic, or a partition is offline`,
  logOmitted: ({ topic }) => `the log of ${topic} did not fit into this saved run`,
  topicTooLarge: ({ topic }) =>
    `${topic} is omitted because of its size; export it separately with --topic ${topic}`,
  closedInOrder: () => 'the broker shut down cleanly; segments are copied unchanged',
  notClosedInOrder: () =>
    'the broker did not shut down cleanly; logs are copied up to their last valid batch, and a broker rebuilds the indexes',
  openTransactions: ({ count }) =>
    `${pluralize(count, 'transaction is', 'transactions are')} open in this snapshot`,
  decidedTransactions: ({ count, ids }) =>
    `${pluralize(count, 'transaction is', 'transactions are')} prepared, with markers still to be written (${ids}); a broker that starts on these logs appends the markers, and read_committed consumers then receive the committed records and skip the aborted ones`,
  unknownTransactionalId: ({ transactionalId }) => `unknown transactional ID ${transactionalId}`,
  unknownTopic: ({ topic }) => `there is no topic ${topic}`,
  damagedFile: ({ file, reason }) => `${file} is corrupt and is included unchanged: ${reason}`,
  damage: (params) => formatCorruptionCheck(params),
  damageNotListed: ({ partition, count }) => `${partition}: ${pluralize(count, 'more corrupt region')}`,
  indexesMissing: () => MISSING_INDEXES_NOTE,
  topicIdMade: ({ topic }) =>
    `${topic} has no topic ID; one was generated because current brokers require it`,
  cutTail: ({ file, bytes, reason }) => `${file}: ${pluralize(bytes, 'trailing byte')} excluded: ${reason}`,
  segmentsLeftOut: ({ partition, segments }) =>
    `${partition}: ${pluralize(segments, 'segment')} after a corrupt segment excluded, because Kafka's recovery deletes them`,
  recordsEnd: ({ file, position, reason }) =>
    `the export stopped at corrupt data: ${file}: byte ${position}: ${reason}`,
  leftOut: ({ file, reason }) => `${file} is excluded: ${reason}`,
  framesForgotten: ({ count }) => `the bytes of ${pluralize(count, 'request')} are no longer retained`,
  unfilteredRequests: ({ count, topic }) =>
    `${pluralize(count, 'request')} in the packet capture can contain records of unselected topics, such as ${topic}`,
  mixedRequestsOmitted: ({ count }) =>
    `${pluralize(count, 'request is', 'requests are')} omitted from the packet capture for possibly containing unselected names or records`,
  sensitiveRequestsOmitted: ({ count }) =>
    `${pluralize(count, 'request is', 'requests are')} omitted from the packet capture for possibly containing a password`,
  itemsSkipped: ({ file, count }) => `${file}: ${pluralize(count, 'item')} skipped as invalid or unsupported`,
  entriesSkipped: ({ count, names }) =>
    `${pluralize(count, 'file was', 'files were')} not extracted, because Fencepost does not export such files: ${names}`,
  timelineForgotten: () => 'the oldest timeline events are no longer retained',
  onlyLogs: () => 'no timeline or requests: the logs come from a directory',
  notesOmitted: ({ count }) =>
    `${pluralize(count, 'note is', 'notes are')} omitted for a position, record or topic that is not included`,
  questionsOmitted: ({ count }) =>
    `${pluralize(count, 'kept question is', 'kept questions are')} omitted, because the answer needs a step or a record that is not included`,
  internalTopicsRewritten: () =>
    "the internal topics' segments are rewritten: only the selection's transactional IDs and groups remain, at their offsets",
  internalTopicsUnfiltered: () =>
    'the internal topics are not filtered, and can name deleted topics with their transactional IDs and groups',
  selectedByName: ({ count }) =>
    `the creation time of ${pluralize(count, 'topic')} is unknown, so IDs and groups are selected by topic name, and can be those of an earlier topic with that name`,
  deletedTopicsOmitted: ({ count }) =>
    `${pluralize(count, 'deleted topic is', 'deleted topics are')} omitted; to include deleted topics, add --include-deleted-topics`,
  unsentRecordsOmitted: ({ count }) =>
    `${pluralize(count, 'record')} of the lists omitted, because no exported step sends ${count === 1 ? 'it' : 'them'}; to include whole lists, add --include-unsent-records`,
  unsentPatternsOmitted: ({ count }) =>
    `${pluralize(count, 'pattern')} omitted, because no exported step sends ${count === 1 ? 'it' : 'them'}; to include patterns, add --include-unsent-records`,
  deletedRecordsOmitted: ({ count }) =>
    `${pluralize(count, 'partition')} stored deleted records below the log start offset; they are omitted, and a segment that also has later records is rewritten`,
  deletedRequestsOmitted: ({ count }) =>
    `${pluralize(count, 'request is', 'requests are')} omitted from the packet capture for containing deleted records`,
  notFilterable: ({ file, bytes }) =>
    `${file}: ${pluralize(bytes, 'byte')} omitted, because corrupt or unreadable data cannot be filtered`,
  redacted: () =>
    "keys, values and header values are redacted, and requests, process output and lesson results are omitted. These remain: topics, client IDs, transactional IDs, groups, header keys, host addresses, settings, record sizes in the timeline, a lesson's text, and the title, description and notes",
  notRedactable: ({ file, bytes }) =>
    `${file}: ${pluralize(bytes, 'byte')} omitted, because corrupt or unreadable data cannot be redacted`,
  foldersOmitted: ({ count }) =>
    `${pluralize(count, 'folder is', 'folders are')} omitted for not being named like a partition, such as …-stray; run inspect --summary on the source for the names`,
  filesOmitted: ({ count }) => `${pluralize(count, 'file')} that Kafka would not load omitted`,
  noSteps: () => 'no history to replay: the page shows the partitions',
  partitionsOmitted: ({ count }) =>
    `${pluralize(count, 'partition')} omitted; select fewer topics with --topic`,
  checksumsAgree: ({ files }) => `the checksums of ${pluralize(files, 'file')} match`,
};

/** Formats a log snapshot check for the terminal. The UI has its own localised messages. */
export function formatSnapshotCheck({ check, params }: SnapshotCheck): string {
  return MESSAGES[check](params);
}
