<script lang="ts" generics="T extends RecordRow | BatchRow">
  /** Shows the rows that match the filter, or otherwise the whole log, loaded as it scrolls. */
  import { type Snippet, untrack } from 'svelte';
  import type { PartitionView } from '#core/inspect/views/log-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Table from '../../../ui/table/Table.svelte';
  import type { TableColumn } from '../../../ui/table/table-column.ts';
  import { focusFields } from '../logs-focus.ts';
  import type { BatchRow, GapRow, LogRow, RecordRow } from '../paging/log-rows.ts';
  import { formatPartitionName, isSamePartition, type PartitionRef } from '../partition-reader.ts';
  import { formatGapCause } from './format-gap-cause.ts';
  import LogTable from './LogTable.svelte';

  interface Props {
    readonly label: string;
    readonly partition: PartitionView & PartitionRef;
    readonly columns: readonly TableColumn<T>[];
    /** The rows that match the filter. */
    readonly found: readonly T[];
    readonly isRow: (row: LogRow) => row is LogRow & T;
    readonly offsetOf: (row: T) => number;
    readonly empty: Snippet;
  }

  const { label, partition, columns, found, isRow, offsetOf, empty }: Props = $props();
  const labWindow = useLabWindow();
  const { logs, selection, inspected, offsetSummary } = labWindow;
  const text = useText();

  const isSelected = (row: T) => inspected.isSelected(partition, row.batch);
  const isLinked = (row: T) => inspected.isLinked(partition, row.batch);
  const selectedOffset = $derived.by(() => {
    const selected = selection.current;
    return selected?.kind === 'batch' && isSamePartition(selected, partition) ? selected.offset : null;
  });

  function select(row: T): void {
    const { topic, partition: number, opened } = partition;
    const { baseOffset } = row.batch;
    selection.select({
      kind: 'batch',
      topic,
      partition: number,
      opened,
      baseOffset,
      offset: offsetOf(row),
    });
  }

  const gaps = $derived(offsetSummary.getGaps(partition));
  /** Changes when the background check finishes or the opened log's end moves, which reloads the gaps. */
  const checkedEndOffset = $derived(logs.openedPartition?.isChecked === true ? partition.logEndOffset : null);
  const checkedPartitionKey = $derived(
    checkedEndOffset === null ? '' : `${partition.opened} ${formatPartitionName(partition)}`,
  );
  $effect(() => {
    if (checkedEndOffset === null || checkedPartitionKey === '') return;
    untrack(() => void labWindow.attempt(() => offsetSummary.loadKnownGaps(partition)));
  });

  /** Opens the offset summary at a gap. */
  function showCause({ first }: GapRow): void {
    logs.mode = 'summary';
    void offsetSummary.explainOffset(partition, first);
  }

  function open(row: T): void {
    select(row);
    focusFields();
  }
</script>

{#if logs.isFiltering}
  <Table
    {label}
    {columns}
    rows={found}
    keyOf={(row) => row.key}
    {isSelected}
    {isLinked}
    onSelect={select}
    onOpen={open}
    tail={logs.isNewestFirst ? 'top' : 'bottom'}
    isLoading={!logs.filtered.batches.isLoaded}
    {empty}
  />
{:else}
  <LogTable
    {label}
    scroll={logs.scroll}
    {columns}
    {isRow}
    {isSelected}
    {isLinked}
    {selectedOffset}
    onSelect={select}
    onOpen={open}
    causeOf={(gap) => formatGapCause(gap, gaps, text)}
    onGap={showCause}
    {empty}
  />
{/if}
