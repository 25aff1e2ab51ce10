<script lang="ts">
  /** The bar of the experiment or the recipe in progress, if any. */
  import RecipeBar from '../recipes/RecipeBar.svelte';
  import RerunBar from '../rerun/bar/RerunBar.svelte';
  import { useRerun } from '../rerun/bar/rerun-store.svelte.ts';

  const { isOnSlide = false }: { readonly isOnSlide?: boolean } = $props();
  const rerun = useRerun();
</script>

{#if rerun.view}
  <RerunBar view={rerun.view} {isOnSlide} />
{:else}
  <RecipeBar {isOnSlide} />
{/if}
