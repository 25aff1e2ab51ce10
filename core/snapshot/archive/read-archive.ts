import type { Disk, DiskFile } from '#core/base/disk.ts';
import { describeDiskError, isDiskError } from '#core/base/disk-error.ts';
import { joinFirst } from '#core/base/join-first.ts';
import type { Task } from '#core/base/task.ts';
import type { SnapshotCheck, SnapshotScenario } from '#core/lab-api/views/snapshot-views.ts';
import type { Story } from '#core/lab-api/views/story-views.ts';
import { readPackets } from '../capture/packet-capture.ts';
import { InvalidSnapshotError } from '../invalid-snapshot-error.ts';
import type { ArchiveFile } from '../save/write-file.ts';
import { snapshotMessage } from '../snapshot-messages.ts';
import { sumSizeBytes } from '../source/log-snapshot.ts';
import { foldName } from '../zip/entry-name.ts';
import { zipMessage } from '../zip/zip-messages.ts';
import { type ZipEntry, ZipReader } from '../zip/zip-reader.ts';
import {
  ARCHIVE_FILES,
  ENTRIES_MAX,
  ENTRY_BYTES_MAX,
  FREE_SPACE_FACTOR,
  getExtractedBytesMax,
  isExportedEntry,
} from './entries.ts';
import { parseManifest, type SnapshotManifest } from './manifest.ts';
import { checkSkipped } from './stored-checks.ts';
import { readScenario } from './stored-scenario.ts';
import { parseStory, readStory } from './stored-story.ts';
import { readLines } from './text-entry.ts';
import { readTimeline, type TimelineLine } from './timeline.ts';
import { type VerifiedLogs, verifyExtractedLogs } from './verify-logs.ts';

/** Typical file system block size, in bytes. */
const BLOCK_SIZE = 4096;
/** The number of skipped entries that are reported by name. */
const SKIPPED_NAMES_MAX = 20;
const CHECKSUM_LIMITS = { name: ARCHIVE_FILES.checksums, linesMax: ENTRIES_MAX, lineBytesMax: 2048 };
const CHECKSUM_LINE = /^([0-9a-f]{64}) [ *](.+)$/;

interface ArchiveSource extends ArchiveFile {
  /** Maximum extracted size in bytes. The default depends on the archive size. */
  readonly extractedBytesMax?: number | undefined;
}

/**
 * Reads back a newly written archive, verifies its structure, its limits and each entry's size and CRC-32, and returns the number of
 * files. The SHA-256 digests were just computed from the same bytes, so they are only verified on extraction.
 * @throws {InvalidSnapshotError} If the archive is invalid.
 */
export async function verifyArchive(archive: ArchiveSource): Promise<number> {
  return withArchive({ extractedBytesMax: Number.MAX_SAFE_INTEGER, ...archive }, async (reader, sums) => {
    await readManifest(reader);
    await verifyEntries(reader, archive.task);
    return sums.size;
  });
}

/**
 * Verifies an archive like `verifyArchive`, and returns its manifest and story without extracting it.
 * @throws {InvalidSnapshotError} If the archive is invalid.
 */
export function describeArchive(
  archive: ArchiveSource,
): Promise<Pick<VerifiedArchive, 'manifest' | 'story'>> {
  return withArchive(archive, async (reader, sums) => {
    await verifyEntries(reader, archive.task);
    const story = sums.has(ARCHIVE_FILES.story)
      ? parseStory(await readWhole(reader, ARCHIVE_FILES.story)).story
      : null;
    const manifest = await readManifest(reader);
    if (sums.has(ARCHIVE_FILES.experiment)) return { manifest, story };
    return { manifest: { ...manifest, missingExperiment: manifest.missingExperiment ?? 'older' }, story };
  });
}

async function verifyEntries(reader: ZipReader, task: Task): Promise<void> {
  for (const entry of reader.entries) {
    for await (const chunk of reader.read(entry)) {
      task.advance(chunk.length);
      await task.yieldIfDue();
    }
  }
}

