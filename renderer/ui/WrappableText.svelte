<script lang="ts">
  /** Text in which long error names wrap at their underscores. */
  const { value }: { readonly value: string } = $props();
</script>

{#each value.split(/(?<=_)/) as part}
  {part}<wbr>
{/each}
