<script lang="ts">
  /** A legend of status glyphs. */
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Glyph from './Glyph.svelte';
  import type { GlyphName } from './glyph-name.ts';

  interface Props {
    readonly items?: readonly GlyphName[];
  }

  const {
    items = ['plain', 'open', 'committed', 'aborted', 'marker-commit', 'marker-abort', 'rejected'],
  }: Props = $props();
  const text = useText();
</script>

<ul>
  {#each items as item (item)}
    <li><Glyph name={item} size={12} />{text.t(`glyph.${item}`)}</li>
  {/each}
</ul>

<style>
  ul {
    display: flex;
    gap: 12px;
    overflow: hidden;
    color: var(--text-2);
    font-size: var(--fs-micro);
  }
  li {
    display: flex;
    align-items: center;
    gap: 5px;
    white-space: nowrap;
  }
</style>
