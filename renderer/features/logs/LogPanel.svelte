<script lang="ts">
  /** The panel below the segment map. It shows one of the records, the batches, the hex view and the offset summary. */

  import ArrowDownUp from '@lucide/svelte/icons/arrow-down-up';
  import FilterIcon from '@lucide/svelte/icons/funnel';
  import { tick } from 'svelte';
  import { getKnownValue } from '#core/base/known.ts';
  import type { BatchView, SourcePartitionView } from '#core/inspect/views/log-views.ts';
  import JobProgressBar from '../../app/connection/JobProgressBar.svelte';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { shortenFileName } from '../../drawings/segments/segment-labels.ts';
  import { formatOffsets } from '../../i18n/format-units.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import SegmentedControl from '../../ui/controls/SegmentedControl.svelte';
  import TextField from '../../ui/controls/TextField.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Panel from '../../ui/Panel.svelte';
  import LogBytes from './bytes/LogBytes.svelte';
  import { explainEmptyLog } from './empty-log.ts';
  import { getRecordRows } from './paging/log-rows.ts';
  import SaveMenu from './SaveMenu.svelte';
  import { useSearch } from './search/search-store.svelte.ts';
  import OffsetSummaryPanel from './summary/OffsetSummaryPanel.svelte';
  import LogRows from './table/LogRows.svelte';
  import { STATUS_FILTER_VALUES } from './table/record-filter.ts';

  interface Props {
    readonly partition: SourcePartitionView;
  }

  const { partition }: Props = $props();
  const labWindow = useLabWindow();
  const { snapshots, logs, source, cursor } = labWindow;
  const search = useSearch();
  const text = useText();

  let panel: HTMLElement | undefined = $state();
  let rowsLayer: HTMLElement | undefined = $state();
  let bytesLayer: HTMLElement | undefined = $state();

  function formatFilterError(term: string): string {
    if (!term.startsWith('status:')) return text.t('logs.filterBad', { term });
    return text.t('logs.filterBadStatus', { term, statuses: STATUS_FILTER_VALUES.join(', ') });
  }

  const summaryAvailability = $derived(
    source.hasFiles ? {} : { disabled: true, title: text.t('logs.remote.noSummary') },
  );
  const views = $derived([
    { value: 'records', label: text.t('logs.records') },
    { value: 'batches', label: text.t('logs.batches') },
    { value: 'bytes', label: text.t('logs.hexView') },
    { value: 'summary', label: text.t('offsetSummary.title'), ...summaryAvailability },
  ] as const);
  const view = $derived(logs.isHexViewOpen ? 'bytes' : logs.mode);
  const isTable = $derived(view === 'records' || view === 'batches');

  function describeRows(): string | undefined {
    const { logStartOffset, logEndOffset, isEndKnown } = partition;
    if (!isEndKnown || logEndOffset <= logStartOffset) return undefined;
    if (!logs.isFiltering && !logs.scroll.isFullyLoaded)
      return text.t('logs.summaryOffsets', { offsets: formatOffsets(logStartOffset, logEndOffset - 1) });
    if (logs.isFiltering && !logs.filtered.batches.isLoaded) return undefined;
    const { batches } = logs;
    if (logs.isFiltering) {
      const [matching, all] =
        logs.mode === 'batches'
          ? [logs.matchingBatchRows, batches]
          : [logs.matchingRows, batches.flatMap(getRecordRows)];
      return text.t('logs.summaryMatches', { matches: matching.length, count: all.length });
    }
    const markers = batches.filter((batch) => batch.marker !== null).length;
    const countRecords = ({ marker, slice, records, recordCount }: BatchView) =>
      marker ? 0 : slice && logs.mode === 'records' ? records.length : recordCount;
    const records = batches.reduce((sum, batch) => sum + countRecords(batch), 0);
    return text.t('logs.summary', { records, markers });
  }

  function describeBytes(): string | undefined {
    const bytes = getKnownValue(logs.bytes);
    if (bytes === null) return undefined;
    const { position, hex } = bytes;
    const file = shortenFileName(bytes.file);
    if (hex === '') return file;
    const target = logs.loadedHexTarget;
    return text.t('logs.hexViewRange', {
      offset: target?.kind === 'batch' ? target.baseOffset : 'none',
      range: formatOffsets(position, position + hex.length / 2 - 1),
      file,
    });
  }

  function show(chosen: typeof view): void {
    if (chosen === 'bytes') void labWindow.attempt(() => logs.openHexView());
    else logs.mode = chosen;
  }

  /** Takes over the focus from the covered rows, but not from a visible control. */
  function focusFields(): void {
    // In a narrow window, the panel starts below the visible part of the screen.
    panel?.scrollIntoView({ block: 'nearest' });
    const { activeElement, body } = document;
    if (activeElement === body || rowsLayer?.contains(activeElement))
      bytesLayer?.querySelector<HTMLElement>('[role="listbox"]')?.focus();
  }

  async function returnToRows(): Promise<void> {
    logs.closeHexView();
    await tick();
    rowsLayer?.querySelector<HTMLElement>('tr[tabindex="0"]')?.focus();
  }

  /** The summary may still be loading, so the focus goes to the control that leads back. */
  async function leaveRowsForSummary(): Promise<void> {
    show('summary');
    await tick();
    panel?.querySelector<HTMLElement>('[role="radio"][aria-checked="true"]')?.focus();
  }

  function searchPlainText(event: SubmitEvent): void {
    event.preventDefault();
    if (logs.filter.badTerm === null) return;
    void search.run(logs.filterText.replace(/^value:/, ''), partition.isInternal ? partition.topic : null);
    logs.filterText = '';
  }
