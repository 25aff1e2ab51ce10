<script lang="ts">
  /** The decoded `__transaction_state` records of one transactional ID, newest first. */
  import type { TransactionRecordView } from '#core/inspect/views/record-views.ts';
  import { STATE_RECORDS_MAX } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import StateGlyph from '../../drawings/glyphs/StateGlyph.svelte';
  import { formatRelativeTime } from '../../i18n/format-units.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Panel from '../../ui/Panel.svelte';
  import Table from '../../ui/table/Table.svelte';
  import { createMonoColumn, createNumberColumn, type TableColumn } from '../../ui/table/table-column.ts';

  const labWindow = useLabWindow();
  const { transactions, selection } = labWindow;
  const text = useText();
  const TOPIC = '__transaction_state';
  const { focus } = $derived(transactions);
  const isLimited = $derived(Boolean(focus?.records.length));
  const rows = $derived(transactions.listedRecords.toReversed());
  const subtitle = $derived.by(() => {
    // Only the end of a remote log is searched, so the number of earlier records is unknown.
    const isPartial = rows.length >= (labWindow.source.hasFiles ? STATE_RECORDS_MAX : 1);
    const latest = text.t('transactions.latestRecords', { count: rows.length });
    if (focus === null) return isPartial ? latest : text.t('transactions.recordsSub');
    const match = text.t(`transactions.match.${focus.match}`);
    if (isLimited) return match;
    return isPartial ? `${match} · ${latest}` : text.t('transactions.showingAll', { match });
  });
  const transaction = $derived(
    transactions.shownId === null ? null : transactions.find(transactions.shownId),
  );
  const title = $derived(
    transaction === null || transaction.coordinatorPartition < 0
      ? TOPIC
      : text.t('inspector.stateTail', { partition: transaction.coordinatorPartition }),
  );

  /** Records from before the run show a full date, which needs a wider column. */
  const hasDates = $derived(rows.some(({ timestampMs }) => timestampMs < labWindow.timestampOriginMs));

  function formatVersion({ version, value }: TransactionRecordView): string {
    if (value === null) return '';
    return text.t('transactions.version', { version, protocol: value.clientTransactionVersion });
  }

  function isSelected({ partition, offset }: TransactionRecordView): boolean {
    const selected = selection.current;
    return (
      selected?.kind === 'batch' &&
      selected.topic === TOPIC &&
      selected.partition === partition &&
      selected.offset === offset
    );
  }

  const columns: readonly TableColumn<TransactionRecordView>[] = $derived([
    createNumberColumn(text.t('logs.col.offset'), (record) => record.offset, { width: '64px' }),
    createMonoColumn(
      text.t('inspector.time'),
      (record) => formatRelativeTime(record.timestampMs, labWindow.timestampOriginMs),
      { isDim: true, width: hasDates ? '188px' : '100px' },
    ),
    createMonoColumn(text.t('logs.col.key'), (record) => record.transactionalId),
    {
      title: text.t('transactions.col.state'),
      text: (record) => record.value?.state ?? text.t('transactions.tombstone'),
      cell: stateCell,
    },
    createNumberColumn(text.t('logs.col.pid'), (record) => record.value?.producerId ?? '', {
      width: '64px',
    }),
    createNumberColumn(text.t('logs.col.epoch'), (record) => record.value?.producerEpoch ?? '', {
      width: '60px',
    }),
    createMonoColumn(text.t('inspector.partitions'), (record) => record.value?.partitions.join(', ') || '–'),
    createMonoColumn(text.t('transactions.col.version'), formatVersion, { isDim: true }),
  ]);
</script>

{#snippet stateCell(record: TransactionRecordView)}
  {#if record.value}
    <StateGlyph state={record.value.state} />
  {:else}
    {text.t('transactions.tombstone')}
  {/if}
{/snippet}
{#snippet empty()}
  {#if transaction === null}
    <EmptyState title={text.t('transactions.noSelection')} />
  {:else if !labWindow.source.hasFiles}
    <EmptyState title={text.t('transactions.noRecentRecords')} />
  {/if}
{/snippet}

<div
  class={['tail fill-column', { tall: focus !== null }]}
  {@attach (element) => (focus === null ? undefined : element.scrollIntoView({ block: 'nearest' }))}
>
  <Panel {title} {subtitle} known={transaction === null ? undefined : transactions.records.known} isFilled>
    {#snippet tools()}
      {#if isLimited}
        <Button kind="quiet" size="small" onclick={() => (transactions.focus = null)}>
          {text.t('transactions.allRecords')}
        </Button>
      {/if}
    {/snippet}
    <Table
      label={title}
      {columns}
      {rows}
      keyOf={(record) => `${record.partition}@${record.offset}`}
      {isSelected}
      onSelect={({ partition, offset }) => selection.selectBatch({ topic: TOPIC, partition }, offset)}
      onOpen={(record) =>
        void labWindow.openBatch({ topic: TOPIC, partition: record.partition }, record.offset)}
      tail="top"
      {empty}
    />
  </Panel>
</div>

<style>
  .tail {
    flex: 1 0 120px;
  }
  .tall {
    flex-basis: 220px;
  }
</style>
