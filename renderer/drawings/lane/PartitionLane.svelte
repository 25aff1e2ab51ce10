<script lang="ts">
  /**
   * Draws one partition: batches and markers by offset, flags for the
   * LSO, high watermark and LEO, consumer rows, and each rejected write at the log end of its time.
   *
   * The drawing is hidden from assistive technology, which uses the overlaid `LaneGrid` instead.
   */

  import { untrack } from 'svelte';
  import { partitionName } from '#core/base/topic-partition.ts';
  import type { BatchView } from '#core/inspect/views/log-views.ts';
  import type { LaneView } from '#core/lab-api/views/lab-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import FollowButton from '../../ui/controls/FollowButton.svelte';
  import Omitted from '../../ui/Omitted.svelte';
  import { useLayers } from '../figure-layers.ts';
  import { useNeighbours } from '../labels/neighbours.ts';
  import { useLogOpener } from '../log-opener.ts';
  import Drawing from '../marks/Drawing.svelte';
  import { imageCapture } from '../marks/image-capture.svelte.ts';
  import Marks from '../marks/Marks.svelte';
  import { joinNames } from '../object-names.ts';
  import LaneDrawing from './LaneDrawing.svelte';
  import LaneGrid from './LaneGrid.svelte';
  import { COVERED_WIDTH, EDGE_WIDTH, isCardSize, type LaneSize } from './lane-geometry.ts';
  import { layoutLane } from './lane-layout.ts';
  import { drawPointer, formatMemberName, POINTER_HEIGHT } from './lane-members.ts';
  import {
    countOmittedOffsets,
    getVisiblePart,
    type IncomingBatch,
    type LaneCell,
    type LaneTarget,
  } from './lane-scene.ts';

  interface Props {
    readonly lane: LaneView;
    readonly size: LaneSize;
    /** Number of cells to fit, so that stacked lanes share one cell width. Defaults to this lane's count. */
    readonly cellCount: number | undefined;
    /** Marks the records that wait for another producer's transaction. */
    readonly marksBlocking?: boolean | undefined;
    readonly isSelected: (target: LaneTarget) => boolean;
    /** Whether a batch belongs to the same transaction as the selection. */
    readonly isLinked: (batch: BatchView) => boolean;
    /** A batch that is about to be sent. */
    readonly incoming: IncomingBatch | null;
    readonly onSelect: (target: LaneTarget) => void;
    /** Called on double click or Enter. */
    readonly onOpen: (target: LaneTarget) => void;
    /** Called on the L key to show the records as a table. */
    readonly onTable: () => void;
  }

  const {
    lane,
    size,
    cellCount,
    marksBlocking,
    isSelected,
    isLinked,
    incoming,
    onSelect,
    onOpen,
    onTable,
  }: Props = $props();

  const draws = useLayers();
  const getNeighbours = useNeighbours();
  const toOpener = useLogOpener();
  const text = useText();
  const descriptionId = $props.id();

  let width = $state(0);
  let scrollLeft = $state(0);
  let scroller: HTMLElement | undefined = $state();
  let isFollowing = $state(true);
  let lastFollowedEndOffset = $state(0);

  const name = $derived(partitionName(lane));
  const scene = $derived.by(() => {
    // Most marks are translated on first access and then cached.
    void text.language;
    return layoutLane(lane, {
      size,
      width,
      t: text.t,
      cellCount,
      marksBlocking,
      incoming,
      neighbours: getNeighbours(),
      draws,
      isSelected,
      isLinked,
    });
  });
  const consumerNames = $derived(
    lane.consumers.map(({ isolation, deliveredCount, countedFrom, blockingLso }) =>
      text.t('lane.consumerName', {
        partition: name,
        isolation,
        count: deliveredCount,
        from: countedFrom ?? 'start',
        lso: blockingLso ?? 'none',
      }),
    ),
  );
  const memberNames = $derived(
    (lane.members ?? []).map((member) => formatMemberName(name, member, lane.highWatermark, text.t)),
  );
  const visibleWidth = $derived(Math.max(0, width - scene.labelWidth));
  const view = $derived({ from: scrollLeft, to: scrollLeft + visibleWidth });
  // An image shows the whole track, except in a card, which keeps its width.
  const drawn = $derived(
    imageCapture.isActive && !isCardSize(size) ? { from: 0, to: scene.trackWidth } : view,
  );
  const omitted = $derived(countOmittedOffsets(lane, scene, drawn));
  const visiblePart = $derived(getVisiblePart(scene, drawn, omitted));
  const scrolls = $derived(scene.trackWidth > visibleWidth + 1);
  const newCount = $derived(isFollowing ? 0 : Math.max(0, lane.logEndOffset - lastFollowedEndOffset));

  let previousFromOffset = untrack(() => lane.fromOffset);
  let previousWidths = '';
  $effect(() => {
    const moved = (lane.fromOffset - previousFromOffset) * scene.cellWidth;
    previousFromOffset = lane.fromOffset;
    if (!scroller) return;
    if (untrack(() => isFollowing)) {
      // Setting scrollLeft forces a synchronous layout, so set it only when a width changes. Their difference is not
      // enough: the browser scrolls back while a wider lane still has its narrower track.
      const widths = `${scene.trackWidth} ${visibleWidth}`;
      if (widths !== previousWidths) scrollTo(scene.trackWidth);
      previousWidths = widths;
    } else {
      previousWidths = '';
      if (moved !== 0) scrollTo(scroller.scrollLeft - moved);
    }
  });

  $effect(() => {
    if (scrolls) return;
    // Reset the stored scroll position, because the browser resets it without a scroll event when the lane stops being
    // scrollable.
    scrollLeft = 0;
    isFollowing = true;
  });

  /** The position of the record that shows a violation. Of a duplicate, that is the second copy. */
  const violationX = $derived.by(() => {
    const offset = lane.violatingOffsets?.slice(0, 2).at(-1);
    if (offset === undefined) return undefined;
    return scene.cells.find(({ target }) => target?.kind === 'batch' && target.offset === offset)?.x;
  });
  $effect(() => {
    if (violationX === undefined) return undefined;
    scrollTo(violationX - visibleWidth / 2);
    return follow;
  });

  /** Stores the position at once. The scroll event comes a frame later, and until then `keepInView` would undo the move. */
  function scrollTo(left: number): void {
    if (!scroller) return;
    scroller.scrollLeft = left;
    scrollLeft = scroller.scrollLeft;
  }

  function onScroll(): void {
    if (!scroller) return;
    scrollLeft = scroller.scrollLeft;
    // A resize also scrolls, before the new width is known here.
    if (Math.abs(scroller.clientWidth - visibleWidth) > 1) return;
    const isAtEnd = scroller.scrollLeft + scroller.clientWidth >= scroller.scrollWidth - 8;
    if (isFollowing && !isAtEnd) lastFollowedEndOffset = lane.logEndOffset;
    isFollowing = isAtEnd;
  }

  /**
   * Keeps the drawn part of the track in view. The browser changes the scroll position without a scroll event in several cases, such as
   * when the lane is moved in the document, and the lane would then be blank.
   */
  function keepInView(drawnPart: HTMLElement): (() => void) | undefined {
    const root = scroller;
    if (!root) return undefined;
    const restore = (entries: IntersectionObserverEntry[]) => {
      if (entries.at(-1)?.intersectionRatio === 1 || root.clientWidth === 0) return;
      scrollTo(scrollLeft);
    };
    const observer = new IntersectionObserver(restore, { root, rootMargin: '2px', threshold: 1 });
    observer.observe(drawnPart);
    return () => observer.disconnect();
  }

  function follow(): void {
    isFollowing = true;
    scrollTo(scroller?.scrollWidth ?? 0);
  }

  function scrollTowards(side: keyof typeof omitted): void {
    const distance =
      Math.max(1, Math.floor((visibleWidth - 2 * EDGE_WIDTH) / scene.cellWidth)) * scene.cellWidth;
    scrollTo(scrollLeft + (side === 'earlier' ? -distance : distance));
  }

  function reveal(cell: LaneCell): void {
    if (!scroller) return;
    const [left, right] = [cell.x - EDGE_WIDTH, cell.x + cell.width + EDGE_WIDTH];
    scrollTo(Math.min(left, Math.max(scroller.scrollLeft, right - scroller.clientWidth)));
  }
