<script lang="ts">
  /** One of a scenario's charts. */

  import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
  import type { ScenarioChart } from '#core/lab-api/views/scenario-views.ts';
  import BarTable from '../../../drawings/BarTable.svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Panel from '../../../ui/Panel.svelte';
  import ImageMenu from '../../images/ImageMenu.svelte';

  interface Props {
    readonly chart: ScenarioChart;
    readonly scenarioText: ScenarioText | undefined;
  }

  const { chart, scenarioText }: Props = $props();
  const { t } = useText();
  const labels = $derived(scenarioText?.charts?.[chart.id]);
  const title = $derived(labels?.title ?? chart.id);
  const rows = $derived(
    chart.bars.map(({ label, stats }) => {
      const range = stats.min < stats.max ? `${formatMetric(stats.min)}–${formatMetric(stats.max)}` : undefined;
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
