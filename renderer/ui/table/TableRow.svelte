<script lang="ts" generics="T">
  /** One row of a table. */
  import type { TableColumn } from './table-column.ts';

  interface Props {
    readonly row: T;
    readonly columns: readonly TableColumn<T>[];
    /** ARIA row index. The header is row 1. */
    readonly rowIndex: number;
    readonly isSelected: boolean;
    readonly isLinked: boolean;
    /** Whether this row is the table's tab stop. */
    readonly hasCursor: boolean;
    readonly onSelect: (() => void) | undefined;
    readonly onOpen: (() => void) | undefined;
    /** Omit it if the table handles key events itself. */
    readonly onKeyDown?: (event: KeyboardEvent) => void;
  }

  const { row, columns, rowIndex, isSelected, isLinked, hasCursor, onSelect, onOpen, onKeyDown }: Props =
    $props();
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions (a selectable row is in a grid) -->
<tr
  class={{ selected: isSelected, linked: isLinked && !isSelected, live: onSelect }}
  aria-rowindex={rowIndex}
  aria-selected={onSelect ? isSelected : undefined}
  tabindex={onSelect ? (hasCursor ? 0 : -1) : undefined}
  onclick={onSelect}
  ondblclick={onOpen}
  onkeydown={onSelect ? onKeyDown : undefined}
>
  {#each columns as column}
    <td class={{ numeric: column.isNumeric, mono: column.isMono, faint: column.isDim }}>
      {#if column.cell}
        {@render column.cell(row)}
      {:else}
        {column.text(row)}
      {/if}
    </td>
  {/each}
</tr>

<style>
  td {
    height: var(--h-row);
    padding: 0 var(--cell-padding, 10px);
    border-bottom: 1px solid color-mix(in srgb, var(--line) 60%, transparent);
    white-space: nowrap;
  }
  .numeric {
    text-align: right;
    font-variant-numeric: tabular-nums;
  }
  .live {
    cursor: pointer;
  }
  .linked td {
    background: color-mix(in srgb, var(--accent) 7%, transparent);
  }
  .live:hover td {
    background: var(--bg-3);
  }
  .live.selected td {
    background: var(--accent-tint);
  }
  .selected td:first-child {
    box-shadow: inset 2px 0 0 var(--accent);
  }
  tr:focus-visible {
    outline: 2px solid var(--accent);
    outline-offset: -2px;
  }
</style>
