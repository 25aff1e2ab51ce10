<script lang="ts">
  /**
   * An accessible grid over a lane, with one cell per offset, that handles focus and selection. It is a single tab
   * stop. Only the visible cells and the focused cell are rendered.
   */
  import { tick } from 'svelte';
  import { keyBy } from '../../ui/key-by.ts';
  import { getShortcutKey } from '../../ui/shortcuts.ts';
  import { findCellForKey } from './lane-cells.ts';
  import { type LaneCell, type LaneTarget, OVERSCAN_PX } from './lane-scene.ts';

  interface Props {
    /** Name of the partition. */
    readonly name: string;
    readonly describedBy: string;
    readonly cells: readonly LaneCell[];
    readonly view: { readonly from: number; readonly to: number };
    readonly isSelected: (target: LaneTarget) => boolean;
    readonly onSelect: (target: LaneTarget) => void;
    readonly onOpen: (target: LaneTarget) => void;
    readonly onTable: () => void;
    /** Scrolls a cell into view. */
    readonly onReveal: (cell: LaneCell) => void;
  }

  const { name, describedBy, cells, view, isSelected, onSelect, onOpen, onTable, onReveal }: Props = $props();

  let focusedKey = $state<string | null>(null);
  let grid: HTMLElement | undefined = $state();
  const focusIndex = $derived(
    Math.max(
      0,
      cells.findIndex((cell) => cell.key === focusedKey),
    ),
  );

  async function focusCell(cell: LaneCell | undefined): Promise<void> {
    if (!cell) return;
    focusedKey = cell.key;
    onReveal(cell);
    await tick();
    grid?.querySelector<HTMLElement>(`[data-key="${cell.key}"]`)?.focus({ preventScroll: true });
  }

  function select(cell: LaneCell): void {
    focusedKey = cell.key;
    if (cell.target) onSelect(cell.target);
    else if (cell.isFold) onTable();
  }

  function open(cell: LaneCell): void {
    if (cell.target) onOpen(cell.target);
    else if (cell.isFold) onTable();
  }

  function onKeyDown(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const cell = cells[focusIndex];
    const next = findCellForKey(cells, focusIndex, event.key);
    if (next !== undefined) void focusCell(cells[next]);
    else if (event.key === ' ' && cell) select(cell);
    else if (event.key === 'Enter' && cell) open(cell);
    else if (getShortcutKey(event).toLowerCase() === 'l') onTable();
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
</script>

<!-- biome-ignore lint/a11y/useSemanticElements: table cells cannot be positioned over a drawing -->
<div
  bind:this={grid}
  class="grid"
  role="grid"
  tabindex="-1"
  aria-label={name}
  aria-describedby={describedBy}
  aria-rowcount={1}
  aria-colcount={cells.length}
>
  <!-- biome-ignore lint/a11y/useSemanticElements: part of the ARIA grid above -->
  <div role="row" aria-rowindex={1} tabindex="-1" hidden={cells.length === 0}>
    {#each keyBy(cells, (cell) => cell.key) as [key, cell], index (key)}
      {#if (cell.x + cell.width > view.from - OVERSCAN_PX && cell.x < view.to + OVERSCAN_PX) ||
        index === focusIndex}
        {const isCellSelected = $derived(cell.target !== null && isSelected(cell.target))}
        <!-- biome-ignore lint/a11y/useSemanticElements: part of the ARIA grid above -->
        <div
          role="gridcell"
          class={[
            'cell',
            {
              selected: isCellSelected,
              marker: cell.isMarker || cell.target?.kind === 'rejected',
            },
          ]}
          style:left="{cell.x}px"
          style:top="{cell.y}px"
          style:width="{cell.width}px"
          style:height="{cell.height}px"
          data-key={cell.key}
          data-names={cell.names}
          data-colour={cell.colour}
          tabindex={index === focusIndex ? 0 : -1}
          aria-colindex={index + 1}
          aria-label={cell.name}
          title={cell.isFold ? cell.name : undefined}
          aria-selected={isCellSelected}
          onclick={() => select(cell)}
          ondblclick={() => open(cell)}
          onkeydown={onKeyDown}
          onfocus={() => (focusedKey = cell.key)}
        ></div>
      {/if}
    {/each}
  </div>
</div>

<style>
  .grid {
    position: absolute;
    inset: 0;
  }
  .grid:focus-visible {
    outline: none;
  }
  .cell {
    position: absolute;
    border-radius: var(--r-1);
    cursor: pointer;
  }
  .cell:hover {
    outline: 1px solid var(--accent);
    outline-offset: -1px;
  }
  .cell:focus-visible {
    z-index: 1;
    outline: 2px solid var(--accent);
    outline-offset: 1px;
  }
  .selected {
    box-shadow: inset 0 0 0 2.4px var(--accent);
  }
  .marker.selected {
    box-shadow: none;
  }
  .marker.selected::after {
    position: absolute;
    right: 2px;
    bottom: -1px;
    left: 2px;
    height: 2px;
    background: var(--accent);
    content: "";
  }
</style>
