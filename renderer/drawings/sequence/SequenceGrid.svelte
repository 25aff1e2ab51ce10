<script lang="ts">
  /** The lifelines and their items. Rows scroll below the pinned participant headers and follow the latest item. */

  import type { Snippet } from 'svelte';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { SequenceView } from '#core/lab-api/views/sequence-views.ts';
  import { formatRunTime, formatSeconds } from '../../i18n/format-units.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { keyBy } from '../../ui/key-by.ts';
  import { attachRovingTabindex } from '../../ui/roving-buttons.ts';
  import { useLayers } from '../figure-layers.ts';
  import { GLYPH_COLOURS } from '../glyphs/glyph-name.ts';
  import Label from '../labels/Label.svelte';
  import { Labels } from '../labels/labels.ts';
  import { imageCapture } from '../marks/image-capture.svelte.ts';
  import { joinNames } from '../object-names.ts';
  import { findCurrentScrollTop, scrollToCurrent } from './align-sequences.ts';
  import SequenceArrow from './SequenceArrow.svelte';
  import SequenceNote from './SequenceNote.svelte';
  import { describeItem, describeLifelines, joinItemNames } from './sequence-labels.ts';
  import { findSpans, getSpacerName, type PlacedItem, placeItems } from './sequence-layout.ts';
  import { ITEM_PADDING_PX, measurePart, measureViewport, type PartChoice } from './shown-part.ts';

  interface Props {
    readonly view: SequenceView;
    /** The rows scroll to the latest item again whenever this changes. */
    readonly followKey: unknown;
    /** Whether the view is of a recorded run instead of the lab's cluster. */
    readonly isRecorded: boolean;
    readonly highlightAfterSeq: number | null;
    readonly selectedKey: string | null;
    readonly onSelect: (placed: PlacedItem) => void;
    /** The buttons of a request or response that is still held. */
    readonly heldControls?: Snippet<[frame: number, phase: 'request' | 'response']> | undefined;
    /** Shown after the last item. */
    readonly future?: Snippet | undefined;
    /** The rows that an image has. */
    readonly part?: PartChoice;
  }

  /** The grid line of the first lifeline, after the column of times. */
  const FIRST_LIFELINE_COLUMN = 2;

  const {
    view,
    followKey,
    isRecorded,
    highlightAfterSeq,
    selectedKey,
    onSelect,
    heldControls,
    future,
    part = 'all',
  }: Props = $props();
  const draws = useLayers();
  const text = useText();
  let isFollowing = $state(true);
  let lastScroll = $state.raw({ scrollTop: 0, range: 0 });
  let scroller: HTMLElement | undefined = $state();
  let contentHeight = $state(0);
  let viewportHeight = $state(0);

  const heads = $derived(describeLifelines(view, text.t));
  const names = $derived(
    new Labels(
      [...heads.map(({ detail = '' }) => detail), ...view.clients.flatMap(({ ownName }) => ownName ?? [])],
      'name',
    ),
  );
  const items = $derived(placeItems(view));
  /** An item plays after those above it, because a pipelined response is drawn below requests that the broker read later. */
  const playedSeqs = $derived.by(() => {
    let latest = 0;
    return items.map(({ item }) => {
      latest = Math.max(latest, item.seq);
      return latest;
    });
  });
  const endRow = $derived(items.at(-1)?.endRow ?? 1);
  const stepRow = $derived(items.find(({ item }) => item.seq > (highlightAfterSeq ?? Infinity))?.row);
  const columns = $derived(heads.map((_, index) => getColumnWidth(index)).join(' '));
  const crop = $derived(imageCapture.isActive && scroller ? measurePart(scroller, part) : undefined);
  const isCropped = (index: number) => (crop && (index < crop.first || index > crop.last)) || undefined;

  /** Returns the view with the rows that an image would have. */
  export function getChosenView(): SequenceView {
    const { first = 0, last = Infinity } = (scroller && measurePart(scroller, part)) ?? {};
    return { ...view, items: view.items.slice(first, last + 1), omittedItems: view.omittedItems + first };
  }

  $effect(() => {
    void followKey;
    isFollowing = true;
  });
  $effect(() => {
    void [contentHeight, stepRow, endRow];
    if (!scroller || !isFollowing || viewportHeight === 0) return;
    scrollToCurrent(scroller);
    markCoveredItems(scroller);
  });

  /**
   * Stops following the latest item only if the user scrolled away. New rows and resizing also cause scroll events,
   * which are recognised by a changed scroll range.
   */
  function onScroll(element: HTMLElement): void {
    const { scrollTop, clientHeight, scrollHeight } = element;
    const range = scrollHeight - clientHeight;
    if (Math.abs(scrollTop - findCurrentScrollTop(element)) < 2) isFollowing = true;
    else if (scrollTop !== lastScroll.scrollTop && range === lastScroll.range) isFollowing = false;
    lastScroll = { scrollTop, range };
    markCoveredItems(element);
  }

  /** Marks the items that extend under the participant headers or below the visible rows. */
  function markCoveredItems(element: HTMLElement): void {
    const { top, bottom } = measureViewport(element);
    const marks = [...element.querySelectorAll('.item, .time')];
    // Measure all items first, because each change would force a style recalculation.
    const measured = marks.map((mark) => ({ mark, box: mark.getBoundingClientRect() }));
    for (const { mark, box } of measured)
      mark.toggleAttribute('data-covered', box.top < top || box.bottom > bottom);
  }

  /**
   * Returns the width of the column to the right of a lifeline. Columns between clients are narrow, because clients
   * send no messages to each other.
   */
  function getColumnWidth(lifeline: number): string {
    if (lifeline < view.clients.length - 1) return 'minmax(6rem, 0.4fr)';
    return lifeline < view.clients.length ? 'minmax(8rem, 1.1fr)' : 'minmax(8rem, 1fr)';
  }

  /** Formats elapsed time like the request list does, or in seconds for a lesson, whose run is short. */
  function formatTime(ms: number): string {
    return isRecorded ? text.t('sequence.time', { seconds: formatSeconds(ms, 2) }) : formatRunTime(ms);
  }

  function toColumn({ shape, from, to }: PlacedItem): string {
    if (shape === 'band') return '1 / -1';
    return `${Math.min(from, to) + FIRST_LIFELINE_COLUMN} / ${shape === 'note' ? -1 : Math.max(from, to) + FIRST_LIFELINE_COLUMN}`;
  }
