<script lang="ts">
  /** The log table with one row per record or marker. */
  import type { Snippet } from 'svelte';
  import type { PartitionView } from '#core/inspect/views/log-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatId } from '../../../i18n/format.ts';
  import { formatRecordPart } from '../../../i18n/format-record.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Chip from '../../../ui/Chip.svelte';
  import type { TableColumn } from '../../../ui/table/table-column.ts';
  import { getRowRecord, type RecordRow } from '../paging/log-rows.ts';
  import { formatPartitionName, type PartitionRef } from '../partition-reader.ts';
  import LogRows from './LogRows.svelte';

  interface Props {
    readonly partition: PartitionView & PartitionRef;
    readonly empty: Snippet;
  }

  const { partition, empty }: Props = $props();
  const { logs } = useLabWindow();
  const text = useText();

  const KEY_CHARS = 18;
  const VALUE_CHARS = 28;
  const DECODED_KEY_CHARS = 32;
  const DECODED_VALUE_CHARS = 120;
  /** Columns hidden for internal topics, to leave space for the decoded key and value. */
  const HIDDEN_COLUMNS: { readonly [topic: string]: readonly string[] } = {
    __transaction_state: ['pid', 'epoch', 'seq', 'txn', 'byte', 'size'],
    __consumer_offsets: ['seq', 'txn', 'byte', 'size'],
  };
  /** Defined only for internal topics, whose keys and values are shown decoded. */
  const hiddenColumns = $derived(
    Object.hasOwn(HIDDEN_COLUMNS, partition.topic) ? HIDDEN_COLUMNS[partition.topic] : undefined,
  );
  const isInternal = $derived(hiddenColumns !== undefined);
  const truncate = (content: string, chars: number) => {
    // Count code points, so that a surrogate pair is never split.
    const characters = content.length > chars ? [...content.slice(0, 2 * chars + 2)] : [];
    return characters.length > chars ? `${characters.slice(0, chars).join('')}…` : content;
  };
  const isFirst = (row: RecordRow) => row.offset === row.batch.baseOffset;

  function formatValue(row: RecordRow): string {
    const { marker } = row.batch;
    if (marker !== null) return text.t('logs.coordinatorEpoch', { epoch: marker.coordinatorEpoch });
    return formatPart(row, 'value', isInternal ? DECODED_VALUE_CHARS : VALUE_CHARS);
  }

  function formatPart(row: RecordRow, part: 'key' | 'value', chars: number): string {
    const record = getRowRecord(row);
    if (record === undefined) return '';
    return truncate(formatRecordPart(record, part, text) ?? '', chars);
  }

  function formatSequence(row: RecordRow): string {
    return String(getRowRecord(row)?.sequence ?? row.batch.baseSequence);
  }

  const allColumns: readonly TableColumn<RecordRow>[] = $derived([
    {
      id: 'offset',
      title: text.t('logs.col.offset'),
      text: (row) => formatId(row.offset),
      isNumeric: true,
      isMono: true,
      width: '64px',
    },
    {
      id: 'verdict',
      title: text.t('logs.col.status'),
      text: (row) => text.t(`glyph.${row.batch.verdict}`),
      cell: statusCell,
      width: '138px',
    },
    {
      id: 'key',
      title: text.t('logs.col.key'),
      text: (row) => formatPart(row, 'key', isInternal ? DECODED_KEY_CHARS : KEY_CHARS),
      isMono: true,
    },
    {
      id: 'value',
      title: text.t('logs.col.value'),
      text: formatValue,
      isMono: true,
      isDim: true,
      isWide: true,
    },
    {
      id: 'pid',
      title: text.t('logs.col.pid'),
      text: (row) => formatId(row.batch.producerId),
      isNumeric: true,
      isMono: true,
      width: '64px',
    },
    {
      id: 'epoch',
      title: text.t('logs.col.epoch'),
      text: (row) => String(row.batch.producerEpoch),
      isNumeric: true,
      isMono: true,
      width: '60px',
    },
    {
      id: 'seq',
      title: text.t('logs.col.seq'),
      text: formatSequence,
      isNumeric: true,
      isMono: true,
      width: '52px',
    },
    {
      id: 'txn',
      title: text.t('logs.col.txn'),
      text: (row) => row.batch.transactionalId ?? '–',
      isMono: true,
    },
    {
      id: 'byte',
      title: text.t('logs.col.byte'),
      text: (row) => (isFirst(row) ? String(row.batch.position) : ''),
      isNumeric: true,
      isMono: true,
      isDim: true,
      width: '64px',
    },
    {
      id: 'size',
      title: text.t('logs.col.size'),
      text: (row) => (isFirst(row) ? String(row.batch.size) : ''),
      isNumeric: true,
      isMono: true,
      isDim: true,
      width: '56px',
    },
  ]);

  /** Below this width the position and size columns are hidden. The batch table and the inspector also show them. */
  const NARROW_PX = 810;
  let width = $state(0);
  const hiddenWhenNarrow = $derived(width > 0 && width < NARROW_PX ? ['byte', 'size'] : []);
  const columns = $derived(
    allColumns.filter(({ id }) => hiddenColumns?.includes(id) !== true && !hiddenWhenNarrow.includes(id)),
  );
  const label = $derived(text.t('logs.recordsOf', { partition: formatPartitionName(partition) }));
</script>

{#snippet statusCell(row: RecordRow)}
  <Chip glyph={row.batch.verdict} isFlat />
{/snippet}

<div class="table" bind:clientWidth={width}>
  <LogRows
    {label}
    {partition}
    {columns}
    found={logs.matchingRows}
    isRow={(row) => row.kind === 'record'}
    offsetOf={(row) => row.offset}
    {empty}
  />
</div>

<style>
  .table {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
</style>
