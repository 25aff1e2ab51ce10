<script lang="ts">
  /**
   * The partition's producer state: each producer ID's epoch, last sequence, last five batches and open transaction.
   */

  import { formatId } from '#core/base/format-message.ts';
  import type { TopicPartition } from '#core/base/topic-partition.ts';
  import type { ProducerSummaryView } from '#core/inspect/views/summary-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import Table from '../../../ui/table/Table.svelte';
  import { createMonoColumn, createNumberColumn, type TableColumn } from '../../../ui/table/table-column.ts';

  interface Props {
    readonly producers: readonly ProducerSummaryView[];
    readonly partition: TopicPartition;
  }

  const { producers, partition }: Props = $props();
  const labWindow = useLabWindow();
  const text = useText();
  let selected = $state<number | null>(null);

  const hasOpen = $derived(producers.some((producer) => producer.openSinceOffset >= 0));
  const hasIds = $derived(producers.some((producer) => producer.transactionalId !== null));
  const allColumns: readonly (TableColumn<ProducerSummaryView> | false)[] = $derived([
    createNumberColumn(text.t('logs.col.pid'), (producer) => formatId(producer.producerId)),
    createNumberColumn(text.t('logs.col.epoch'), (producer) => producer.producerEpoch),
    createNumberColumn(text.t('offsetSummary.col.lastSeq'), (producer) =>
      producer.lastSequence < 0 ? text.t('offsetSummary.noSequence') : String(producer.lastSequence),
    ),
    hasOpen &&
      createNumberColumn(text.t('offsetSummary.col.open'), (producer) =>
        producer.openSinceOffset < 0 ? '–' : formatId(producer.openSinceOffset),
      ),
    hasIds && createMonoColumn(text.t('logs.col.txn'), (producer) => producer.transactionalId ?? '–'),
    createNumberColumn(
      text.t('offsetSummary.col.transactions'),
      (producer) => `${producer.committedTransactions} / ${producer.abortedTransactions}`,
      { isDim: true },
    ),
    createMonoColumn(text.t('offsetSummary.col.batches'), formatBatches, { isDim: true }),
  ]);

  const columns = $derived(allColumns.filter((column) => column !== false));

  function formatBatches({ batches }: ProducerSummaryView): string {
    return batches
      .map(({ firstSequence, lastSequence, firstOffset }) =>
        firstSequence === lastSequence
          ? `${firstSequence}@${firstOffset}`
          : `${firstSequence}–${lastSequence}@${firstOffset}`,
      )
      .join(' ');
  }

  function open(producer: ProducerSummaryView): void {
    const offset = producer.openSinceOffset < 0 ? producer.lastOffset : producer.openSinceOffset;
    if (offset >= 0) void labWindow.openOffset(partition, offset);
  }
</script>

{#snippet empty()}
  <EmptyState title={text.t('offsetSummary.noProducers')} />
{/snippet}

<Table
  label={text.t('offsetSummary.producers')}
  {columns}
  rows={producers}
  keyOf={(producer) => String(producer.producerId)}
  isSelected={(producer) => producer.producerId === selected}
  onSelect={(producer) => (selected = producer.producerId)}
  onOpen={open}
  {empty}
/>
