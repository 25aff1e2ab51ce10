<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  /** A claim with its scenarios and their results. The explanation appears after the first run, because it answers the question. */
  import { claimText, scenarioText } from '#core/lab-api/scenario-text/languages.ts';
  import type { ClaimId } from '#core/lab-api/scenario-views.ts';
  import { combineOutcomes } from '../../state/claim-standing.ts';
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Chip from '../../ui/Chip.svelte';
  import CommandBlock from '../../ui/CommandBlock.svelte';
  import { rulesText, verdictText } from '../scenarios/rules-text.ts';
  import SourceLabels from '../scenarios/SourceLabels.svelte';
  import InspectorHead from './InspectorHead.svelte';
  import InspectorSection from './InspectorSection.svelte';

  interface Props {
    readonly claim: ClaimId;
  }

  const { claim }: Props = $props();
  const labWindow = useLabWindow();
  const { scenarios } = labWindow;
  const text = useText();
  const words = $derived(claimText(text.language, claim));
  const standing = $derived(scenarios.standingOf(claim));
  const runs = $derived(scenarios.runsOf(claim));
</script>

<InspectorHead glyph={scenarios.isPredicting ? 'waiting' : standing} title={claim} isMono />
{#if scenarios.isPredicting}
  <InspectorSection>
    <p>{text.t('scenarios.hiddenClaim')}</p>
  </InspectorSection>
{:else}
  <InspectorSection>
    <p class="says">{words?.says ?? claim}</p>
    <div><Chip glyph={standing} /></div>
  </InspectorSection>
  {#if words?.truth && runs.length > 0}
    <InspectorSection title={text.t('scenarios.truth')}>
      <p>{words.truth}</p>
    </InspectorSection>
  {/if}
  {#each scenarios.findByClaim(claim) as { id, variants }, position (id)}
    <InspectorSection title={scenarioText(text.language, id)?.title ?? id}>
      {#each runs.filter(({ scenario }) => scenario === id) as { run, variant, ...outcome } (rulesText(
        variant,
      ))}
        <div class="run">
          {#if run}
            <button type="button" class="mono" onclick={() => scenarios.show(run)}>
              {rulesText(variant)}
            </button>
          {:else}
            <span class="mono">{rulesText(variant)}</span>
          {/if}
          <Chip glyph={combineOutcomes([outcome])} label={verdictText(outcome.verdict, text)} isFlat wraps />
          <SourceLabels sources={outcome.sources} />
        </div>
      {/each}
      {#each variants as variant, i (rulesText(variant))}
        {@const isDefault = position === 0 && i === 0 && scenarios.shown === null}
        <Button
          kind={isDefault ? 'primary' : 'normal'}
          icon={Play}
          keyHint={isDefault ? 'Enter' : undefined}
          disabled={scenarios.current !== null}
          onclick={() => void labWindow.runScenario(id, variant)}
        >
          {text.t('scenarios.runUnder', { claim, rules: rulesText(variant) })}
        </Button>
      {/each}
    </InspectorSection>
  {/each}
  <InspectorSection>
    <CommandBlock command="fencepost scenario run {claim}" />
  </InspectorSection>
{/if}

<style>
  .says {
    color: var(--text-1);
    font-size: var(--fs-read);
    line-height: var(--lh-read);
  }
  p {
    color: var(--text-2);
    line-height: var(--lh-read);
  }
  .run {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 2px 8px;
  }
  button.mono {
    flex: none;
    padding: 0;
    border: 0;
    background: none;
    color: var(--chalk);
    font-size: var(--fs-dense);
    cursor: pointer;
  }
  button.mono:hover {
    text-decoration: underline;
    text-underline-offset: 2px;
  }
</style>
