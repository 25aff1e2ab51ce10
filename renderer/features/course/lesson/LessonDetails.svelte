<script lang="ts">
  /** A run's claims, and its expected and observed values. */
  import Package from '@lucide/svelte/icons/package';
  import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
  import type { ScenarioRunView } from '#core/lab-api/views/scenario-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Panel from '../../../ui/Panel.svelte';
  import { showSaveResult } from '../../snapshots/show-save-result.ts';
  import ChecksTable from './ChecksTable.svelte';

  const { run, messages }: { readonly run: ScenarioRunView; readonly messages: ScenarioText } = $props();
  const labWindow = useLabWindow();
  const { scenarios, snapshots, toasts } = labWindow;
  const text = useText();

  async function exportSnapshot(): Promise<void> {
    showSaveResult(await snapshots.exportRun(run), toasts, text);
  }
</script>

<Panel title={text.t(run.edits === null ? 'scenarios.checks' : 'lesson.view.none')} isFilled>
  {#snippet tools()}
    <Button size="small" onclick={() => void labWindow.attempt(() => scenarios.rerun(run))}>
      {text.t('scenarios.again')}
    </Button>
    <Button
      size="small"
      icon={Package}
      isBusy={snapshots.exportJob.isRunning}
      disabled={!run.hasData}
      onclick={() => void labWindow.attempt(exportSnapshot)}
    >
      {text.t('scenarios.exportSnapshot')}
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
