<script lang="ts">
  /** The sandbox with its controls, laid out and enlarged as a slide. */
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { layoutSlide } from '../../../drawings/system/slide-layout.ts';
  import Scaled from '../../../ui/Scaled.svelte';
  import RecordsPanel from '../../sandbox/records/RecordsPanel.svelte';
  import SandboxSystem from '../../sandbox/SandboxSystem.svelte';

  const { system, lanes } = useLabWindow().labStore;
</script>

{#if system.value}
  <Scaled {...layoutSlide(system.value, lanes.value, true).size}><SandboxSystem isSlide /></Scaled>
  <div><RecordsPanel /></div>
{/if}

<style>
  div {
    --records-left: max(32%, 100% - 47.25rem);
    display: contents;
  }
</style>
