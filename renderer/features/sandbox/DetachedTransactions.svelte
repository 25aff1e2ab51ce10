<script lang="ts">
  /** Open sandbox transactions that no process card shows: those of external clients, removed processes and earlier launches. */
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Panel from '../../ui/Panel.svelte';
  import TimeoutCountdown from '../transactions/TimeoutCountdown.svelte';

  /** Younger transactions are left out, so that a busy client does not make the panel flicker. */
  const AGE_MIN_MS = 2_000;

  const labWindow = useLabWindow();
  const { labStore, transactions, ticker, session } = labWindow;
  const text = useText();
  const detached = $derived(
    transactions.list.value.filter(
      ({ state, transactionalId, processes, startedAtMs }) =>
        state === 'Ongoing' &&
        ticker.nowMs - startedAtMs >= AGE_MIN_MS &&
        labStore.ownership.value.transactionalIds.some(
          ({ name, workspace }) => name === transactionalId && workspace === 'sandbox',
        ) &&
        !processes.some((id) => labStore.findProcess(id)?.openTransaction),
    ),
  );
</script>

{#if detached.length > 0}
  <Panel title={text.t('sandbox.detached')}>
    <ul>
      {#each detached as transaction (transaction.transactionalId)}
        {@const { transactionalId, producerId: pid, producerEpoch: epoch } = transaction}
        {@const isFromEarlierLaunch = transaction.startedAtMs < (session.lab?.startedAtMs ?? 0)}
        <li>
          <p>
            <b class="mono">{transactionalId}</b>
            ({text.t('inspector.pidEpoch', { pid, epoch })})
            {text.t(isFromEarlierLaunch ? 'sandbox.detached.earlierLaunch' : 'sandbox.detached.otherClient')}
          </p>
          <TimeoutCountdown
            {transaction}
            nowMs={ticker.nowMs}
            onSkip={() => void labWindow.attempt(() => labStore.skipToTimeout(transactionalId))}
          />
        </li>
      {/each}
    </ul>
  </Panel>
{/if}

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 12px;
    align-items: center;
    padding: 6px 12px;
    overflow-wrap: anywhere;
  }
</style>
