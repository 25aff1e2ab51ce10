import type { Clock } from '#core/base/clock.ts';
import type { RecordDeletion } from '#core/events/cleanup-fields.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { ExperimentView } from '#core/lab-api/experiment/experiment.ts';
import { formatListLine } from '#core/lab-api/records/list-setting.ts';
import type {
  SnapshotCheck,
  SnapshotScenario,
  SnapshotSelection,
} from '#core/lab-api/views/snapshot-views.ts';
import type { Story } from '#core/lab-api/views/story-views.ts';
import type { ApiDefinition } from '#core/protocol/schema/api.ts';
import { type CapturedFrame, PacketCapture } from '../capture/packet-capture.ts';
import { type ArchiveFile, trackProgress, writeAtomically } from '../save/write-file.ts';
import type { NameScope } from '../scope/names.ts';
import { type LogSnapshot, sumSizeBytes } from '../source/log-snapshot.ts';
import { hasPart } from '../source/resolve-selection.ts';
import type { StoredEntry } from '../zip/stored-entry.ts';
import { ZipWriter } from '../zip/zip-writer.ts';
import { ARCHIVE_FILES, toListEntry } from './entries.ts';
import type { ExportedList } from './list-file.ts';
import { MANIFEST_HEADER, type SnapshotManifest } from './manifest.ts';
import { verifyArchive } from './read-archive.ts';
import { renderReadme } from './render-readme.ts';
import { formatExperiment } from './stored-experiment.ts';
import { type PositionRange, selectStory } from './stored-story.ts';
import { countExcessLines, createExportScope, formatTimelineLine, isInTimeRange } from './timeline.ts';

const CHUNK_SIZE_MIN = 64 * 1024;

/** A captured request with what decides whether it is exported. */
export interface RecordedFrame extends CapturedFrame {
  readonly api: ApiDefinition;
  readonly version: number;
  readonly clientId: string | null;
  /** The topics in the request or its response. */
  readonly topics: readonly string[];
  /** True for a heartbeat or an empty fetch. */
  readonly isIdle: boolean;
  /** True if the request can contain a password. */
  readonly isSensitive: boolean;
  /** True if the bytes can contain names or records that a filter excludes. */
  readonly isOutOfScope?: boolean;
  /** True if the bytes can contain records that DeleteRecords removed. */
  readonly hasDeletedRecords?: boolean;
}

/** The events and request frames that the lab recorded. */
export interface SnapshotHistory {
  /** Oldest first. */
  readonly events: readonly AnyEvent[];
  /** Events that describe the state before `events` and after each period that they omit, each with that position. */
  readonly baseline: readonly AnyEvent[];
  /** All of the recording's, also those after `events`. */
  readonly deletions: readonly RecordDeletion[];
  readonly findFrame: (frame: number) => RecordedFrame | undefined;
  readonly findProcessId: (clientId: string | null) => string | null;
  readonly brokerPort: number;
  /** The time (epoch ms) from which a reader counts the times that it shows. */
  readonly originMs?: number | undefined;
}

/** The data to write to a snapshot archive. */
export interface ArchiveContents {
  readonly snapshot: LogSnapshot;
  /** The selection, with transactional IDs resolved to topics. */
  readonly selection: SnapshotSelection;
  /** The scope of a filtered export. The caller has applied it to the logs and the history. */
  readonly scope?: NameScope | undefined;
  /** Null for a snapshot of a directory, which has only logs. */
  readonly history: SnapshotHistory | null;
  /** By default it is missing as `empty`. */
  readonly experiment?: ExperimentView | undefined;
  /** The lists to which the history and the experiment refer. */
  readonly lists?: AsyncIterable<ExportedList> | undefined;
  readonly scenario: SnapshotScenario | null;
  /** The source's whole story, to which the selection is applied. */
  readonly story?: Story | null | undefined;
  /** The number of notes that the author wrote, if `story` already lacks some. */
  readonly noteCount?: number | undefined;
  /** Additional checks to record in the manifest. */
  readonly checks: readonly SnapshotCheck[];
  readonly writtenBy: string;
}

/** The archive to write. */
export interface ArchiveTarget extends ArchiveFile {
  readonly clock: Clock;
}

interface WrittenHistory extends Pick<SnapshotManifest, 'timeline' | 'frames' | 'checks'> {
  readonly range: PositionRange | null;
}

