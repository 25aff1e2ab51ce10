<script lang="ts">
  /** One of a scenario's charts. */

  import type { ComparePlan } from '#core/lab-api/compare/compare-contract.ts';
  import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
  import type { ScenarioChart } from '#core/lab-api/views/scenario-views.ts';
  import BarTable from '../../../drawings/BarTable.svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Panel from '../../../ui/Panel.svelte';
  import ImageMenu from '../../images/ImageMenu.svelte';
  import { useCompare } from '../../sandbox/compare/compare-store.svelte.ts';

  /** The comparison that repeats a scenario, or one of its charts. Without `values`, the scenario has the offered ones. */
  const PLANS: { readonly [scenarioOrChart: string]: Partial<ComparePlan> } = {
    'small-batches': { setting: 'partitioner.class' },
    'sticky-latency': { setting: 'partitioner.class' },
    'batching-grid/recordsPerSecond': { setting: 'batch.size', values: ['1024', '65536'] },
    'batching-grid/p50Ms': { setting: 'linger.ms', values: ['0', '50'], rate: 200 },
    codecs: { setting: 'compression.type' },
    'acks-zero/throughput': { setting: 'acks' },
    'acks-zero/latency': { setting: 'acks', rate: 100 },
    'idempotence-cost': { setting: 'enable.idempotence' },
  };

  interface Props {
    readonly scenario: string;
    readonly chart: ScenarioChart;
    readonly scenarioText: ScenarioText | undefined;
  }

  const { scenario, chart, scenarioText }: Props = $props();
  const compare = useCompare();
  const plan = $derived(PLANS[`${scenario}/${chart.id}`] ?? PLANS[scenario]);
  const { t } = useText();
  const labels = $derived(scenarioText?.charts?.[chart.id]);
  const title = $derived(labels?.title ?? chart.id);
  const rows = $derived(
    chart.bars.map(({ label, stats }) => {
      const range =
        stats.min < stats.max ? `${formatMetric(stats.min)}–${formatMetric(stats.max)}` : undefined;
      return {
        label: labels?.bars?.[label] ?? label,
        cells: [{ stats, text: formatMetric(stats.median), range }],
      };
    }),
  );
  const hasRanges = $derived(chart.bars.some(({ stats }) => stats.min < stats.max));

  function formatMetric(value: number): string {
    return Number.isFinite(value)
      ? value.toLocaleString('en-US', { maximumFractionDigits: Math.abs(value) >= 100 ? 0 : 2 })
      : '–';
  }
</script>

<Panel {title} subtitle={labels?.unit}>
  {#snippet tools()}
    {#if plan}
      <Button
        size="small"
        onclick={({ currentTarget }) => {
          // The button is about to be removed, which would leave the focus on the body.
          currentTarget.closest('main')?.focus();
          compare.open(plan);
        }}
        >{t('compare.try')}</Button
      >
    {/if}
    <ImageMenu name="chart" />
  {/snippet}
  <div>
    <BarTable label={title} {rows} />
    {#if hasRanges || labels?.workload}
      <p>{labels?.workload} {hasRanges ? t('lesson.chartLegend') : ''}</p>
    {/if}
  </div>
</Panel>

<style>
  div {
    padding: 10px;
  }
  p {
    padding: 8px 6px 0;
    color: var(--text-3);
    font-size: var(--fs-dense);
  }
</style>
