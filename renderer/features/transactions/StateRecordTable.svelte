<script lang="ts">
  /** The decoded `__transaction_state` records of one transactional ID, newest first. */
  import type { TransactionRecordView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import StateGlyph from '../../drawings/glyphs/StateGlyph.svelte';
  import { formatRelativeTime } from '../../i18n/format-units.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Panel from '../../ui/Panel.svelte';
  import Table from '../../ui/table/Table.svelte';
  import type { TableColumn } from '../../ui/table/table-column.ts';

  const labWindow = useLabWindow();
  const { transactions, selection } = labWindow;
  const text = useText();
  const TOPIC = '__transaction_state';
  const rows = $derived([...transactions.records.value].reverse());
  const shown = $derived(transactions.shownId === null ? null : transactions.find(transactions.shownId));
  const title = $derived(
    shown === null ? TOPIC : text.t('inspector.stateTail', { partition: shown.coordinatorPartition }),
  );

  /** Records from before the run show a full date, which needs a wider column. */
  const hasDates = $derived(rows.some(({ timestampMs }) => timestampMs < labWindow.runStartMs));

  function formatVersion({ version, value }: TransactionRecordView): string {
    if (value === null) return '';
    return text.t('transactions.version', { version, protocol: value.clientTransactionVersion });
  }

  function select({ partition, offset }: TransactionRecordView): void {
    selection.select({ kind: 'batch', topic: TOPIC, partition, baseOffset: offset, offset });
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
    {
      id: 'offset',
      title: text.t('transactions.col.offset'),
      text: (record) => String(record.offset),
      isNumeric: true,
      isMono: true,
      width: '64px',
    },
    {
      id: 'time',
      title: text.t('transactions.col.time'),
      text: (record) => formatRelativeTime(record.timestampMs, labWindow.runStartMs),
      isMono: true,
      isDim: true,
      width: hasDates ? '188px' : '92px',
    },
    {
      id: 'key',
      title: text.t('transactions.col.key'),
      text: (record) => record.transactionalId,
      isMono: true,
    },
    {
      id: 'state',
      title: text.t('transactions.col.state'),
      text: (record) => record.value?.state ?? text.t('transactions.tombstone'),
      cell: stateCell,
    },
    {
      id: 'pid',
      title: text.t('transactions.col.pid'),
      text: (record) => String(record.value?.producerId ?? ''),
      isNumeric: true,
      isMono: true,
      width: '64px',
    },
    {
      id: 'epoch',
      title: text.t('transactions.col.epoch'),
      text: (record) => String(record.value?.producerEpoch ?? ''),
      isNumeric: true,
      isMono: true,
      width: '60px',
    },
    {
      id: 'partitions',
      title: text.t('transactions.col.partitions'),
      text: (record) => record.value?.partitions.join(', ') || '–',
      isMono: true,
    },
    {
      id: 'version',
      title: text.t('transactions.col.version'),
      text: formatVersion,
      isMono: true,
      isDim: true,
    },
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
  <EmptyState title={text.t('transactions.tailNone')} />
{/snippet}

<div class="tail">
  <Panel {title} subtitle={text.t('transactions.tailSub')} isFilled>
    <Table
      label={title}
      {columns}
      {rows}
      keyOf={(record) => `${record.partition}@${record.offset}`}
      {isSelected}
      onSelect={select}
      onOpen={(record) =>
        void labWindow.openBatch({ topic: TOPIC, partition: record.partition }, record.offset)}
      tail="top"
      {empty}
    />
  </Panel>
</div>

<style>
  .tail {
    display: flex;
    flex: 1 0 120px;
    flex-direction: column;
    min-height: 0;
  }
</style>