/** The valid events of an archive. */
export type ArchiveEvents = Readonly<Record<'lines' | 'baseline', readonly TimelineLine[]>>;

/** The contents of an extracted and verified archive. */
export interface VerifiedArchive extends VerifiedLogs {
  readonly manifest: SnapshotManifest;
  readonly scenario: SnapshotScenario | null;
  readonly story: Story | null;
  readonly events: ArchiveEvents;
}

/**
 * Extracts an archive into `folder` and verifies its history and logs against its manifest. The caller removes `folder`.
 * @throws {InvalidSnapshotError} If the archive is invalid.
 */
export async function openArchive(archive: ArchiveSource, folder: string): Promise<VerifiedArchive> {
  const { disk, task } = archive;
  const stored = await extractArchive(archive, folder);
  const { events, checks: historyChecks } = await verifyHistory(disk, folder, { manifest: stored, task });
  const { scenario, checks } = await readScenario(disk, folder, task);
  const { story, checks: storyChecks } = readStory(disk, folder);
  const manifest = { ...stored, checks: [...stored.checks, ...historyChecks, ...checks, ...storyChecks] };
  return {
    ...(await verifyExtractedLogs(disk, folder, { manifest, task })),
    manifest,
    scenario,
    story,
    events,
  };
}

/**
 * Extracts an archive into `folder` and returns its manifest. The directory is created, and removed again on failure. Entries that no
 * export writes are skipped, and reported by a check in the manifest.
 * @throws {InvalidSnapshotError} If the archive is invalid.
 * @throws {TaskCancelledError} If cancelled. I/O errors propagate.
 */
export async function extractArchive(archive: ArchiveSource, folder: string): Promise<SnapshotManifest> {
  const { disk } = archive;
  try {
    return await withArchive(archive, async (reader, sums) => {
      assertFreeSpace(disk, folder, reader.entries, await countDirectories(reader.entries, archive.task));
      const manifest = await readManifest(reader);
      disk.makeDirectory(`${folder}/${ARCHIVE_FILES.logs}`);
      for (const entry of reader.entries) await extractEntry(archive, reader, { entry, sums, folder });
      return { ...manifest, checks: [...manifest.checks, ...checkSkippedEntries(reader.entries)] };
    });
  } catch (error) {
    disk.removeDirectory(folder);
    throw error;
  }
}

function checkSkippedEntries(entries: readonly ZipEntry[]): readonly SnapshotCheck[] {
  const names = entries.map(({ name }) => name).filter((name) => !isExportedEntry(name));
  if (names.length === 0) return [];
  const params = { count: names.length, names: joinFirst(names, SKIPPED_NAMES_MAX) };
  return [{ check: 'entriesSkipped', outcome: 'note', params }];
}

/**
 * Counts the directories that extraction creates.
 * @throws {InvalidSnapshotError} If there are too many. A single entry name can imply hundreds.
 */
async function countDirectories(entries: readonly ZipEntry[], task: Task): Promise<number> {
  const directories = new Set<string>();
  for (const { name } of entries) {
    for (let slash = name.indexOf('/'); slash > 0; slash = name.indexOf('/', slash + 1))
      directories.add(name.slice(0, slash));
    if (directories.size > ENTRIES_MAX)
      throw new InvalidSnapshotError(zipMessage('zip.tooManyEntries', { max: ENTRIES_MAX }));
    await task.yieldIfDue();
  }
  return directories.size;
}

/**
 * Checks that the declared entry sizes, rounded up to whole blocks, fit on the disk. False sizes are detected during
 * extraction.
 */
