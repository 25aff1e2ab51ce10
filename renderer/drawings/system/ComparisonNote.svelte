<script lang="ts">
  /** The comparison by which a node rejected an epoch or recognised a retry, if it has just made one. */
  import type { SystemNode, SystemView } from '#core/lab-api/views/system-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';

  const { view, node }: { readonly view: SystemView; readonly node: SystemNode } = $props();
  const { t } = useText();
  const comparison = $derived(view.protocol?.comparison);
</script>

{#if comparison?.node === node}
  {const { field, sent, current } = $derived(comparison)}
  {const sign = $derived(['<', '=', '>'][Math.sign(sent - current) + 1] ?? '≠')}
  <p style:background="var(--status-{field === 'epoch' ? 'rejected' : 'committed'})">
    {t(`system.compared.${field}`, { sent, sign, current, type: node.split(':')[0] ?? '' })}
  </p>
{/if}

<style>
  p {
    width: fit-content;
    margin-block: 3px;
    padding: 2px 8px;
    border-radius: var(--r-1);
    color: var(--status-on);
    font-weight: var(--fw-strong);
  }
</style>
