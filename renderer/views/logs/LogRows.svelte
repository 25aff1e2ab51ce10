<script lang="ts" generics="T extends RecordRow | BatchRow">
  /** Rows of a partition: those that the filter found, or all there are, read as they come into sight. */
  import { type Snippet, untrack } from 'svelte';
  import type { PartitionView } from '#core/lab-api/views.ts';
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import type { BatchRow, HoleRow, LogRow, RecordRow } from '../../state/log-rows.ts';
  import { isSamePartition, type PartitionRef, partitionName } from '../../state/log-source.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import Table from '../../ui/Table.svelte';
  import type { TableColumn } from '../../ui/table-column.ts';
  import { holeCause } from './hole-cause.ts';
  import LogTable from './LogTable.svelte';
  import { focusFields } from './walk-focus.ts';

  interface Props {
    readonly label: string;
    readonly partition: PartitionView & PartitionRef;
    readonly columns: readonly TableColumn<T>[];
    /** What the filter found. */
    readonly found: readonly T[];
    readonly isRow: (row: LogRow) => row is LogRow & T;
    readonly offsetOf: (row: T) => number;
    readonly empty: Snippet;
  }

  const { label, partition, columns, found, isRow, offsetOf, empty }: Props = $props();
  const labWindow = useLabWindow();
  const { logs, selection, inspected, census } = labWindow;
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

  const holes = $derived(census.holesOf(partition));
  /** What the check of something opened has found comes with its end, and anew when the files have changed. */
  const checked = $derived(logs.openedPartition?.isChecked === true ? partition.logEndOffset : null);
  const checkedOf = $derived(checked === null ? '' : `${partition.opened} ${partitionName(partition)}`);
  $effect(() => {
    if (checked === null || checkedOf === '') return;
    untrack(() => void labWindow.attempt(() => census.lookUp(partition)));
  });

  /** The census, at this hole. */
  function showCause({ first }: HoleRow): void {
    logs.mode = 'census';
    void census.seek(partition, first);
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
    causeOf={(hole) => holeCause(hole, holes, text)}
    onHole={showCause}
    {empty}
  />
{/if}
