<script lang="ts">
  /** Lists transactional IDs: open transactions first, oldest on top, then the rest by most recent update. */
  import { isExternalProcess } from '#core/base/external-process.ts';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { TransactionView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import StateGlyph from '../../drawings/glyphs/StateGlyph.svelte';
  import { toWholeSeconds } from '../../i18n/format-units.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Panel from '../../ui/Panel.svelte';
  import Table from '../../ui/table/Table.svelte';
  import { createMonoColumn, createNumberColumn, type TableColumn } from '../../ui/table/table-column.ts';
  import AgeMeter from './AgeMeter.svelte';
  import { formatOpenSeconds, formatTransactionNote, isOpen } from './transaction-note.ts';

  interface Props {
    readonly list: readonly TransactionView[];
  }

  const { list }: Props = $props();
  const labWindow = useLabWindow();
  const { labStore, logs, selection, session, source } = labWindow;
  const text = useText();

  const rows = $derived([
    ...list.filter(isOpen).sort((a, b) => a.startedAtMs - b.startedAtMs),
    ...list.filter((item) => !isOpen(item)).sort((a, b) => b.lastUpdateMs - a.lastUpdateMs),
  ]);

  function formatAge(transaction: TransactionView): string {
    if (!isOpen(transaction)) return '–';
    return text.t('transactions.openFor', {
      age: formatOpenSeconds(transaction, source.nowMs),
      timeout: toWholeSeconds(transaction.timeoutMs),
    });
  }

  function formatProducers(transaction: TransactionView): string {
    const known = transaction.processIds
      .flatMap((id) => labStore.findProcess(id) ?? [])
      .map(({ id, workspace }) => `${toProcessLabel(id)} (${text.t(`workspace.${workspace}`)})`);
    const external = transaction.epochHistory.flatMap(({ processId }) =>
      processId !== null && isExternalProcess(processId) ? toProcessLabel(processId) : [],
    );
    return [...known, ...new Set(external)].join(', ') || text.t('transactions.noLabProcess');
  }

  const columns: readonly TableColumn<TransactionView>[] = $derived([
    createMonoColumn(text.t('logs.col.txn'), (transaction) => transaction.transactionalId, {
      cell: idCell,
    }),
    {
      title: text.t('transactions.col.state'),
      text: (transaction) => transaction.state,
      cell: stateCell,
      width: '136px',
    },
    createNumberColumn(text.t('logs.col.pid'), (transaction) => transaction.producerId, {
      width: '60px',
    }),
    createNumberColumn(text.t('logs.col.epoch'), (transaction) => transaction.producerEpoch, {
      width: '56px',
    }),
    { title: text.t('transactions.col.openFor'), text: formatAge, cell: ageCell, width: '176px' },
    createMonoColumn(
      text.t('inspector.partitions'),
      (transaction) => transaction.partitions.join(', ') || '–',
    ),
    ...(source.isLive && !session.isReadOnly
      ? [createMonoColumn(text.t('inspector.producer'), formatProducers)]
      : []),
    {
      title: text.t('transactions.col.note'),
      text: (transaction) =>
        formatTransactionNote(transaction, logs.partitions.value, labStore.processes.value, text),
      isDim: true,
    },
  ]);
</script>

{#snippet idCell(transaction: TransactionView)}
  <b>{transaction.transactionalId}</b>
{/snippet}
{#snippet stateCell(transaction: TransactionView)}
  <StateGlyph state={transaction.state} />
{/snippet}
{#snippet ageCell(transaction: TransactionView)}
  {#if isOpen(transaction)}
    <div class="age">
      <span class="mono">{formatAge(transaction)}</span>
      <AgeMeter fraction={((source.nowMs ?? 0) - transaction.startedAtMs) / transaction.timeoutMs} />
    </div>
  {:else}
    <span class="faint">–</span>
  {/if}
{/snippet}

<Panel title={text.t('transactions.list')}>
  <div class="table">
    <Table
      label={text.t('transactions.list')}
      {columns}
      {rows}
      keyOf={(transaction) => transaction.transactionalId}
      isSelected={(transaction) =>
        selection.current?.kind === 'transaction' &&
        selection.current.transactionalId === transaction.transactionalId}
      onSelect={(transaction) =>
        selection.select({ kind: 'transaction', transactionalId: transaction.transactionalId })}
      onOpen={(transaction) => labWindow.openTransaction(transaction.transactionalId)}
    />
  </div>
</Panel>

<style>
  .table {
    max-height: 230px;
    overflow: auto;
  }
  .age {
    display: grid;
    grid-template-columns: 120px 28px;
    align-items: center;
    gap: 8px;
  }
</style>