</script>

<div
  class={['scroller', { following: isFollowing, roomy: heads.length <= 2 }]}
  data-lifelines={heads.length}
  style:--columns={columns}
  bind:this={scroller}
  bind:clientHeight={viewportHeight}
  onscroll={({ currentTarget }) => onScroll(currentTarget)}
>
  <div class={['heads', { scrolled: lastScroll.scrollTop > 0 }]}>
    {#each heads as { title, detail, remark }, index (index)}
      <div
        class={['head', { client: index < view.clients.length }]}
        style:grid-column={index + FIRST_LIFELINE_COLUMN}
        data-names={joinNames(toProcessLabel(view.clients[index]?.processId ?? null), detail)}
        title="{title} {detail}"
      >
        <b>{title}</b>
        {#if index >= view.clients.length || draws('producerIds')}
          <span class="mono truncate"><Label text={detail ?? ''} shorten={names.fit} /></span>
        {/if}
        {#if remark && index < view.clients.length}
          <span class="truncate"><Label text={remark} shorten={names.fit} /></span>
        {:else if remark}
          <span class="truncate">{remark}</span>
        {/if}
      </div>
    {/each}
    {#if lastScroll.scrollTop > ITEM_PADDING_PX}
      <span class="earlier" data-no-image title={text.t('sequence.earlier.hint')}
        >{text.t('sequence.earlier')}</span
      >
    {/if}
  </div>
  <div
    class={['rows', { cropped: crop }]}
    style:--crop-top={crop && `${crop.top}px`}
    style:--crop-bottom={crop && `${crop.bottom}px`}
    style:grid-template-rows="repeat({endRow}, auto) 1fr"
    bind:clientHeight={contentHeight}
    {@attach attachRovingTabindex}
  >
    {#if stepRow !== undefined}
      <div data-step style:grid-row="{stepRow} / {endRow}"></div>
    {/if}
    {#each heads as _, index (index)}
      <div class="lifeline" style:grid-column={index + FIRST_LIFELINE_COLUMN}></div>
    {/each}
    {#each findSpans(items, view) as span, index (index)}
      <div
        class="span {span.kind}"
        data-seq={playedSeqs[
          items.findIndex(({ row }) => row === (span.kind === 'waiting' ? span.endRow : span.row))
        ]}
        style:grid-column={span.lifeline + FIRST_LIFELINE_COLUMN}
        style:grid-row="{span.row} / {span.endRow ?? -1}"
      ></div>
    {/each}
    {#each keyBy(items, (placed) => placed.key) as [key, placed], index (key)}
      {const previous = $derived(items[index - 1])}
      {const { item, shape, from, to, row } = $derived(placed)}
      {const label = $derived(describeItem(item, view, text.t, draws('errorCodes')))}
      {const spacerName = $derived(getSpacerName(item))}
      {const tone = $derived('delivery' in item && item.delivery === 'lost' ? 'fails' : label.glyph)}
      {#if spacerName}
        <div data-spacer={spacerName} style:grid-row={row - 1}></div>
      {/if}
      {#if item.kind === 'request' && draws('times')}
        <span class="time mono" data-no-image={isCropped(index)} style:grid-row={row}
          >{formatTime(item.atMs - view.startedAtMs)}</span
        >
      {/if}
      <div
        class={[
          'item',
          shape,
          {
            current: row >= (stepRow ?? endRow),
            forwarded: item.kind === 'verification',
            'after-marker': previous?.item.kind === 'marker' && previous.row === row,
            reply: to < from,
          },
        ]}
        data-no-image={isCropped(index)}
        data-seq={playedSeqs[index]}
        data-towards={shape === 'arrow' ? (to < from ? 'left' : 'right') : undefined}
        style:grid-column={toColumn(placed)}
        style:grid-row="{row} / {placed.endRow}"
      >
        <button
          type="button"
          class="mark"
          data-names={joinItemNames(item)}
          data-colour={tone && GLYPH_COLOURS[tone]}
          aria-current={placed.key === selectedKey}
          onclick={() => onSelect(placed)}
        >
          {#if shape === 'arrow'}
            <span class="sr-only">{heads[from]?.title} → {heads[to]?.title}</span>
            <SequenceArrow {item} {label} isLeftward={to < from} />
          {:else}
            <SequenceNote {item} {label} />
          {/if}
        </button>
        {#if heldControls &&
          'delivery' in item &&
          item.delivery === 'held' &&
          view.heldFrames.includes(item.frame)}
          <div class="button-row">
            {@render heldControls(item.frame, item.kind)}
          </div>
        {/if}
      </div>
    {:else}
      <p class="empty">{text.t(view.isComplete ? 'sequence.empty' : 'sequence.evicted')}</p>
    {/each}
    <div data-spacer style:grid-row={endRow}></div>
    {#if future}
      <div class="future" data-no-image={crop && true} style:grid-row={endRow}>{@render future()}</div>
    {/if}
  </div>
</div>

<style>
  .scroller {
    --title-size: var(--fs-base);
    --detail-size: var(--fs-micro);
    --row-gap: 3px;
    display: grid;
    flex: 1;
    grid-template: max-content minmax(max-content, 1fr) / minmax(min-content, 1fr);
    min-height: 0;
    overflow: auto;
    overflow-anchor: none;
    scroll-padding-top: 3.5rem;
    background: var(--bg-2);
    isolation: isolate;
  }
  /* Side-by-side diagrams use the larger text only if all of them have room for it. */
  .roomy:global(:not([data-compared]:has([data-lifelines]:not(.roomy)) *)) {
    --title-size: var(--fs-read);
    --detail-size: var(--fs-dense);
    --row-gap: 6px;
  }
  .heads,
  .rows {
    display: grid;
    grid-template-columns: 4.5rem var(--columns);
  }
  .rows {
    position: relative;
    row-gap: var(--row-gap);
  }
  /* The other rows keep their places, so that a transaction or a pause that began above the image continues in it. */
  :global([data-image-copy]) .cropped {
    align-content: start;
    height: calc(var(--crop-bottom) + var(--row-gap));
    margin-top: calc(var(--row-gap) - var(--crop-top));
    overflow: hidden;
  }
  .heads {
    position: sticky;
    top: 0;
    z-index: 1;
    padding-top: 6px;
    background: var(--bg-2);
  }
  /* Indicates that earlier rows are hidden under the participant headers. */
  .heads.scrolled {
    box-shadow: 0 1px var(--line-strong);
  }
  .earlier {
    position: absolute;
    right: 6px;
    bottom: 1px;
  }
  /* A partly visible item is hidden until the user scrolls. */
  .following :global([data-covered]:not(:focus-within, [data-image-copy] *)) {
    opacity: 0;
  }
  .head {
    display: flex;
    flex-direction: column;
    justify-content: center;
    justify-self: start;
    max-width: calc(100% - 4px);
    padding: 2px 8px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-2);
    background: var(--bg-3);
    line-height: 1.3;
    text-align: center;
    translate: -50%;
  }
  .head.client {
    max-width: min(8rem, 100% - 4px);
  }
  /* The last client also extends into the narrower column on its left. See getColumnWidth. */
  .client + .client:not(:has(+ .client)) {
    max-width: min(8rem, max(6rem, 100% * 0.4 / 1.1) - 4px);
  }
  .head :global(.label) {
    margin-inline: auto;
  }
  .head b {
    max-height: 2.6em;
    overflow: hidden;
    overflow-wrap: anywhere;
  }
  .head span,
  .earlier,
  .time {
    color: var(--text-3);
    font-size: var(--fs-micro);
  }
  [data-step] {
    grid-column: 1 / -1;
    margin-bottom: calc(-1 * var(--row-gap));
    background: var(--bg-well);
    box-shadow: inset 3px 0 var(--brand-dim);
  }
  [data-spacer] {
    grid-column: 1;
    align-self: start;
  }
  .lifeline {
    grid-row: 1 / -1;
    width: 2px;
    margin-left: -1px;
    background: var(--line-strong);
  }
  .span {
    width: 8px;
    margin: 1.25rem 0 0 -4px;
    border: 1px dashed var(--status-open);
    border-radius: var(--r-1);
    background: var(--status-open-tint);
  }
  .span.paused {
    border-color: var(--process-paused);
    background: var(--process-paused-tint);
  }
  .span.down {
    border: 0;
    background: var(--bg-2);
  }
  .time {
    grid-column: 1;
    padding: 0.8rem 8px 0 0;
    text-align: right;
    white-space: nowrap;
  }
  .item {
    --row-background: var(--bg-2);
    position: relative;
    min-width: 0;
    padding: 2px 0;
  }
  .item.current {
    --row-background: var(--bg-well);
  }
  .item.forwarded {
    padding-top: 12px;
  }
  /* Starts below the marker's arrow, which came first. */
  .item.after-marker {
    padding-top: 18px;
  }
  .item.reply {
    align-self: end;
  }
  .item:has(+ .after-marker) {
    align-self: start;
  }
  .item.note {
    display: flex;
    padding-right: 6px;
  }
  .mark {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: var(--hit-min);
    padding: 0;
    border-radius: var(--r-1);
    line-height: 1.3;
    overflow-wrap: anywhere;
    align-items: stretch;
  }
  .arrow .mark,
  .band .mark {
    width: 100%;
  }
  .item.band {
    padding: 4px 12px;
  }
  .mark:hover,
  .mark[aria-current="true"] {
    box-shadow: 0 0 0 1px var(--accent-line);
  }
  .button-row {
    justify-content: center;
    max-width: 19rem;
  }
  .reply .button-row {
    margin-left: auto;
  }
  .empty {
    grid-area: 1 / 1 / 2 / -1;
    place-self: start center;
    margin-top: 2rem;
    padding: 4px 8px;
    background: var(--bg-2);
    color: var(--text-3);
  }
  .future {
    grid-column: 1 / -1;
    padding: 2px 12px 6px;
    font-size: var(--fs-dense);
  }
</style>
