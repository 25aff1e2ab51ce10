import type { Disk } from '#core/base/disk.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { toFrameHexView } from '#core/inspect/pages/hex-view.ts';
import type { ByteView } from '#core/inspect/views/byte-views.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { SnapshotArchiveView } from '#core/lab-api/views/snapshot-views.ts';
import { ARCHIVE_FILES } from '#core/snapshot/archive/manifest.ts';
import type { VerifiedArchive } from '#core/snapshot/archive/read-archive.ts';
import { readTimeline, type TimelineLine } from '#core/snapshot/archive/timeline.ts';
import { extractFrame } from '#core/snapshot/capture/packet-capture.ts';
import type { TraceEvents } from '../trace/trace-source.ts';

/** A snapshot archive that has been extracted to a temporary directory. */
export class OpenedArchive {
  readonly folder: string;
  readonly view: SnapshotArchiveView;
  readonly #disk: Disk;
  /** Loaded on first access. */
  #lines: readonly TimelineLine[] | undefined;

  constructor(
    disk: Disk,
    folder: string,
    file: Pick<SnapshotArchiveView, 'archiveId' | 'name' | 'sizeBytes'>,
    { facts, verdicts, checks, corruptions, scenario }: VerifiedArchive,
  ) {
    this.#disk = disk;
    this.folder = folder;
    this.view = {
      ...file,
      directory: `${folder}/${ARCHIVE_FILES.logs}`,
      writtenBy: facts.writtenBy,
      createdAtMs: facts.createdAtMs,
      clusterId: facts.clusterId,
      point: facts.point,
      selection: facts.selection,
      partitions: facts.partitions.map((entry) => ({
        ...entry,
        verdicts: verdicts.get(partitionName(entry)) ?? {},
      })),
      timeline: facts.timeline,
      frames: { count: facts.frames.count, byApi: facts.frames.byApi },
      scenario,
      checks: [...checks, ...corruptions],
      decided: facts.decided,
    };
  }

  /** The recorded events, oldest first. Empty if the archive contains only logs. */
  get lines(): readonly TimelineLine[] {
    if (this.#lines === undefined) {
      const path = `${this.folder}/${ARCHIVE_FILES.timeline}`;
      const text = this.#disk.exists(path) ? this.#disk.readFile(path).toString('utf8') : '';
      this.#lines = [...readTimeline(text)];
    }
    return this.#lines;
  }

  /** Returns the recorded events for a transaction trace, or null if the archive contains only logs. */
  getTraceEvents(): TraceEvents | null {
    if (this.lines.length === 0) return null;
    const exchanges = this.lines.filter((line) => line.type === 'frame.exchanged');
    const processes = new Map(exchanges.map(({ data, process }) => [data.clientId, process]));
    const frames = new Set(exchanges.flatMap(({ data, packets }) => (packets == null ? [] : [data.frame])));
    return {
      events: this.lines,
      isComplete: this.view.checks.every(({ check }) => check !== 'timelineForgotten'),
      findProcessId: (clientId) => processes.get(clientId) ?? null,
      hasFrame: (frame) => frames.has(frame),
    };
  }

  readFrameBytes(frame: number, side: 'request' | 'response'): ByteView {
    const line = this.lines.find((entry) => entry.type === 'frame.exchanged' && entry.data.frame === frame);
    const packet = line?.packets?.[side] ?? null;
    const capture = `${this.folder}/${ARCHIVE_FILES.frames}`;
    if (line?.type !== 'frame.exchanged' || packet === null || !this.#disk.exists(capture)) {
      throw labError('NO_SUCH_FRAME', labMessage('lab.frameNotCaptured', { side, frame }));
    }
    const fullFrame = extractFrame(this.#disk.readFile(capture), packet);
    if (fullFrame === undefined)
      throw labError('NO_SUCH_FRAME', labMessage('lab.incompletePacket', { packet }));
    return toFrameHexView(fullFrame, frame, side, line.data);
  }
}
