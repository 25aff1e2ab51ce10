/** The entries of a snapshot archive and their size limits. */
import type { Disk } from '#core/base/disk.ts';
import { parsePartitionName, TOPIC_NAME } from '#core/base/topic-partition.ts';
import { LEADER_EPOCH_FILE, PARTITION_METADATA_FILE, parseSegmentFileName } from '#core/format/file-names.ts';
import { LIST_ID } from '#core/lab-api/records/list-setting.ts';
import { CLUSTER_FILE } from '#core/log/directory/cluster-file.ts';
import { CHECKPOINT_FILES, CLEAN_SHUTDOWN_FILE } from '#core/log/directory/log-directory.ts';
import { META_PROPERTIES_FILE } from '#core/log/directory/meta-properties.ts';
import { readPrefix } from '../source/log-snapshot.ts';

/** Entry names in a snapshot archive. */
export const ARCHIVE_FILES = {
  manifest: 'pack.json',
  logs: 'logs',
  timeline: 'timeline.ndjson',
  baseline: 'baseline.ndjson',
  story: 'story.json',
  experiment: 'experiment.json',
  frames: 'frames.pcap',
  scenario: 'scenario.json',
  scenarioResults: 'verdicts.ndjson',
  readme: 'README.md',
  checksums: 'SHA256SUMS',
} as const;

const FIXED_ENTRIES = new Set<string>([
  ...Object.values(ARCHIVE_FILES).filter((name) => name !== ARCHIVE_FILES.logs),
  ...[META_PROPERTIES_FILE, CLUSTER_FILE, CLEAN_SHUTDOWN_FILE, ...CHECKPOINT_FILES].map(
    (name) => `${ARCHIVE_FILES.logs}/${name}`,
  ),
]);

/** Returns the entry of a producer's list of records. */
export function toListEntry(id: string): string {
  return `records/${id}.ndjson`;
}

/**
 * Returns true for the kinds of entry that an export writes. No other entry is extracted, because other programs act on files such as
 * `.git/config` or `.envrc` as soon as the user works in their folder.
 */
export function isExportedEntry(name: string): boolean {
  if (FIXED_ENTRIES.has(name)) return true;
  const [root, folder = '', file = '', ...rest] = name.split('/');
  const [id = ''] = folder.split('.');
  if (LIST_ID.test(id) && name === toListEntry(id)) return true;
  return (
    root === ARCHIVE_FILES.logs &&
    rest.length === 0 &&
    TOPIC_NAME.test(parsePartitionName(folder)?.topic ?? '') &&
    (file === LEADER_EPOCH_FILE ||
      file === PARTITION_METADATA_FILE ||
      parseSegmentFileName(file) !== undefined)
  );
}

const MIB = 1024 * 1024;

/** The size limits of the entries that are parsed, in bytes. They apply before anything is extracted. */
export const ENTRY_BYTES_MAX = {
  [ARCHIVE_FILES.manifest]: 16 * MIB,
  [ARCHIVE_FILES.checksums]: 64 * MIB,
  [ARCHIVE_FILES.timeline]: 32 * MIB,
  [ARCHIVE_FILES.baseline]: 8 * MIB,
  [ARCHIVE_FILES.story]: 8 * MIB,
  // The lab retains at most 41 MiB of requests and responses.
  [ARCHIVE_FILES.frames]: 64 * MIB,
  [ARCHIVE_FILES.scenario]: MIB,
  [ARCHIVE_FILES.scenarioResults]: 4 * MIB,
} as const;

/** Bounds memory: zip.js keeps several KiB per entry while the headers are validated. */
export const ENTRIES_MAX = 100_000;
/** Extracted size in bytes that is always allowed, however small the archive. */
const EXTRACTED_BYTES_ALLOWED = 1024 * 1024 * 1024;
/**
 * Maximum ratio of extracted size to archive size, applied above `EXTRACTED_BYTES_ALLOWED`. Real logs compress far less
 * than this.
 */
const EXPANSION_RATIO_MAX = 200;
/** Extraction requires this multiple of its size to be free, so that it does not fill the disk. */
export const FREE_SPACE_FACTOR = 1.1;

/** Returns the limit on the extracted size of an archive, in bytes. */
export function getExtractedBytesMax(archiveBytes: number): number {
  return Math.max(EXTRACTED_BYTES_ALLOWED, archiveBytes * EXPANSION_RATIO_MAX);
}

/** Yields an entry that was extracted to `folder` in chunks that share one buffer. A missing entry is empty. */
export function* readExtracted(disk: Disk, folder: string, name: string): Generator<Buffer, void> {
  const path = `${folder}/${name}`;
  const stat = disk.stat(path);
  if (stat?.isFile) yield* readPrefix(disk, path, stat.size);
}
