<script lang="ts">
  /** Text in which the first occurrence of each Kafka term shows its definition on hover. */
  import Term from './Term.svelte';
  import { splitTerms } from './terms.ts';

  /** A name such as `o-1`, which must not wrap at its hyphen. */
  const RECORD_NAME = /\b([a-z]-\d+)/;

  const { text }: { readonly text: string } = $props();
</script>

<!-- The wrapper keeps the parts together in a flex or grid parent. -->
<span>
  {#each splitTerms(text) as part, index (index)}
    {#if part.term}
      <Term id={part.term}>{part.text}</Term>
    {:else}
      {#each part.text.split(RECORD_NAME) as piece, at (at)}
        <span class:name={at % 2 === 1}>{piece}</span>
      {/each}
    {/if}
  {/each}
</span>

<style>
  .name {
    white-space: nowrap;
  }
</style>
