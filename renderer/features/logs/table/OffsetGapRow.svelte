<script lang="ts">
  /** A table row for an offset gap. Opening it shows the cause in the offset summary. */
  import { formatOffsets } from '../../../i18n/format-units.ts';
  import Chip from '../../../ui/Chip.svelte';
  import type { GapRow } from '../paging/log-rows.ts';

  interface Props {
    readonly row: GapRow;
    readonly cause: string;
    /** True if the offsets can have had records at an earlier position. */
    readonly isUnknown: boolean;
    readonly columnCount: number;
    readonly rowIndex: number;
    readonly hasCursor: boolean;
    readonly onSelect: () => void;
    readonly onOpen: () => void;
  }

  const { row, cause, isUnknown, columnCount, rowIndex, hasCursor, onSelect, onOpen }: Props = $props();
</script>

<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions (its grid handles the keys) -->
<tr aria-rowindex={rowIndex} tabindex={hasCursor ? 0 : -1} onclick={onSelect} ondblclick={onOpen}>
  <td colspan={columnCount}>
    <div>
      <span class="mono">{formatOffsets(row.first, row.last)}</span>
      {#if !isUnknown}
        <Chip glyph="gap" isFlat />
      {/if}
      <span>{cause}</span>
    </div>
  </td>
</tr>

<style>
  td {
    height: var(--h-row);
    padding: 0 10px;
    border-bottom: 1px solid color-mix(in srgb, var(--line) 60%, transparent);
    color: var(--text-3);
    white-space: nowrap;
  }
  tr {
    cursor: pointer;
  }
  tr:hover td {
    background: var(--bg-3);
  }
  tr:focus-visible {
    outline: 2px solid var(--accent);
    outline-offset: -2px;
  }
  div {
    display: flex;
    gap: 20px;
    align-items: center;
  }
</style>