function assertFreeSpace(
  disk: Disk,
  folder: string,
  entries: readonly ZipEntry[],
  directoryCount: number,
): void {
  const parent = folder.slice(0, folder.lastIndexOf('/')) || '/';
  const freeBytes = disk.statVolume(disk.exists(folder) ? folder : parent).usableBytes;
  const blocks = entries.reduce(
    (sum, { sizeBytes }) => sum + Math.ceil(sizeBytes / BLOCK_SIZE),
    directoryCount,
  );
  const neededBytes = Math.ceil(blocks * BLOCK_SIZE * FREE_SPACE_FACTOR);
  if (neededBytes > freeBytes)
    throw new InvalidSnapshotError(
      snapshotMessage('snapshot.noSpace', { needed: neededBytes, free: freeBytes }),
    );
}

async function withArchive<T>(
  archive: ArchiveSource,
  use: (reader: ZipReader, sums: ReadonlyMap<string, string>) => Promise<T>,
): Promise<T> {
  const { disk, codecs, path, task } = archive;
  using file = disk.open(path, 'read');
  try {
    const bytesMax = archive.extractedBytesMax ?? getExtractedBytesMax(file.size());
    const yieldIfDue = async (): Promise<void> => task.yieldIfDue();
    const reader = await ZipReader.open(file, codecs, { entriesMax: ENTRIES_MAX, bytesMax, yieldIfDue });
    const names = new Set(reader.entries.map(({ name }) => name));
    for (const needed of [ARCHIVE_FILES.manifest, ARCHIVE_FILES.checksums]) {
      if (!names.has(needed))
        throw new InvalidSnapshotError(snapshotMessage('snapshot.notASnapshot', { name: needed }));
    }
    assertEntrySizes(reader.entries);
    const sums = await readChecksums(reader, names, task);
    task.beginPhase('verify', sumSizeBytes(reader.entries));
    return await use(reader, sums);
  } catch (error) {
    if (isDiskError(error) && error.code === 'EISDIR')
      throw new InvalidSnapshotError(describeDiskError(error));
    throw error;
  }
}

/** @throws {InvalidSnapshotError} If an entry that is parsed exceeds its limit. */
function assertEntrySizes(entries: readonly ZipEntry[]): void {
  // Compare folded names, because macOS and Windows would read `Timeline.ndjson` as the timeline.
  const limits = new Map(Object.entries(ENTRY_BYTES_MAX).map(([name, max]) => [foldName(name), max]));
  for (const { name, sizeBytes: size } of entries) {
    const max = name.includes('/') ? undefined : limits.get(foldName(name));
    if (max !== undefined && size > max)
      throw new InvalidSnapshotError(snapshotMessage('snapshot.entryTooLarge', { name, size, max }));
  }
}

/** Parses `SHA256SUMS`, which must list every other entry exactly once. */
async function readChecksums(
  reader: ZipReader,
  names: ReadonlySet<string>,
  task: Task,
): Promise<ReadonlyMap<string, string>> {
  const sums = new Map<string, string>();
  for await (const line of readLines(readEntry(reader, ARCHIVE_FILES.checksums), CHECKSUM_LIMITS, task)) {
    if (line?.length === 0) continue;
    const [, sum, name] = CHECKSUM_LINE.exec(line?.toString('utf8') ?? '') ?? [];
    if (sum === undefined || name === undefined)
      throw new InvalidSnapshotError(
        snapshotMessage('snapshot.invalidChecksums', { name: ARCHIVE_FILES.checksums }),
      );
    if (!names.has(name))
      throw new InvalidSnapshotError(snapshotMessage('snapshot.listedButMissing', { name }));
    if (sums.has(name))
      throw new InvalidSnapshotError(snapshotMessage('snapshot.duplicateChecksum', { name }));
    sums.set(name, sum);
  }
  for (const name of names) {
    if (name !== ARCHIVE_FILES.checksums && !sums.has(name))
      throw new InvalidSnapshotError(snapshotMessage('snapshot.noChecksum', { name }));
  }
  return sums;
}

