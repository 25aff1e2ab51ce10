<script lang="ts">
  /** The log table with one row per batch or marker. */
  import type { Snippet } from 'svelte';
  import type { PartitionView } from '#core/inspect/views/log-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatId } from '../../../i18n/format.ts';
  import { formatOffsets } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Chip from '../../../ui/Chip.svelte';
  import type { TableColumn } from '../../../ui/table/table-column.ts';
  import type { BatchRow } from '../paging/log-rows.ts';
  import { formatPartitionName, type PartitionRef } from '../partition-reader.ts';
  import LogRows from './LogRows.svelte';

  interface Props {
    readonly partition: PartitionView & PartitionRef;
    readonly empty: Snippet;
  }

  const { partition, empty }: Props = $props();
  const { logs } = useLabWindow();
  const text = useText();

  const columns: readonly TableColumn<BatchRow>[] = $derived([
    {
      id: 'offsets',
      title: text.t('logs.col.offsets'),
      text: ({ batch }) => formatOffsets(batch.baseOffset, batch.lastOffset),
      isNumeric: true,
      isMono: true,
      width: '88px',
    },
    {
      id: 'verdict',
      title: text.t('logs.col.status'),
      text: ({ batch }) => text.t(`glyph.${batch.verdict}`),
      cell: statusCell,
      width: '138px',
    },
    {
      id: 'records',
      title: text.t('logs.col.records'),
      text: ({ batch }) => String(batch.recordCount),
      isNumeric: true,
      isMono: true,
    },
    {
      id: 'pid',
      title: text.t('logs.col.pid'),
      text: ({ batch }) => formatId(batch.producerId),
      isNumeric: true,
      isMono: true,
    },
    {
      id: 'epoch',
      title: text.t('logs.col.epoch'),
      text: ({ batch }) => String(batch.producerEpoch),
      isNumeric: true,
      isMono: true,
    },
    {
      id: 'seq',
      title: text.t('logs.col.seq'),
      text: ({ batch }) => String(batch.baseSequence),
      isNumeric: true,
      isMono: true,
    },
    {
      id: 'txn',
      title: text.t('logs.col.txn'),
      text: ({ batch }) => batch.transactionalId ?? '–',
      isMono: true,
    },
    {
      id: 'codec',
      title: text.t('logs.col.codec'),
      text: ({ batch }) => batch.codec,
      isMono: true,
      isDim: true,
    },
    {
      id: 'byte',
      title: text.t('logs.col.byte'),
      text: ({ batch }) => String(batch.position),
      isNumeric: true,
      isMono: true,
      isDim: true,
    },
    {
      id: 'size',
      title: text.t('logs.col.size'),
      text: ({ batch }) => String(batch.size),
      isNumeric: true,
      isMono: true,
      isDim: true,
    },
  ]);

  const label = $derived(text.t('logs.batchesOf', { partition: formatPartitionName(partition) }));
</script>

{#snippet statusCell({ batch }: BatchRow)}
  <Chip glyph={batch.verdict} isFlat />
{/snippet}

<LogRows
  {label}
  {partition}
  {columns}
  found={logs.matchingBatchRows}
  isRow={(row) => row.kind === 'batch'}
  offsetOf={({ batch }) => batch.baseOffset}
  {empty}
/>
