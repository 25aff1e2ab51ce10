/** Annotates index, producer snapshot and checkpoint files for the hex view, up to the first malformed entry. */

import type { ByteMessageId } from '#core/lab-api/views/byte-messages.ts';
import type { SourceFileKind } from '#core/lab-api/views/log-source-views.ts';
import { crc32c } from '#core/protocol/records/checksum.ts';
import { annotateBatch } from './annotate-batch.ts';
import {
  annotateCleanShutdown,
  annotateLeaderEpochs,
  annotateOffsetCheckpoint,
  annotatePartitionMetadata,
  annotateProperties,
} from './annotate-text.ts';
import type { ByteAnnotations, ByteAnnotator } from './byte-annotator.ts';
import { annotate } from './byte-annotator.ts';

const SNAPSHOT_CRC_FROM = 6;

/** Location of the bytes being annotated. */
export interface FileContext {
  /** Base offset of the segment. */
  readonly baseOffset: number;
  /** File position of the first byte. Must be 0 or the start of an entry. */
  readonly position: number;
}

/**
 * Annotates the fields that start within the first `shownMax` bytes. For a `.log`, `bytes` must be one batch. For other
 * files it may end inside an entry that starts after `shownMax`.
 */
export function annotateFile(
  kind: SourceFileKind,
  bytes: Buffer,
  context: FileContext & { readonly shownMax?: number },
): ByteAnnotations {
  const { shownMax } = context;
  if (kind === 'log') return annotateBatch(bytes, shownMax);
  return annotate(bytes, (annotator) => walkFile(kind, annotator, context), shownMax);
}

function walkFile(
  kind: Exclude<SourceFileKind, 'log'>,
  annotator: ByteAnnotator,
  context: FileContext,
): void {
  switch (kind) {
    case 'index':
      forEachEntry(annotator, 8, (i) => annotateIndexEntry(annotator, i, context));
      break;
    case 'timeindex':
      forEachEntry(annotator, 12, (i) => annotateTimeIndexEntry(annotator, i, context));
      break;
    case 'txnindex':
      forEachEntry(annotator, 34, (i) => annotateTransactionIndexEntry(annotator, i));
      break;
    case 'snapshot':
      annotateProducerSnapshot(annotator, context);
      break;
    case 'leader-epoch-checkpoint':
      annotateLeaderEpochs(annotator);
      break;
    case 'partition-metadata':
      annotatePartitionMetadata(annotator);
      break;
    case 'offset-checkpoint':
      annotateOffsetCheckpoint(annotator);
      break;
    case 'meta-properties':
      annotateProperties(annotator);
      break;
    case 'clean-shutdown':
      annotateCleanShutdown(annotator);
      break;
  }
}

function forEachEntry(annotator: ByteAnnotator, size: number, entry: (index: number) => void): void {
  for (let i = 0; annotator.reader.remaining > 0; i++) {
    if (annotator.reader.remaining < size)
      annotator.reader.fail(`an entry has ${size} bytes, ${annotator.reader.remaining} are left`);
    entry(i);
  }
}

function annotateIndexEntry(annotator: ByteAnnotator, index: number, { baseOffset }: FileContext): void {
  annotator.readField(
    (r) => r.int32(),
    (value) => ({
      name: `[${index}].relativeOffset`,
      type: 'int32',
      value,
      say: 'index.relativeOffset',
      params: { offset: baseOffset + value },
    }),
  );
  annotator.readField(
    (r) => r.int32(),
    (value) => ({ name: `[${index}].position`, type: 'int32', value, say: 'index.position' }),
  );
}

function annotateTimeIndexEntry(annotator: ByteAnnotator, index: number, { baseOffset }: FileContext): void {
  annotator.readField(
    (r) => r.int64(),
    (value) => ({ name: `[${index}].timestamp`, type: 'int64', value, say: 'timeindex.timestamp' }),
  );
  annotator.readField(
    (r) => r.int32(),
    (value) => ({
      name: `[${index}].relativeOffset`,
      type: 'int32',
      value,
      say: 'timeindex.relativeOffset',
      params: { offset: baseOffset + value },
    }),
  );
}

