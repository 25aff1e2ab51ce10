import { verbatim } from '#core/base/message.ts';
import { normalizeSeparators } from '#core/base/normalize-separators.ts';
import type { Platform } from '#core/base/platform.ts';
import type { Task, TaskControl } from '#core/base/task.ts';
import { baseName } from '#core/inspect/read/partition-files.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { SnapshotArchiveView } from '#core/lab-api/views/snapshot-views.ts';
import { extractLogs, nameArchiveIn } from '#core/snapshot/archive/extract-logs.ts';
import { openArchive } from '#core/snapshot/archive/read-archive.ts';
import type { DirectoryLogSource, ExtractedFile } from '../backends/files/directory-log-source.ts';
import type { LogSourceRegistry } from '../backends/files/log-source-registry.ts';
import { OpenedArchive } from '../backends/files/opened-archive.ts';
import type { SnapshotPlatform } from '../sources/capture/export-source.ts';
import type { FileTransfers } from './file-transfers.ts';
import type { JobRegistry } from './job-registry.ts';
import { toSnapshotError } from './snapshot-error.ts';

const OPEN_ARCHIVES_MAX = 16;

/** The file to open: either a path or an upload. */
interface OpenOptions {
  readonly control?: TaskControl | undefined;
  readonly path: string | null;
  readonly upload: string | null;
}

/** The parts of `Lab` that `ArchiveOpener` uses. */
interface OpeningLab {
  readonly platform: Platform;
  readonly opened: LogSourceRegistry;
}

/** Extracts log snapshots and archives of log directories to temporary folders, and adds them to the lab's sources. */
export class ArchiveOpener {
  readonly #lab: OpeningLab;
  readonly #host: SnapshotPlatform;
  readonly #jobs: JobRegistry;
  readonly #transfers: FileTransfers;

  constructor(lab: OpeningLab, host: SnapshotPlatform, jobs: JobRegistry, transfers: FileTransfers) {
    this.#lab = lab;
    this.#host = host;
    this.#jobs = jobs;
    this.#transfers = transfers;
  }

  /** Verifies and opens a log snapshot. */
  open(options: OpenOptions): Promise<SnapshotArchiveView> {
    return this.#extract(options, async ({ path, name, folder }, task) => {
      const { disk } = this.#lab.platform;
      const contents = await openArchive({ disk, codecs: this.#host.codecs, path, task }, folder);
      const archiveId = this.#lab.opened.reserveId();
      const sizeBytes = disk.stat(path)?.size ?? 0;
      const opened = new OpenedArchive(disk, folder, { archiveId, name, sizeBytes, path }, contents);
      await this.#lab.opened.addArchive(opened);
      return opened.view;
    });
  }

  /** Opens a ZIP or tar archive of log directories. */
  openLogs(options: OpenOptions): Promise<DirectoryLogSource> {
    return this.#extract(options, async (extracted, task) => {
      const { disk } = this.#lab.platform;
      const archive = { disk, codecs: this.#host.codecs, path: extracted.path, task };
      const { path } = await extractLogs(archive, extracted.folder);
      return this.#lab.opened.addExtracted(path, extracted);
    });
  }

  /** Runs `open` as a job with a new temporary folder, which is removed if it fails. */
  #extract<T>(options: OpenOptions, open: (extracted: ExtractedFile, task: Task) => Promise<T>): Promise<T> {
    const { control, upload } = options;
    const received = upload === null ? null : this.#transfers.getCompletedUpload(upload);
    const path = received?.path ?? (options.path === null ? null : normalizeSeparators(options.path));
    if (path === null) throw labError('BAD_INPUT', verbatim('snapshots.open requires a path or an upload.'));
    if (this.#lab.opened.list().filter(({ isExtracted }) => isExtracted).length >= OPEN_ARCHIVES_MAX) {
      throw labError(
        'TOO_MANY_SNAPSHOTS',
        labMessage('lab.tooManySnapshots', { count: OPEN_ARCHIVES_MAX }),
        'hint.closeSnapshot',
      );
    }
    const name = received?.name ?? baseName(path);
    return this.#jobs.run(control, async (task) => {
      const { disk } = this.#lab.platform;
      const folder = this.#host.createTempDirectory();
      try {
        return await open({ path, name, folder }, task);
      } catch (error) {
        await disk.removeAsync(folder);
        throw toSnapshotError(
          error,
          (reason) => labMessage('lab.openFailed', { name, reason: nameArchiveIn(reason, folder, name) }),
          'hint.invalidSnapshot',
        );
      } finally {
        if (upload !== null) this.#transfers.drop(upload);
      }
    });
  }
}
