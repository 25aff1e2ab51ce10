import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { countPackets } from '../capture/packet-capture.ts';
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
  for (const [key, file, declared, count] of [
    ['snapshot.eventCount', ARCHIVE_FILES.timeline, facts.timeline.events, countLines],
    ['snapshot.packetCount', ARCHIVE_FILES.frames, facts.frames.packets, countPackets],
  ] as const) {
    const path = `${folder}/${file}`;
    const found = disk.exists(path) ? await count(disk, path, task) : 0;
    if (found !== declared) throw new InvalidSnapshotError(snapshotMessage(key, { declared, file, found }));
  }
}

async function countLines(disk: Disk, path: string, task: Task): Promise<number> {
  let lines = 0;
  for (const chunk of readPrefix(disk, path, disk.stat(path)?.size ?? 0)) {
    for (let at = chunk.indexOf(NEWLINE); at >= 0; at = chunk.indexOf(NEWLINE, at + 1)) lines++;
    await task.yieldIfDue();
  }
  return lines;
}