</script>

<div
  class="lane"
  data-names={joinNames(name, `${text.t('batches.partition')} ${lane.partition}`)}
  bind:clientWidth={width}
  style:min-height="{scene.height}px"
>
  {#if width > 0}
    <span class="sr-only" id={descriptionId}>
      {text.t('lane.name', {
        partition: name,
        lso: lane.lastStableOffset,
        hw: lane.highWatermark,
        leo: lane.logEndOffset,
      })}
    </span>
    {#each memberNames.length > 0 ? memberNames : consumerNames as consumerName}
      <span class="sr-only" role="img" aria-label={consumerName}></span>
    {/each}
    <svg class="label" width={scene.labelWidth} height={scene.height} aria-hidden="true">
      <title>
        {(memberNames.length > 0 ? memberNames : [name, ...consumerNames, text.t('lane.consumersHint')]).join(
          '\n',
        )}
      </title>
      <Marks marks={scene.label} />
    </svg>
    <div class={['scroller', { scrolls }]} bind:this={scroller} onscroll={onScroll}>
      <div class="track" style:width="{scene.trackWidth}px" style:height="{scene.height}px">
        <LaneDrawing {visiblePart} width={visibleWidth} {scrollLeft} />
        {#if scrolls}
          <div
            class="drawn-part"
            style:left="{Math.min(scrollLeft, scene.trackWidth - visibleWidth)}px"
            style:width="{visibleWidth}px"
            {@attach keepInView}
          ></div>
        {/if}
        <LaneGrid
          {name}
          describedBy={descriptionId}
          cells={scene.cells}
          {view}
          {isSelected}
          {onSelect}
          {onOpen}
          {onTable}
          onReveal={reveal}
        />
        {#each scene.flags as { key, hint } (key)}
          <span class="hint" title={hint.text} style:left="{hint.x}px" style:width="{hint.width}px"></span>
        {/each}
      </div>
    </div>
    {#each ['earlier', 'later'] as const as side (side)}
      {#if omitted[side] > 0}
        <div
          class="edge"
          style:left={side === 'earlier' ? `${scene.labelWidth}px` : undefined}
          style:min-width="{COVERED_WIDTH}px"
          style:height="{scene.height}px"
        >
          <Omitted
            count={omitted[side]}
            {side}
            unit="offsets"
            onOpen={side === 'later' || scrollLeft > 0
              ? () => scrollTowards(side)
              : toOpener(lane, lane.logStartOffset + omitted.earlier - 1)}
          />
        </div>
      {/if}
    {/each}
    <FollowButton count={newCount} position="end" onFollow={follow} />
  {/if}
</div>
{#each scene.pointers as pointer}
  <div class="pointer">
    <Drawing marks={drawPointer(pointer, drawn)} width={drawn.to - drawn.from} height={POINTER_HEIGHT} />
  </div>
{/each}
<Omitted count={lane.omittedGroups ?? 0} unit="groups" />

<style>
  .lane {
    position: relative;
    display: flex;
    flex: none;
    min-width: 0;
  }
  .label {
    display: block;
    flex: none;
    overflow: hidden;
  }
  .scroller {
    flex: 1;
    min-width: 0;
  }
  .scrolls {
    overflow: auto hidden;
  }
  .track {
    position: relative;
  }
  .drawn-part {
    position: absolute;
    top: 0;
    height: 1px;
  }
  .pointer {
    contain: inline-size;
  }
  .edge {
    --omitted-wrap: normal;
    position: absolute;
    right: 0;
    display: grid;
    align-items: center;
    width: min-content;
    background: var(--bg-2);
    line-height: 1.15;
  }
  .hint {
    position: absolute;
    top: 0;
    height: 15px;
    cursor: help;
  }
</style>
