<script lang="ts">
  /**
   * The log of one replica, with its leader epochs above, and its log end offset and the high watermark
   * below.
   */

  import type { Snippet } from 'svelte';
  import type { ReplicaDiagramView, ReplicaView, StoredCell } from '#core/lab-api/views/replica-views.ts';
  import { formatOffsets } from '../../i18n/format-units.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { keyBy } from '../../ui/key-by.ts';
  import Omitted from '../../ui/Omitted.svelte';
  import { attachRovingTabindex } from '../../ui/roving-buttons.ts';
  import { GLYPH_BACKGROUNDS, GLYPH_COLOURS } from '../glyphs/glyph-name.ts';
  import { joinNames } from '../object-names.ts';
  import { findColumn, formatCell, formatStatus, listFlags, type SelectMark } from './replica-labels.ts';

  interface Props {
    readonly view: ReplicaDiagramView;
    readonly broker: ReplicaView;
    readonly onSelect: SelectMark;
    /** Shown after the last column. */
    readonly notice: Snippet | undefined;
  }

  const { view, broker, onSelect, notice }: Props = $props();
  const { t } = useText();
  const stored = $derived(broker.cells.filter(({ replication }) => replication !== 'truncated'));
  const epochStarts = $derived(stored.filter((cell, i) => cell.leaderEpoch !== stored[i - 1]?.leaderEpoch));
  /** The flags play after this position, because the high watermark moves only after the followers have copied a record. */
  const lastSeq = $derived(Math.max(0, ...view.brokers.flatMap(({ cells }) => cells.map(({ seq }) => seq))));
  /** The first column after the replica's cells and log end offset. */
  const emptyColumn = $derived(
    findColumn(
      view,
      Math.max(broker.logEndOffset ?? Infinity, ...broker.cells.map(({ offset }) => offset + 1)),
    ),
  );

  /** Returns true for a truncated record whose offset has been written again. */
  const isReplaced = ({ replication, offset }: StoredCell) =>
    replication === 'truncated' && offset < (broker.logEndOffset ?? 0);
</script>

