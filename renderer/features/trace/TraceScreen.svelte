<script lang="ts">
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import Package from '@lucide/svelte/icons/package';
  import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
  import { untrack } from 'svelte';
  import { partitionName } from '#core/base/topic-partition.ts';
  import JobProgressBar from '../../app/connection/JobProgressBar.svelte';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { formatFailureDetails } from '../../i18n/format-errors.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Chip from '../../ui/Chip.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import ErrorBlock from '../../ui/ErrorBlock.svelte';
  import Panel from '../../ui/Panel.svelte';
  import ScreenHeader from '../../ui/ScreenHeader.svelte';
  /** The trace of one transaction, from the producer's calls to its outcome. */
  import ImageMenu from '../images/ImageMenu.svelte';
  import TraceGraph from './TraceGraph.svelte';

  const labWindow = useLabWindow();
  const { trace, snapshots, layout } = labWindow;
  const text = useText();
  const view = $derived(trace.view);
  const subtitle = $derived.by(() => {
    if (view === null) return '';
    if (view.outcome === 'plain' && view.record !== null) {
      return text.t('traceView.subtitleNonTransactional', {
        partition: partitionName(view.record),
        offset: view.record.offset,
      });
    }
    const { transactionalId, producerId: pid, epoch } = view;
    return text.t('traceView.subtitle', { id: transactionalId ?? 'none', pid, epoch });
  });

  $effect(() => {
    untrack(() => (layout.isTraceShown = true));
    return () => (layout.isTraceShown = false);
  });

  /** Opens the Export dialog with this transaction's topics and transactional ID selected. */
  function prepareExport(): void {
    const topics = new Set(
      (view?.nodes ?? []).flatMap(({ topicPartition }) =>
        topicPartition === null ? [] : [topicPartition.topic],
      ),
    );
    snapshots.chooseTopics([...topics].filter((topic) => !topic.startsWith('__')));
    snapshots.chooseTransactionalIds(view?.transactionalId == null ? [] : [view.transactionalId]);
    labWindow.openExport();
  }
</script>

<ScreenHeader title={text.t('traceView.title')} {subtitle} isMono>
  {#snippet lead()}
    <IconButton
      icon={ChevronLeft}
      label={text.t('traceView.back')}
      keyHint="Esc"
      onclick={() => labWindow.closeTrace()}
    />
  {/snippet}
  {#snippet aside()}
    {#if view}
      <Chip glyph={view.outcome} />
    {/if}
  {/snippet}
  {#if labWindow.source.isLive && !trace.job.isRunning}
    <IconButton icon={RotateCcw} label={text.t('traceView.refresh')} onclick={() => void trace.reload()} />
    <Button icon={Package} onclick={prepareExport}>{text.t('traceView.export')}</Button>
  {/if}
</ScreenHeader>
<Panel title={text.t('traceView.events')} isFilled>
  {#snippet tools()}
    {#if view?.nodes.length}
      <ImageMenu name="trace" />
    {/if}
  {/snippet}
  {#if trace.job.isRunning}
    <div class="reading">
      <JobProgressBar job={trace.job} label={text.t('traceView.reading')} />
    </div>
  {/if}
  {#if trace.failure}
    <ErrorBlock title={text.t('traceView.failed')} {...formatFailureDetails(trace.failure, text)} />
  {:else if trace.job.wasCancelled && view === null}
    <EmptyState
      title={text.t('traceView.cancelled')}
      text={text.t('traceView.cancelled.body')}
      action={{ label: text.t('traceView.refresh'), icon: RotateCcw, onSelect: () => void trace.reload() }}
    />
  {:else if view && view.nodes.length === 0}
    <EmptyState title={text.t('traceView.empty')} text={text.t('traceView.empty.body')} />
  {:else if view}
    <TraceGraph {view} />
  {/if}
</Panel>

<style>
  .reading {
    padding: 12px 16px;
    /* Most traces load at once, so delay the progress bar to avoid a flash. */
    animation: appear 0s 250ms both;
  }
  @keyframes appear {
    from {
      visibility: hidden;
    }
  }
</style>
