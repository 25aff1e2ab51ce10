<script lang="ts">
  /** Skeleton rows shown while a table loads. */
  interface Props {
    readonly columnCount: number;
  }

  const { columnCount }: Props = $props();
  const WIDTH_PERCENTAGES = [72, 54, 63, 40, 58, 47];
</script>

{#each WIDTH_PERCENTAGES as percent (percent)}
  <tr aria-hidden="true">
    <td colspan={columnCount}><i style:width="{percent}%"></i></td>
  </tr>
{/each}

<style>
  td {
    height: var(--h-row);
    padding: 0 10px;
  }
  i {
    display: block;
    height: 10px;
    border-radius: 3px;
    background: var(--bg-4);
  }
</style>
