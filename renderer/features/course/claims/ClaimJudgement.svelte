<script lang="ts">
  /** The sentence with which a run answers the statement above it. */

  import type { Judgement } from '#core/lab-api/texts/claim-messages.ts';
  import type { ClaimStatus } from '#core/lab-api/views/scenario-text.ts';
  import Glyph from '../../../drawings/glyphs/Glyph.svelte';
  import { getJudgementGlyph } from './claim-results.ts';

  const { judgement, status }: { readonly judgement: Judgement; readonly status: ClaimStatus | undefined } =
    $props();
</script>

<p role="status">
  <Glyph name={getJudgementGlyph(judgement, status)} size={12} />
  <span><b>{judgement.sentence}</b> {judgement.evidence}</span>
</p>

<style>
  p {
    display: grid;
    grid-template-columns: auto 1fr;
    align-items: baseline;
    gap: 8px;
    margin-top: 6px;
    padding: 6px 10px;
    border-radius: var(--r-2);
    background: var(--bg-3);
    overflow-wrap: anywhere;
  }
</style>
