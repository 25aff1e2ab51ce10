<script lang="ts">
  /** Contenders by one figure: the median as a bar, the smallest and largest run as a line across it. */
  import { useText } from '../../text/use-text.svelte.ts';
  import Panel from '../../ui/Panel.svelte';
  import { figureText, type ResultSection } from './result-sections.ts';

  interface Props {
    readonly section: ResultSection;
  }

  const { section }: Props = $props();
  const text = useText();
  const BAR_HEIGHT = 16;
  const HUES = 8;
  /** One run that was far off must not make all the others look alike. */
  const OUTLIER = 2.5;
  const largest = $derived(
    Math.max(
      Number.MIN_VALUE,
      Math.min(
        Math.max(...section.bars.map(({ spread }) => spread.max)),
        OUTLIER * Math.max(...section.bars.map(({ spread }) => spread.median)),
      ),
    ),
  );
  const percent = (value: number): number => Math.min(100, (100 * value) / largest);
</script>

<Panel
  title={text.t(`experiments.section.${section.id}`)}
  subtitle={text.t(`experiments.figure.${section.figure}`)}
>
  <ol>
    {#each section.bars as { label, spread }, i (label)}
      <li>
        <span class="label mono">{label}</span>
        <svg width="100%" height={BAR_HEIGHT} aria-hidden="true">
          <rect
            x="0"
            y="2"
            height={BAR_HEIGHT - 4}
            width="{percent(spread.median)}%"
            rx="2"
            style:fill="var(--d-{(i % HUES) + 1})"
          />
          <line
            x1="{percent(spread.min)}%"
            x2="{percent(spread.max)}%"
            y1={BAR_HEIGHT / 2}
            y2={BAR_HEIGHT / 2}
          />
          {#each [spread.min, spread.max].filter((end) => end <= largest) as end, side (side)}
            <line x1="{percent(end)}%" x2="{percent(end)}%" y1="4" y2={BAR_HEIGHT - 4} />
          {/each}
        </svg>
        <span class="value mono"
          >{figureText(spread.median)} <small>{figureText(spread.min)}–{figureText(spread.max)}</small></span
        >
      </li>
    {/each}
  </ol>
  {#if section.emulatedBrokers !== undefined}
    <p>{text.t('experiments.emulated', { brokers: section.emulatedBrokers })}</p>
  {/if}
</Panel>

<style>
  /* One grid for all rows: bars are compared, and so have one scale. */
  ol {
    display: grid;
    grid-template-columns: minmax(72px, 14ch) minmax(0, 1fr) minmax(112px, max-content);
    gap: 10px 12px;
    align-items: center;
    padding: 14px 16px;
  }
  li {
    display: contents;
  }
  .label {
    overflow: hidden;
    font-size: var(--fs-dense);
    text-overflow: ellipsis;
    white-space: nowrap;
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
