<script lang="ts">
  /** A producer's latest batches as a table. */
  import type { ProducerBatchView } from '#core/lab-api/views/producer-diagram-views.ts';
  import { formatCount } from '../../i18n/format.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Omitted from '../../ui/Omitted.svelte';
  import Table from '../../ui/table/Table.svelte';
  import { createMonoColumn, createNumberColumn, type TableColumn } from '../../ui/table/table-column.ts';
  import { formatBatchResult } from './batch-labels.ts';

  interface Props {
    readonly batches: readonly ProducerBatchView[];
    /** The number of all batches, including those that are not listed. */
    readonly count: number;
    readonly onSelect: (batch: ProducerBatchView) => void;
  }

  const { batches, count, onSelect }: Props = $props();
  const text = useText();
  const hasSeveralTopics = $derived(batches.some(({ topic }) => topic !== batches[0]?.topic));
  const columns: readonly TableColumn<ProducerBatchView>[] = $derived([
    ...(hasSeveralTopics
      ? [createMonoColumn<ProducerBatchView>(text.t('batches.topic'), ({ topic }) => topic)]
      : []),
    createNumberColumn(text.t('batches.partition'), ({ partition }) => partition),
    createNumberColumn(text.t('batches.records'), ({ recordCount }) => formatCount(recordCount)),
    createNumberColumn(text.t('batches.size'), ({ sentBytes, filledBytes }) =>
      text.t('batches.bytes', { bytes: sentBytes ?? filledBytes }),
    ),
    createNumberColumn(text.t('batches.wait'), ({ closed }) =>
      closed ? text.t('batches.ms', { ms: Math.round(closed.waitedMs) }) : '',
    ),
    {
      title: text.t('batches.closeReason'),
      text: ({ closed }) => (closed ? text.t(`batches.reason.${closed.reason}`) : ''),
    },
    { title: text.t('batches.result'), text: (batch) => formatBatchResult(text.t, batch) },
  ]);
</script>

<p style:padding-inline="var(--pad-panel)"><Omitted count={count - batches.length} side="earlier" /></p>
<Table
  label={text.t('batches.batches')}
  {columns}
  rows={batches}
  keyOf={({ batch }) => String(batch)}
  {onSelect}
/>
