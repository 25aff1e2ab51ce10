/** Annotates index, producer snapshot and checkpoint files for the hex view, up to the first malformed entry. */

import type { EntryLayout, FieldTypes } from '#core/format/entry-layout.ts';
import {
  OFFSET_INDEX_ENTRY,
  TIME_INDEX_ENTRY,
  TXN_INDEX_ENTRY,
  TXN_INDEX_VERSION,
} from '#core/format/indexes.ts';
import {
  computeProducerSnapshotCrc,
  PRODUCER_SNAPSHOT_ENTRY,
  PRODUCER_SNAPSHOT_HEADER,
  PRODUCER_SNAPSHOT_VERSION,
} from '#core/format/producer-snapshot.ts';
import { decodeMessage } from '#core/protocol/decode-messages.ts';
import { formatChecksum } from '#core/protocol/records/checksum.ts';
import type { ByteMessageId } from '../views/byte-messages.ts';
import type { SourceFileKind } from '../views/log-views.ts';
import { annotateLines } from './annotate-text.ts';
import type { ByteAnnotations, ByteAnnotator, FieldDetails } from './byte-annotator.ts';
import { annotate } from './byte-annotator.ts';

/** Descriptions of the producer snapshot fields in which a negative value means "none". */
const ABSENT_VALUES: { readonly [field: string]: ByteMessageId } = {
  lastSequence: 'snapshot.noSequence',
  lastOffset: 'snapshot.noOffset',
  timestamp: 'snapshot.noTimestamp',
  coordinatorEpoch: 'snapshot.noMarker',
  currentTxnFirstOffset: 'snapshot.noTransaction',
};

type DescribeField<T> = (name: keyof T & string, value: number) => FieldDetails;

/** Location of the bytes being annotated. */
export interface FileContext {
  /** Base offset of the segment. */
  readonly baseOffset: number;
  /** File position of the first byte. Must be 0 or the start of an entry. */
  readonly position: number;
}

/**
 * Annotates the fields that start within the first `shownMax` bytes. `bytes` may end inside an entry that starts
 * after `shownMax`.
 */
export function annotateFile(
  kind: Exclude<SourceFileKind, 'log'>,
  bytes: Buffer,
  context: FileContext & { readonly shownMax?: number },
): ByteAnnotations {
  return annotate(bytes, (annotator) => walkFile(kind, annotator, context), context.shownMax);
}

function walkFile(
  kind: Exclude<SourceFileKind, 'log'>,
  annotator: ByteAnnotator,
  context: FileContext,
): void {
  const toParams = (name: string, value: number) =>
    name === 'relativeOffset' ? { offset: context.baseOffset + value } : {};
  switch (kind) {
    case 'index':
      annotateIndex(annotator, OFFSET_INDEX_ENTRY, (name, value) => ({
        description: `index.${name}`,
        params: toParams(name, value),
      }));
      break;
    case 'timeindex':
      annotateIndex(annotator, TIME_INDEX_ENTRY, (name, value) => ({
        description: `timeindex.${name}`,
        params: toParams(name, value),
      }));
      break;
    case 'txnindex':
      annotateIndex(annotator, TXN_INDEX_ENTRY, (name, value) => {
        if (name === 'version' && value !== TXN_INDEX_VERSION)
          annotator.reader.fail(decodeMessage('lab.decode.entryVersion', { version: value }));
        return {
          description: `txnindex.${name}`,
          isDeciding: name !== 'version' && name !== 'lastStableOffset',
        };
      });
      break;
    case 'snapshot':
      annotateProducerSnapshot(annotator, context);
      break;
    default:
      annotateLines(annotator, kind);
  }
}

function annotateEntry<T extends FieldTypes>(
  annotator: ByteAnnotator,
  layout: EntryLayout<T>,
  prefix: string,
  explain: DescribeField<T>,
): void {
  for (const { name, type } of layout.fields)
    annotator.read(prefix + name, type, (value) => explain(name, value));
}

function annotateIndex<T extends FieldTypes>(
  annotator: ByteAnnotator,
  layout: EntryLayout<T>,
  explain: DescribeField<T>,
): void {
  const { reader } = annotator;
  for (let i = 0; reader.remaining > 0; i++) {
    if (reader.remaining < layout.size)
      reader.fail(decodeMessage('lab.decode.entrySize', { size: layout.size, remain: reader.remaining }));
    annotateEntry(annotator, layout, `[${i}].`, explain);
  }
}

function annotateProducerSnapshot(annotator: ByteAnnotator, { position }: FileContext): void {
  const { reader } = annotator;
  let count = Number.POSITIVE_INFINITY;
  if (position === 0) {
    annotateEntry(annotator, PRODUCER_SNAPSHOT_HEADER, '', (name, value) => {
      if (name === 'producerEntries') return { description: 'snapshot.count' };
      if (name === 'version') {
        if (value !== PRODUCER_SNAPSHOT_VERSION)
          reader.fail(decodeMessage('lab.decode.snapshotVersion', { version: value }));
        return { description: 'snapshot.version' };
      }
      const computed = computeProducerSnapshotCrc(reader.buffer);
      return {
        value: formatChecksum(value),
        description: value === computed ? 'snapshot.crc' : 'snapshot.crcWrong',
        params: { computed: formatChecksum(computed) },
      };
    });
    count = PRODUCER_SNAPSHOT_HEADER.read(reader.buffer).producerEntries;
  }
  for (let i = 0; i < count && reader.remaining > 0; i++) {
    annotateEntry(annotator, PRODUCER_SNAPSHOT_ENTRY, `[${i}].`, (name, value) => ({
      description: (value < 0 ? ABSENT_VALUES[name] : undefined) ?? `snapshot.${name}`,
      isDeciding: name === 'producerEpoch' || name === 'currentTxnFirstOffset',
      depth: 1,
    }));
  }
}
