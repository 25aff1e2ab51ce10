/** Read access to a partition of the lab's broker or of an opened log source. */

import type { ByteView } from '#core/inspect/views/byte-views.ts';
import type { BatchView, FileKind } from '#core/inspect/views/log-views.ts';
import type { RecordContentsView } from '#core/inspect/views/record-views.ts';
import type { LabSession } from '../../app/connection/lab-session.svelte.ts';

/** Identifies a partition. `opened` is the ID of an opened log source and is omitted for the lab's broker. */
export interface PartitionRef {
  readonly topic: string;
  readonly partition: number;
  readonly opened?: string | undefined;
}

/** Locates a batch: by base offset in the lab's log, or by segment and byte position in an opened file. */
export interface BatchLocator {
  readonly baseOffset: number;
  readonly segment: number;
  readonly position: number;
}

/** The range parameters of a `log.batches` call. */
export interface BatchRangeQuery {
  readonly fromOffset: number;
  readonly direction: 'up' | 'down';
  readonly recordsMax: number;
  /** With `batches`, `recordsMax` counts batches and records are omitted. Defaults to `records`. */
  readonly unit?: 'records' | 'batches';
}

/** Formats a partition as `topic-partition`, like its Kafka directory. */
export function formatPartitionName(ref: { readonly topic: string; readonly partition: number }): string {
  return `${ref.topic}-${ref.partition}`;
}

/** Matches the file name used as the topic of a segment opened outside a partition directory. */
const STANDALONE_SEGMENT = /^[0-9]{20}\.log$/;

/** Returns the display name of a partition or standalone segment. */
export function formatPartitionLabel({ topic, partition }: PartitionRef): string {
  return STANDALONE_SEGMENT.test(topic) ? topic : formatPartitionName({ topic, partition });
}

/** Removes the leading zeros from a segment file name. */
export function shortenFileName(name: string): string {
  return name.replace(/^0+(?=[0-9]+\.)/, '');
}

/** Returns whether two references identify the same partition of the same log source. */
export function isSamePartition(a: PartitionRef, b: PartitionRef): boolean {
  return a.topic === b.topic && a.partition === b.partition && a.opened === b.opened;
}

/** Reads one partition. All methods reject with `LabError` on failure. */
export interface RemotePartitionReader {
  readBatches(query: BatchRangeQuery): Promise<readonly BatchView[]>;
  readBatchBytes(target: BatchLocator): Promise<ByteView>;
  readFileBytes(file: SegmentFileRef): Promise<ByteView>;
  /** Reads a record's key, value and headers, each limited to `bytesMax` bytes. */
  readRecord(target: BatchLocator, offset: number, bytesMax: number): Promise<RecordContentsView>;
  /** Returns the offset of the first record at or after a timestamp, or null if there is none. */
  findOffsetForTime(timestampMs: number): Promise<number | null>;
}

/** A file of a segment, or of the partition. */
export interface SegmentFileRef {
  readonly segment: number;
  readonly kind: FileKind;
  readonly name: string;
}

/** Creates a reader for a partition of the lab's broker or of an opened log source. */
export function createPartitionReader(
  session: LabSession,
  { topic, partition: number, opened }: PartitionRef,
): RemotePartitionReader {
  const target = { topic, partition: number };
  if (opened !== undefined) return createOpenedReader(session, { ...target, id: opened });
  return {
    readBatches: async (query) => (await session.call('log.batches', { ...target, ...query })).value,
    readBatchBytes: ({ baseOffset }) => session.call('log.batchBytes', { ...target, baseOffset }),
    readRecord: (_, offset, bytesMax) => session.call('log.record', { ...target, offset, bytesMax }),
    readFileBytes: (file) =>
      session.call('log.fileBytes', { ...target, segment: file.segment, kind: file.kind, position: 0 }),
    findOffsetForTime: async (timestampMs) =>
      (await session.call('log.offsetForTime', { ...target, timestampMs })).offset,
  };
}

function createOpenedReader(
  session: LabSession,
  target: { readonly topic: string; readonly partition: number; readonly id: string },
): RemotePartitionReader {
  return {
    readBatches: async (query) => (await session.call('opened.records', { ...target, ...query })).value,
    readBatchBytes: ({ segment, position }) =>
      session.call('opened.batchBytes', { ...target, segment, position }),
    readRecord: ({ segment, position }, offset, bytesMax) =>
      session.call('opened.record', { ...target, segment, position, offset, bytesMax }),
    readFileBytes: ({ name }) => session.call('opened.fileBytes', { ...target, file: name, position: 0 }),
    findOffsetForTime: async (timestampMs) =>
      (await session.call('opened.offsetForTime', { ...target, timestampMs })).offset,
  };
}
