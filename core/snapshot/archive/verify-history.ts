import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { countPackets } from '../capture/count-packets.ts';
import { InvalidSnapshotError } from '../invalid-snapshot-error.ts';
import { snapshotMessage } from '../snapshot-messages.ts';
import { readPrefix } from '../source/log-snapshot.ts';
import { ARCHIVE_FILES, type SnapshotManifest } from './manifest.ts';

const NEWLINE = 0x0a;

/**
 * Verifies the number of timeline events and captured packets in the snapshot extracted to `folder`.
 * @throws {InvalidSnapshotError} If a count differs from the manifest.
 * @throws {TaskCancelledError} If cancelled. I/O errors propagate.
 */
export async function verifyHistory(
  disk: Disk,
  folder: string,
  { facts, task }: { readonly facts: SnapshotManifest; readonly task: Task },
): Promise<void> {
  const events = await countIfExists(disk, `${folder}/${ARCHIVE_FILES.timeline}`, (path) =>
    countLines(disk, path, task),
  );
  if (events !== facts.timeline.events) {
    throw new InvalidSnapshotError(
      snapshotMessage('snapshot.eventCount', {
        declared: facts.timeline.events,
        file: ARCHIVE_FILES.timeline,
        found: events,
      }),
    );
  }
  const packets = await countIfExists(disk, `${folder}/${ARCHIVE_FILES.frames}`, (path) =>
    countPackets(disk, path, task.yieldIfDue),
  );
  if (packets !== facts.frames.packets) {
    throw new InvalidSnapshotError(
      snapshotMessage('snapshot.packetCount', {
        declared: facts.frames.packets,
        file: ARCHIVE_FILES.frames,
        found: packets,
      }),
    );
  }
}

async function countIfExists(
  disk: Disk,
  path: string,
  count: (path: string) => Promise<number>,
): Promise<number> {
  return disk.exists(path) ? count(path) : 0;
}

async function countLines(disk: Disk, path: string, task: Task): Promise<number> {
  let lines = 0;
  for (const chunk of readPrefix(disk, path, disk.stat(path)?.size ?? 0)) {
    for (let at = chunk.indexOf(NEWLINE); at >= 0; at = chunk.indexOf(NEWLINE, at + 1)) lines++;
    const pause = task.yieldIfDue();
    if (pause !== undefined) await pause;
  }
  return lines;
}
