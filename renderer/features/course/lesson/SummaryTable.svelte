<script lang="ts">
  /** A lesson's table of prose, whose first row and first column are headings. */

  const { rows }: { readonly rows: readonly (readonly string[])[] } = $props();
</script>

<table>
  <thead>
    <tr>
      <td></td>
      {#each rows[0]?.slice(1) ?? [] as heading (heading)}
        <th scope="col">{heading}</th>
      {/each}
    </tr>
  </thead>
  <tbody>
    {#each rows.slice(1) as [heading, ...cells] (heading)}
      <tr>
        <th scope="row">{heading}</th>
        {#each cells as cell (cell)}
          <td>{cell}</td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    border-collapse: collapse;
    background: var(--bg-2);
    font-size: var(--fs-read);
  }
  th,
  td {
    padding: 8px 12px;
    border: 1px solid var(--line);
    text-align: start;
  }
  th {
    font-weight: var(--fw-strong);
  }
</style>
