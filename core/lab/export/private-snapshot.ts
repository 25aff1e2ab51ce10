import type { Platform } from '#core/base/platform.ts';
import type { Task } from '#core/base/task.ts';
import type { Seq } from '#core/history/timeline.ts';
import { InlineScanWorker } from '#core/inspect/scan/scan-worker.ts';
import { openArchive } from '#core/snapshot/archive/read-archive.ts';
import { DirectoryLogSource } from '../sources/files/directory-log-source.ts';
import { OpenedArchive } from '../sources/files/opened-archive.ts';
import { createOpenedSource } from '../sources/opened-source.ts';
import type { Source } from '../sources/source.ts';
import type { SnapshotPlatform } from './export-source.ts';

/** Writes a temporary log snapshot with `write`, opens it without listing it among the lab's sources, and deletes it after `use`. */
export async function withPrivateSnapshot<Written, Result>(
  {
    platform,
    host,
    task,
  }: { readonly platform: Platform; readonly host: SnapshotPlatform; readonly task: Task },
  write: (path: string) => Promise<Written>,
  use: (getSource: (at?: Seq) => Promise<Source>, written: Written) => Promise<Result>,
): Promise<Result> {
  const { disk, clock } = platform;
  const [outer, folder] = [host.createTempDirectory(), host.createTempDirectory()];
  const name = 'snapshot.fence';
  const path = `${outer}/${name}`;
  let opened: DirectoryLogSource | undefined;
  try {
    const written = await write(path);
    const contents = await openArchive({ disk, codecs: host.codecs, path, task }, folder);
    const archive = new OpenedArchive(disk, folder, { archiveId: '', name, sizeBytes: 0, path }, contents);
    const ignore = () => undefined;
    const scanWorker = new InlineScanWorker(platform);
    const logs = await DirectoryLogSource.open(
      { id: '', archive, disk, clock, scanWorker, onChange: ignore, onProgress: ignore },
      archive.view.directory,
    );
    opened = logs;
    await task.race(logs.readRecording());
    return await use((at) => createOpenedSource(logs, platform, at), written);
  } finally {
    opened?.close();
    await Promise.all([outer, folder].map((each) => disk.removeAsync(each)));
  }
}
