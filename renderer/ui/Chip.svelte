<script lang="ts">
  /** A pill with a glyph and label for a status or count. */
  import Glyph from '../drawings/glyphs/Glyph.svelte';
  import { GLYPH_BACKGROUNDS, GLYPH_COLOURS, type GlyphName } from '../drawings/glyphs/glyph-name.ts';
  import { useText } from '../i18n/use-text.svelte.ts';

  interface Props {
    /** Omit it for a neutral chip. */
    readonly glyph?: GlyphName | null;
    /** Defaults to the glyph's name. */
    readonly label?: string | undefined;
    /** Omits the background, for use in tables. */
    readonly isFlat?: boolean;
    /** Allows a long label to wrap. */
    readonly wraps?: boolean;
  }

  const { glyph = null, label, isFlat = false, wraps = false }: Props = $props();
  const text = useText();
  const displayLabel = $derived(label ?? (glyph ? text.t(`glyph.${glyph}`) : ''));
  const colour = $derived(glyph ? `var(--${GLYPH_COLOURS[glyph]})` : undefined);
  const background = $derived(
    isFlat || glyph === 'open' ? 'transparent' : glyph ? `var(--${GLYPH_BACKGROUNDS[glyph]})` : undefined,
  );
</script>

<span
  class={['chip', { flat: isFlat, open: glyph === 'open' && !isFlat, wraps }]}
  style:color={colour}
  style:background={background}
>
  {#if glyph}
    <Glyph name={glyph} />
  {/if}
  <span>{displayLabel}</span>
</span>

<style>
  .chip {
    display: inline-flex;
    align-items: center;
    gap: 5px;
    height: 20px;
    padding: 0 7px 0 6px;
    border: 1px solid transparent;
    border-radius: 10px;
    background: var(--bg-3);
    color: var(--text-2);
    font-size: var(--fs-dense);
    line-height: 1;
    white-space: nowrap;
  }
  .flat {
    padding: 0;
    border: 0;
  }
  .open {
    border: 1px dashed currentColor;
  }
  .wraps {
    height: auto;
    min-height: 20px;
    line-height: 1.35;
    white-space: normal;
  }
</style>
