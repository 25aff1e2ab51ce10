<script lang="ts">
  /** States how many items a list or a drawing leaves out, as in "+ 12 earlier". Text and canvases use its message, `word.omitted`. */
  import { useText } from '../i18n/use-text.svelte.ts';

  interface Props {
    /** Nothing is drawn for 0. */
    readonly count: number;
    /** The position of the omitted items, relative to those that are shown. */
    readonly side?: 'earlier' | 'later' | 'more';
    /** Names what is counted, where the count would be mistaken for an exact number of records. */
    readonly unit?:
      | 'offsets'
      | 'partitions'
      | 'topics'
      | 'producers'
      | 'clients'
      | 'groups'
      | 'scrolled'
      | 'atLeast'
      | undefined;
    /** Shows the omitted items. */
    readonly onOpen?: (() => void) | undefined;
  }

  const { count, side = 'more', unit, onOpen }: Props = $props();
  const { t } = useText();
  const label = $derived(t(unit ? `word.omitted.${unit}` : 'word.omitted', { count, side }));
</script>

{#if count > 0}
  <span data-omitted={side}>
    {#if onOpen}
      <button type="button" class="link" onclick={onOpen}>{label}</button>
    {:else}
      {label}
    {/if}
  </span>
{/if}

<style>
  span {
    color: var(--text-2);
    font-size: var(--fs-dense);
    white-space: var(--omitted-wrap, nowrap);
  }
</style>