async function extractEntry(
  { disk, codecs, task }: ArchiveSource,
  reader: ZipReader,
  options: { readonly entry: ZipEntry; readonly sums: ReadonlyMap<string, string>; readonly folder: string },
): Promise<void> {
  const { entry, sums, folder } = options;
  const path = `${folder}/${entry.name}`;
  // A skipped entry is still read, so that every checksum is compared.
  const file = isExportedEntry(entry.name) ? createEntryFile(disk, path, entry.name) : undefined;
  const digest = codecs.sha256();
  try {
    let position = 0;
    for await (const chunk of reader.read(entry)) {
      task.advance(chunk.length);
      digest.update(chunk);
      file?.write(position, chunk);
      position += chunk.length;
      await task.yieldIfDue();
    }
  } finally {
    file?.close();
  }
  const expected = sums.get(entry.name);
  if (expected !== undefined && digest.hex() !== expected) {
    throw new InvalidSnapshotError(snapshotMessage('snapshot.checksumMismatch', { name: entry.name }));
  }
  if (file !== undefined) disk.setModified(path, entry.modifiedMs);
}

function createEntryFile(disk: Disk, path: string, name: string): DiskFile {
  disk.makeDirectory(path.slice(0, path.lastIndexOf('/')));
  if (disk.exists(path)) throw new InvalidSnapshotError(snapshotMessage('snapshot.nameCollision', { name }));
  return disk.open(path, 'write');
}

function readEntry(reader: ZipReader, name: string): AsyncIterable<Buffer> {
  const entry = reader.entries.find((candidate) => candidate.name === name);
  if (entry === undefined) throw new InvalidSnapshotError(snapshotMessage('snapshot.entryMissing', { name }));
  return reader.read(entry);
}

async function readManifest(reader: ZipReader): Promise<SnapshotManifest> {
  return parseManifest(await readWhole(reader, ARCHIVE_FILES.manifest));
}

async function readWhole(reader: ZipReader, name: keyof typeof ENTRY_BYTES_MAX): Promise<Buffer> {
  const chunks: Buffer[] = [];
  for await (const chunk of readEntry(reader, name)) chunks.push(Buffer.from(chunk));
  return Buffer.concat(chunks);
}

/**
 * Verifies the number of timeline events and captured packets in the snapshot extracted to `folder`, and returns the events, with a
 * check if any are skipped.
 * @throws {InvalidSnapshotError} If a count exceeds its limit or differs from the manifest.
 * @throws {TaskCancelledError} If cancelled. I/O errors propagate.
 */
export async function verifyHistory(
  disk: Disk,
  folder: string,
  { manifest, task }: { readonly manifest: SnapshotManifest; readonly task: Task },
): Promise<{ readonly events: ArchiveEvents; readonly checks: readonly SnapshotCheck[] }> {
  const read = async (name: (typeof ARCHIVE_FILES)['timeline' | 'baseline']) => {
    const all = await Array.fromAsync(readTimeline(disk, folder, task, name));
    const valid = all.filter((event) => event !== null);
    return { count: all.length, valid, checks: checkSkipped(name, all.length - valid.length) };
  };
  const timeline = await read(ARCHIVE_FILES.timeline);
  let packets = 0;
  for await (const _ of readPackets(disk, `${folder}/${ARCHIVE_FILES.frames}`, task)) packets++;
  for (const [key, file, declared, found] of [
    ['snapshot.eventCount', ARCHIVE_FILES.timeline, manifest.timeline.events, timeline.count],
    ['snapshot.packetCount', ARCHIVE_FILES.frames, manifest.frames.packets, packets],
  ] as const) {
    if (found !== declared) throw new InvalidSnapshotError(snapshotMessage(key, { declared, file, found }));
  }
  const baseline = await read(ARCHIVE_FILES.baseline);
  return {
    events: { lines: timeline.valid, baseline: baseline.valid },
    checks: [...timeline.checks, ...baseline.checks],
  };
}
