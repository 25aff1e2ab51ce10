<script lang="ts">
  /** The Transactions area: the coordinator's transactional IDs and state records. */
  import { onDestroy, untrack } from 'svelte';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Panel from '../../ui/Panel.svelte';
  import ScreenHeader from '../../ui/ScreenHeader.svelte';
  import StateRecordTable from './StateRecordTable.svelte';
  import TransactionTable from './TransactionTable.svelte';
  import { isOpen } from './transaction-note.ts';

  const labWindow = useLabWindow();
  const { transactions, selection } = labWindow;
  const text = useText();
  const list = $derived(transactions.list.value);
  const partitions = $derived(
    new Set(list.map((transaction) => transaction.coordinatorPartition).filter((partition) => partition >= 0))
      .size,
  );

  /** Opened from a record, the screen keeps that record in the inspector. */
  let hasSelectedDefault = transactions.shownId !== null;

  /** Loads the selected ID's records. Initially selects the most recently updated ID, preferring an open one. */
  $effect(() => {
    const selected = selection.current;
    if (selected?.kind === 'transaction') {
      const { transactionalId } = selected;
      untrack(() => transactions.show(transactionalId));
    } else if (!hasSelectedDefault && list.length > 0) {
      const newest = [...list].sort(
        (a, b) => Number(isOpen(b)) - Number(isOpen(a)) || b.lastUpdateMs - a.lastUpdateMs,
      )[0];
      if (newest === undefined) return;
      hasSelectedDefault = true;
      untrack(() =>
        selection.selectDefault({ kind: 'transaction', transactionalId: newest.transactionalId }),
      );
    }
  });

  onDestroy(() => transactions.hide());
</script>

<ScreenHeader
  title={text.t('area.transactions')}
  subtitle={list.length > 0 ? text.t('transactions.summary', { ids: list.length, partitions }) : undefined}
/>
{#if list.length === 0}
  <Panel
    title={text.t('transactions.list')}
    isFilled
    known={labWindow.source.qualifyEmpty(transactions.list.known)}
  >
    <EmptyState
      title={text.t('transactions.empty')}
      text={text.t('transactions.empty.body')}
      action={labWindow.source.capabilities.hasBrokerControl
        ? { label: text.t('source.openSample'), onSelect: () => void labWindow.opener.openSample() }
        : undefined}
    />
  </Panel>
{:else}
  <TransactionTable {list} />
  <StateRecordTable />
{/if}
