<script lang="ts">
  /** The trials of a fault search, by step and fault. Rows and columns are in the order of their first trial. */
  import Check from '@lucide/svelte/icons/check';
  import CircleDashed from '@lucide/svelte/icons/circle-dashed';
  import CircleQuestionMark from '@lucide/svelte/icons/circle-question-mark';
  import CircleSlash from '@lucide/svelte/icons/circle-slash';
  import Dot from '@lucide/svelte/icons/dot';
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import Minus from '@lucide/svelte/icons/minus';
  import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
  import X from '@lucide/svelte/icons/x';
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
  const rows = $derived(
    [...new Set(trials.map(({ row }) => row))].map((row) => ({
      row,
      cells: columns.map((column) => listCellTrials(trials, { row, column })),
    })),
  );
  const legend = $derived(
    new Set(
      rows.flatMap(({ cells }) => cells.flatMap(([first]) => (first && !first.anomaly ? first.status : []))),
    ),
  );
</script>

{#snippet icon(status: GridTrial['status'])}
  {@const StatusIcon = ICONS[status]}
  <StatusIcon size={14} aria-hidden="true" />
{/snippet}

<table aria-label={t('trials.title')} {@attach attachRovingTabindex}>
  <thead>
    <tr>
      <td></td>
      {#each columns as column (column)}
        <th scope="col">{column}</th>
      {/each}
    </tr>
  </thead>
  <tbody>
    {#each rows as { row, cells } (row)}
      <tr>
        <th scope="row">{row}</th>
        {#each cells as cell, i (columns[i])}
          <td>
            {#if cell[0]}
              {@const { id, column, status, anomaly } = cell[0]}
              {@const label = `${row}, ${column}: ${anomaly ?? t(`trials.status.${status}`)}`}
              <button
                type="button"
                class={status}
                title={label}
                aria-label={label}
                aria-current={cell.some((trial) => trial.id === selectedId)}
                onclick={() => onSelect(id)}
              >
                {#if anomaly}
                  {anomaly}
                {:else}
                  {@render icon(status)}
                {/if}
              </button>
            {/if}
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>
<p>
  {#each legend as status (status)}
    <span>{@render icon(status)} {t(`trials.status.${status}`)}</span>
  {/each}
</p>

<style>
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
  tbody th {
    font-weight: var(--fw-normal);
    text-align: left;
  }
  button,
  span {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 4px;
  }
  button {
    width: 100%;
    min-width: 28px;
    height: 24px;
    padding: 0 3px;
    border-radius: var(--r-1);
    background: var(--bg-3);
    color: var(--text-2);
    white-space: nowrap;
  }
  button[aria-current="true"] {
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
