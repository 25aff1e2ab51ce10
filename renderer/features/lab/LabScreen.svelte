<script lang="ts">
  /** The Lab area, which shows the demo or the sandbox. */
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import Demo from '../demo/Demo.svelte';
  import AddProducerDialog from '../sandbox/AddProducerDialog.svelte';
  import AddTopicDialog from '../sandbox/AddTopicDialog.svelte';
  import Sandbox from '../sandbox/Sandbox.svelte';

  const { labStore, panels } = useLabWindow();
</script>

{#if labStore.mode === 'demo'}
  <Demo />
{:else}
  <Sandbox />
  {#if panels.isAddProducerOpen}
    <AddProducerDialog />
  {/if}
  {#if panels.isAddTopicOpen}
    <AddTopicDialog />
  {/if}
{/if}
