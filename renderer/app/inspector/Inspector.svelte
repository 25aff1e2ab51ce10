<script lang="ts">
  /** Shows the details of the selected item, or the current area's default panel. */
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { type Feature, findInspectorPanel } from '../feature.ts';
  import { useLabWindow } from '../lab-window.svelte.ts';
  import InspectorHeader from './InspectorHeader.svelte';
  import InspectorSection from './InspectorSection.svelte';

  const { features }: { readonly features: readonly Feature[] } = $props();
  const { selection } = useLabWindow();
  const text = useText();
  const panel = $derived(
    selection.current === null
      ? features.map((feature) => feature.defaultInspector?.()).find(Boolean)
      : findInspectorPanel(features, selection.current.kind, selection.current),
  );
</script>

<div class="body">
  {#if panel}
    <panel.component {...panel.props} />
  {:else}
    <InspectorHeader glyph="notRun" title={text.t('inspector.nothing')} />
    <InspectorSection>
      <p class="prose">{text.t('inspector.nothing.body')}</p>
    </InspectorSection>
  {/if}
</div>

<style>
  .body {
    flex: 1;
    min-height: 0;
    overflow: auto;
  }
  p {
    color: var(--text-2);
  }
</style>
