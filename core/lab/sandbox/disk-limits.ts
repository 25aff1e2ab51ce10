/** The settings that limit the lab's logs: by size, which auto mode needs, and not by age. */
import type { SavedRunKind } from '#core/lab-api/views/snapshot-views.ts';
import { sumSizeBytes } from '#core/snapshot/source/log-snapshot.ts';
import type { SandboxLab } from './sandbox-lab.ts';

const MIB = 1024 * 1024;
/** Retention and compaction work on whole inactive segments, so segments must be small. */
const SEGMENT_BYTES = String(4 * MIB);

/** The configuration of topics created in the sandbox. */
export const TOPIC_DISK_LIMITS = { 'retention.bytes': String(16 * MIB), 'segment.bytes': SEGMENT_BYTES };

/** The configuration of the lab's broker. Kafka's defaults are a five-minute retention check and 100 MiB internal segments. */
export const BROKER_DISK_LIMITS = {
  'log.retention.check.interval.ms': '30000',
  'offsets.topic.segment.bytes': SEGMENT_BYTES,
  'transaction.state.log.segment.bytes': SEGMENT_BYTES,
};

/** Limits the logs of a saved run, and with them the time that quitting takes. The format limits its events and requests. */
export const SAVED_LOG_BYTES_MAX = 32 * MIB;
/** Limits the logs that a visit did not change, so that one old load test does not fill every later run. */
const UNCHANGED_LOG_BYTES_MAX = 4 * MIB;
/** Counted for each partition besides its size, because even an empty one has several files to write. */
const PARTITION_BYTES = 32 * 1024;

/**
 * Returns the topics whose logs do not fit into a saved run, which are the largest. Their steps are still saved.
 * @param unchanged The topics that this visit did not change, unless they are about to be deleted.
 */
export function listOversizedTopics(
  { history: { cluster }, stateReporter }: SandboxLab,
  run: SavedRunKind,
  unchanged: ReadonlySet<string> = new Set(),
): readonly string[] {
  stateReporter.catchUp();
  const bytesLeft = { changed: SAVED_LOG_BYTES_MAX, unchanged: UNCHANGED_LOG_BYTES_MAX };
  return cluster
    .listTopics()
    .filter(({ workspace }) => (workspace === 'demo') === (run === 'demo'))
    .map(({ name, isInternal }) => {
      const partitions = cluster.listPartitions(name);
      return {
        name,
        bytes: sumSizeBytes(partitions) + (isInternal ? 0 : partitions.length * PARTITION_BYTES),
      };
    })
    .sort((a, b) => a.bytes - b.bytes)
    .flatMap(({ name, bytes }) => {
      const budget = unchanged.has(name) ? 'unchanged' : 'changed';
      bytesLeft[budget] -= bytes;
      return bytesLeft[budget] < 0 ? name : [];
    });
}

/**
 * The additional broker configuration of the user's lab, whose records must outlast Kafka's seven days. `log.retention.hours` has the
 * lowest precedence, so any retention time that the user sets overrides it.
 */
export const NO_AGE_LIMIT = { 'log.retention.hours': '-1' };
