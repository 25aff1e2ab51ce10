/** The text of the segment map. */

import { isMissingFile } from '#core/format/corruption-messages.ts';
import { formatContent, formatRecordName } from '#core/format/record-content.ts';
import type { CorruptionView } from '#core/inspect/views/corruption-views.ts';
import type { SegmentView } from '#core/inspect/views/log-views.ts';
import { FILE_KINDS, type SegmentBatch } from '#core/lab-api/views/disk-views.ts';
import { formatBytes, formatOffsets } from '../../i18n/format-units.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';
import type { DrawnRecord } from '../labels/record-labels.ts';
import { isTombstone } from '../record-facts.ts';
import type { SegmentCell } from './segment-cells.ts';

/** The text of a cell. */
export interface CellLabels {
  /** Set if the title and the detail are those of a single record. */
  readonly record?: DrawnRecord;
  readonly title: string;
  readonly detail: string;
  readonly offsets: string;
  /** The accessible name. */
  readonly name: string;
}

/** An index, producer snapshot or other file that accompanies a segment. */
export interface FileLabel {
  readonly name: string;
  readonly label: string;
  /** Null if the file is expected but does not exist. */
  readonly sizeBytes: number | null;
  readonly isCorrupt: boolean;
  /** True for an intact file of the whole partition, which is listed only if there is room or on request. */
  readonly isOptional: boolean;
}

/** Shortens the leading zeros in the name of a segment's file: `…003.log`. */
export function shortenFileName(name: string): string {
  return name.replace(/^0+(?=\d{3,}\.)/, '…');
}

/** Returns a segment's size and whether it is active. */
export function formatSegmentState({ isActive, sizeBytes }: SegmentView, t: Translate): string {
  return t(isActive ? 'segments.active' : 'segments.closed', { size: formatBytes(sizeBytes) });
}

/** Returns the text of a cell. */
export function labelCell(cell: SegmentCell, t: Translate): CellLabels {
  const count = cell.lastOffset - cell.firstOffset + 1;
  const offsets = count > 0 ? formatOffsets(cell.firstOffset, cell.lastOffset) : '';
  const plain = { title: '', detail: '', offsets, name: '' };
  switch (cell.kind) {
    case 'batch': {
      const { verdict, size } = cell.batch;
      const values = { offsets, count, status: t(`glyph.${verdict}`), size: formatBytes(size) };
      return { ...plain, ...labelBatch(cell.batch, t), name: t('segments.batch', values) };
    }
    case 'corruption': {
      const name = t('segments.corruptFrom', { byte: cell.corruption.position });
      return { ...plain, detail: name, name };
    }
    case 'fold': {
      const abort = cell.abort && t(`segments.abort.${cell.abort}`);
      const name = [t('segments.fold', { offsets }), abort].filter(Boolean).join(', ');
      return { offsets, title: abort ?? '…', detail: t('lane.folded', { count }), name };
    }
    case 'gap':
      return { ...plain, detail: t('glyph.gap') };
    case 'deleted':
      return { ...plain, detail: t('lane.deleted') };
    case 'empty':
      return { ...plain, detail: t(cell.segment.sizeBytes === 0 ? 'lane.empty' : 'segments.unread') };
  }
}

function labelBatch(
  { verdict, recordCount, baseOffset: offset, records: [record] }: SegmentBatch,
  t: Translate,
) {
  if (verdict === 'marker-commit') return { title: 'COMMIT' };
  if (verdict === 'marker-abort') return { title: 'ABORT' };
  if (record === undefined || recordCount > 1)
    return { detail: t('message.records', { count: recordCount }) };
  const { key, value } = record;
  const detail = key === null || value === key ? '' : formatContent(value);
  return {
    record: { key, value, offset },
    title: formatRecordName(record),
    detail: isTombstone(record) ? t('lane.tombstone') : detail,
  };
}

/** Returns the files to list under a segment. Those of the whole partition go with the active segment. */
export function labelFiles(
  { baseOffset, files, isActive }: SegmentView,
  corruptions: readonly CorruptionView[],
  t: Translate,
): FileLabel[] {
  const toLabel = (name: string) =>
    Number.parseInt(name, 10) === baseOffset ? name.replace(/^\d+/, '') : shortenFileName(name);
  const missing = corruptions
    .filter(({ segment, messages }) => segment === baseOffset && isMissingFile(messages.found))
    .map(({ file: name }) => {
      const label = t('segments.missing', { file: toLabel(name) });
      return { name, label, sizeBytes: null, isCorrupt: true, isOptional: false };
    });
  const existing = files
    .toSorted((a, b) => FILE_KINDS.indexOf(a.kind) - FILE_KINDS.indexOf(b.kind))
    .flatMap(({ name, kind, sizeBytes }) => {
      const isShared = kind === 'leader-epoch-checkpoint' || kind === 'partition-metadata';
      if (kind === 'log' || (isShared && !isActive)) return [];
      const isCorrupt = corruptions.some(({ file }) => file === name);
      return { name, label: toLabel(name), sizeBytes, isCorrupt, isOptional: isShared && !isCorrupt };
    });
  return [...missing, ...existing];
}