function annotateTransactionIndexEntry(annotator: ByteAnnotator, index: number): void {
  const name = (field: string): string => `[${index}].${field}`;
  annotator.readField(
    (r) => {
      const version = r.int16();
      if (version !== 0) r.fail(`entry of version ${version}`);
      return version;
    },
    (value) => ({ name: name('version'), type: 'int16', value, say: 'txnindex.version' }),
  );
  annotator.readField(
    (r) => r.int64(),
    (value) => ({
      name: name('producerId'),
      type: 'int64',
      value,
      say: 'txnindex.producerId',
      isDeciding: true,
    }),
  );
  annotator.readField(
    (r) => r.int64(),
    (value) => ({
      name: name('firstOffset'),
      type: 'int64',
      value,
      say: 'txnindex.firstOffset',
      isDeciding: true,
    }),
  );
  annotator.readField(
    (r) => r.int64(),
    (value) => ({
      name: name('lastOffset'),
      type: 'int64',
      value,
      say: 'txnindex.lastOffset',
      isDeciding: true,
    }),
  );
  annotator.readField(
    (r) => r.int64(),
    (value) => ({ name: name('lastStableOffset'), type: 'int64', value, say: 'txnindex.lastStableOffset' }),
  );
}

function annotateProducerSnapshot(annotator: ByteAnnotator, { position }: FileContext): void {
  const { buffer } = annotator.reader;
  let count = Number.POSITIVE_INFINITY;
  if (position === 0) {
    annotator.readField(
      (r) => {
        const version = r.int16();
        if (version !== 1) r.fail(`producer snapshot of version ${version}`);
        return version;
      },
      (value) => ({ name: 'version', type: 'int16', value, say: 'snapshot.version' }),
    );
    const computed = crc32c(buffer.subarray(SNAPSHOT_CRC_FROM)) >>> 0;
    annotator.readField(
      (r) => r.uint32(),
      (value) => ({
        name: 'crc',
        type: 'uint32',
        value: `0x${value.toString(16).padStart(8, '0')}`,
        say: value === computed ? 'snapshot.crc' : 'snapshot.crcWrong',
        params: { computed: `0x${computed.toString(16).padStart(8, '0')}` },
      }),
    );
    count = annotator.readField(
      (r) => r.int32(),
      (value) => ({ name: 'producerEntries', type: 'int32', value, say: 'snapshot.count' }),
    );
  }
  for (let i = 0; i < count && annotator.reader.remaining > 0; i++) annotateSnapshotEntry(annotator, i);
}

function annotateSnapshotEntry(annotator: ByteAnnotator, index: number): void {
  /** Annotates an int64 field. `absentKey` is the message key for negative values. */
  const annotateInt64 = (field: string, messageKey: ByteMessageId, absentKey = messageKey): void => {
    annotator.readField(
      (r) => r.int64(),
      (value) => ({
        name: `[${index}].${field}`,
        type: 'int64',
        value,
        say: value < 0 ? absentKey : messageKey,
        depth: 1,
      }),
    );
  };
  const annotateInt32 = (field: string, messageKey: ByteMessageId, absentKey = messageKey): void => {
    annotator.readField(
      (r) => r.int32(),
      (value) => ({
        name: `[${index}].${field}`,
        type: 'int32',
        value,
        say: value < 0 ? absentKey : messageKey,
        depth: 1,
      }),
    );
  };
  annotateInt64('producerId', 'snapshot.producerId');
  annotator.readField(
    (r) => r.int16(),
    (value) => ({
      name: `[${index}].producerEpoch`,
      type: 'int16',
      value,
      say: 'snapshot.producerEpoch',
      isDeciding: true,
      depth: 1,
    }),
  );
  annotateInt32('lastSequence', 'snapshot.lastSequence', 'snapshot.noSequence');
  annotateInt64('lastOffset', 'snapshot.lastOffset', 'snapshot.noOffset');
  annotateInt32('offsetDelta', 'snapshot.offsetDelta');
  annotateInt64('timestamp', 'snapshot.timestamp', 'snapshot.noTimestamp');
  annotateInt32('coordinatorEpoch', 'snapshot.coordinatorEpoch', 'snapshot.noMarker');
  annotator.readField(
    (r) => r.int64(),
    (value) => ({
      name: `[${index}].currentTxnFirstOffset`,
      type: 'int64',
      value,
      say: value < 0 ? 'snapshot.noTransaction' : 'snapshot.currentTxnFirstOffset',
      isDeciding: true,
      depth: 1,
    }),
  );
}
