import { pluralize } from '#core/base/pluralize.ts';
import type { SnapshotCheck, SnapshotCheckName } from '#core/lab-api/views/snapshot-views.ts';
import { formatCorruptionCheck } from '#core/snapshot/summary/corruption-checks.ts';

type Params = SnapshotCheck['params'];

const MESSAGES: { readonly [name in SnapshotCheckName]: (params: Params) => string } = {
  oneTurn: ({ partitions }) =>
    `the ends of ${pluralize(partitions, 'partition')} were written down in one step`,
  closedInOrder: () => 'the broker shut down cleanly; segments are copied unchanged',
  notClosedInOrder: () =>
    'the directory was not closed in order; logs go up to their last sound batch, a broker rebuilds the rest',
  openTransactions: ({ count }) =>
    `${pluralize(count, 'transaction is', 'transactions are')} open at this point`,
  decidedTransactions: ({ count, ids }) =>
    `${pluralize(count, 'transaction is', 'transactions are')} decided, but not all their markers are written (${ids}); a broker that starts on these logs writes them: files grow, and read_committed readers get the committed records and skip the aborted ones`,
  unknownTransactionalId: ({ transactionalId }) => `nothing is known of transactional id ${transactionalId}`,
  unknownTopic: ({ topic }) => `there is no topic ${topic}`,
  damagedFile: ({ file, reason }) => `${file} is damaged and goes in as it is: ${reason}`,
  damage: (params) => formatCorruptionCheck(params),
  damageNotListed: ({ partition, count }) => `${partition}: ${pluralize(count, 'more damaged place')}`,
  topicIdMade: ({ topic }) => `${topic} has no topic id; one was made, or no broker of today would serve it`,
  cutTail: ({ file, bytes, reason }) =>
    `${file}: ${pluralize(bytes, 'byte at its end stays', 'bytes at its end stay')} out: ${reason}`,
  segmentsLeftOut: ({ partition, segments }) =>
    `${partition}: ${pluralize(segments, 'segment behind a damaged one stays', 'segments behind a damaged one stay')} out, as Kafka's recovery deletes them`,
  recordsEnd: ({ file, position, reason }) =>
    `records end where the log is damaged: ${file}: byte ${position}: ${reason}`,
  leftOut: ({ file, reason }) => `${file} stays out: ${reason}`,
  framesForgotten: ({ count }) => `the bytes of ${pluralize(count, 'frame')} are no longer kept`,
  timelineForgotten: () => 'the journal no longer reaches back to the start of the lab',
  onlyLogs: () => 'no timeline and no frames: the logs come from a directory',
  roomEnough: ({ neededBytes, freeBytes }) =>
    `logs and frames have ${neededBytes} bytes before compression, ${freeBytes} are free`,
  roomMissing: ({ neededBytes, freeBytes }) =>
    `logs and frames have ${neededBytes} bytes before compression, only ${freeBytes} are free`,
  checksumsAgree: ({ files }) =>
    `${pluralize(files, 'file agrees with its checksum', 'files agree with their checksums')}`,
};

/** Formats a log snapshot check for the terminal. The UI has its own localised messages. */
export function formatSnapshotCheck({ check, params }: SnapshotCheck): string {
  // A snapshot written by a newer version may contain unknown checks.
  return (
    (MESSAGES as { readonly [name: string]: ((params: Params) => string) | undefined })[check]?.(params) ??
    check
  );
}
