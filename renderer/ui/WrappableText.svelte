<script lang="ts">
  /** Text that may wrap after a separator, such as the underscores of an error name or the commas between addresses. */
  const { value, separator = '_' }: { readonly value: string; readonly separator?: '_' | ',' } = $props();
</script>

{#each value.split(new RegExp(`(?<=${separator})`)) as part}
  {part}<wbr>
{/each}