</script>

{#snippet empty()}
  {#if logs.isFiltering && partition.isEndKnown}
    <EmptyState
      icon={FilterIcon}
      title={text.t(
        logs.filtered.hasOlder || !logs.filtered.isAtEnd ? 'logs.noMatch.loaded' : 'logs.noMatch',
      )}
      code={logs.filterText}
      action={{ label: text.t('logs.clearFilter'), onSelect: () => (logs.filterText = '') }}
    />
  {:else}
    {const [title, body] = $derived(
      explainEmptyLog(partition, {
        isLive: source.isLive,
        isLab: source.capabilities.hasBrokerControl,
        isSingleFile: source.view?.kind === 'file',
      }),
    )}
    <EmptyState title={text.t(title)} text={body && text.t(body, { offset: partition.logEndOffset })} />
  {/if}
{/snippet}

<div class="log-panel" bind:this={panel}>
  <Panel
    title={views.find(({ value }) => value === view)?.label ?? ''}
    subtitle={isTable ? describeRows() : describeBytes()}
    isFilled
  >
    {#snippet heading()}
      <SegmentedControl label={text.t('logs.view')} options={views} value={view} onChange={show} />
    {/snippet}
    {#snippet tools()}
      {#if logs.isFiltering && !logs.filtered.isAtEnd && isTable}
        <Button size="small" kind="quiet" onclick={() => void logs.filtered.readNewest()}>
          {text.t('jump.newest')}
        </Button>
      {/if}
      {#if logs.isFiltering && logs.filtered.hasOlder && isTable}
        <Button size="small" kind="quiet" onclick={() => void logs.filtered.readOlder()}
          >{text.t('logs.older')}</Button
        >
      {/if}
      {#if isTable}
        <IconButton
          size="small"
          icon={ArrowDownUp}
          label={text.t('logs.order')}
          keyHint="O"
          isPressed={!logs.isNewestFirst}
          onclick={() => logs.toggleOrder()}
        />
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
      {#if (partition.segments.length > 0 || !source.hasFiles) && !cursor.isPast}
        <SaveMenu {partition} />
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
    <div class="layers">
      <!-- Covered rows stay mounted: they keep their position, and load the map's batches around the selection. -->
      <div class={['fill-column', { covered: logs.isHexViewOpen }]} bind:this={rowsLayer}>
        {#if logs.mode === 'summary'}
          <OffsetSummaryPanel {partition} />
        {:else}
          {#key logs.mode}
            <LogRows {partition} {empty} onShowSummary={() => void leaveRowsForSummary()} />
          {/key}
        {/if}
      </div>
      {#if logs.isHexViewOpen}
        <div class="fill-column" bind:this={bytesLayer}>
          <LogBytes onReady={focusFields} onLeave={() => void returnToRows()} />
        </div>
      {/if}
    </div>
  </Panel>
</div>

<style>
  .log-panel {
    display: flex;
    flex: 1 1 210px;
    flex-direction: column;
    min-height: 240px;
  }
  .layers {
    display: grid;
    flex: 1;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    min-height: 0;
  }
  .layers > div {
    grid-area: 1 / 1;
    overflow: auto;
  }
  .covered {
    visibility: hidden;
  }
  .saving {
    padding: 6px 12px;
    border-bottom: 1px solid var(--line);
  }
  .filter {
    position: relative;
    flex: 0 1 184px;
    min-width: 90px;
    height: 24px;
  }
  .log-panel :global(.panel),
  .log-panel :global(header) {
    overflow: visible;
  }
</style>
