<script lang="ts">
  /** The scenario run stored in a snapshot archive, with each claim's result and checks. */
  import { parseStoredOutcomes, parseStoredVariant } from '#core/lab-api/stored-run.ts';
  import type { SnapshotScenario } from '#core/lab-api/views/snapshot-views.ts';
  import InspectorSection from '../../../app/inspector/InspectorSection.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import Glyph from '../../../drawings/glyphs/Glyph.svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Chip from '../../../ui/Chip.svelte';
  import {
    combineOutcomes,
    formatClaimResult,
    formatVariant,
    RESULT_GLYPHS,
  } from '../../course/claim-results.ts';
  import SourceLabels from '../../course/SourceLabels.svelte';

  interface Props {
    readonly scenario: SnapshotScenario;
  }

  const { scenario }: Props = $props();
  const { scenarios } = useLabWindow();
  const text = useText();
  const messages = $derived(scenarios.findScenarioText(text.language, scenario.id));
  const title = $derived(messages?.title ?? scenario.id);
  const variant = $derived(parseStoredVariant(scenario));
  const outcomes = $derived(parseStoredOutcomes(scenario));
</script>

<InspectorSection title={variant === null ? title : `${title} (${formatVariant(variant)})`}>
  {#each outcomes as { checks, ...outcome } (outcome.claim)}
    <div class="claim">
      <span class="mono">{outcome.claim}</span>
      <Chip glyph={combineOutcomes([outcome])} label={formatClaimResult(outcome, text)} />
    </div>
    <SourceLabels sources={outcome.sources} />
    <p class="prose">{scenarios.findClaimText(text.language, outcome.claim)?.statement ?? ''}</p>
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
  {/each}
</InspectorSection>

<style>
  .claim {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  p {
    margin: 4px 0 8px;
    color: var(--text-2);
  }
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
