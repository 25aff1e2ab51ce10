import type { Platform } from '#core/base/platform.ts';
import type { Task } from '#core/base/task.ts';
import type { Seq } from '#core/history/timeline.ts';
import { InlineScanWorker } from '#core/inspect/scan/scan-worker.ts';
import { openArchive } from '#core/snapshot/archive/read-archive.ts';
import { DirectoryLogSource } from '../backends/files/directory-log-source.ts';
import { OpenedArchive } from '../backends/files/opened-archive.ts';
import type { SnapshotPlatform } from '../sources/capture/export-source.ts';
import { createOpenedSource } from '../sources/opened-source.ts';
import type { Source } from '../sources/source.ts';

interface OpenContext {
  readonly platform: Platform;
  readonly host: SnapshotPlatform;
  readonly task: Task;
}

/** Writes a temporary log snapshot with `write`, opens it like `withOpenedSnapshot`, and deletes it after `use`. */
export async function withPrivateSnapshot<Written, Result>(
  context: OpenContext,
  write: (path: string) => Promise<Written>,
  use: (getSource: (at?: Seq) => Promise<Source>, written: Written) => Promise<Result>,
): Promise<Result> {
  const folder = context.host.createTempDirectory();
  const path = `${folder}/snapshot.fence`;
  try {
    const written = await write(path);
    return await withOpenedSnapshot(context, path, (getSource) => use(getSource, written));
  } finally {
    await context.platform.disk.removeAsync(folder);
  }
}

/** Opens a log snapshot for `use`, without listing it among the lab's sources. */
export async function withOpenedSnapshot<Result>(
  { platform, host, task }: OpenContext,
  path: string,
  use: (getSource: (at?: Seq) => Promise<Source>, view: OpenedArchive['view']) => Promise<Result>,
): Promise<Result> {
  const { disk, clock } = platform;
  const folder = host.createTempDirectory();
  let opened: DirectoryLogSource | undefined;
  try {
    const contents = await openArchive({ disk, codecs: host.codecs, path, task }, folder);
    const archive = new OpenedArchive(
      disk,
      folder,
      { archiveId: '', name: '', sizeBytes: 0, path },
      contents,
    );
    const ignore = () => undefined;
    const scanWorker = new InlineScanWorker(platform);
    const logs = await DirectoryLogSource.open(
      { id: '', archive, disk, clock, scanWorker, onChange: ignore, onProgress: ignore },
      archive.view.directory,
    );
    opened = logs;
    await task.race(logs.readRecording());
    return await use((at) => createOpenedSource(logs, platform, at), archive.view);
  } finally {
    opened?.close();
    await disk.removeAsync(folder);
  }
}
