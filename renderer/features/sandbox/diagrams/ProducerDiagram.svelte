<script lang="ts">
  /** Follows a producer's records through its partitioner and batches into Produce requests. */
  import type { DiagramScope } from '#core/lab-api/diagram-scope.ts';
  import type { ProducerBatchView } from '#core/lab-api/views/producer-diagram-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import BatchTable from '../../../drawings/producer/BatchTable.svelte';
  import ProducerStages from '../../../drawings/producer/ProducerStages.svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import DiagramFrame from './DiagramFrame.svelte';
  import { describeBatching } from './describe-batching.ts';
  import { useDiagrams } from './diagrams-store.svelte.ts';

  const { scope }: { readonly scope: DiagramScope } = $props();
  const labWindow = useLabWindow();
  const text = useText();
  const live = useDiagrams().watch(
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

  function selectBatch({ partition, baseOffset, frame }: ProducerBatchView, recordIndex = 0): void {
    if (!view || baseOffset === null) selectRequest(frame);
    else
      labWindow.selection.selectBatch({ topic: view.topic, partition }, baseOffset, baseOffset + recordIndex);
  }
</script>

{#if view}
  {@const { sentRecords, waitingRecords } = view.accumulator}
  <DiagramFrame name="producer" label={text.t('batches.diagram')}>
    <ProducerStages
      {view}
      nowMs={view.stoppedAtMs ?? labWindow.ticker.fineNowMs}
      onSelectBatch={selectBatch}
      onSelectRequest={selectRequest}
    />
    {#snippet table()}
      <BatchTable batches={view.batches} onSelect={selectBatch} />
    {/snippet}
    {#snippet note()}
      <b>{describeBatching(view, text.t)}</b>
      {text.t('batches.totals', { sentRecords, waitingRecords })}
      {#if view.isPartial}
        {text.t('batches.partial')}
      {/if}
    {/snippet}
  </DiagramFrame>
{:else}
  <KnownContent known={live.known}
    ><EmptyState title={text.t('batches.empty')} text={text.t('batches.emptyHint')} /></KnownContent
  >
{/if}
