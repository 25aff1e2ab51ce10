<script lang="ts" generics="T">
  /**
   * A table with a sticky header, virtualised above 60 rows. It is a single tab stop: arrow keys, Home and End move the
   * selection, and Enter opens the row.
   */
  import { type Snippet, tick, untrack } from 'svelte';
  import FollowButton from '../controls/FollowButton.svelte';
  import { keyBy } from '../key-by.ts';
  import { ListTail, type TailSide } from './list-tail.svelte.ts';
  import PlaceholderRows from './PlaceholderRows.svelte';
  import TableHead from './TableHead.svelte';
  import TableRow from './TableRow.svelte';
  import type { TableColumn } from './table-column.ts';
  import { findRowForKey } from './table-keys.ts';
  import { VirtualRows } from './virtual-rows.svelte.ts';

  interface Props {
    readonly label: string;
    readonly columns: readonly TableColumn<T>[];
    readonly rows: readonly T[];
    readonly keyOf: (row: T) => string;
    readonly isSelected?: (row: T) => boolean;
    /** Whether a row belongs to the same transaction as the selection. */
    readonly isLinked?: (row: T) => boolean;
    readonly onSelect?: ((row: T) => void) | undefined;
    /** Called on double click or Enter. */
    readonly onOpen?: ((row: T) => void) | undefined;
    /** The edge at which new rows appear. The table follows it until the user scrolls away. */
    readonly tail?: TailSide | null;
    readonly isLoading?: boolean;
    readonly empty?: Snippet | undefined;
  }

  const {
    label,
    columns,
    rows,
    keyOf,
    isSelected = () => false,
    isLinked = () => false,
    onSelect,
    onOpen,
    tail = null,
    isLoading = false,
    empty,
  }: Props = $props();

  const UNVIRTUALISED_ROWS_MAX = 60;
  const HEADER_HEIGHT_PX = 26;

  let container: HTMLElement | undefined = $state();
  let rowHeight = $state(28);
  let cursorKey = $state<string | null>(null);
  const listTail = new ListTail();
  const virtualRows = new VirtualRows(
    () => rows.length,
    () => rowHeight,
  );
  const shown = $derived.by(() => {
    const isLong = rows.length > UNVIRTUALISED_ROWS_MAX;
    const first = isLong ? virtualRows.first : 0;
    return rows
      .slice(first, isLong ? virtualRows.end : rows.length)
      .map((row, indexInSlice) => ({ row, index: first + indexInSlice }));
  });
  const spaceBeforePx = $derived(rows.length > UNVIRTUALISED_ROWS_MAX ? virtualRows.spaceBefore : 0);
  const spaceAfterPx = $derived(rows.length > UNVIRTUALISED_ROWS_MAX ? virtualRows.spaceAfter : 0);
  const selectedIndex = $derived(rows.findIndex((row) => isSelected(row)));
  const cursorIndex = $derived.by(() => {
    const found = cursorKey === null ? -1 : rows.findIndex((row) => keyOf(row) === cursorKey);
    return found >= 0 ? found : Math.max(0, selectedIndex);
  });
  /** The row that Tab focuses: the cursor's, unless it has been scrolled out of the rendered range. */
  const tabStopIndex = $derived((shown.find(({ index }) => index === cursorIndex) ?? shown[0])?.index);
  const selectedKey = $derived.by(() => {
    const row = rows[selectedIndex];
    return row === undefined ? null : keyOf(row);
  });

  $effect(() => {
    const firstRow =
      shown.length > 0 ? container?.querySelector<HTMLElement>('tbody tr[aria-rowindex]') : null;
    if (firstRow && firstRow.offsetHeight > 0) rowHeight = firstRow.offsetHeight;
  });

  // Scroll to selections made elsewhere, but not to rows clicked in this table.
  let lastHandledKey: string | null = null;
  $effect(() => {
    if (selectedKey === null || selectedKey === lastHandledKey) return;
    lastHandledKey = selectedKey;
    reveal(selectedIndex);
  });

  $effect.pre(() => {
    const first = rows[0];
    const list = { firstKey: first === undefined ? null : keyOf(first), count: rows.length };
    untrack(() => {
      const added = listTail.update(tail, list);
      if (added === 0) return;
      if (tail === 'top' && !listTail.isFollowing) virtualRows.scrollTop += added * rowHeight;
      void adjustScroll(added);
    });
  });

  /** After rows are added, follows the tail or keeps the visible rows in place. */
  async function adjustScroll(added: number): Promise<void> {
    await tick();
    if (!container) return;
    if (listTail.isFollowing) container.scrollTop = tail === 'bottom' ? container.scrollHeight : 0;
    else if (tail === 'top') container.scrollTop += added * rowHeight;
  }

  function reveal(index: number): void {
    const top = virtualRows.getScrollTarget(index);
    if (top === undefined || index < 0) return;
    container?.scrollTo({ top });
    // The scroll event arrives a frame later, but the row must be rendered before it can be focused.
    virtualRows.scrollTop = top;
  }

  function onScroll(event: Event & { currentTarget: HTMLElement }): void {
    virtualRows.scrollTop = event.currentTarget.scrollTop;
    listTail.handleScroll(tail, event.currentTarget);
  }

  function follow(): void {
    container?.scrollTo({ top: tail === 'bottom' ? container.scrollHeight : 0 });
  }

  function select(row: T): void {
    cursorKey = keyOf(row);
    lastHandledKey = cursorKey;
    onSelect?.(row);
  }

  async function moveTo(index: number): Promise<void> {
    const row = rows[index];
    if (row === undefined) return;
    select(row);
    reveal(index);
    await tick();
    container?.querySelector<HTMLElement>('tr[tabindex="0"]')?.focus({ preventScroll: true });
  }

  function onKeyDown(event: KeyboardEvent, row: T): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const page = Math.max(1, Math.floor(virtualRows.viewHeight / rowHeight) - 1);
    const next = findRowForKey(event.key, { current: cursorIndex, count: rows.length, page });
    if (next !== undefined) void moveTo(next);
    else if (event.key === ' ') select(row);
    else if (event.key === 'Enter') onOpen?.(row);
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
</script>

