<script lang="ts">
  /** A clause about a result, with a glyph and a colour if it is good or bad. */
  import type { ResultVerdict } from '#core/lab-api/experiment/result-figure.ts';
  import Glyph from '../../../drawings/glyphs/Glyph.svelte';
  import { GLYPH_COLOURS } from '../../../drawings/glyphs/glyph-name.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';

  const { verdict }: { readonly verdict: ResultVerdict } = $props();
  const text = useText();
  const { tone } = $derived(verdict);
</script>

<span class="verdict" style:color={tone === 'plain' ? undefined : `var(--${GLYPH_COLOURS[tone]})`}>
  {#if tone !== 'plain'}
    <Glyph name={tone} />
  {/if}
  {verdict.text[text.language]}
</span>

<style>
  .verdict {
    display: flex;
    align-items: center;
    gap: 4px;
  }
</style>
