<script lang="ts">
  /** The trials of a fault search, by step and fault. Rows and columns are in the order of their first trial. */
  import Check from '@lucide/svelte/icons/check';
  import CircleDashed from '@lucide/svelte/icons/circle-dashed';
  import CircleQuestionMark from '@lucide/svelte/icons/circle-question-mark';
  import CircleSlash from '@lucide/svelte/icons/circle-slash';
  import Dot from '@lucide/svelte/icons/dot';
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import Hourglass from '@lucide/svelte/icons/hourglass';
  import Minus from '@lucide/svelte/icons/minus';
  import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
  import X from '@lucide/svelte/icons/x';
  import { PHASES } from '#core/lab-api/views/verify-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { attachRovingTabindex } from '../../ui/roving-buttons.ts';
  import { type GridTrial, listCellTrials } from './trial-grid.ts';

  interface Props {
    readonly trials: readonly GridTrial[];
    readonly selectedId: number | null;
    readonly onSelect: (id: number) => void;
  }

  const ICONS = {
    failed: X,
    running: Ellipsis,
    inconclusive: CircleQuestionMark,
    pending: Dot,
    passed: Check,
    restarted: RotateCcw,
    notReached: CircleSlash,
    notApplicable: Minus,
    notTried: CircleDashed,
  };

  const { trials, selectedId, onSelect }: Props = $props();
  const { t } = useText();
  const columns = $derived([...new Set(trials.map(({ column }) => column))]);
  const rows = $derived([...new Set(trials.map(({ row }) => row))]);
  /** Divided cells have room only for an icon, so the legend names their anomalies. */
  const hasPhases = $derived(trials.some(({ phase }) => phase !== undefined));
  const legend = $derived(
    new Map(
      rows
        .flatMap((row) => columns.flatMap((column) => listCells(row, column)))
        .flatMap(([first]) => (first && (hasPhases || !first.anomaly) ? [[formatResult(first), first]] : [])),
    ),
  );

  /** Returns the trials of the cell or, if it is divided, of each half. */
  function listCells(row: string, column: string): readonly (readonly GridTrial[])[] {
    const halves = PHASES.map((phase) => listCellTrials(trials, { row, column, phase }));
    return halves.some(({ length }) => length > 0) ? halves : [listCellTrials(trials, { row, column })];
  }

  function formatResult({ status, anomaly }: GridTrial): string {
    return anomaly ?? t(`trials.status.${status}`);
  }
</script>

{#snippet icon({ status, anomaly }: GridTrial)}
  {const StatusIcon = $derived(status === 'running' && anomaly ? Hourglass : ICONS[status])}
  <StatusIcon size={14} aria-hidden="true" />
{/snippet}

{#snippet button(first: GridTrial, cell: readonly GridTrial[])}
  {const { id, row, column, phase, status, anomaly } = $derived(first)}
  {const label = $derived(
    `${row}, ${column}${phase ? `, ${t(`trials.phase.${phase}`)}` : ''}: ${formatResult(first)}`,
  )}
  <button
    type="button"
    class={status}
    title={label}
    aria-label={label}
    aria-current={cell.some((trial) => trial.id === selectedId)}
    onclick={() => onSelect(id)}
  >
    {#if anomaly && !hasPhases}
      {anomaly}
    {:else}
      {@render icon(first)}
    {/if}
  </button>
{/snippet}

<div class="scroller">
  <table aria-label={t('trials.title')} class={{ divided: hasPhases }} {@attach attachRovingTabindex}>
    <thead>
      <tr>
        <td></td>
        {#each columns as column (column)}
          <th scope="col">{column}</th>
        {/each}
      </tr>
    </thead>
    <tbody>
      {#each rows as row (row)}
        <tr>
          <th scope="row">{row}</th>
          {#each columns as column (column)}
            <td>
              <div class="cells">
                {#each listCells(row, column) as cell, i (i)}
                  {#if cell[0]}
                    {@render button(cell[0], cell)}
                  {:else}
                    <span></span>
                  {/if}
                {/each}
              </div>
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
</div>
<p>
  {#if legend.size > 0}
    <span>{t('trials.legend')}</span>
  {/if}
  {#each legend as [label, trial] (label)}
    <span>{@render icon(trial)} {label}</span>
  {/each}
  {#if hasPhases}
    <span>{t('trials.phases')}</span>
  {/if}
</p>

<style>
  .scroller {
    margin: -2px;
    padding: 2px;
    overflow-x: auto;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: var(--fs-dense);
  }
  th,
  td {
    padding: 2px;
  }
  thead th {
    padding-inline: 5px;
    color: var(--text-2);
    font-weight: var(--fw-medium);
    line-height: 1.2;
    text-align: center;
    vertical-align: bottom;
    word-break: keep-all;
  }
  tbody tr {
    border-top: 1px solid var(--line);
  }
  .divided tbody td {
    padding-inline: 3px;
    border-left: 1px solid var(--line);
  }
  tbody th {
    font-weight: var(--fw-normal);
    text-align: left;
  }
  .cells {
    display: grid;
    grid-auto-columns: minmax(24px, 1fr);
    grid-auto-flow: column;
    gap: 1px;
  }
  button,
  span {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 4px;
  }
  button {
    min-width: max-content;
    height: 24px;
    padding: 0 3px;
    border-radius: var(--r-1);
    background: var(--bg-3);
    color: var(--text-2);
    white-space: nowrap;
  }
  button[aria-current="true"] {
    position: relative;
    box-shadow:
      0 0 0 1px var(--bg-2),
      0 0 0 3px var(--accent);
  }
  .passed {
    background: var(--status-committed-tint);
    color: var(--status-committed);
  }
  .running,
  .restarted,
  .notReached,
  .inconclusive {
    background: var(--status-open-tint);
    color: var(--text-1);
  }
  .failed {
    background: var(--result-fails);
    color: var(--bg-2);
    font-weight: var(--fw-strong);
  }
  p {
    display: flex;
    flex-wrap: wrap;
    gap: 0 14px;
    margin-top: 4px;
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
</style>