export interface WrittenArchive {
  readonly sizeBytes: number;
  readonly files: number;
  readonly manifest: SnapshotManifest;
  readonly story: Story | null;
}

/**
 * Writes a snapshot archive, which is a standard ZIP file. It is written under a temporary name, verified and then
 * renamed, so a failure leaves no partial file.
 * @throws {SnapshotChangedError} If the source files change during the export.
 * @throws {TaskCancelledError} If cancelled. I/O errors such as ENOSPC propagate.
 */
export async function writeArchive(
  target: ArchiveTarget,
  contents: ArchiveContents,
): Promise<WrittenArchive> {
  return writeAtomically(target.disk, target.path, 'fence', async (file) => {
    const written = await new ArchiveWriter(target, await ZipWriter.create(file, target.codecs)).write(
      contents,
    );
    const files = await verifyArchive({ ...target, path: file.path });
    return { sizeBytes: file.size(), files, ...written };
  });
}

class ArchiveWriter {
  readonly #target: ArchiveTarget;
  readonly #zip: ZipWriter;
  readonly #checksumLines: string[] = [];
  readonly #names = new Set<string>();
  readonly #nowMs: number;

  constructor(target: ArchiveTarget, zip: ZipWriter) {
    this.#target = target;
    this.#zip = zip;
    this.#nowMs = target.clock.nowMs();
  }

