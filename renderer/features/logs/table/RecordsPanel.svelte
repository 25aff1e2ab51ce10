<script lang="ts">
  /** Switches between the record table, the batch table and the offset summary, and holds the filter. */

  import ArrowDownUp from '@lucide/svelte/icons/arrow-down-up';
  import FilterIcon from '@lucide/svelte/icons/funnel';
  import type { PartitionView } from '#core/inspect/views/log-views.ts';
  import JobProgressBar from '../../../app/connection/JobProgressBar.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import SegmentedControl from '../../../ui/controls/SegmentedControl.svelte';
  import TextField from '../../../ui/controls/TextField.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import Panel from '../../../ui/Panel.svelte';
  import SaveMenu from '../SaveMenu.svelte';
  import { useSearch } from '../search/search-store.svelte.ts';
  import OffsetSummaryPanel from '../summary/OffsetSummaryPanel.svelte';
  import LogRows from './LogRows.svelte';
  import { STATUS_FILTER_VALUES } from './record-filter.ts';

  interface Props {
    readonly partition: PartitionView;
  }

  const { partition }: Props = $props();
  const { snapshots, logs, source, cursor } = useLabWindow();
  const search = useSearch();
  const text = useText();

  /** True if a segment is corrupt. A log without readable records is then not described as empty. */
  const hasCorruptLog = $derived(
    logs.partition?.corruptions.some(({ kind }) => kind !== 'side-file') ?? false,
  );
  function formatFilterError(term: string): string {
    if (!term.startsWith('status:')) return text.t('logs.filterBad', { term });
    return text.t('logs.filterBadStatus', { term, statuses: STATUS_FILTER_VALUES.join(', ') });
  }

  const summaryAvailability = $derived(
    !source.hasFiles || cursor.isPast
      ? { disabled: true, title: text.t(source.hasFiles ? 'slider.presentOnly' : 'logs.remote.noSummary') }
      : {},
  );
  const isOffsetSummary = $derived(logs.mode === 'summary');
  const summary = $derived.by(() => {
    const { lastStableOffset, logStartOffset, logEndOffset } = partition;
    const { batches } = logs;
    const markers = batches.filter((batch) => batch.marker !== null).length;
    const records = batches.reduce((sum, batch) => sum + (batch.marker ? 0 : batch.recordCount), 0);
    const held = lastStableOffset < logEndOffset ? `${lastStableOffset}..${logEndOffset - 1}` : 'none';
    if (!logs.isFiltering && !logs.scroll.isFullyLoaded && logEndOffset > logStartOffset) {
      return text.t('logs.summaryOffsets', { offsets: `${logStartOffset}..${logEndOffset - 1}`, held });
    }
    return text.t('logs.summary', { records, markers, held });
  });

  function searchPlainText(event: SubmitEvent): void {
    event.preventDefault();
    if (logs.filter.badTerm === null) return;
    void search.run(logs.filterText.replace(/^value:/, ''), partition.isInternal ? partition.topic : null);
    logs.filterText = '';
  }
</script>

{#snippet empty()}
  {#if logs.filterText.trim() !== ''}
    <EmptyState
      icon={FilterIcon}
      title={text.t('logs.noMatch')}
      code={logs.filterText}
      action={{ label: text.t('logs.clearFilter'), onSelect: () => (logs.filterText = '') }}
    />
  {:else if !source.isLive && (partition.segments.length === 0 || hasCorruptLog)}
    <EmptyState title={text.t('opened.nothing')} />
  {:else if !source.capabilities.hasBrokerControl}
    <EmptyState
      title={text.t('opened.empty')}
      text={text.t('opened.empty.body', { offset: partition.logEndOffset })}
    />
  {:else}
    <EmptyState title={text.t('logs.empty')} text={text.t('logs.empty.body')} />
  {/if}
{/snippet}

<div class={['records', { dimmed: logs.hexTarget?.kind === 'position' }]} data-log-rows>
  <Panel
    title={text.t(isOffsetSummary ? 'offsetSummary.title' : 'logs.records')}
    subtitle={isOffsetSummary ? undefined : summary}
    isFilled
  >
    {#snippet tools()}
      {#if logs.isFiltering && !logs.filtered.isAtEnd && !isOffsetSummary}
        <Button size="small" kind="quiet" onclick={() => void logs.filtered.readNewest()}>
          {text.t('jump.newest')}
        </Button>
      {/if}
      {#if logs.isFiltering && logs.filtered.hasOlder && !isOffsetSummary}
        <Button size="small" kind="quiet" onclick={() => void logs.filtered.readOlder()}
          >{text.t('logs.older')}</Button
        >
      {/if}
      {#if !isOffsetSummary}
        <IconButton
          size="small"
          icon={ArrowDownUp}
          label={text.t('logs.order')}
          keyHint="O"
          isPressed={!logs.isNewestFirst}
          onclick={() => logs.toggleOrder()}
        />
      {/if}
      {#if (partition.segments.length > 0 || !source.hasFiles) && !cursor.isPast}
        <SaveMenu {partition} />
      {/if}
      <SegmentedControl
        label={text.t('logs.tableMode')}
        options={[
          { value: 'records', label: text.t('logs.records') },
          { value: 'batches', label: text.t('logs.batches') },
          { value: 'summary', label: text.t('offsetSummary.title'), ...summaryAvailability },
        ]}
        value={logs.mode}
        onChange={(mode) => (logs.mode = mode)}
      />
      {#if !isOffsetSummary}
        <form class="filter" data-filter onsubmit={searchPlainText}>
          <TextField
            label={text.t('logs.filter')}
            isLabelHidden
            isMono
            size="header"
            type="search"
            icon={FilterIcon}
            placeholder={text.t('logs.filterHint')}
            value={logs.filterText}
            error={logs.filter.badTerm === null ? undefined : formatFilterError(logs.filter.badTerm)}
            onInput={(value) => (logs.filterText = value)}
          />
        </form>
      {/if}
    {/snippet}
    {#if snapshots.saving.isRunning}
      <div class="saving">
        <JobProgressBar
          job={snapshots.saving}
          label={text.t('save.saving', { name: snapshots.savingName })}
          isLabelled
        />
      </div>
    {/if}
    {#if logs.mode === 'summary'}
      <OffsetSummaryPanel {partition} />
    {:else}
      {#key logs.mode}
        <LogRows {partition} {empty} />
      {/key}
    {/if}
  </Panel>
</div>

<style>
  .records {
    display: flex;
    flex: 1 1 210px;
    flex-direction: column;
    min-height: 180px;
  }
  .records.dimmed {
    flex-basis: 0;
    min-height: 88px;
  }
  .saving {
    padding: 6px 12px;
    border-bottom: 1px solid var(--line);
  }
  .filter {
    position: relative;
    width: 220px;
    height: 24px;
  }
  .records :global(.panel),
  .records :global(header) {
    overflow: visible;
  }
</style>
