<script lang="ts">
  /** The stage of real processes: the guided demo, or the free lab. */
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import Demo from '../demo/Demo.svelte';
  import AddProducer from './AddProducer.svelte';
  import AddTopic from './AddTopic.svelte';
  import Sandbox from './Sandbox.svelte';

  const { theatre, panels } = useLabWindow();
</script>

{#if theatre.mode === 'demo'}
  <Demo />
{:else}
  <Sandbox />
  {#if panels.isAddProducerOpen}
    <AddProducer />
  {/if}
  {#if panels.isAddTopicOpen}
    <AddTopic />
  {/if}
{/if}
