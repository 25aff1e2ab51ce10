<script lang="ts">
  /** The rows of the replica diagram. They share one set of columns, so that an offset is a vertical line. */
  import type { Snippet } from 'svelte';
  import type { ReplicaDiagramView, ReplicaView } from '#core/lab-api/views/replica-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { keyBy } from '../../ui/key-by.ts';
  import Omitted from '../../ui/Omitted.svelte';
  import { attachRovingTabindex } from '../../ui/roving-buttons.ts';
  import { formatErrorLabel, getErrorName } from '../error-labels.ts';
  import { useLayers } from '../figure-layers.ts';
  import Glyph from '../glyphs/Glyph.svelte';
  import { GLYPH_COLOURS } from '../glyphs/glyph-name.ts';
  import ReplicaHeader from './ReplicaHeader.svelte';
  import ReplicaLane from './ReplicaLane.svelte';
  import { ACK_GLYPHS, findColumn, formatAck, formatCell, type SelectMark } from './replica-labels.ts';

  interface Props {
    readonly view: ReplicaDiagramView;
    readonly controls: Snippet<[nodeId: number]> | undefined;
    readonly onSelect: SelectMark;
  }

  /** The combined width of the row headers and the loss notice. */
  const SIDES_WIDTH_PX = 580;
  const COLUMN_WIDTH_PX = 88;

  const { view, controls, onSelect }: Props = $props();
  const draws = useLayers();
  const { t } = useText();
  let width = $state(0);
  const { loss, rejection } = $derived(view);
  const isWide = $derived(width >= SIDES_WIDTH_PX + view.columns.length * COLUMN_WIDTH_PX);
  const columns = $derived(
    view.columns.map(({ isGap }) => (isGap ? '3.25rem' : 'minmax(min-content, 7.5rem)')).join(' '),
  );
  /** The broker whose row has the loss notice. Without room, the notice is below the rows. */
  const noticeNodeId = $derived(isWide ? loss?.nodeId : undefined);

  /** Returns the first acknowledged record that a replica lacks. In the live diagram, its notice would flicker with each write. */
  function findUncopied({ logEndOffset }: ReplicaView) {
    if (controls || loss || !isWide || logEndOffset === null) return undefined;
    return view.acks.find(({ status, offset }) => status === 'acknowledged' && offset >= logEndOffset);
  }
</script>

