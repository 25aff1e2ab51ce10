<script lang="ts" generics="T">
  /** The sticky header row of a table. */
  import TermText from '../terms/TermText.svelte';
  import type { TableColumn } from './table-column.ts';

  interface Props {
    readonly columns: readonly TableColumn<T>[];
  }

  const { columns }: Props = $props();
</script>

<thead>
  <tr aria-rowindex={1}>
    {#each columns as column}
      <th
        scope="col"
        style:text-align={column.isNumeric ? 'right' : 'left'}
        style:width={column.isWide ? undefined : column.width}
      >
        <TermText text={column.title} />
      </th>
    {/each}
  </tr>
</thead>

<style>
  th {
    position: sticky;
    top: 0;
    z-index: 1;
    height: 26px;
    padding: 0 var(--cell-padding, 10px);
    background: var(--table-background, var(--bg-2));
    box-shadow: inset 0 -1px 0 var(--line);
    color: var(--text-3);
    font-size: var(--fs-micro);
    font-weight: var(--fw-medium);
    white-space: nowrap;
  }
</style>
