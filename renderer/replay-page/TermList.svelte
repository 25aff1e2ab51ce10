<script lang="ts">
  /** The definitions of a replay's terms. `current` is the one that the reader selected. */
  import { useText } from '../i18n/use-text.svelte.ts';
  import type { TermId } from '../ui/terms/terms.ts';

  const { terms, current }: { readonly terms: readonly TermId[]; readonly current: TermId | null } = $props();
  const { t } = useText();
</script>

{#snippet entry(line: string, isCurrent: boolean)}
  {const [name, ...definition] = $derived(line.split(': '))}
  <li tabindex="-1" aria-current={isCurrent || undefined}><b>{name}</b>: {definition.join(': ')}</li>
{/snippet}

<ul>
  {@render entry(t('page.term.partition'), false)}
  {#if terms.includes('marker')}
    {@render entry(t('page.term.transaction'), false)}
  {/if}
  {#each new Set(terms.concat(current ?? [])) as term}
    {@render entry(t(`term.${term}`), term === current)}
  {/each}
</ul>

<style>
  li {
    padding: 4px 12px;
    outline-offset: -2px;
    color: var(--text-2);
  }
  b {
    color: var(--text-1);
  }
  [aria-current] {
    background: var(--accent-tint);
  }
</style>
