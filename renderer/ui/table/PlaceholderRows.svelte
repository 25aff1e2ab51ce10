<script lang="ts">
  /** Placeholders for rows that have not loaded. */
  interface Props {
    readonly count: number;
    readonly columnCount: number;
  }

  const { count, columnCount }: Props = $props();
  const WIDTH_PERCENTAGES = [72, 54, 63, 40, 58, 47];
</script>

{#each { length: count } as _, index (index)}
  <tr aria-hidden="true">
    <td colspan={columnCount}>
      <i style:width="{WIDTH_PERCENTAGES[index % WIDTH_PERCENTAGES.length]}%"></i>
    </td>
  </tr>
{/each}

<style>
  td {
    height: var(--h-row);
    padding: 0 10px;
    border-bottom: 1px solid color-mix(in srgb, var(--line) 60%, transparent);
  }
  i {
    display: block;
    height: 10px;
    border-radius: 3px;
    background: var(--bg-4);
  }
</style>
