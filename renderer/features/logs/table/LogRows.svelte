<script lang="ts">
  /** Shows the rows that match the filter, or otherwise the whole log, loaded as it scrolls. */
  import { type Snippet, untrack } from 'svelte';
  import { isSamePartition, partitionName } from '#core/base/topic-partition.ts';
  import type { PartitionView } from '#core/inspect/views/log-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { hasUnknownRecords } from '../../../drawings/record-facts.ts';
  import { formatRemoval } from '../../../i18n/format-record.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Chip from '../../../ui/Chip.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import Table from '../../../ui/table/Table.svelte';
  import { type DataRow, type GapRow, isDataRow } from '../paging/log-rows.ts';
  import { ColumnLayout } from './column-layout.svelte.ts';
  import LogTable from './LogTable.svelte';
  import { listBatchColumns, listRecordColumns } from './log-columns.ts';

  interface Props {
    readonly partition: PartitionView;
    readonly empty: Snippet;
    readonly onShowSummary: () => void;
  }

  const { partition, empty, onShowSummary }: Props = $props();
  const labWindow = useLabWindow();
  const { logs, selection, inspected, offsetSummary } = labWindow;
  const text = useText();
  const { hasFiles } = $derived(labWindow.source);

  /** An empty element of this many characters measures the font, whose size the user's browser can change. */
  const RULER_CHARACTERS = 20;
  let rulerWidth = $state(0);
  let width = $state(0);
  const topic = $derived(partition.topic);
  const showsBatches = $derived(logs.mode === 'batches');
  const label = $derived(
    text.t(showsBatches ? 'logs.batchesOf' : 'logs.recordsOf', { partition: partitionName(partition) }),
  );
  const matchingRows: readonly DataRow[] = $derived(
    showsBatches ? logs.matchingBatchRows : logs.matchingRows,
  );

  const loadedRows = $derived(logs.isFiltering ? matchingRows : logs.scroll.rows);
  // Another source can have a partition of the same name, but its table starts without rows.
  const listKey = $derived(`${label} ${logs.isFiltering && logs.filterText} ${loadedRows.length > 0}`);
  const layout = $derived.by(() => {
    void listKey;
    return new ColumnLayout();
  });
  const hasRemovals = $derived(logs.batches.some(({ removedBy }) => removedBy));
  const allColumns = $derived.by(() => {
    const options = {
      topic,
      statusCell,
      hasPositions: hasFiles,
      hasRemovals,
      hasDates: () => layout.hasDates,
    };
    return showsBatches ? listBatchColumns(text, options) : listRecordColumns(text, options);
  });
  const columns = $derived(layout.arrange(allColumns, width, rulerWidth / RULER_CHARACTERS || 1));
  $effect.pre(() => {
    const [current, rows, all] = [layout, loadedRows, allColumns];
    untrack(() => current.sample(all, rows, logs.isNewestFirst));
  });
  $effect.pre(() => {
    const { rows, rendered } = logs.scroll;
    const shown = logs.isFiltering
      ? matchingRows
      : rows.slice(rendered.first, rendered.end).filter(isDataRow);
    const [current, all] = [layout, allColumns];
    untrack(() => current.measure(all, shown));
  });

  /** A batch whose first record was compacted away is selected by its first remaining one, as in the inspector. */
  const isSelected = (row: DataRow) =>
    inspected.isSelected(partition, row.batch) &&
    (row.kind === 'batch' ||
      row.offset === selectedOffset ||
      (row.recordIndex === 0 && selectedOffset === row.batch.baseOffset));
  const isLinked = (row: DataRow) =>
    inspected.isSelected(partition, row.batch)
      ? row.batch.isTransactional
      : inspected.isLinked(partition, row.batch);
  const selectedOffset = $derived.by(() => {
    const selected = selection.current;
    return selected?.kind === 'batch' && isSamePartition(selected, partition) ? selected.offset : null;
  });

  const select = (row: DataRow) => selection.selectBatch(partition, row.batch.baseOffset, row.offset);

  const gaps = $derived(offsetSummary.getGaps(partition));
  /** Changes when the background check finishes or the opened log's end moves, which reloads the gaps. */
  const checkedEndOffset = $derived(logs.partition?.isChecked === true ? partition.logEndOffset : null);
  const checkedPartitionKey = $derived(checkedEndOffset === null ? '' : partitionName(partition));
  $effect(() => {
    if (checkedEndOffset === null || checkedPartitionKey === '') return;
    untrack(() => void labWindow.attempt(() => offsetSummary.loadKnownGaps(partition)));
  });

  /** The lab and an earlier position have no background check, so a gap starts a scan. Only a change in the closed segments can make another gap. */
  const scanKey = $derived.by(() => {
    const { source, cursor } = labWindow;
    if (!hasFiles || (!source.isLive && cursor.shown === null)) return '';
    const isKnown = (row: GapRow) => row.last < partition.logStartOffset || listGaps(row).length > 0;
    if (logs.scroll.rows.every((row) => row.kind !== 'gap' || isKnown(row))) return '';
    return `${partitionName(partition)} ${cursor.shown} ${partition.segments.map((each) => each.isActive || each.sizeBytes)}`;
  });
  $effect(() => {
    if (scanKey === '') return;
    const scan = new AbortController();
    // After a failure, the row still offers the offset summary, which reports it.
    untrack(() => offsetSummary.findGaps(partition, scan.signal)).catch(() => undefined);
    return () => scan.abort();
  });

  function listGaps({ first, last }: GapRow) {
    return gaps.filter(({ fromOffset, toOffset }) => fromOffset <= last && toOffset >= first);
  }

  /** Returns a batch that can have had records in a row at an earlier position, although they were not recorded. */
  function findRemovedBatch(row: GapRow) {
    const { first, last } = row;
    const sizes = listGaps(row).map(
      (gap) => Math.min(last, gap.toOffset) - Math.max(first, gap.fromOffset) + 1,
    );
    if (sizes.reduce((sum, size) => sum + size, 0) > last - first) return undefined;
    return logs.batches.find(
      (batch) => hasUnknownRecords(batch) && batch.baseOffset <= last && batch.lastOffset >= first,
    );
  }

  /** Describes the known causes of an offset gap, or just its size if no scan has found a cause. */
  function describeGap(row: GapRow) {
    if (row.last < partition.logStartOffset)
      return { cause: text.t('offsetSummary.cause.deleted'), isUnknown: false };
    const causes = new Set(listGaps(row).map(({ cause }) => text.t(`offsetSummary.cause.${cause}`)));
    const removed = findRemovedBatch(row);
    if (removed) causes.add(text.t('logs.removed', { causes: formatRemoval(removed, text) }));
    const values = { count: row.last - row.first + 1, hasFiles: String(hasFiles) };
    return { cause: [...causes].join('; ') || text.t('logs.noRecord', values), isUnknown: !!removed };
  }

  /** Opens the offset summary at a gap, or the inspector for records that were removed later. */
  function showCause(row: GapRow): void {
    const removed = listGaps(row).length === 0 && findRemovedBatch(row);
    if (removed)
      selection.selectBatch(partition, removed.baseOffset, Math.max(row.first, removed.baseOffset));
    else if (hasFiles) {
      onShowSummary();
      void offsetSummary.explainOffset(partition, row.first);
    }
  }

  function open(row: DataRow): void {
    select(row);
    void labWindow.attempt(() => logs.showBytes({ kind: 'batch', baseOffset: row.batch.baseOffset }));
  }
