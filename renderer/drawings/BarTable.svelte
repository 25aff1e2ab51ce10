<script lang="ts" module>
  import type { SummaryStats } from '#core/lab-api/views/scenario-views.ts';

  /** A measurement with its formatted median and range. Without `stats`, the cell is empty and has no bar. */
  export interface BarCell {
    readonly stats: SummaryStats | null;
    readonly text: string;
    readonly range?: string | undefined;
  }
</script>

<script lang="ts">
  /** A table of measurements that draws one column as bars. A bar shows the median, and its whiskers the minimum and maximum. */

  import { scaleLinear } from 'd3-scale';

  interface Props {
    readonly label: string;
    /** The headings of the rows' labels and of each cell. A table of one measurement needs none. */
    readonly headings?: readonly string[];
    readonly rows: readonly { readonly label: string; readonly cells: readonly BarCell[] }[];
    /** The index of the cells that have bars. */
    drawn?: number;
  }

  let { label, headings, rows, drawn = $bindable(0) }: Props = $props();
  const BAR_HEIGHT = 16;
  const SERIES_COLOUR_COUNT = 8;
  /** Caps the scale at this multiple of the largest median, so that an outlier does not flatten the bars. */
  const SCALE_CAP = 2.5;
  const bars = $derived(rows.flatMap(({ cells }) => cells[drawn]?.stats ?? []));
  const scaleMax = $derived(
    Math.max(
      Number.MIN_VALUE,
      Math.min(
        Math.max(...bars.map(({ max }) => max)),
        SCALE_CAP * Math.max(...bars.map(({ median }) => median)),
      ),
    ),
  );
  const toPercent = $derived(scaleLinear([0, scaleMax], [0, 100]).clamp(true).unknown(0));
</script>

{#snippet bar({ median, min, max }: SummaryStats, series: number)}
  <rect
    x="0"
    y="2"
    height={BAR_HEIGHT - 4}
    width="{toPercent(median)}%"
    rx="2"
    style:fill="var(--series-{(series % SERIES_COLOUR_COUNT) + 1})"
  />
  {#if min < max}
    <line x1="{toPercent(min)}%" x2="{toPercent(max)}%" y1={BAR_HEIGHT / 2} y2={BAR_HEIGHT / 2} />
    {#each [min, max].filter((end) => end <= scaleMax) as end}
      <line x1="{toPercent(end)}%" x2="{toPercent(end)}%" y1="4" y2={BAR_HEIGHT - 4} />
    {/each}
  {/if}
{/snippet}

<table aria-label={label} class={{ headed: headings }}>
  {#if headings}
    <thead>
      <tr>
        <th scope="col" class="label mono"><span>{headings[0]}</span></th>
        {#each headings.slice(1) as heading, column}
          <th scope="col" colspan={column === drawn ? 2 : 1}>
            <button type="button" aria-pressed={column === drawn} onclick={() => (drawn = column)}>
              {heading}
            </button>
          </th>
        {/each}
      </tr>
    </thead>
  {/if}
  <tbody>
    {#each rows as { label: name, cells }, row}
      <tr>
        <th scope="row" class="label mono"><span>{name}</span></th>
        {#each cells as { stats, text, range }, column}
          {#if column === drawn}
            <td class="bar">
              <svg width="100%" height={BAR_HEIGHT} aria-hidden="true">
                {#if stats}
                  {@render bar(stats, headings ? 0 : row)}
                {/if}
              </svg>
            </td>
          {/if}
          <td class={['mono', { faint: !stats }]}>
            {text}
            {#if range}
              <small class={{ list: range.includes(' ') }}>{range}</small>
            {/if}
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    width: 100%;
    border-spacing: 0;
  }
  th,
  td {
    padding: 4px 6px;
    font-weight: var(--fw-normal);
    text-align: right;
  }
  td {
    white-space: nowrap;
  }
  .label {
    font-size: var(--fs-dense);
    text-align: left;
  }
  .label span {
    display: block;
    width: max-content;
    max-width: 24vw;
    overflow-wrap: anywhere;
  }
  .bar {
    width: 100%;
    min-width: 96px;
  }
  svg {
    display: block;
  }
  line {
    stroke: var(--text-1);
    stroke-width: 1.5;
  }
  small {
    color: var(--text-3);
    font-size: var(--fs-dense);
  }
  .headed :is(th, td) {
    padding: 3px 8px;
    border-bottom: 1px solid var(--line);
  }
  .headed .label span {
    max-width: 10rem;
  }
  .headed td {
    height: 2.25rem;
  }
  .headed small {
    display: block;
    font-size: var(--fs-micro);
    line-height: 1.1;
  }
  .headed .bar {
    min-width: 72px;
  }
  /* A list of numbers may wrap, but a range must not break at its dash. */
  .list {
    white-space: normal;
  }
  thead th {
    color: var(--text-2);
  }
  button {
    width: max-content;
    max-width: 7.5rem;
    min-height: var(--hit-min);
    padding: 0;
    font-size: var(--fs-dense);
    text-align: inherit;
  }
  button:hover {
    text-decoration: underline;
  }
  th[colspan="2"] {
    color: var(--text-1);
    font-weight: var(--fw-strong);
    text-align: left;
  }
  th[colspan="2"] button {
    max-width: none;
  }
</style>
