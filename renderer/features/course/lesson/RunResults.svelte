<script lang="ts">
  /** The result of each claim in a finished run. */
  import type { ScenarioRunView } from '#core/lab-api/views/scenario-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Chip from '../../../ui/Chip.svelte';
  import { combineOutcomes, formatClaimResult } from '../claim-results.ts';
  import SourceLabels from '../SourceLabels.svelte';

  interface Props {
    readonly run: ScenarioRunView;
  }

  const { run }: Props = $props();
  const { selection } = useLabWindow();
  const text = useText();
</script>

<ul aria-label={text.t('scenarios.resultLabel')}>
  {#each run.outcomes as outcome (outcome.claim)}
    {@const status = combineOutcomes([outcome])}
    <li>
      <button
        type="button"
        class="link mono"
        onclick={() => selection.select({ kind: 'claim', claim: outcome.claim })}
      >
        {outcome.claim}
      </button>
      <Chip
        glyph={status}
        label={outcome.verdict.kind === 'measured'
          ? text.t(`glyph.${status}`)
          : formatClaimResult(outcome, text)}
      />
      <SourceLabels sources={outcome.sources} />
    </li>
  {/each}
</ul>

<style>
  ul {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    gap: 4px 12px;
  }
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px;
  }
</style>
