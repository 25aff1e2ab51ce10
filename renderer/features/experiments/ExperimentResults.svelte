<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  import type { ExperimentName } from '#core/lab-api/views/experiment-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import ErrorBlock from '../../ui/ErrorBlock.svelte';
  import Progress from '../../ui/Progress.svelte';
  import TermText from '../../ui/terms/TermText.svelte';
  import BarChart from './BarChart.svelte';
  import { useExperiments } from './experiments-store.svelte.ts';
  import RunsTable from './RunsTable.svelte';
  import { buildRunRows, buildSections } from './result-sections.ts';

  /** The progress, charts and raw results of one experiment. */

  interface Props {
    readonly experiment: ExperimentName;
  }

  const { experiment }: Props = $props();
  const labWindow = useLabWindow();
  const experiments = useExperiments();
  const text = useText();
  const GIBIBYTE = 2 ** 30;

  const view = $derived(experiments.live.value);
  const result = $derived(experiments.findResult(experiment));
  const running = $derived(view?.running?.experiment === experiment ? view.running : null);
  const isOtherRunning = $derived(view?.running != null && running === null);
  const failure = $derived(view?.failure?.experiment === experiment ? view.failure : null);
  const machine = $derived(
    view === null
      ? ''
      : `${view.machine.cpuModel}, ${text.t('experiments.cores', { cores: view.machine.cores })}, ${Math.round(view.machine.memoryBytes / GIBIBYTE)} GiB, ${view.machine.runtime}, ${view.machine.system}`,
  );

  function formatPercent(percent: number | undefined): string {
    return percent === undefined ? '–' : percent.toFixed(0);
  }
</script>

<p class="about"><TermText text={text.t(`experiments.about.${experiment}`)} /></p>
{#if failure}
  <ErrorBlock isBar title={text.t('experiments.failed')} errorDetail={text.format(failure.reason)} />
{/if}
{#if running}
  <div class="running" role="status">
    <Progress
      label={text.t(`experiments.name.${experiment}`)}
      value={running.progress.total > 0 ? running.progress.done / running.progress.total : null}
    />
    <span class="mono">{running.progress.label}</span>
    <span>{text.t('experiments.runs', { done: running.progress.done, total: running.progress.total })}</span>
    <Button onclick={() => void labWindow.attempt(() => experiments.cancel())}
      >{text.t('action.cancel')}</Button
    >
  </div>
{/if}
{#if result}
  <div class="charts">
    {#each buildSections(result) as section (`${section.id} ${section.metric}`)}
      <BarChart
        title={text.t(`experiments.section.${section.id}`)}
        unit={text.t(`experiments.figure.${section.metric}`)}
        bars={section.bars}
      />
    {/each}
  </div>
  {#if result.experiment === 'idempotence'}
    {@const { costPercent: cost, cpuPercent: cpu } = result.result}
    <p class="result">
      {text.t('experiments.idempotenceCost', {
        median: cost.median.toFixed(1),
        min: cost.min.toFixed(1),
        max: cost.max.toFixed(1),
        pairs: result.result.pairs.length,
        cpu: cpu.median.toFixed(1),
      })}
    </p>
  {/if}
  {#if result.experiment === 'partitioner'}
    {@const { p50LowerPercent: p50, cpuLowerPercent: cpu } = result.result.race}
    <p class="result">
      {text.t('experiments.partitionerResult', {
        sticky: formatPercent(p50['sticky']),
        builtIn: formatPercent(p50['builtIn']),
        stickyCpu: formatPercent(cpu['sticky']),
        builtInCpu: formatPercent(cpu['builtIn']),
      })}
    </p>
  {/if}
  <RunsTable rows={buildRunRows(result)} />
  <p class="machine">{machine}</p>
{:else if !running}
  <EmptyState
    title={text.t('experiments.notMeasured')}
    text={isOtherRunning ? text.t('experiments.otherRunning') : text.t(`experiments.takes.${experiment}`)}
    action={isOtherRunning
      ? undefined
      : {
          label: text.t('experiments.run'),
          icon: Play,
          onSelect: () => void labWindow.attempt(() => experiments.run(experiment)),
        }}
  />
{/if}

<style>
  .about,
  .result {
    flex: none;
    color: var(--text-2);
    font-size: var(--fs-read);
    line-height: var(--lh-read);
    text-wrap: pretty;
  }
  .result {
    color: var(--text-1);
  }
  .running {
    display: flex;
    flex: none;
    align-items: center;
    gap: 16px;
    color: var(--text-2);
  }
  .charts {
    display: grid;
    flex: none;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 440px), 1fr));
    gap: var(--gutter);
  }
  .machine {
    flex: none;
    color: var(--text-3);
    font-size: var(--fs-dense);
  }
</style>
