/** The entries of a snapshot archive and their size limits. */
import type { Disk } from '#core/base/disk.ts';
import { readPrefix } from '../source/log-snapshot.ts';

/** Entry names in a snapshot archive. */
export const ARCHIVE_FILES = {
  manifest: 'pack.json',
  logs: 'logs',
  timeline: 'timeline.ndjson',
  frames: 'frames.pcap',
  scenario: 'scenario.json',
  scenarioResults: 'verdicts.ndjson',
  readme: 'README.md',
  checksums: 'SHA256SUMS',
} as const;

const MIB = 1024 * 1024;

/** The size limits of the entries that are parsed, in bytes. They apply before anything is extracted. */
export const ENTRY_BYTES_MAX = {
  [ARCHIVE_FILES.manifest]: 16 * MIB,
  [ARCHIVE_FILES.checksums]: 64 * MIB,
  [ARCHIVE_FILES.timeline]: 32 * MIB,
  // The lab retains at most 41 MiB of requests and responses.
  [ARCHIVE_FILES.frames]: 64 * MIB,
  [ARCHIVE_FILES.scenario]: MIB,
  [ARCHIVE_FILES.scenarioResults]: 4 * MIB,
} as const;

/** Yields an entry that was extracted to `folder` in chunks that share one buffer. A missing entry is empty. */
export function* readExtracted(disk: Disk, folder: string, name: string): Generator<Buffer, void> {
  const path = `${folder}/${name}`;
  const stat = disk.stat(path);
  if (stat?.isFile) yield* readPrefix(disk, path, stat.size);
}
