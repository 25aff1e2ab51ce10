<script lang="ts">
  /** The run of a scenario that a pack was written with: what it has shown of each claim, and what was compared. */
  import type { EvidenceScenario } from '#core/lab-api/evidence-views.ts';
  import { keptOutcomes, keptRules } from '#core/lab-api/kept-run.ts';
  import { claimText, scenarioText } from '#core/lab-api/scenario-text/languages.ts';
  import Glyph from '../../drawings/glyphs/Glyph.svelte';
  import { combineOutcomes } from '../../state/claim-standing.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import Chip from '../../ui/Chip.svelte';
  import { RESULT_GLYPHS, rulesText, verdictText } from '../scenarios/rules-text.ts';
  import SourceLabels from '../scenarios/SourceLabels.svelte';
  import InspectorSection from './InspectorSection.svelte';

  interface Props {
    readonly scenario: EvidenceScenario;
  }

  const { scenario }: Props = $props();
  const text = useText();
  const words = $derived(scenarioText(text.language, scenario.id));
  const title = $derived(words?.title ?? scenario.id);
  const rules = $derived(keptRules(scenario));
  const outcomes = $derived(keptOutcomes(scenario));
</script>

<InspectorSection title={rules === null ? title : `${title} (${rulesText(rules)})`}>
  {#each outcomes as { checks, ...outcome } (outcome.claim)}
    <div class="claim">
      <span class="mono">{outcome.claim}</span>
      <Chip glyph={combineOutcomes([outcome])} label={verdictText(outcome.verdict, text)} />
    </div>
    <SourceLabels sources={outcome.sources} />
    <p>{claimText(text.language, outcome.claim)?.says ?? ''}</p>
    <dl>
      {#each checks as check, i (i)}
        <div>
          <dt>
            <Glyph name={RESULT_GLYPHS[check.result]} size={10} />
            <span class="sr-only">{text.t(`scenarios.result.${check.result}`)}</span>
            {words?.checks[check.id] ?? check.id}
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
    font-size: var(--fs-read);
    line-height: var(--lh-read);
  }
  dl {
    display: grid;
    gap: 6px;
    margin: 0;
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
