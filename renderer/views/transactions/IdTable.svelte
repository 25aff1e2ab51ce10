<script lang="ts">
  /** Every transactional id, the open ones first, the longest open one on top. */
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { TransactionView } from '#core/lab-api/views.ts';
  import { wholeSeconds } from '../../drawings/units.ts';
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import Panel from '../../ui/Panel.svelte';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import Table from '../../ui/Table.svelte';
  import type { TableColumn } from '../../ui/table-column.ts';
  import AgeMeter from './AgeMeter.svelte';
  import { noteOf } from './transaction-note.ts';

  interface Props {
    readonly list: readonly TransactionView[];
  }

  const { list }: Props = $props();
  const labWindow = useLabWindow();
  const { theatre, logs, selection, ticker } = labWindow;
  const text = useText();

  const isOpen = (one: TransactionView) => one.startedAtMs >= 0 && !one.state.startsWith('Complete');
  const rows = $derived(
    [...list].sort((a, b) =>
      isOpen(a) === isOpen(b)
        ? isOpen(a)
          ? a.startedAtMs - b.startedAtMs
          : b.lastUpdateMs - a.lastUpdateMs
        : isOpen(a)
          ? -1
          : 1,
    ),
  );

  function ageText(one: TransactionView): string {
    if (!isOpen(one)) return '–';
    return text.t('transactions.openFor', {
      age: wholeSeconds(ticker.nowMs - one.startedAtMs),
      timeout: wholeSeconds(one.timeoutMs),
    });
  }

  function producersOf(one: TransactionView): string {
    const known = one.processes
      .flatMap((id) => theatre.find(id) ?? [])
      .map(({ id, workspace }) => `${toProcessLabel(id)} (${text.t(`workspace.${workspace}`)})`);
    return known.length === 0 ? text.t('transactions.outside') : known.join(', ');
  }

  const columns: readonly TableColumn<TransactionView>[] = $derived([
    {
      id: 'id',
      title: text.t('transactions.col.id'),
      text: (one) => one.transactionalId,
      cell: idCell,
      isMono: true,
    },
    {
      id: 'state',
      title: text.t('transactions.col.state'),
      text: (one) => one.state,
      cell: stateCell,
      width: '136px',
    },
    {
      id: 'pid',
      title: text.t('transactions.col.pid'),
      text: (one) => String(one.producerId),
      isNumeric: true,
      isMono: true,
      width: '60px',
    },
    {
      id: 'epoch',
      title: text.t('transactions.col.epoch'),
      text: (one) => String(one.producerEpoch),
      isNumeric: true,
      isMono: true,
      width: '56px',
    },
    { id: 'open', title: text.t('transactions.col.openFor'), text: ageText, cell: ageCell, width: '148px' },
    {
      id: 'partitions',
      title: text.t('transactions.col.partitions'),
      text: (one) => one.partitions.join(', ') || '–',
      isMono: true,
    },
    { id: 'producer', title: text.t('transactions.col.producer'), text: producersOf, isMono: true },
    {
      id: 'note',
      title: text.t('transactions.col.note'),
      text: (one) => noteOf(one, logs.partitions.value, theatre.processes.value, text),
      isDim: true,
    },
  ]);
</script>

{#snippet idCell(one: TransactionView)}
  <b>{one.transactionalId}</b>
{/snippet}
{#snippet stateCell(one: TransactionView)}
  <StateGlyph state={one.state} />
{/snippet}
{#snippet ageCell(one: TransactionView)}
  {#if isOpen(one)}
    <div class="age">
      <span class="mono">{ageText(one)}</span>
      <AgeMeter share={(ticker.nowMs - one.startedAtMs) / one.timeoutMs} />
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
      keyOf={(one) => one.transactionalId}
      isSelected={(one) =>
        selection.current?.kind === 'transaction' &&
        selection.current.transactionalId === one.transactionalId}
      onSelect={(one) => selection.select({ kind: 'transaction', transactionalId: one.transactionalId })}
      onOpen={(one) => void labWindow.openTransaction(one.transactionalId)}
    />
  </div>
</Panel>

<style>
  .table {
    max-height: 230px;
    overflow: auto;
  }
  b {
    font-weight: var(--fw-strong);
  }
  .age {
    display: grid;
    grid-template-columns: 76px 44px;
    align-items: center;
    gap: 8px;
  }
  .faint {
    color: var(--text-3);
  }
</style>
