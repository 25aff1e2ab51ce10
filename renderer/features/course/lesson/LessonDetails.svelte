<script lang="ts">
  /** A run's claims, and its expected and observed values. */
  import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
  import type { ScenarioRunView } from '#core/lab-api/views/scenario-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Panel from '../../../ui/Panel.svelte';
  import ChecksTable from './ChecksTable.svelte';

  const { run, messages }: { readonly run: ScenarioRunView; readonly messages: ScenarioText } = $props();
  const labWindow = useLabWindow();
  const { scenarios } = labWindow;
  const text = useText();
</script>

<Panel title={text.t(run.edits === null ? 'scenarios.checks' : 'lesson.view.none')} isFilled>
  {#snippet tools()}
    <Button size="small" onclick={() => void labWindow.attempt(() => scenarios.rerun(run))}>
      {text.t('scenarios.again')}
    </Button>
  {/snippet}
  {#each run.outcomes as { claim } (claim)}
    {@const claimText = scenarios.findClaimText(text.language, claim)}
    <div class="claim">
      <b>{claim} {claimText?.statement}</b>
      {#if claimText?.note}
        <p>{text.t('scenarios.actualBehaviour')}: {claimText.note}</p>
      {/if}
    </div>
  {/each}
  <ChecksTable {run} {messages} />
</Panel>

<style>
  .claim {
    padding: 8px 10px;
    border-bottom: 1px solid var(--line);
    line-height: var(--lh-read);
  }
</style>
