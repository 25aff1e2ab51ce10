<script lang="ts">
  /** Navigation buttons for the areas, in the order of their number shortcuts. */
  import ScanSearch from '@lucide/svelte/icons/scan-search';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { getAreaKey, isInspectTab, RAIL_ENTRIES } from '../areas.ts';
  import { type Feature, listAreas } from '../feature.ts';
  import { useLabWindow } from '../lab-window.svelte.ts';

  const { features }: { readonly features: readonly Feature[] } = $props();
  const labWindow = useLabWindow();
  const text = useText();
  const current = $derived(isInspectTab(labWindow.area) ? 'inspect' : labWindow.area);
</script>

<nav class="rail" aria-label={text.t('areas.label')} data-region>
  {#each RAIL_ENTRIES as entry (entry)}
    {const area = $derived(listAreas(features).find(({ id }) => id === entry))}
    {const EntryIcon = $derived(area?.icon ?? ScanSearch)}
    <button
      type="button"
      aria-current={current === entry ? 'page' : undefined}
      aria-keyshortcuts={getAreaKey(entry)}
      onclick={() => labWindow.goTo(entry)}
    >
      <EntryIcon size={18} strokeWidth={1.5} aria-hidden="true" />
      <span class={{ 'sr-only': labWindow.layout.isNarrow }}>{text.t(`area.${entry}`)}</span>
    </button>
  {/each}
</nav>

<style>
  .rail {
    display: flex;
    grid-area: rail;
    flex-direction: column;
    gap: 1px;
    padding: 6px 0;
    overflow: auto;
    border-right: 1px solid var(--line);
    background: var(--bg-0);
  }
  button {
    display: flex;
    flex: 0 1 52px;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    gap: 4px;
    min-height: 44px;
    margin: 0 3px;
    padding: 0;
    border-radius: var(--r-2);
    color: var(--text-3);
    font-size: 0.6875rem;
    line-height: 1;
  }
  button:hover {
    background: var(--bg-2);
    color: var(--text-1);
  }
  [aria-current="page"] {
    background: var(--bg-3);
    color: var(--text-1);
  }
  [aria-current="page"] :global(svg) {
    color: var(--brand);
  }
  span {
    white-space: nowrap;
  }
</style>
