<script lang="ts">
  /** The end of a run: what it has shown of each of its claims. */
  import type { ScenarioRunView } from '#core/lab-api/scenario-views.ts';
  import { combineOutcomes } from '../../state/claim-standing.ts';
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import Chip from '../../ui/Chip.svelte';
  import { verdictText } from './rules-text.ts';
  import SourceLabels from './SourceLabels.svelte';

  interface Props {
    readonly run: ScenarioRunView;
  }

  const { run }: Props = $props();
  const { selection } = useLabWindow();
  const text = useText();
</script>

<ul aria-label={text.t('scenarios.verdict')}>
  {#each run.outcomes as outcome (outcome.claim)}
    <li>
      <button
        type="button"
        class="mono"
        onclick={() => selection.select({ kind: 'claim', claim: outcome.claim })}
      >
        {outcome.claim}
      </button>
      <Chip glyph={combineOutcomes([outcome])} label={verdictText(outcome.verdict, text)} />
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
    color: var(--chalk);
    cursor: pointer;
  }
  button:hover {
    text-decoration: underline;
    text-underline-offset: 2px;
  }
</style>
