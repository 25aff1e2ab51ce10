<script lang="ts">
  /** A lesson's introduction, with the producers that its run started and the topics that they write to. */
  import ArrowRight from '@lucide/svelte/icons/arrow-right';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
  import type { ScenarioRunView } from '#core/lab-api/views/scenario-views.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Panel from '../../../ui/Panel.svelte';
  import TermText from '../../../ui/terms/TermText.svelte';
  import SettingsList from './SettingsList.svelte';

  const { run, messages }: { readonly run: ScenarioRunView; readonly messages: ScenarioText } = $props();
  const text = useText();
  const labels = $derived(run.processes.map(toProcessLabel));
  const labelled = $derived(
    run.setup.producers.map((settings, i) => ({ ...settings, label: labels[i] ?? '' })),
  );
</script>

<Panel title={text.t('lesson.setup.title')} isFilled>
  <div class="setup">
    {#if run.edits === null}
      <p class="intro"><TermText text={messages.intro} /></p>
    {/if}
    {#each run.setup.topics as { name, partitions } (name)}
      {@const producers = labelled.filter(({ topic }) => topic === name)}
      {#if producers.length > 0}
        <div class="producers">
          {#each producers as { label, transactionalId, config }, i (i)}
            <div class="box">
              <b>{text.t('lesson.setup.producer', { label })}</b>
              <SettingsList
                settings={transactionalId === null
                  ? config
                  : { 'transactional.id': transactionalId, ...config }}
                edits={run.edits}
              />
              {#if transactionalId === null && Object.keys(config).length === 0}
                <p>{text.t('lesson.setup.defaults')}</p>
              {/if}
            </div>
          {/each}
        </div>
        <ArrowRight strokeWidth={1.5} aria-hidden="true" />
        <div class="box">
          <b>{text.t('lesson.setup.topic', { name })}</b>
          <p>{text.t('lesson.setup.partitions', { partitions })}</p>
        </div>
      {/if}
    {/each}
  </div>
</Panel>

<style>
  .setup {
    display: grid;
    grid-template-columns: minmax(0, 3fr) auto minmax(0, 1fr);
    gap: 8px 12px;
    align-items: center;
    width: min(100%, 1040px);
    margin: 4vh auto 0;
    padding: 24px;
  }
  .intro {
    grid-column: 1 / -1;
    margin-bottom: 12px;
    font-size: var(--fs-title);
    line-height: var(--lh-read);
  }
  .producers {
    display: grid;
    gap: 4px;
  }
  .box {
    padding: 6px 12px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-2);
    background: var(--bg-3);
  }
  .box p {
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
</style>
