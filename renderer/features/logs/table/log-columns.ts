/** Columns of the log table, with one row per record or one row per batch. */

import type { Snippet } from 'svelte';
import { formatId } from '#core/base/format-message.ts';
import { isTombstone } from '../../../drawings/record-facts.ts';
import { formatRecordPart, formatRemoval, formatTimestamp } from '../../../i18n/format-record.ts';
import { formatOffsets } from '../../../i18n/format-units.ts';
import type { Translator } from '../../../i18n/use-text.svelte.ts';
import { createMonoColumn, createNumberColumn } from '../../../ui/table/table-column.ts';
import { type DataRow, getRowRecord, getRowTimestamp } from '../paging/log-rows.ts';
import type { LogColumn } from './column-layout.svelte.ts';

interface ColumnOptions {
  readonly topic: string;
  readonly statusCell: Snippet<[DataRow]>;
  readonly hasPositions: boolean;
  readonly hasRemovals: boolean;
  readonly hasDates: () => boolean;
}

function createSharedColumns(text: Translator, { statusCell, hasDates }: ColumnOptions) {
  const { t } = text;
  const formatTime = (row: DataRow) => formatTimestamp(getRowTimestamp(row), text, hasDates());
  const getSequence = (row: DataRow) => getRowRecord(row)?.sequence ?? row.batch.baseSequence;
  const getId = ({ batch }: DataRow) => batch.transactionalId ?? '–';
  const onFirstRow =
    (field: 'position' | 'size') =>
    ({ offset, batch }: DataRow) =>
      offset === batch.baseOffset ? batch[field] : '';
  return {
    time: createMonoColumn(t('inspector.time'), formatTime, { isDim: true }),
    status: {
      title: t('logs.col.status'),
      text: (row) => t(`glyph.${row.batch.verdict}`),
      cell: statusCell,
      minWidth: 16,
    },
    pid: createNumberColumn(t('logs.col.pid'), ({ batch }) => formatId(batch.producerId)),
    epoch: createNumberColumn(t('logs.col.epoch'), ({ batch }) => batch.producerEpoch),
    sequence: createNumberColumn(t('logs.col.seq'), getSequence),
    id: { ...createMonoColumn(t('logs.col.txn'), getId), labelKind: 'name', minWidth: 14 },
    position: createNumberColumn(t('logs.col.position'), onFirstRow('position'), { isDim: true }),
    size: createNumberColumn(t('logs.col.sizeBytes'), onFirstRow('size'), { isDim: true }),
  } satisfies Record<string, LogColumn>;
}

/** Returns the column that an earlier position needs if records have since been removed. */
function listRemovalColumn(text: Translator, { hasRemovals }: ColumnOptions): LogColumn[] {
  const format = (row: DataRow) => formatRemoval(getRowRecord(row) ?? row.batch, text);
  return hasRemovals ? [{ ...createMonoColumn(text.t('logs.col.removedBy'), format), minWidth: 16 }] : [];
}

const toOptional = (column: LogColumn): LogColumn => ({ ...column, isOptional: true });

/** Returns the columns for batch rows. */
export function listBatchColumns(text: Translator, options: ColumnOptions): LogColumn[] {
  const { time, status, pid, epoch, sequence, id, position, size } = createSharedColumns(text, options);
  const formatRange = ({ batch }: DataRow) => formatOffsets(batch.baseOffset, batch.lastOffset);
  const offsets = createNumberColumn(text.t('logs.col.offsets'), formatRange);
  const count = createNumberColumn<DataRow>(text.t('logs.col.records'), ({ batch }) => batch.recordCount);
  const codec = createMonoColumn<DataRow>(text.t('inspector.codec'), (row) => row.batch.codec, {
    isDim: true,
  });
  const positions = options.hasPositions ? [toOptional(position)] : [];
  return [
    offsets,
    time,
    status,
    ...listRemovalColumn(text, options),
    count,
    pid,
    epoch,
    sequence,
    { ...id, isWide: true },
    codec,
    ...positions,
    size,
  ];
}

/** Returns the columns for record rows. Internal topics have fewer, to leave space for the decoded key and value. */
export function listRecordColumns(text: Translator, options: ColumnOptions): LogColumn[] {
  const { time, status, pid, epoch, sequence, id, position, size } = createSharedColumns(text, options);
  const isStateLog = options.topic === '__transaction_state';
  const isInternal = isStateLog || options.topic === '__consumer_offsets';
  const formatPart = (row: DataRow, part: 'key' | 'value'): string => {
    const record = getRowRecord(row);
    if (!record) return '';
    if (part === 'value' && !record.stored?.value && isTombstone(record))
      return text.t('stored.value.tombstone');
    return formatRecordPart(record, part, text);
  };
  const offset = createNumberColumn<DataRow>(text.t('logs.col.offset'), (row) => formatId(row.offset));
  const key: LogColumn = {
    ...createMonoColumn(text.t('logs.col.key'), (row) => formatPart(row, 'key')),
    labelKind: isInternal ? 'name' : 'content',
    minWidth: isInternal ? 36 : 9,
  };
  const value: LogColumn = {
    ...createMonoColumn(text.t('logs.col.value'), (row) => formatPart(row, 'value'), { isWide: true }),
    // A decoded value is a sentence, which is not shortened in the middle.
    labelKind: isInternal ? undefined : 'content',
    minWidth: 14,
    note: ({ batch: { marker } }) =>
      marker ? text.t('logs.coordinatorEpoch', { epoch: marker.coordinatorEpoch }) : '',
  };
  const main = [status, ...listRemovalColumn(text, options), key, value];
  if (isInternal) return [offset, toOptional(time), ...main, ...(isStateLog ? [] : [pid, epoch])];
  const others = options.hasPositions ? [id, position, size] : [id, size];
  return [offset, time, ...main, pid, epoch, sequence, ...others.map(toOptional)];
}
