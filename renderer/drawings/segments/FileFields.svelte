<script lang="ts">
  /** The decoded fields of a file, each with its bytes. */
  import type { FileExcerpt } from '#core/lab-api/views/disk-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';

  const { file }: { readonly file: FileExcerpt } = $props();
  const { t } = useText();
  const { fields } = $derived(file);
  const isBatch = $derived(file.batchOffset !== undefined);
  const hasOneEntry = $derived(fields.every(({ name }) => name.startsWith('[0].')));
</script>

{#if fields.length === 0}
  <p>{t('lane.empty')}</p>
{:else}
  <table>
    <thead>
      <tr>
        {#each ['field', 'value', 'bytes'] as const as column}
          <th>{t(`disk.column.${column}`)}</th>
        {/each}
        {#if isBatch}
          <th>{t('disk.column.position')}</th>
        {/if}
      </tr>
    </thead>
    <tbody>
      {#each fields as { name, value, hex, position, isMarked }}
        <tr class={{ marked: isMarked }}>
          <td>{hasOneEntry ? name.replace('[0].', '') : name}</td>
          <td>{value}</td>
          <td class="mono">{hex.replace(/..(?!$)/g, '$& ')}</td>
          {#if isBatch}
            <td>{position}</td>
          {/if}
        </tr>
      {/each}
    </tbody>
  </table>
{/if}

<style>
  table {
    border-collapse: collapse;
    color: var(--text-2);
    line-height: 20px;
    text-align: left;
  }
  th {
    color: var(--text-3);
    font-weight: normal;
  }
  th,
  td {
    padding: 0 4px;
  }
  .marked {
    background: var(--accent-tint);
    color: var(--text-1);
    font-weight: var(--fw-strong);
  }
</style>
