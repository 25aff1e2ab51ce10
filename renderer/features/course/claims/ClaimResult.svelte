<script lang="ts">
  /** The outcome of checking a claim, with the expected and observed values. */

  import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
  import type { ClaimOutcome, ScenarioCheckView } from '#core/lab-api/views/scenario-views.ts';
  import Glyph from '../../../drawings/glyphs/Glyph.svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Chip from '../../../ui/Chip.svelte';
  import { formatClaimResult, getOutcomeGlyph, RESULT_GLYPHS } from './claim-results.ts';
  import SourceLabels from './SourceLabels.svelte';

  interface Props {
    readonly outcome: ClaimOutcome;
    readonly checks: readonly Omit<ScenarioCheckView, 'claim' | 'refs'>[];
    /** Undefined for a scenario of another version. */
    readonly messages: ScenarioText | undefined;
  }

  const { outcome, checks, messages }: Props = $props();
  const text = useText();
</script>

<div><Chip glyph={getOutcomeGlyph(outcome)} label={formatClaimResult(outcome, text)} wraps /></div>
<SourceLabels sources={outcome.sources} />
<dl>
  {#each checks as check, i (i)}
    <div>
      <dt>
        <Glyph name={RESULT_GLYPHS[check.result]} size={10} />
        <span class="sr-only">{text.t(`scenarios.result.${check.result}`)}</span>
        {messages?.checks[check.id] ?? check.id}
      </dt>
      <dd class="mono">{check.observed}</dd>
      {#if check.expected !== '' && check.expected !== check.observed}
        <dd class="mono expected">{text.t('scenarios.expected')}: {check.expected}</dd>
      {/if}
    </div>
  {/each}
</dl>

<style>
  dl {
    display: grid;
    gap: 6px;
  }
  dd {
    margin: 0 0 0 16px;
    overflow-wrap: anywhere;
  }
  .expected {
    color: var(--text-3);
    font-size: var(--fs-dense);
  }
</style>
