<script lang="ts">
  /** A legend of status glyphs. */
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Glyph from './Glyph.svelte';
  import type { GlyphName } from './glyph-name.ts';

  interface Props {
    readonly items?: readonly GlyphName[];
    readonly layout?: 'row' | 'list';
  }

  const {
    items = ['plain', 'open', 'committed', 'aborted', 'marker-commit', 'marker-abort', 'rejected'],
    layout = 'row',
  }: Props = $props();
  const text = useText();
</script>

<ul class={layout}>
  {#each items as item (item)}
    <li><Glyph name={item} size={layout === 'list' ? 14 : 12} />{text.t(`glyph.${item}`)}</li>
  {/each}
</ul>

<style>
  ul {
    color: var(--text-2);
  }
  li {
    display: flex;
    align-items: center;
    white-space: nowrap;
  }
  .row {
    display: flex;
    gap: 12px;
    font-size: var(--fs-micro);
    overflow: hidden;
  }
  .row li {
    gap: 5px;
  }
  .list {
    display: grid;
    gap: 7px;
  }
  .list li {
    gap: 10px;
  }
</style>