<div class="frame fill-column">
  <div
    class="box fill-column"
    bind:this={container}
    bind:clientHeight={virtualRows.viewHeight}
    style:scroll-padding-top="{HEADER_HEIGHT_PX}px"
    onscroll={onScroll}
  >
    {#if rows.length === 0 && !isLoading}
      {@render empty?.()}
    {:else}
      <table
        role={onSelect ? 'grid' : undefined}
        aria-label={label}
        aria-rowcount={rows.length + 1}
        aria-busy={isLoading || undefined}
      >
        <TableHead {columns} />
        <tbody>
          {#if spaceBeforePx > 0}
            <tr aria-hidden="true" style:height="{spaceBeforePx}px"></tr>
          {/if}
          {#each keyBy(shown, ({ row }) => keyOf(row)) as [key, { row, index }] (key)}
            <TableRow
              {row}
              {columns}
              rowIndex={index + 2}
              isSelected={isSelected(row)}
              isLinked={isLinked(row)}
              hasCursor={index === tabStopIndex}
              onSelect={onSelect ? () => select(row) : undefined}
              onOpen={onOpen ? () => onOpen(row) : undefined}
              onKeyDown={(event) => onKeyDown(event, row)}
            />
          {/each}
          {#if spaceAfterPx > 0}
            <tr aria-hidden="true" style:height="{spaceAfterPx}px"></tr>
          {/if}
          {#if isLoading && rows.length === 0}
            <PlaceholderRows count={6} columnCount={columns.length} />
          {/if}
        </tbody>
      </table>
    {/if}
  </div>
  <FollowButton count={listTail.newCount} position={tail ?? 'bottom'} onFollow={follow} />
</div>

<style>
  .frame {
    position: relative;
  }
  .box {
    overflow: auto;
  }
  table {
    width: 100%;
    color: var(--text-1);
    border-collapse: collapse;
    font-size: var(--fs-dense);
  }
</style>
