<script lang="ts">
  /** The Lab area, which shows the demo or the sandbox. */
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import Demo from '../demo/Demo.svelte';
  import Sandbox from '../sandbox/Sandbox.svelte';

  const { labStore } = useLabWindow();
</script>

{#if labStore.mode === 'demo'}
  <Demo />
{:else}
  <Sandbox />
{/if}
