<script lang="ts">
  /** Follows a producer's records through its partitioner and batches into Produce requests. */
  import type { DiagramScope } from '#core/lab-api/diagram-scope.ts';
  import type { ProducerBatchView } from '#core/lab-api/views/producer-diagram-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import BatchTable from '../../../drawings/producer/BatchTable.svelte';
  import ProducerStages from '../../../drawings/producer/ProducerStages.svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import DiagramFrame from './DiagramFrame.svelte';
  import { useDiagrams } from './diagrams-store.svelte.ts';

  /** With a shorter linger.ms, a batch has left before the user can see it. */
  const VISIBLE_LINGER_MS = 500;

  const {
    scope,
    onConfigure,
  }: { readonly scope: DiagramScope; readonly onConfigure: (() => void) | undefined } = $props();
  const labWindow = useLabWindow();
  const text = useText();
  const diagrams = useDiagrams();
  const live = diagrams.watch(
    () => scope,
    (watched) => labWindow.session.call('diagrams.producer', watched),
  );
  const view = $derived(live.value);

  /**
   * Selects a request in the inspector. If the request has not completed (`frame` is null), selects the producer
   * instead.
   */
  function selectRequest(frame: number | null): void {
    if (frame !== null) labWindow.selectFrame(frame);
    else if (view) labWindow.selection.select({ kind: 'process', processId: view.accumulator.process });
  }

  function selectBatch({ topic, partition, baseOffset, frame }: ProducerBatchView, recordIndex = 0): void {
    if (baseOffset === null) selectRequest(frame);
    else labWindow.selection.selectBatch({ topic, partition }, baseOffset, baseOffset + recordIndex);
  }
</script>

{#snippet configure()}
  <span data-no-image
    ><Button size="small" disabled={!onConfigure || labWindow.cursor.isPast} onclick={onConfigure}
      >{text.t('batches.configure')}</Button
    ></span
  >
{/snippet}

{#if view}
  {const { sentRecords, waitingRecords, lingerMs } = $derived(view.accumulator)}
  <DiagramFrame name="producer" label={text.t('batches.diagram')}>
    <ProducerStages
      {view}
      nowMs={view.stoppedAtMs ?? labWindow.ticker.fineNowMs}
      onSelectBatch={selectBatch}
      onSelectRequest={selectRequest}
      onOpenOmitted={() => (diagrams.isTable = true)}
      {configure}
    />
    {#snippet table()}
      <BatchTable batches={view.batches} count={view.batchCount} onSelect={selectBatch} />
    {/snippet}
    {#snippet note()}
      <b>{view.hasRestarted ? text.t('batches.restarted') : ''}</b>
      {text.t('batches.totals', { sentRecords, waitingRecords })}
      {#if lingerMs < VISIBLE_LINGER_MS && !view.hasRestarted}
        {text.t('batches.shortLinger')}
      {/if}
    {/snippet}
  </DiagramFrame>
{:else}
  <KnownContent known={live.known}
    ><EmptyState title={text.t('batches.empty')} text={text.t('batches.emptyHint')}
      >{@render configure()}</EmptyState
    ></KnownContent
  >
{/if}
