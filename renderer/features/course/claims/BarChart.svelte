<script lang="ts">
  /** A bar chart of one metric by variant. Bars show the median and whiskers the minimum and maximum. */

  import { scaleLinear } from 'd3-scale';
  import type { ScenarioChart } from '#core/lab-api/views/scenario-views.ts';
  import Panel from '../../../ui/Panel.svelte';
  import ImageMenu from '../../images/ImageMenu.svelte';

  interface Props {
    readonly title: string;
    readonly unit: string | undefined;
    readonly bars: ScenarioChart['bars'];
    readonly note?: string | undefined;
  }

  const { title, unit, bars, note }: Props = $props();
  const BAR_HEIGHT = 16;
  const SERIES_COLOUR_COUNT = 8;
  /** Caps the scale at this multiple of the largest median, so that an outlier does not flatten the bars. */
  const SCALE_CAP = 2.5;
  const scaleMax = $derived(
    Math.max(
      Number.MIN_VALUE,
      Math.min(
        Math.max(...bars.map(({ stats }) => stats.max)),
        SCALE_CAP * Math.max(...bars.map(({ stats }) => stats.median)),
      ),
    ),
  );
  const toPercent = $derived(scaleLinear([0, scaleMax], [0, 100]).clamp(true).unknown(0));

  function formatMetric(value: number): string {
    return Number.isFinite(value)
      ? value.toLocaleString('en-US', { maximumFractionDigits: Math.abs(value) >= 100 ? 0 : 2 })
      : '–';
  }
</script>

<Panel {title} subtitle={unit}>
  {#snippet tools()}
    <ImageMenu name="chart" />
  {/snippet}
  <ol>
    {#each bars as { label, stats }, i (label)}
      <li>
        <span class="label mono truncate">{label}</span>
        <svg width="100%" height={BAR_HEIGHT} aria-hidden="true">
          <rect
            x="0"
            y="2"
            height={BAR_HEIGHT - 4}
            width="{toPercent(stats.median)}%"
            rx="2"
            style:fill="var(--series-{(i % SERIES_COLOUR_COUNT) + 1})"
          />
          {#if stats.min < stats.max}
            <line
              x1="{toPercent(stats.min)}%"
              x2="{toPercent(stats.max)}%"
              y1={BAR_HEIGHT / 2}
              y2={BAR_HEIGHT / 2}
            />
            {#each [stats.min, stats.max].filter((end) => end <= scaleMax) as end, side (side)}
              <line x1="{toPercent(end)}%" x2="{toPercent(end)}%" y1="4" y2={BAR_HEIGHT - 4} />
            {/each}
          {/if}
        </svg>
        <span class="value mono"
          >{formatMetric(stats.median)}
          {#if stats.min < stats.max}
            <small>{formatMetric(stats.min)}–{formatMetric(stats.max)}</small>
          {/if}</span
        >
      </li>
    {/each}
  </ol>
  {#if note}
    <p>{note}</p>
  {/if}
</Panel>

<style>
  /* All rows share one grid so that their bars have the same scale. */
  ol {
    display: grid;
    grid-template-columns: minmax(0, max-content) minmax(96px, 1fr) max-content;
    gap: 10px 12px;
    align-items: center;
    padding: 14px 16px;
  }
  li {
    display: contents;
  }
  .label {
    font-size: var(--fs-dense);
  }
  line {
    stroke: var(--text-1);
    stroke-width: 1.5;
  }
  .value {
    text-align: right;
  }
  p {
    padding: 0 16px 10px;
  }
  p,
  small {
    color: var(--text-3);
    font-size: var(--fs-dense);
  }
</style>