  async write(contents: ArchiveContents): Promise<Pick<WrittenArchive, 'manifest' | 'story'>> {
    if (hasPart(contents.selection, 'logs')) await this.#writeLogs(contents.snapshot);
    const { checks: historyChecks, range, ...history } = await this.#writeHistory(contents);
    for await (const list of contents.lists ?? []) await this.#writeList(list);
    const { experiment = { missing: 'empty' } } = contents;
    if ('experiment' in experiment)
      await this.#addText(ARCHIVE_FILES.experiment, [formatExperiment(experiment.experiment)]);
    const story = contents.story && selectStory(contents.story, contents, range);
    if (story) await this.#addText(ARCHIVE_FILES.story, [JSON.stringify(story, null, 1), '\n']);
    const omittedNotes =
      (contents.noteCount ?? contents.story?.notes.length ?? 0) - (story?.notes.length ?? 0);
    const scenario = hasPart(contents.selection, 'scenario') ? contents.scenario : null;
    if (scenario !== null) {
      const { verdicts, ...rest } = scenario;
      await this.#addText(ARCHIVE_FILES.scenario, [JSON.stringify(rest, null, 1), '\n']);
      await this.#addText(
        ARCHIVE_FILES.scenarioResults,
        verdicts.map((verdict) => `${JSON.stringify(verdict)}\n`),
      );
    }
    const manifest: SnapshotManifest = {
      ...MANIFEST_HEADER,
      writtenBy: contents.writtenBy,
      createdAtMs: contents.snapshot.capturedAtMs ?? this.#nowMs,
      point: contents.snapshot.point,
      clusterId: contents.snapshot.clusterId,
      selection: contents.selection,
      partitions: hasPart(contents.selection, 'logs') ? contents.snapshot.partitions : [],
      checks: [
        // These describe the logs, and a corruption check can quote their bytes.
        ...(hasPart(contents.selection, 'logs') ? contents.snapshot.checks : []),
        ...contents.checks,
        ...historyChecks,
        ...(omittedNotes === 0
          ? []
          : [{ check: 'notesOmitted', outcome: 'note', params: { count: omittedNotes } } as const]),
      ],
      decided: hasPart(contents.selection, 'logs') ? contents.snapshot.decided : [],
      ...history,
      scenario: scenario?.id ?? null,
      ...('missing' in experiment && {
        missingExperiment: experiment.missing,
        unsentTopics: experiment.unsentTopics,
      }),
    };
    const stored = { ...manifest, checks: manifest.checks.map(({ messages, ...check }) => check) };
    await this.#addText(ARCHIVE_FILES.manifest, [JSON.stringify(stored, null, 1), '\n']);
    await this.#addText(ARCHIVE_FILES.readme, [
      renderReadme(manifest, {
        createdAt: formatIsoTime(this.#nowMs),
        hasHistory: contents.history !== null,
        entries: this.#names,
        story: story ?? null,
        logs: contents.snapshot,
      }),
    ]);
    await this.#addText(ARCHIVE_FILES.checksums, [...this.#checksumLines]);
    await this.#zip.finish();
    return { manifest, story: story ?? null };
  }

  async #writeLogs(snapshot: LogSnapshot): Promise<void> {
    const { task } = this.#target;
    task.beginPhase('logs', sumSizeBytes(snapshot.files));
    for (const { path, modifiedMs, contents, stored } of snapshot.files) {
      await this.#addChunks(
        `${ARCHIVE_FILES.logs}/${path}`,
        modifiedMs,
        trackProgress(contents(), task),
        stored,
      );
      await task.yieldIfDue();
    }
    snapshot.assertUnchanged();
  }

  async #writeList({ id, records }: ExportedList): Promise<void> {
    const lines: Buffer[] = [];
    for (const record of records) {
      lines.push(Buffer.from(formatListLine(record)));
      await this.#target.task.yieldIfDue();
    }
    await this.#addChunks(toListEntry(id), this.#nowMs, coalesceChunks(lines));
  }

  async #writeHistory({ history, selection }: ArchiveContents): Promise<WrittenHistory> {
    const hasTimeline = hasPart(selection, 'timeline');
    const hasFrames = hasPart(selection, 'frames');
    const { events, frames: recorded, evictedCount, checks } = selectHistory(history, selection);
    const frames = hasFrames ? recorded : [];
    const capture = new PacketCapture(frames, {
      brokerPort: history?.brokerPort ?? 0,
      getClientPort: createPortLookup(history?.events ?? []),
    });
    const timelineEvents =
      history !== null && hasTimeline
        ? await this.#writeTimeline(events, selection, {
            findProcessId: history.findProcessId,
            findPackets: (frame) => capture.packets.get(frame),
          })
        : [];
    const isWhole = timelineEvents.length === events.length;
    // The baseline describes the position before the first selected event, so it is useless without that event.
    if (history !== null && hasTimeline && isWhole) await this.#writeBaseline(history, selection);
    if (history !== null && hasFrames) await this.#addPart('frames', capture.contents());
    const notes: SnapshotCheck[] = [];
    if (hasTimeline && hasFrames && evictedCount > 0)
      notes.push({ check: 'framesForgotten', outcome: 'note', params: { count: evictedCount } });
    if (hasTimeline && !isWhole) notes.push({ check: 'timelineForgotten', outcome: 'note', params: {} });
    return {
      checks: [...notes, ...checks],
      range: history && findRange(history, selection, { timelineEvents, isWhole }),
      timeline: {
        events: timelineEvents.length,
        firstMs: timelineEvents[0]?.atMs ?? null,
        lastMs: timelineEvents.at(-1)?.atMs ?? null,
        originMs: history?.originMs,
        byType: countBy(timelineEvents.map(({ type }) => type)),
      },
      frames: {
        count: frames.length,
        packets: capture.packetCount,
        brokerPort: history?.brokerPort ?? 0,
        byApi: countBy(frames.map(({ api }) => api.name)),
      },
    };
  }

  /** Writes the newest events that fit into a timeline, and returns them. */
  async #writeTimeline(
    events: readonly AnyEvent[],
    selection: SnapshotSelection,
    lookups: Parameters<typeof formatTimelineLine>[2],
  ): Promise<readonly AnyEvent[]> {
    const scope = createExportScope(selection);
    const lines: Buffer[] = [];
    for (const event of events) {
      lines.push(Buffer.from(formatTimelineLine(event, scope, lookups)));
      await this.#target.task.yieldIfDue();
    }
    const excess = await countExcessLines(lines, this.#target.task);
    await this.#addPart('timeline', lines.slice(excess));
    return events.slice(excess);
  }

  /** Writes the baseline, unless it exceeds the limits of a reader. */
  async #writeBaseline(
    { baseline, findProcessId }: SnapshotHistory,
    selection: SnapshotSelection,
  ): Promise<void> {
    const scope = createExportScope(selection);
    const lines = baseline.map((event) =>
      Buffer.from(formatTimelineLine(event, scope, { findProcessId, findPackets: () => undefined })),
    );
    if (lines.length > 0 && (await countExcessLines(lines, this.#target.task, ARCHIVE_FILES.baseline)) === 0)
      await this.#addChunks(ARCHIVE_FILES.baseline, this.#nowMs, coalesceChunks(lines));
  }

  #addPart(part: 'timeline' | 'frames', chunks: Iterable<Buffer>): Promise<void> {
    const { task } = this.#target;
    task.beginPhase(part);
    return this.#addChunks(ARCHIVE_FILES[part], this.#nowMs, trackProgress(coalesceChunks(chunks), task));
  }

  #addText(name: string, chunks: readonly string[]): Promise<void> {
    return this.#addChunks(name, this.#nowMs, coalesceChunks(chunks.map((chunk) => Buffer.from(chunk))));
  }

  async #addChunks(
    name: string,
    modifiedMs: number,
    contents: Iterable<Buffer> | AsyncIterable<Buffer>,
    stored?: StoredEntry,
  ): Promise<void> {
    const { sha256 } = await this.#zip.add({ name, modifiedMs, contents, stored });
    this.#names.add(name);
    this.#checksumLines.push(`${sha256}  ${name}\n`);
  }
}

