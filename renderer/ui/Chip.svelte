<script lang="ts">
  /** A pill with a glyph and label for a status or count. */
  import type { RecordStatus } from '#core/inspect/views/log-views.ts';
  import Glyph from '../drawings/glyphs/Glyph.svelte';
  import { GLYPH_BACKGROUNDS, GLYPH_COLOURS, type GlyphName } from '../drawings/glyphs/glyph-name.ts';
  import { useText } from '../i18n/use-text.svelte.ts';

  /** A neutral chip has no glyph. The label of a record's status defaults to the name of that status. */
  type Content =
    | { readonly glyph?: GlyphName | null; readonly label: string }
    | { readonly glyph: RecordStatus; readonly label?: undefined };

  interface Props {
    /** Omits the background, for use in tables. */
    readonly isFlat?: boolean;
    /** Allows a long label to wrap. */
    readonly wraps?: boolean;
  }

  const props: Props & Content = $props();
  const { glyph, isFlat, wraps } = $derived(props);
  const text = useText();
  const displayLabel = $derived(props.label === undefined ? text.t(`glyph.${props.glyph}`) : props.label);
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
