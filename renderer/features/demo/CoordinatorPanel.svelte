<script lang="ts">
  /** The coordinator's state for the demo's transactional ID, and the cause of each of its epochs. */
  import type { EpochHistoryEntry } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { getSelectionKey } from '../../app/selection/selection-store.svelte.ts';
  import EpochHistory from '../../drawings/epoch-history/EpochHistory.svelte';
  import StateGlyph from '../../drawings/glyphs/StateGlyph.svelte';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Panel from '../../ui/Panel.svelte';
  import ImageMenu from '../images/ImageMenu.svelte';
  import EpochLine from '../processes/process/EpochLine.svelte';

  /** `historyHeight` is in pixels. By default the history takes the height that it needs. */
  const { historyHeight }: { readonly historyHeight?: number } = $props();
  const { demo, selection, transactions } = useLabWindow();
  const { t } = useText();
  const { transaction, transactionalId } = $derived(demo.scene);

  function toItem({ producerId, epoch }: EpochHistoryEntry) {
    return { kind: 'epochEntry', transactionalId, producerId, epoch } as const;
  }
</script>

<Panel title={t('figure.coordinator')} subtitle={transactionalId} known={transactions.list.known}>
  {#snippet tools()}
    <ImageMenu name="epochs" />
  {/snippet}
  {#if transaction}
    <EpochLine epoch={transaction.producerEpoch} producerId={transaction.producerId}>
      <StateGlyph state={transaction.state} />
    </EpochLine>
    <div class="history" style:min-height="{historyHeight ?? 0}px">
      <EpochHistory
        entries={transaction.epochHistory}
        height={historyHeight}
        isSelected={(entry) =>
          selection.current !== null && getSelectionKey(selection.current) === getSelectionKey(toItem(entry))}
        onOpen={(entry) => selection.select(toItem(entry))}
      />
    </div>
  {:else}
    <p>{t('demo.noCoordinatorState')}</p>
  {/if}
</Panel>

<style>
  .history {
    padding-inline: var(--pad-panel);
  }
  p {
    margin: auto 0;
    padding: var(--pad-panel);
    color: var(--text-2);
  }
</style>
