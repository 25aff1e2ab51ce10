<script lang="ts">
  /** A bar chart of one metric by variant. Bars show the median and whiskers the minimum and maximum. */
  import { scaleLinear } from 'd3-scale';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Panel from '../../ui/Panel.svelte';
  import { formatMetric, type ResultSection } from './result-sections.ts';

  interface Props {
    readonly section: ResultSection;
  }

  const { section }: Props = $props();
  const text = useText();
  const BAR_HEIGHT = 16;
  const HUES = 8;
  /** Caps the scale at this multiple of the largest median, so that an outlier does not flatten the bars. */
  const SCALE_CAP = 2.5;
  const scaleMax = $derived(
    Math.max(
      Number.MIN_VALUE,
      Math.min(
        Math.max(...section.bars.map(({ spread }) => spread.max)),
        SCALE_CAP * Math.max(...section.bars.map(({ spread }) => spread.median)),
      ),
    ),
  );
  const toPercent = $derived(scaleLinear([0, scaleMax], [0, 100]).clamp(true).unknown(0));
</script>

<Panel
  title={text.t(`experiments.section.${section.id}`)}
  subtitle={text.t(`experiments.figure.${section.figure}`)}
>
  <ol>
    {#each section.bars as { label, spread }, i (label)}
      <li>
        <span class="label mono truncate">{label}</span>
        <svg width="100%" height={BAR_HEIGHT} aria-hidden="true">
          <rect
            x="0"
            y="2"
            height={BAR_HEIGHT - 4}
            width="{toPercent(spread.median)}%"
            rx="2"
            style:fill="var(--series-{(i % HUES) + 1})"
          />
          <line
            x1="{toPercent(spread.min)}%"
            x2="{toPercent(spread.max)}%"
            y1={BAR_HEIGHT / 2}
            y2={BAR_HEIGHT / 2}
          />
          {#each [spread.min, spread.max].filter((end) => end <= scaleMax) as end, side (side)}
            <line x1="{toPercent(end)}%" x2="{toPercent(end)}%" y1="4" y2={BAR_HEIGHT - 4} />
          {/each}
        </svg>
        <span class="value mono"
          >{formatMetric(spread.median)}
          <small>{formatMetric(spread.min)}–{formatMetric(spread.max)}</small></span
        >
      </li>
    {/each}
  </ol>
  {#if section.emulatedBrokers !== undefined}
    <p>{text.t('experiments.emulated', { brokers: section.emulatedBrokers })}</p>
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