{#snippet lossNotice()}
  {#if loss}
    {const params = $derived({
      nodeId: loss.nodeId,
      record: formatCell(loss.first, view, t, loss.recordCount),
      offset: loss.first.offset,
    })}
    {const kind = $derived(loss.isTruncated ? 'truncated' : 'pending')}
    <p class="loss">
      <b><Glyph name="fails" size={14} /> {t(`replica.loss.${kind}`, params)}</b>
      <span>{t(`replica.loss.${kind}.detail`, params)}</span>
    </p>
  {/if}
{/snippet}

<div class={['scroller', { narrow: width < 760 }]} bind:clientWidth={width}>
  <ul
    class="rows"
    style:--broker-count={view.brokers.length}
    style:--columns="{columns} minmax({noticeNodeId === undefined ? 'min-content' : '19rem'}, 1fr)"
  >
    <li class="row">
      <div class="head">
        <b>{t('sequence.role.producer')}</b>
        {#if view.requiredAcks.length > 0}
          <span class="mono"
            >acks={view.requiredAcks.map((acks) => (acks < 0 ? 'all' : acks)).join(', ')}</span
          >
        {/if}
        <p>{t('replica.acknowledged', { count: view.acknowledgedCount })}</p>
      </div>
      <div class="marks" {@attach attachRovingTabindex}>
        {#each keyBy(view.acks, (ack) => `${ack.frame} ${ack.offset}`) as [key, ack] (key)}
          {const isLost = $derived(ack.isLost && ACK_GLYPHS[ack.status] === 'holds')}
          {#if ack.earlierCount}
            <span style:grid-column={findColumn(view, ack.offset)}
              ><Omitted count={ack.earlierCount} side="earlier" /></span
            >
          {/if}
          <button
            type="button"
            class={{ lost: isLost }}
            data-seq={ack.seq}
            data-towards="up"
            style:grid-column={findColumn(view, ack.offset)}
            style:color={ACK_GLYPHS[ack.status] === 'holds'
              ? undefined
              : `var(--${GLYPH_COLOURS[ACK_GLYPHS[ack.status]]})`}
            title="{formatCell(ack, view, t)}: {formatAck(ack, t)}"
            onclick={() => onSelect(ack)}
          >
            <span class="status"
              ><Glyph name={ACK_GLYPHS[ack.status]} isInherited />{t(`replica.ack.${ack.status}`)}</span
            >
            <span class="record mono truncate">{formatCell(ack, view, t)}</span>
          </button>
        {/each}
        {#if rejection}
          <button
            type="button"
            class="rejection"
            data-names={getErrorName(rejection.errorCode)}
            data-colour={GLYPH_COLOURS.rejected}
            onclick={() => onSelect(rejection)}
          >
            <Glyph name="rejected" isInherited />
            {t('replica.rejected', { error: formatErrorLabel(rejection.errorCode, draws('errorCodes')) })}
          </button>
        {/if}
      </div>
    </li>
    {#each view.brokers as broker (broker.nodeId)}
      {const uncopied = $derived(findUncopied(broker))}
      {#snippet lagNotice()}
        <b class="lag">{uncopied && t('replica.uncopied', { record: formatCell(uncopied, view, t) })}</b>
      {/snippet}
      <li class={['row broker', broker.state, { leader: broker.nodeId === view.leadership.leader }]}>
        <div class="head" data-names={t('replica.broker', { nodeId: broker.nodeId })}>
          <ReplicaHeader {broker} leadership={view.leadership} {controls} />
        </div>
        <ReplicaLane
          {view}
          {broker}
          {onSelect}
          notice={broker.nodeId === noticeNodeId ? lossNotice : uncopied && lagNotice}
        />
      </li>
    {/each}
    {#if view.fetchedCount !== null}
      <li class="row">
        <div class="head">
          <b>{t('sequence.role.consumer')}</b>
          <span>{t('replica.fetched', { count: view.fetchedCount })}</span>
        </div>
        <div class="marks" {@attach attachRovingTabindex}>
          {#each keyBy(view.fetched, (cell) => `${cell.leaderEpoch} ${cell.offset}`) as [key, cell] (key)}
            <button
              type="button"
              class="mono"
              style:grid-column={findColumn(view, cell.offset)}
              title={formatCell(cell, view, t)}
              onclick={() => onSelect(cell)}
            >
              <span class="record truncate">{formatCell(cell, view, t)}</span>
            </button>
          {/each}
        </div>
      </li>
    {/if}
  </ul>
</div>
{#if !isWide && loss}
  <div class="notice">{@render lossNotice()}</div>
{/if}

<style>
  /* The reversed direction keeps the end of the log in view when the columns do not fit. */
  .scroller {
    --head-width: 15.5rem;
    display: flex;
    flex: 1;
    flex-direction: row-reverse;
    overflow: auto;
    font-size: var(--fs-dense);
  }
  .narrow {
    --head-width: 13.75rem;
  }
  .rows {
    display: grid;
    flex: 1;
    grid-auto-rows: min-content;
    grid-template: min-content repeat(var(--broker-count), auto) / var(--head-width) var(--pad-panel) var(
        --columns
      );
  }
  .row {
    display: grid;
    grid-column: 1 / -1;
    grid-template-columns: subgrid;
  }
  .row,
  .head {
    background: var(--shade, none), var(--bg-2);
  }
  .row + .row {
    border-top: 1px solid var(--line);
  }
  .leader {
    --shade: linear-gradient(var(--bg-well) 0 0);
  }
  .paused {
    --shade: repeating-linear-gradient(135deg, var(--hatch) 0 2px, transparent 2px 8px);
  }
  .crashed,
  .stopped {
    --shade: linear-gradient(var(--process-dead-tint) 0 0);
  }
  .head {
    position: sticky;
    left: 0;
    z-index: 1;
    align-content: center;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 3px 6px;
    padding: 3px 8px 3px var(--pad-panel);
    border-right: 1px solid var(--line);
    color: var(--text-2);
  }
  .head > b {
    color: var(--text-1);
    font-size: var(--fs-read);
  }
  .head > p {
    width: 100%;
  }
  .marks {
    display: grid;
    grid-auto-flow: dense;
    grid-column: 3 / -1;
    grid-template-columns: subgrid;
    align-content: center;
    gap: 2px 0;
    padding-block: 3px;
  }
  button,
  .status {
    display: flex;
    align-items: center;
    gap: 0 4px;
    line-height: var(--hit-min);
  }
  /* A record's name that does not fit wraps out of view. */
  button {
    flex-wrap: wrap;
    scroll-margin-left: var(--head-width);
    height: var(--hit-min);
    margin-inline: 3px;
    padding-inline: 6px;
    border-radius: var(--r-1);
    background: var(--bg-3);
    white-space: nowrap;
    overflow: hidden;
  }
  .record {
    max-width: 20ch;
  }
  .lost {
    border: 1px solid;
    background: var(--status-aborted-tint);
    color: var(--result-fails);
    font-weight: var(--fw-strong);
  }
  .rejection {
    position: sticky;
    left: var(--head-width);
    flex-wrap: nowrap;
    grid-column: 1 / -1;
    justify-self: start;
    color: var(--status-rejected);
  }
  .notice {
    padding: 3px var(--pad-panel);
    border-top: 1px solid var(--line);
  }
  .lag {
    color: var(--status-open);
    font-size: var(--fs-read);
  }
  .loss {
    color: var(--text-2);
    font-size: var(--fs-base);
  }
  .loss b {
    display: block;
    color: var(--result-fails);
    font-size: var(--fs-lead);
  }
  :global([data-stage]) .loss > span {
    display: none;
  }
</style>
