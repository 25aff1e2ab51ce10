<script lang="ts">
  /** The decoded fields of a message. Structs and arrays can be collapsed. */
  import type { FieldNode } from '#core/lab-api/views/request-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { keyBy } from '../../ui/key-by.ts';
  import Omitted from '../../ui/Omitted.svelte';

  const { fields }: { readonly fields: readonly FieldNode[] } = $props();
  const { t } = useText();
</script>

{#snippet list(nodes: readonly FieldNode[], omitted: number)}
  <ul class="mono">
    {#each keyBy(nodes, (node) => node.name) as [key, node] (key)}
      <li>
        {#if node.children}
          <details open>
            <summary>{node.name}</summary>
            {@render list(node.children, node.omitted ?? 0)}
          </details>
        {:else}
          {node.name}: <span class={{ error: node.isError }}>{node.value}</span>
        {/if}
      </li>
    {/each}
    {#if omitted > 0}
      <li><Omitted count={omitted} /></li>
    {/if}
  </ul>
{/snippet}

{#if fields.length === 0}
  <p>{t('requests.noFields')}</p>
{:else}
  {@render list(fields, 0)}
{/if}

<style>
  ul {
    color: var(--text-2);
    font-size: var(--fs-dense);
    line-height: 20px;
    overflow-wrap: anywhere;
  }
  details ul {
    margin-left: 3px;
    padding-left: 10px;
    border-left: 1px solid var(--line);
  }
  summary {
    line-height: 24px;
    cursor: pointer;
  }
  span {
    color: var(--text-1);
    font-weight: var(--fw-strong);
  }
  .error {
    color: var(--status-aborted);
  }
</style>