</script>

{#snippet statusCell({ batch }: DataRow)}
  {#if batch.removedBy && batch.verdict === 'gap'}
    {text.t('ui.notKnown')}
  {:else}
    <Chip glyph={batch.verdict} isFlat />
  {/if}
{/snippet}

<div class="fill-column" style:--cell-padding="{rulerWidth / RULER_CHARACTERS}px" bind:clientWidth={width}>
  <div class="ruler mono" style:width="{RULER_CHARACTERS}ch" bind:clientWidth={rulerWidth}></div>
  {#if logs.isFiltering}
    <KnownContent known={logs.filtered.batches.known ?? undefined}>
      <Table
        {label}
        {columns}
        rows={matchingRows}
        keyOf={(row) => row.key}
        {isSelected}
        {isLinked}
        onSelect={select}
        onOpen={open}
        tail={logs.isNewestFirst ? 'top' : 'bottom'}
        isLoading={logs.filtered.batches.known === null}
        {empty}
      />
    </KnownContent>
  {:else}
    <LogTable
      {label}
      scroll={logs.scroll}
      {columns}
      {isSelected}
      {isLinked}
      {selectedOffset}
      onSelect={select}
      onOpen={open}
      {describeGap}
      onOpenGap={showCause}
      {empty}
    />
  {/if}
</div>

<style>
  .ruler {
    font-size: var(--fs-dense);
  }
</style>
