<script lang="ts">
  /** Text in which a name such as `o-1` does not wrap at its hyphen. */
  const RECORD_NAME = /\b([a-z]-\d+)/;

  const { text }: { readonly text: string } = $props();
</script>

{#each text.split(RECORD_NAME) as piece, at (at)}
  <span class={{ name: at % 2 === 1 }}>{piece}</span>
{/each}

<style>
  .name {
    white-space: nowrap;
  }
</style>
