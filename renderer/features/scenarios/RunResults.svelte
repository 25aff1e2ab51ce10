<script lang="ts">
  /** The result of each claim in a finished run. */
  import type { ScenarioRunView } from '#core/lab-api/views/scenario-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Chip from '../../ui/Chip.svelte';
  import { combineOutcomes } from './claim-status.ts';
  import { formatClaimResult } from './result-labels.ts';
  import SourceLabels from './SourceLabels.svelte';

  interface Props {
    readonly run: ScenarioRunView;
  }

  const { run }: Props = $props();
  const { selection } = useLabWindow();
  const text = useText();
</script>

<ul aria-label={text.t('scenarios.resultLabel')}>
  {#each run.outcomes as outcome (outcome.claim)}
    <li>
      <button
        type="button"
        class="mono"
        onclick={() => selection.select({ kind: 'claim', claim: outcome.claim })}
      >
        {outcome.claim}
      </button>
      <Chip glyph={combineOutcomes([outcome])} label={formatClaimResult(outcome, text)} />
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
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px;
  }
  button {
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    cursor: pointer;
  }
  button:hover {
    text-decoration: underline;
    text-underline-offset: 2px;
  }
</style>
