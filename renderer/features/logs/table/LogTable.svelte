<script lang="ts">
  /**
   * A virtualised table for a log of any length, with a scrollbar that spans all offsets. It is a single tab stop:
   * arrow and page keys move the selection, and Home and End go to the ends of the log.
   */
  import { type Snippet, tick, untrack } from 'svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import FollowButton from '../../../ui/controls/FollowButton.svelte';
  import { keyBy } from '../../../ui/key-by.ts';
  import PlaceholderRows from '../../../ui/table/PlaceholderRows.svelte';
  import TableHead from '../../../ui/table/TableHead.svelte';
  import TableRow from '../../../ui/table/TableRow.svelte';
  import type { TableColumn } from '../../../ui/table/table-column.ts';
  import { findRowForKey } from '../../../ui/table/table-keys.ts';
  import { type DataRow, type GapRow, isDataRow, type LogRow } from '../paging/log-rows.ts';
  import type { LogScroll } from '../paging/log-scroll.svelte.ts';
  import OffsetGapRow from './OffsetGapRow.svelte';

  interface Props {
    readonly label: string;
    readonly scroll: LogScroll;
    /** Each column must have a width. */
    readonly columns: readonly TableColumn<DataRow>[];
    readonly isSelected: (row: DataRow) => boolean;
    /** Whether a row belongs to the same transaction as the selection. */
    readonly isLinked: (row: DataRow) => boolean;
    /** The selected offset, or null if the selection is not in this log. */
    readonly selectedOffset: number | null;
    readonly onSelect: (row: DataRow) => void;
    /** Called on Enter or a double click on a data row. */
    readonly onOpen: (row: DataRow) => void;
    /** Describes the cause of an offset gap. */
    readonly describeGap: (gap: GapRow) => { readonly cause: string; readonly isUnknown: boolean };
    /** Called on Enter or a double click on an offset gap. */
    readonly onOpenGap: (gap: GapRow) => void;
    readonly empty: Snippet;
  }

  const {
    label,
    scroll,
    columns,
    isSelected,
    isLinked,
    selectedOffset,
    onSelect,
    onOpen,
    describeGap,
    onOpenGap,
    empty,
  }: Props = $props();

  const text = useText();
  const HEADER_HEIGHT_PX = 26;

  const GRID_ROLE = 'grid';

  let container: HTMLElement | undefined = $state();
  let grid: HTMLElement | undefined = $state();
  let containerHeight = $state(0);
  /** Offset of the keyboard cursor. It differs from the selection on a gap, which cannot be selected. */
  let cursor = $state<number | null>(null);
  /**
   * The position last set by dragging the scrollbar. It is not applied back to the scrollbar, so that the thumb stays
   * under the pointer.
   */
  let draggedPosition: unknown = null;
  let scrollbarTopPx = 0;

  const rendered = $derived(scroll.rendered);
  const renderedRows = $derived(scroll.rows.slice(rendered.first, rendered.end));
  const cursorIndex = $derived.by(() => {
    const offset = cursor ?? selectedOffset;
    const index = offset === null ? -1 : scroll.findRowIndex(offset);
    return index >= rendered.first && index < rendered.end ? index : rendered.first;
  });
  const isEmpty = $derived(scroll.isLoaded && scroll.range.end <= scroll.range.start);

  $effect(() => {
    scroll.viewHeight = Math.max(0, containerHeight - HEADER_HEIGHT_PX);
    untrack(() => scroll.handleResize());
  });
  const isDrawn = $derived(renderedRows.length > 0);
  // Measuring a row forces a synchronous layout, so this must not run on every scroll.
  $effect(() => {
    if (!isDrawn || containerHeight === 0) return;
    const row = container?.querySelector<HTMLElement>('tbody tr[aria-rowindex]');
    if (row && row.offsetHeight > 0) scroll.rowHeight = row.offsetHeight;
  });
  $effect(() => {
    const { topPx } = scroll.scrollbar;
    if (!container || scroll.position === draggedPosition || Math.abs(container.scrollTop - topPx) < 1)
      return;
    container.scrollTop = topPx;
    scrollbarTopPx = container.scrollTop;
  });
  // Scroll to selections made elsewhere, but not to rows clicked in this table.
  let lastHandledOffset: number | null = null;
  $effect(() => {
    const offset = selectedOffset;
    // Another view can show a record before this table has the new log end.
    if (offset === null || offset === lastHandledOffset || offset >= scroll.range.end) return;
    untrack(() => {
      lastHandledOffset = offset;
      cursor = null;
      void scroll.reveal(offset);
    });
  });

  function onScroll(): void {
    if (!container || Math.abs(container.scrollTop - scrollbarTopPx) < 1) return;
    scrollbarTopPx = container.scrollTop;
    scroll.moveToScrollbar(scrollbarTopPx);
    draggedPosition = scroll.position;
  }

  /**
   * Scrolls the rows by the wheel's pixel distance. Native scrolling would move too far, because the scrollbar is
   * scaled to the whole offset range.
   */
  function onWheel(event: WheelEvent): void {
    if (scroll.isFullyLoaded || event.ctrlKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)) return;
    event.preventDefault();
    const unit = event.deltaMode === 0 ? 1 : event.deltaMode === 1 ? scroll.rowHeight : scroll.viewHeight;
    scroll.moveBy(event.deltaY * unit);
  }

  function select(row: LogRow): void {
    cursor = row.first;
    if (!isDataRow(row)) return;
    lastHandledOffset = row.offset;
    onSelect(row);
  }

  function open(row: LogRow): void {
    if (row.kind === 'gap') onOpenGap(row);
    else if (isDataRow(row)) onOpen(row);
  }

  async function moveTo(index: number, step: number): Promise<void> {
    const at = scroll.rows[index]?.kind === 'lso' ? index + step : index;
    const row = scroll.rows[at];
    if (row === undefined) return;
    select(row);
    scroll.scrollRowIntoView(at);
    await tick();
    container?.querySelector<HTMLElement>('tr[tabindex="0"]')?.focus({ preventScroll: true });
  }

  /** Waits for a scroll to load its rows. Returns false if the user has moved the focus or opened another log meanwhile. */
  async function awaitScroll(scrolling: Promise<void>): Promise<boolean> {
    const labelBefore = label;
    await scrolling;
    const { activeElement, body } = document;
    return !!grid && label === labelBefore && (activeElement === body || grid.contains(activeElement));
  }

  async function navigate(key: string): Promise<void> {
    const offset = cursor ?? selectedOffset;
    let scrolling: Promise<void> | undefined;
    if (key === 'Home' || key === 'End') scrolling = scroll.moveToEdge(key === 'Home' ? 'top' : 'bottom');
    else if (offset !== null && scroll.findRowIndex(offset) < 0) scrolling = scroll.reveal(offset);
    if (scrolling !== undefined && !(await awaitScroll(scrolling))) return;
    const current = offset === null ? rendered.first : Math.max(0, scroll.findRowIndex(offset));
    const page = Math.max(1, Math.floor(scroll.viewHeight / scroll.rowHeight) - 1);
    const next = findRowForKey(key, { current, count: scroll.rows.length, page });
    if (next !== undefined) await moveTo(next, next > current ? 1 : -1);
  }

  /** Moves the focus to the table when the focused row is removed by scrolling. */
  async function keepFocus({ target }: FocusEvent): Promise<void> {
    await Promise.resolve();
    const wasRemoved = target instanceof Element && !target.isConnected;
    if (wasRemoved && document.activeElement === document.body) grid?.focus({ preventScroll: true });
  }

  /** Applies an action to the focused row. If that row has scrolled away and the table has the focus, scrolls back first. */
  async function activate({ target }: KeyboardEvent, action: (row: LogRow) => void): Promise<void> {
    const offset = target === grid ? (cursor ?? selectedOffset) : null;
    if (offset !== null && !(await awaitScroll(scroll.reveal(offset)))) return;
    const row = scroll.rows[offset === null ? cursorIndex : scroll.findRowIndex(offset)];
    if (row !== undefined) action(row);
  }

  function onKeyDown(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (findRowForKey(event.key, { current: 0, count: 1, page: 1 }) !== undefined) void navigate(event.key);
    else if (event.key === ' ') void activate(event, select);
    else if (event.key === 'Enter') void activate(event, open);
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
</script>

<div class="frame fill-column">
  {#if isEmpty}
    {@render empty()}
  {:else}
    <div class="box" bind:this={container} bind:clientHeight={containerHeight} onscroll={onScroll}>
      <div
        class="space"
        style:height="{scroll.scrollbar.heightPx + HEADER_HEIGHT_PX}px"
        style:min-width="calc({columns.map(({ width }) => width).join(' + ')})"
      >
        <div class="view" style:height="{containerHeight}px">
          <table
            bind:this={grid}
            role={GRID_ROLE}
            tabindex="-1"
            onwheel={onWheel}
            onkeydown={onKeyDown}
            onfocusout={keepFocus}
            aria-label={label}
            aria-rowcount={scroll.isFullyLoaded ? scroll.rows.length + 1 : -1}
            aria-busy={rendered.blanksBefore + rendered.blanksAfter > 0 || undefined}
          >
            <TableHead {columns} />
            <tbody style:transform="translateY({rendered.topPx}px)">
              <PlaceholderRows count={rendered.blanksBefore} columnCount={columns.length} />
              {#each keyBy(renderedRows, (row) => row.key) as [key, row], at (key)}
                {#if row.kind === 'lso'}
                  <tr class="line">
                    <td colspan={columns.length}>
                      <span class="lso"
                        ><b class="mono" title={text.t('term.lso')}>LSO {row.offset}</b>
                        {text.t('logs.lsoLine')}</span
                      >
                    </td>
                  </tr>
                {:else if row.kind === 'gap'}
                  <OffsetGapRow
                    {row}
                    {...describeGap(row)}
                    columnCount={columns.length}
                    rowIndex={rendered.first + at + 2}
                    hasCursor={rendered.first + at === cursorIndex}
                    onSelect={() => select(row)}
                    onOpen={() => open(row)}
                  />
                {:else if isDataRow(row)}
                  <TableRow
                    {row}
                    {columns}
                    rowIndex={rendered.first + at + 2}
                    isSelected={isSelected(row)}
                    isLinked={isLinked(row)}
                    hasCursor={rendered.first + at === cursorIndex}
                    onSelect={() => select(row)}
                    onOpen={() => open(row)}
                  />
                {/if}
              {/each}
              <PlaceholderRows count={rendered.blanksAfter} columnCount={columns.length} />
            </tbody>
          </table>
        </div>
      </div>
    </div>
    <FollowButton count={scroll.newCount} position={scroll.tail} onFollow={() => scroll.follow()} />
  {/if}
</div>

<style>
  .frame {
    position: relative;
  }
  .box {
    flex: 1;
    min-height: 0;
    overflow: auto;
    /* Rows are re-rendered on scroll, so scroll anchoring does not apply. */
    overflow-anchor: none;
  }
  table:focus {
    outline: none;
  }
  .view {
    position: sticky;
    top: 0;
    overflow: clip;
  }
  table {
    width: 100%;
    border-spacing: 0;
    font-size: var(--fs-dense);
    table-layout: fixed;
  }
  .view :global(td) {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .line td {
    height: var(--h-row);
    padding: 0 10px;
    border-bottom: 1.5px solid var(--offset-lso);
    background: var(--status-open-tint);
    white-space: nowrap;
  }
  .lso {
    display: flex;
    align-items: baseline;
    gap: 12px;
    color: var(--text-2);
    font-size: var(--fs-micro);
    line-height: 1;
  }
  b {
    color: var(--offset-lso);
  }
</style>