<div class="lane" {@attach attachRovingTabindex}>
  {#each epochStarts as { offset, leaderEpoch }, index}
    {const next = $derived(epochStarts[index + 1])}
    <span
      class="epoch"
      style:grid-column="{findColumn(view, offset)} / {next ? findColumn(view, next.offset) : -1}"
      ><span>{t('replica.epochStart', { leaderEpoch })}</span></span
    >
  {/each}
  {#each view.columns as { offset, isGap }, index}
    {#if isGap && offset < (broker.logEndOffset ?? 0)}
      {const end = $derived(Math.min(view.columns[index + 1]?.offset ?? Infinity, broker.logEndOffset ?? 0))}
      <span
        class="gap"
        style:grid-column={index + 1}
        title="{t('replica.gap')}: {formatOffsets(offset, end - 1)}"
      >
        <Omitted count={end - offset} side={index === 0 ? 'earlier' : 'more'} />
      </span>
    {/if}
  {/each}
  {#each keyBy(
    broker.cells,
    (cell) => `${cell.leaderEpoch} ${cell.offset} ${cell.replication === 'truncated'}`,
  ) as [key, cell] (key)}
    {const tone = $derived(cell.isLost ? 'fails' : cell.status)}
    {const offsets = $derived(formatOffsets(cell.offset, cell.lastOffset))}
    {const description = $derived(
      `${formatCell(cell, view, t)}, ${t('sequence.offset', { count: cell.lastOffset - cell.offset + 1, offsets })}: ${formatStatus(cell, t)}`,
    )}
    <button
      type="button"
      class={[cell.replication, { replaced: isReplaced(cell), toned: tone !== 'plain' }]}
      style:grid-column={findColumn(view, cell.offset)}
      style:--tone="var(--{GLYPH_COLOURS[tone]})"
      style:--tint="var(--{GLYPH_BACKGROUNDS[tone]})"
      data-seq={cell.seq}
      data-towards="right"
      data-names={joinNames(cell.marker || cell.record)}
      data-colour={tone === 'plain' ? undefined : GLYPH_COLOURS[tone]}
      title={description}
      onclick={() => onSelect(cell)}
    >
      <b class="mono truncate">{formatCell(cell, view, t)}</b>
      <span class="truncate"
        >{cell.replication === 'truncated'
          ? t('replica.replication.truncated')
          : t('replica.offset', { offsets, status: cell.status })}</span
      >
    </button>
  {/each}
  {#each listFlags(view, broker) as { offset, label }}
    <div class="flag" style:grid-column={findColumn(view, offset)}></div>
    <b class="flag-label mono" data-seq={lastSeq + 0.5} style:grid-column={findColumn(view, offset)}
      >{label}</b
    >
  {/each}
  {#if emptyColumn < view.columns.length}
    <span class="end" style:grid-column="{emptyColumn} / -2"
      ><span>← {t('replica.earlierEnd', { offset: String(broker.logEndOffset) })}</span></span
    >
  {/if}
  {#if broker.logEndOffset === null && view.leadership.replicas.includes(broker.nodeId)}
    <span class="unknown">{t('replica.unknownEnd')}</span>
  {/if}
  {#if notice}
    <div class="notice">{@render notice()}</div>
  {/if}
</div>

<style>
  .lane {
    --cell-height: 2.75rem;
    display: grid;
    grid-column: 3 / -1;
    grid-template: 1fr [replaced] auto [epoch] auto [cell] var(--cell-height) [flag] auto 1fr / subgrid;
    padding-block: 1px;
  }
  .epoch {
    display: flex;
    grid-row: epoch;
    white-space: nowrap;
    color: var(--text-2);
    font-size: var(--fs-micro);
  }
  /* A sticky grid item could leave its columns in Chromium and cover the next label. */
  .epoch span,
  .end span {
    position: sticky;
    left: var(--head-width);
    padding-left: 5px;
  }
  .end {
    display: flex;
    grid-row: cell;
    align-items: center;
    color: var(--text-2);
    white-space: nowrap;
    contain: inline-size;
  }
  .gap,
  .unknown {
    grid-row: cell;
    place-self: center;
    color: var(--text-2);
  }
  .gap {
    text-align: center;
  }
  .gap > :global([data-omitted]) {
    white-space: normal;
  }
  .unknown {
    grid-column: 1 / -1;
  }
  button {
    display: grid;
    grid-row: cell;
    grid-template-columns: max-content;
    align-content: center;
    scroll-margin-left: var(--head-width);
    margin-inline: 3px;
    padding-inline: 6px;
    border: 1px solid var(--tone);
    border-radius: var(--r-1);
    background: var(--tint);
    color: var(--text-2);
    font-size: var(--fs-micro);
    line-height: 1.25;
    text-align: left;
    white-space: nowrap;
    overflow: hidden;
  }
  button b {
    max-width: 20ch;
    color: var(--text-1);
    font-size: var(--fs-read);
  }
  .replicated {
    border-bottom-width: 3px;
  }
  .toned {
    color: var(--tone);
  }
  .unreplicated {
    border-style: dashed;
    background: none;
  }
  .truncated {
    border: 2px dotted var(--tone);
  }
  .truncated b {
    color: inherit;
  }
  .replaced {
    display: flex;
    grid-row: replaced;
    align-items: center;
    gap: 6px;
    height: var(--hit-min);
  }
  .replaced b {
    flex: none;
    font-size: var(--fs-dense);
  }
  .flag {
    grid-row: 1 / -1;
    width: 0;
    margin: -1px 0 -1px -1px;
    border-left: 2px dotted var(--offset-hw);
  }
  .flag-label {
    grid-row: flag;
    justify-self: start;
    margin: 2px 6px 0 1px;
    padding-inline: 4px;
    background: var(--bg-4);
    font-size: var(--fs-micro);
    white-space: nowrap;
  }
  .notice {
    grid-area: 1 / -2 / flag;
    align-self: end;
    padding-inline: 14px;
    contain: inline-size;
  }
  /* A stage has room for three brokers only without the leader epochs. The summary has the current one. */
  :global([data-stage]) .epoch {
    display: none;
  }
  :global([data-stage]) .lane {
    --cell-height: 2.5rem;
  }
</style>
