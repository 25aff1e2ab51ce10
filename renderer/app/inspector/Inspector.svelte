<script lang="ts">
  /** Shows the details of the selected item. */
  import { type Feature, findInspectorPanel } from '../feature.ts';
  import { useLabWindow } from '../lab-window.svelte.ts';

  const { features }: { readonly features: readonly Feature[] } = $props();
  const { selection } = useLabWindow();
  const panel = $derived(
    selection.current && findInspectorPanel(features, selection.current.kind, selection.current),
  );
</script>

<div class="body">
  {#if panel}
    <panel.component {...panel.props} />
  {/if}
</div>

<style>
  .body {
    flex: 1;
    min-height: 0;
    overflow: auto;
  }
</style>
