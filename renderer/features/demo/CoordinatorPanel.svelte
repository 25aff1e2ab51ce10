<script lang="ts">
  /** The coordinator's state for the demo's transactional ID, and the cause of each of its epochs. */
  import type { EpochHistoryEntry } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { getSelectionKey } from '../../app/selection/selection-store.svelte.ts';
  import EpochHistory from '../../drawings/epoch-history/EpochHistory.svelte';
  import StateGlyph from '../../drawings/glyphs/StateGlyph.svelte';
  import CoordinatorCard from '../../drawings/system/CoordinatorCard.svelte';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import KnownContent from '../../ui/KnownContent.svelte';
  import ImageMenu from '../images/ImageMenu.svelte';

  const { demo, selection, transactions } = useLabWindow();
  const { t } = useText();
  const { transactionalId } = $derived(demo);
  const transaction = $derived(transactions.find(transactionalId));

  function toItem({ producerId, epoch }: EpochHistoryEntry) {
    return { kind: 'epochEntry', transactionalId, producerId, epoch } as const;
  }
</script>

<CoordinatorCard
  title={t(demo.view?.unfencedTopic ? 'demo.firstCoordinator' : 'figure.coordinator')}
  identity={[transactionalId, ...(transaction ? [t('process.pid', { pid: transaction.producerId })] : [])]}
  counter={t('process.currentEpoch', { epoch: transaction?.producerEpoch ?? t('process.noValue') })}
>
  <KnownContent known={transactions.list.known}>
    {#if transaction}
      <StateGlyph state={transaction.state} />
      <div class="history">
        <span class="menu"><ImageMenu name="epochs" /></span>
        <EpochHistory
          entries={transaction.epochHistory}
          isSelected={(entry) =>
            selection.current !== null &&
            getSelectionKey(selection.current) === getSelectionKey(toItem(entry))}
          onOpen={(entry) => selection.select(toItem(entry))}
        />
      </div>
    {:else}
      <p>{t('demo.noCoordinatorState')}</p>
    {/if}
  </KnownContent>
</CoordinatorCard>

<style>
  .menu {
    position: absolute;
    right: -6px;
    bottom: -2px;
  }
  .history {
    padding-right: 20px;
  }
  .history,
  p {
    position: relative;
    width: 100%;
    color: var(--text-2);
  }
</style>