/**
 * Returns the events in a selection's time range, the frames of their requests, the number of frames that are no longer
 * in memory, and a check if frames are omitted.
 */
export function selectHistory(history: SnapshotHistory | null, selection: SnapshotSelection) {
  const findFrame = (event: AnyEvent) =>
    event.type === 'frame.exchanged' ? history?.findFrame(event.data.frame) : undefined;
  const events = history?.events.filter((event) => isInTimeRange(event, selection)) ?? [];
  const exchanges = events.filter(({ type }) => type === 'frame.exchanged');
  const retained = [...new Set(exchanges.flatMap((event) => findFrame(event) ?? []))];
  const harmless = retained.filter(({ isSensitive }) => !isSensitive);
  const inScope = harmless.filter(({ isOutOfScope }) => !isOutOfScope);
  const frames = inScope.filter(({ hasDeletedRecords }) => !hasDeletedRecords);
  const report = (check: SnapshotCheck['check'], count: number): SnapshotCheck[] =>
    count > 0 && hasPart(selection, 'frames') ? [{ check, outcome: 'note', params: { count } }] : [];
  const checks = [
    ...report('mixedRequestsOmitted', harmless.length - inScope.length),
    ...report('deletedRequestsOmitted', inScope.length - frames.length),
    ...report('sensitiveRequestsOmitted', retained.length - harmless.length),
  ];
  return { events, frames, evictedCount: exchanges.length - retained.length, checks };
}

/** Returns the positions that a written timeline covers, including those of events that only concern other topics. */
export function findRange(
  { events, baseline }: SnapshotHistory,
  { toMs }: SnapshotSelection,
  {
    timelineEvents: [oldest],
    isWhole,
  }: { readonly timelineEvents: readonly AnyEvent[]; readonly isWhole: boolean },
): PositionRange | null {
  if (oldest === undefined) return null;
  const firstLater = events.find(({ atMs }) => toMs !== null && atMs > toMs);
  const start = baseline.find(({ seq }) => seq < oldest.seq)?.seq ?? 0;
  return { first: isWhole ? start : oldest.seq, last: (firstLater?.seq ?? Infinity) - 1 };
}

/** Returns a lookup of client ports, built from the retained `connection.opened` events. */
function createPortLookup(events: readonly AnyEvent[]): (connection: number) => number | undefined {
  const ports = new Map<number, number>();
  for (const event of events) {
    if (event.type !== 'connection.opened') continue;
    const port = Number(/:([0-9]+)$/.exec(event.data.remoteAddress)?.[1]);
    if (port > 0 && port < 65_536) ports.set(event.data.connection, port);
  }
  return (connection) => ports.get(connection);
}

function countBy(names: readonly string[]): { readonly [name: string]: number } {
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return Object.fromEntries([...counts].sort(([a], [b]) => (a < b ? -1 : 1)));
}

function formatIsoTime(ms: number): string {
  // biome-ignore lint/style/noRestrictedGlobals: formats a timestamp without reading the clock.
  return new Date(ms).toISOString();
}

/**
 * Merges small chunks into chunks of at least 64 KiB (except the last), because each chunk costs one call to the
 * compressor.
 */
function* coalesceChunks(chunks: Iterable<Buffer>): Generator<Buffer, void> {
  let pending: Buffer[] = [];
  let size = 0;
  for (const chunk of chunks) {
    pending.push(chunk);
    size += chunk.length;
    if (size < CHUNK_SIZE_MIN) continue;
    yield Buffer.concat(pending);
    pending = [];
    size = 0;
  }
  if (size > 0) yield Buffer.concat(pending);
}
