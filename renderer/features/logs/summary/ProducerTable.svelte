<script lang="ts">
  /**
   * The partition's producer state: each producer ID's epoch, last sequence, last five batches and open transaction.
   */
  import type { ProducerSummaryView } from '#core/inspect/views/summary-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatId } from '../../../i18n/format.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import Table from '../../../ui/table/Table.svelte';
  import type { TableColumn } from '../../../ui/table/table-column.ts';
  import type { PartitionRef } from '../partition-reader.ts';

  interface Props {
    readonly producers: readonly ProducerSummaryView[];
    readonly leftOut: number;
    readonly partition: PartitionRef;
  }

  const { producers, leftOut, partition }: Props = $props();
  const labWindow = useLabWindow();
  const text = useText();
  let selected = $state<number | null>(null);

  const hasOpen = $derived(producers.some((producer) => producer.openSinceOffset >= 0));
  const hasIds = $derived(producers.some((producer) => producer.transactionalId !== null));
  const allColumns: readonly TableColumn<ProducerSummaryView>[] = $derived([
    {
      id: 'pid',
      title: text.t('logs.col.pid'),
      text: (producer) => formatId(producer.producerId),
      isNumeric: true,
      isMono: true,
    },
    {
      id: 'epoch',
      title: text.t('logs.col.epoch'),
      text: (producer) => String(producer.producerEpoch),
      isNumeric: true,
      isMono: true,
    },
    {
      id: 'seq',
      title: text.t('offsetSummary.col.lastSeq'),
      text: (producer) =>
        producer.lastSequence < 0 ? text.t('offsetSummary.noSequence') : String(producer.lastSequence),
      isNumeric: true,
      isMono: true,
    },
    {
      id: 'open',
      title: text.t('offsetSummary.col.open'),
      text: (producer) => (producer.openSinceOffset < 0 ? '–' : formatId(producer.openSinceOffset)),
      isNumeric: true,
      isMono: true,
    },
    {
      id: 'txn',
      title: text.t('logs.col.txn'),
      text: (producer) => producer.transactionalId ?? '–',
      isMono: true,
    },
    {
      id: 'ended',
      title: text.t('offsetSummary.col.transactions'),
      text: (producer) => `${producer.committedTransactions} / ${producer.abortedTransactions}`,
      isNumeric: true,
      isMono: true,
      isDim: true,
    },
    {
      id: 'batches',
      title: text.t('offsetSummary.col.batches'),
      text: formatBatches,
      isMono: true,
      isDim: true,
    },
  ]);

  /** Omits columns that would be empty. */
  const columns: readonly TableColumn<ProducerSummaryView>[] = $derived(
    allColumns.filter(({ id }) => (id !== 'open' || hasOpen) && (id !== 'txn' || hasIds)),
  );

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
{#if leftOut > 0}
  <p>{text.t('offsetSummary.producersOmitted', { count: leftOut })}</p>
{/if}

<style>
  p {
    padding: 4px 12px;
    color: var(--text-3);
    font-size: var(--fs-dense);
  }
</style>
