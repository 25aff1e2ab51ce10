import type { Disk } from '#core/base/disk.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { SnapshotArchiveView } from '#core/lab-api/views/snapshot-views.ts';
import type { Story } from '#core/lab-api/views/story-views.ts';
import { ARCHIVE_FILES, toListEntry } from '#core/snapshot/archive/entries.ts';
import { readListFile } from '#core/snapshot/archive/list-file.ts';
import type { ArchiveEvents, VerifiedArchive } from '#core/snapshot/archive/read-archive.ts';
import { type LoadedExperiment, readExperimentFile } from '#core/snapshot/archive/stored-experiment.ts';
import { extractFrames } from '#core/snapshot/capture/packet-capture.ts';
import type { Recording } from '../../recording/recording.ts';
import { restoreRecording } from './restore-recording.ts';

/** A snapshot archive that has been extracted to a temporary directory. */
export class OpenedArchive {
  readonly folder: string;
  /** The real path of the `.fence` file. */
  readonly path: string;
  readonly view: SnapshotArchiveView;
  /** The stored story, or null if there is no valid one. */
  readonly story: Story | null;
  readonly #disk: Disk;
  readonly #manifest: VerifiedArchive['manifest'];
  readonly #events: ArchiveEvents;
  #experiment: LoadedExperiment | undefined;

  constructor(
    disk: Disk,
    folder: string,
    {
      path,
      ...file
    }: Pick<SnapshotArchiveView, 'archiveId' | 'name' | 'sizeBytes'> & { readonly path: string },
    { manifest, statusCounts, checks, corruptions, scenario, story, events }: VerifiedArchive,
  ) {
    this.#disk = disk;
    this.#events = events;
    this.#manifest = manifest;
    const hasExperiment = disk.stat(`${folder}/${ARCHIVE_FILES.experiment}`)?.isFile;
    this.folder = folder;
    this.story = story;
    this.path = disk.realPath(path);
    this.view = {
      ...file,
      directory: `${folder}/${ARCHIVE_FILES.logs}`,
      writtenBy: manifest.writtenBy,
      createdAtMs: manifest.createdAtMs,
      clusterId: manifest.clusterId,
      point: manifest.point,
      selection: manifest.selection,
      partitions: manifest.partitions.map((entry) => ({
        ...entry,
        verdicts: statusCounts.get(partitionName(entry)) ?? {},
      })),
      timeline: manifest.timeline,
      frames: { count: manifest.frames.count, byApi: manifest.frames.byApi },
      scenario,
      checks: [...checks, ...corruptions],
      decided: manifest.decided,
      missingExperiment: hasExperiment ? undefined : (manifest.missingExperiment ?? 'older'),
    };
  }

  /** Returns the records of a list whose ID has been validated. See `readListFile`. */
  readList(id: string, task: YieldingTask): ReturnType<typeof readListFile> {
    return readListFile(this.#disk, `${this.folder}/${toListEntry(id)}`, task);
  }

  /** Returns the experiment, which is validated with its lists at the first call. */
  async readExperiment(task: YieldingTask): Promise<LoadedExperiment> {
    this.#experiment ??= await readExperimentFile(this.#disk, this.folder, this.#manifest, task);
    return this.#experiment;
  }

  /** Returns the recorded events and requests, or null if the archive contains no timeline. */
  async readRecording(task: YieldingTask): Promise<Recording | null> {
    const { lines, baseline } = this.#events;
    if (lines.length === 0) return null;
    const captured = await extractFrames(this.#disk, `${this.folder}/${ARCHIVE_FILES.frames}`, task);
    const { checks, selection } = this.view;
    const isCut = selection.fromMs !== null && baseline.length > 0;
    const isComplete = !isCut && checks.every(({ check }) => check !== 'timelineForgotten');
    return restoreRecording({ lines, baseline, captured, isComplete }, task);
  }
}
