/** English descriptions of how Kafka reacts to corruption on startup. The keys are stored in snapshots. */

const EFFECTS = {
  unnoticed: 'does not detect the problem and serves the file',
  'readers-fail': 'starts, and consumers fail at this position',
  'readers-skip': 'starts, and consumers miss the rest of this segment without an error',
  truncates: 'truncates the log here and deletes later segments',
  'end-falls':
    'moves the log end offset back to the last valid batch, or to the start of the segment if the index points past that batch',
  'does-not-start': 'fails to start',
  rebuilt: 'rebuilds the file',
  'starts-empty': 'serves the partition without its records',
  'aborted-delivered': 'delivers aborted records to read_committed consumers',
  'committed-withheld': 'withholds committed records from read_committed consumers',
  'seekers-miss':
    'serves the file unchanged: consumers that begin inside this segment may miss records without an error, or fail',
  'end-uncertain':
    'may compute a wrong log end offset, and consumers that begin inside this segment may miss records without an error, or fail',
  'older-snapshot': 'loads an older producer snapshot and replays the log from there',
  'producers-forgotten':
    'loses the producer state; if a transaction is open, its records are delivered as if committed',
  'passed-over': 'ignores it',
  'follows-link': 'follows the link',
  'set-aside': 'renames the partition directory to …-stray and creates an empty one',
};

/** The note for a directory that lacks files that Kafka rebuilds. */
export const MISSING_INDEXES_NOTE =
  'index files are missing; no records are affected, and Kafka rebuilds the files on startup';

/** The observed behaviour of Apache Kafka when it starts on a corrupt file. The UI has its own localised texts. */
export type StartUpEffect = keyof typeof EFFECTS;

/** Returns whether an untrusted value is a `StartUpEffect`. */
export function isStartUpEffect(value: unknown): value is StartUpEffect {
  return typeof value === 'string' && Object.hasOwn(EFFECTS, value);
}

/** Formats the startup effects after a clean shutdown and after a crash, merging them if they are equal. */
export function formatStartupEffects(clean: StartUpEffect, unclean: StartUpEffect): string {
  return clean === unclean
    ? `On startup, Kafka ${EFFECTS[clean]}`
    : `On startup after a clean shutdown, Kafka ${EFFECTS[clean]}; after a crash, it ${EFFECTS[unclean]}`;
}

/** Like `formatStartupEffects`, for unvalidated values from a file. Returns undefined if either is unknown. */
export function tryFormatStartupEffects(clean: unknown, unclean: unknown): string | undefined {
  return isStartUpEffect(clean) && isStartUpEffect(unclean)
    ? formatStartupEffects(clean, unclean)
    : undefined;
}
