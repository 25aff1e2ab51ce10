/** Columns of the log table, with one row per record or one row per batch. */

import type { Snippet } from 'svelte';
import { formatId } from '#core/base/format-message.ts';
import { fitColumns } from '../../../drawings/marks/text-width.ts';
import { isTombstone } from '../../../drawings/record-facts.ts';
import { formatRecordPart } from '../../../i18n/format-record.ts';
import { formatOffsets } from '../../../i18n/format-units.ts';
import type { Translator } from '../../../i18n/use-text.svelte.ts';
import { createMonoColumn, createNumberColumn, type TableColumn } from '../../../ui/table/table-column.ts';
import { type DataRow, getRowRecord } from '../paging/log-rows.ts';

type Column = TableColumn<DataRow>;

const CHARS_MAX = { key: 18, value: 28 };
const DECODED_CHARS_MAX = { key: 32, value: 120 };

function createSharedColumns({ t }: Translator, cell: Snippet<[DataRow]>) {
  const getSequence = (row: DataRow) => getRowRecord(row)?.sequence ?? row.batch.baseSequence;
  const onFirstRow =
    (field: 'position' | 'size') =>
    ({ offset, batch }: DataRow) =>
      offset === batch.baseOffset ? batch[field] : '';
  return {
    status: {
      title: t('logs.col.status'),
      text: (row) => t(`glyph.${row.batch.verdict}`),
      cell,
      width: '138px',
    },
    pid: createNumberColumn(t('logs.col.pid'), ({ batch }) => formatId(batch.producerId)),
    epoch: createNumberColumn(t('logs.col.epoch'), ({ batch }) => batch.producerEpoch),
    sequence: createNumberColumn(t('logs.col.seq'), getSequence),
    id: createMonoColumn(t('logs.col.txn'), ({ batch }) => batch.transactionalId ?? '–'),
    position: createNumberColumn(t('logs.col.position'), onFirstRow('position'), { isDim: true }),
    size: createNumberColumn(t('logs.col.sizeBytes'), onFirstRow('size'), { isDim: true }),
  } satisfies Record<string, Column>;
}

/** Returns the columns for batch rows. */
export function listBatchColumns(
  text: Translator,
  statusCell: Snippet<[DataRow]>,
  hasPositions: boolean,
): Column[] {
  const { status, pid, epoch, sequence, id, position, size } = createSharedColumns(text, statusCell);
  const formatRange = ({ batch }: DataRow) => formatOffsets(batch.baseOffset, batch.lastOffset);
  const offsets = createNumberColumn(text.t('logs.col.offsets'), formatRange, { width: '88px' });
  const count: Column = createNumberColumn(text.t('logs.col.records'), ({ batch }) => batch.recordCount);
  const codec: Column = createMonoColumn(text.t('inspector.codec'), (row) => row.batch.codec, {
    isDim: true,
  });
  return [offsets, status, count, pid, epoch, sequence, id, codec, ...(hasPositions ? [position] : []), size];
}

/** Returns the columns for record rows. Internal topics have fewer, to leave space for the decoded key and value. */
export function listRecordColumns(
  text: Translator,
  statusCell: Snippet<[DataRow]>,
  {
    topic,
    isNarrow,
    hasPositions,
  }: { readonly topic: string; readonly isNarrow: boolean; readonly hasPositions: boolean },
): Column[] {
  const { status, pid, epoch, sequence, id, position, size } = createSharedColumns(text, statusCell);
  const isStateLog = topic === '__transaction_state';
  const isInternal = isStateLog || topic === '__consumer_offsets';
  const formatPart = (row: DataRow, part: 'key' | 'value'): string => {
    const record = getRowRecord(row);
    if (!record) return '';
    if (part === 'value' && !record.stored?.value && isTombstone(record))
      return text.t('stored.value.tombstone');
    return fitColumns(
      formatRecordPart(record, part, text),
      (isInternal ? DECODED_CHARS_MAX : CHARS_MAX)[part],
    );
  };
  const formatValue = (row: DataRow): string =>
    row.batch.marker === null
      ? formatPart(row, 'value')
      : text.t('logs.coordinatorEpoch', { epoch: row.batch.marker.coordinatorEpoch });
  const columns: Column[] = [
    createNumberColumn(text.t('logs.col.offset'), (row) => formatId(row.offset), { width: '64px' }),
    status,
    createMonoColumn(text.t('logs.col.key'), (row) => formatPart(row, 'key')),
    createMonoColumn(text.t('logs.col.value'), formatValue, {
      isDim: true,
      isWide: true,
      keepsEnd: !isInternal,
    }),
  ];
  if (!isStateLog) columns.push({ ...pid, width: '64px' }, { ...epoch, width: '60px' });
  if (!isInternal) columns.push({ ...sequence, width: '52px' }, id);
  if (isInternal || isNarrow) return columns;
  if (hasPositions) columns.push({ ...position, width: '64px' });
  return [...columns, { ...size, width: '56px' }];
}
