<script lang="ts">
  /** One run of a scenario: its steps, question, checks and partition lanes. */
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import Package from '@lucide/svelte/icons/package';
  import type { ScenarioRunView } from '#core/lab-api/views/scenario-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import SegmentedControl from '../../ui/controls/SegmentedControl.svelte';
  import ErrorBlock from '../../ui/ErrorBlock.svelte';
  import Panel from '../../ui/Panel.svelte';
  import Lanes from '../lab/Lanes.svelte';
  import ChecksTable from './ChecksTable.svelte';
  import { formatVariant } from './claim-results.ts';
  import QuestionCard from './QuestionCard.svelte';
  import RunResults from './RunResults.svelte';
  import RunSteps from './RunSteps.svelte';

  interface Props {
    readonly run: ScenarioRunView;
  }

  const { run }: Props = $props();
  const labWindow = useLabWindow();
  const { scenarios, labStore, layout, snapshots } = labWindow;
  const text = useText();
  /** More lanes than this do not fit under the steps. */
  const LANES_MAX = 3;

  const messages = $derived(scenarios.findScenarioText(text.language, run.scenario));
  const scenario = $derived(scenarios.find(run.scenario));
  const next = $derived(scenarios.findNext(run.scenario));
  const isNoisy = $derived(run.outcomes.some(({ ok, result }) => ok && result === 'inconclusive'));
  const hasEnded = $derived(run.endedAtMs !== null);
  const step = $derived(run.steps.filter(({ state }) => state !== 'waiting').length);
  const allLanes = $derived(labStore.lanes.value.filter(({ topic }) => run.topics.includes(topic)));
  const lanes = $derived(allLanes.slice(0, LANES_MAX));
  const hidden = $derived(allLanes.length - lanes.length);
  const claimsText = $derived(
    (scenario?.claims ?? [])
      .map((claim) => scenarios.findClaimText(text.language, claim)?.statement ?? '')
      .join(' '),
  );

  function runAgain(variantLabel: string): void {
    const variant = scenario?.variants.find((candidate) => formatVariant(candidate) === variantLabel) ?? null;
    void labWindow.runScenario(run.scenario, variant);
  }
</script>

<div class="head">
  <IconButton icon={ChevronLeft} label={text.t('scenarios.back')} onclick={() => scenarios.showList()} />
  <span class="claims mono">{(scenario?.claims ?? []).join(' ')}</span>
  {#if scenarios.isPredicting}
    <h1>{text.t('scenarios.predictTitle')}</h1>
  {:else}
    <h1 title={claimsText}>{messages?.title ?? run.scenario}</h1>
  {/if}
  <span class="space"></span>
  {#if scenario && scenario.variants.length > 1}
    <SegmentedControl
      label={text.t('scenarios.rules')}
      isMono
      options={scenario.variants.map((variant) => ({
        value: formatVariant(variant),
        label: formatVariant(variant),
      }))}
      value={formatVariant(run)}
      disabled={scenarios.current !== null}
      onChange={runAgain}
    />
  {/if}
  <span class="step">{text.t('scenarios.step', { step, count: run.steps.length })}</span>
  {#if hasEnded}
    <Button
      icon={Package}
      isBusy={snapshots.writing.isRunning}
      disabled={!run.hasData}
      onclick={() => void labWindow.attempt(() => snapshots.exportRun(run))}
    >
      {text.t('scenarios.keep')}
    </Button>
    <Button disabled={scenarios.current !== null} onclick={() => runAgain(formatVariant(run))}>
      {text.t('scenarios.again')}
    </Button>
  {:else}
    <Button kind="quiet" onclick={() => void labWindow.attempt(() => scenarios.cancel())}>
      {text.t('action.cancel')}
    </Button>
  {/if}
</div>
{#if run.failure !== null}
  <div role="alert">
    <ErrorBlock isBar title={text.t('scenarios.failed')} machineText={run.failure} />
  </div>
{/if}
{#if hasEnded}
  <div class="summary">
    <div>
      <RunResults {run} />
      {#if isNoisy}
        <p>{text.t('scenarios.noisy')}</p>
      {/if}
      {#if !run.hasData}
        <p>{text.t('scenarios.noData')}</p>
      {/if}
    </div>
    {#if next}
      <Button
        kind="primary"
        disabled={scenarios.current !== null}
        onclick={() => void labWindow.runScenario(next.id, null)}
      >
        {text.t('scenarios.next')}
      </Button>
    {/if}
  </div>
{/if}
<div class="top">
  <Panel title={text.t('scenarios.steps')} isFilled>
    <RunSteps {run} {messages} isPredicting={scenarios.isPredicting} />
  </Panel>
  <div class="side">
    {#if !hasEnded || !run.question}
      <p class="intro prose">{messages?.intro ?? ''}</p>
    {/if}
    {#if run.question}
      <QuestionCard {run} question={run.question} {messages} />
    {/if}
    <Panel title={text.t('scenarios.checks')} isFilled>
      <ChecksTable {run} {messages} />
    </Panel>
  </div>
</div>
{#if lanes.length > 0}
  <div class="lanes">
    <Panel
      title={run.topics.join(', ')}
      subtitle={hidden > 0 ? text.t('scenarios.moreLanes', { count: hidden }) : ''}
    >
      <Lanes {lanes} size={lanes.length > 1 ? 'compact' : layout.laneSize} />
    </Panel>
  </div>
{/if}

<style>
  .head {
    display: flex;
    flex: none;
    align-items: center;
    gap: 10px;
    min-height: 32px;
  }
  .summary {
    display: flex;
    flex: none;
    align-items: center;
    justify-content: space-between;
    gap: 10px;
    color: var(--text-2);
  }
  .claims {
    flex: none;
    color: var(--text-3);
  }
  h1 {
    min-width: 0;
    overflow: hidden;
    font-size: var(--fs-title);
    font-weight: var(--fw-strong);
    letter-spacing: -0.01em;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .step {
    flex: none;
    color: var(--text-2);
    white-space: nowrap;
  }
  .top {
    display: grid;
    flex: 1 0 56%;
    grid-template-columns: minmax(220px, 3fr) minmax(0, 7fr);
    gap: var(--gutter);
    min-height: 0;
  }
  .lanes {
    display: flex;
    flex: 0 1 auto;
    flex-direction: column;
    min-height: 0;
  }
  .lanes > :global(.panel) {
    flex: 0 1 auto;
  }
  .top > :global(.panel) {
    min-height: 0;
  }
  .side {
    display: flex;
    flex-direction: column;
    gap: var(--gutter);
    min-width: 0;
    min-height: 0;
  }
  .intro {
    flex: none;
    padding: 2px 4px;
    color: var(--text-2);
    text-wrap: pretty;
  }
</style>
