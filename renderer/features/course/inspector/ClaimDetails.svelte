<script lang="ts">
  /**
   * Inspector panel for a claim, its scenarios and their results. The explanation reveals the outcome, so it appears
   * after the first run.
   */
  import Play from '@lucide/svelte/icons/play';
  import type { ClaimId } from '#core/lab-api/views/scenario-views.ts';
  import InspectorHeader from '../../../app/inspector/InspectorHeader.svelte';
  import InspectorSection from '../../../app/inspector/InspectorSection.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Chip from '../../../ui/Chip.svelte';
  import CommandBlock from '../../../ui/CommandBlock.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import { combineOutcomes, formatClaimResult, formatVariant } from '../claim-results.ts';
  import SourceLabels from '../SourceLabels.svelte';

  interface Props {
    readonly claim: ClaimId;
  }

  const { claim }: Props = $props();
  const labWindow = useLabWindow();
  const { scenarios } = labWindow;
  const text = useText();
  const messages = $derived(scenarios.findClaimText(text.language, claim));
  const status = $derived(scenarios.getClaimStatus(claim));
  const runs = $derived(scenarios.getClaimRuns(claim));
</script>

<InspectorHeader glyph={scenarios.lesson.isResultHidden ? 'waiting' : status} title={claim} isMono />
{#if scenarios.lesson.isResultHidden}
  <InspectorSection>
    <p>{text.t('scenarios.hiddenClaim')}</p>
  </InspectorSection>
{:else}
  <InspectorSection>
    <p class="description prose">{messages?.statement ?? claim}</p>
    <div><Chip glyph={status} /></div>
  </InspectorSection>
  {#if messages?.note && runs.length > 0}
    <InspectorSection title={text.t('scenarios.actualBehaviour')}>
      <p>{messages.note}</p>
    </InspectorSection>
  {/if}
  {#each scenarios.findByClaim(claim) as { id, variants }, position (id)}
    <InspectorSection title={scenarios.findScenarioText(text.language, id)?.title ?? id}>
      {#each runs.filter(({ scenario }) => scenario === id) as { run, variant, ...outcome } (formatVariant(
        variant,
      ))}
        <div class="run">
          {#if run}
            <button type="button" class="link mono" onclick={() => scenarios.show(run)}>
              {formatVariant(variant)}
            </button>
          {:else}
            <span class="mono">{formatVariant(variant)}</span>
          {/if}
          <Chip glyph={combineOutcomes([outcome])} label={formatClaimResult(outcome, text)} isFlat wraps />
          <SourceLabels sources={outcome.sources} />
        </div>
      {/each}
      {#each variants as variant, i (formatVariant(variant))}
        {@const isDefault = position === 0 && i === 0 && scenarios.shown === null}
        <Button
          kind={isDefault ? 'primary' : 'normal'}
          icon={Play}
          keyHint={isDefault ? 'Enter' : undefined}
          disabled={scenarios.current !== null}
          onclick={() => void labWindow.runScenario(id, variant)}
        >
          {text.t('scenarios.runVariant', { claim, variant: formatVariant(variant) })}
        </Button>
      {/each}
    </InspectorSection>
  {/each}
  <InspectorSection>
    <CommandBlock command="fencepost scenario run {claim}" />
  </InspectorSection>
{/if}

<style>
  .description {
    color: var(--text-1);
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
    font-size: var(--fs-dense);
  }
</style>
