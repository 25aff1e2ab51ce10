<script lang="ts">
  /**
   * One partition: batches on their offsets, a rail from the first record of a transaction to its post, the three offsets as
   * flags, two readers below, and writes that were refused to the right of the log end.
   *
   * The picture is hidden from assistive technology; over it lies a grid with one cell an offset, the same for SVG and canvas.
   */
  import { untrack } from 'svelte';
  import type { BatchView, LaneView, RejectedWriteView } from '#core/lab-api/views.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import FollowButton from '../../ui/FollowButton.svelte';
  import Marks from '../marks/Marks.svelte';
  import LaneGrid from './LaneGrid.svelte';
  import LanePicture from './LanePicture.svelte';
  import { layoutLane } from './lane-layout.ts';
  import { LaneMotion } from './lane-motion.ts';
  import type { IncomingBatch, LaneCell } from './lane-scene.ts';
  import type { LaneSize, LaneTarget } from './lane-target.ts';
  import { visiblePart } from './visible-part.ts';

  interface Props {
    readonly lane: LaneView;
    readonly size?: LaneSize;
    /** Cells that must fit, so that lanes under each other share one cell width; the lane's own count when left out. */
    readonly cellCount?: number | undefined;
    /** Pixels of one offset instead of what fits. */
    readonly cellWidth?: number | undefined;
    readonly hasReaders?: boolean;
    readonly isSelected?: (target: LaneTarget) => boolean;
    /** Same transaction as what is selected. */
    readonly isLinked?: (batch: BatchView) => boolean;
    /** Refused writes to draw; all the view has when left out. */
    readonly refused?: readonly RejectedWriteView[] | undefined;
    /** A batch that is about to be sent. */
    readonly incoming?: IncomingBatch | null;
    readonly onSelect?: ((target: LaneTarget) => void) | undefined;
    /** Double click or Enter. */
    readonly onOpen?: ((target: LaneTarget) => void) | undefined;
    /** L: the same records as a table. */
    readonly onTable?: (() => void) | undefined;
  }

  const {
    lane,
    size = 'normal',
    cellCount,
    cellWidth,
    hasReaders = true,
    isSelected = () => false,
    isLinked = () => false,
    refused,
    incoming = null,
    onSelect,
    onOpen,
    onTable,
  }: Props = $props();

  const text = useText();
  const hatchId = $props.id();
  const motion = new LaneMotion();
  const MARGIN = 120;
  const SCROLLBAR_HEIGHT = 10;

  let width = $state(0);
  let scrollLeft = $state(0);
  let scroller: HTMLElement | undefined = $state();
  let isFollowing = $state(true);
  let endWhenLeft = $state(0);
  let isBurst = $state(false);
  let hasNewPost = $state(false);

  const name = $derived(`${lane.topic}-${lane.partition}`);
  const scene = $derived(
    layoutLane(lane, { size, width, t: text.t, hasReaders, cellCount, cellWidth, refused, incoming }),
  );
  const consumerNames = $derived(
    (hasReaders ? lane.readers : []).map(({ isolation, deliveredCount, countedFrom, waitsAt }) =>
      text.t('lane.consumerName', {
        partition: name,
        isolation,
        count: deliveredCount,
        from: countedFrom ?? 'start',
        lso: waitsAt ?? 'none',
      }),
    ),
  );
  const visibleWidth = $derived(Math.max(0, width - scene.labelWidth));
  const view = $derived({ from: scrollLeft - MARGIN, to: scrollLeft + visibleWidth + MARGIN });
  const part = $derived(visiblePart(scene, view));
  const scrolls = $derived(scene.trackWidth > visibleWidth + 1);
  const newCount = $derived(isFollowing ? 0 : Math.max(0, lane.logEndOffset - endWhenLeft));

  $effect.pre(() => {
    motion.observe({
      name,
      logEndOffset: lane.logEndOffset,
      refusedCount: (refused ?? lane.refused).at(-1)?.ordinal ?? 0,
      nowMs: performance.now(),
    });
    isBurst = motion.isBurst;
    hasNewPost = lane.batches.some((batch) => batch.marker !== null && motion.isFresh(batch.baseOffset));
  });

  let fromBefore = untrack(() => lane.fromOffset);
  let reachBefore = 0;
  $effect(() => {
    const moved = (lane.fromOffset - fromBefore) * scene.cellWidth;
    fromBefore = lane.fromOffset;
    if (!scroller) return;
    if (untrack(() => isFollowing)) {
      // Setting the place makes the browser lay everything out at once: only when there is a new end to go to.
      const reach = scene.trackWidth - visibleWidth;
      if (reach !== reachBefore) scroller.scrollLeft = scene.trackWidth;
      reachBefore = reach;
    } else {
      reachBefore = 0;
      if (moved !== 0) scroller.scrollLeft -= moved;
    }
  });

  function onScroll(): void {
    if (!scroller) return;
    scrollLeft = scroller.scrollLeft;
    const isAtEnd = scroller.scrollLeft + scroller.clientWidth >= scroller.scrollWidth - 8;
    if (isFollowing && !isAtEnd) endWhenLeft = lane.logEndOffset;
    isFollowing = isAtEnd;
  }

  function follow(): void {
    isFollowing = true;
    scroller?.scrollTo({ left: scroller.scrollWidth });
  }

  function reveal(cell: LaneCell): void {
    if (!scroller) return;
    const right = cell.x + cell.width;
    if (cell.x < scroller.scrollLeft) scroller.scrollLeft = cell.x - 20;
    else if (right > scroller.scrollLeft + scroller.clientWidth) {
      scroller.scrollLeft = right - scroller.clientWidth + 20;
    }
  }
</script>

<div class="lane" bind:clientWidth={width} style:height="{scene.height + (scrolls ? SCROLLBAR_HEIGHT : 0)}px">
  {#if width > 0}
    <span class="says" id="{hatchId}-says">
      {text.t('lane.name', {
        partition: name,
        lso: lane.lastStableOffset,
        hw: lane.highWatermark,
        leo: lane.logEndOffset,
      })}
    </span>
    {#each consumerNames as consumerName}
      <span class="says" role="img" aria-label={consumerName}></span>
    {/each}
    <svg class="label" width={scene.labelWidth} height={scene.height} aria-hidden="true">
      <title>{hasReaders ? [...consumerNames, text.t('lane.consumersHint')].join('\n') : name}</title>
      <Marks marks={scene.label} {hatchId} />
    </svg>
    <div class={['scroller', { scrolls }]} bind:this={scroller} onscroll={onScroll}>
      <div class="track" style:width="{scene.trackWidth}px" style:height="{scene.height}px">
        <LanePicture {part} {hatchId} {motion} {isBurst} {hasNewPost} width={visibleWidth} {scrollLeft} />
        <LaneGrid
          {name}
          describedBy="{hatchId}-says"
          cells={scene.cells}
          {view}
          {isSelected}
          {isLinked}
          {onSelect}
          {onOpen}
          {onTable}
          onReveal={reveal}
        />
        {#each scene.flags as { key, hint } (key)}
          <span
            class="hint"
            title={hint.text}
            style:left="{hint.x}px"
            style:top="{hint.y}px"
            style:width="{hint.width}px"
          ></span>
        {/each}
      </div>
    </div>
    {#if newCount > 0}
      <div class="follow"><FollowButton count={newCount} onFollow={follow} /></div>
    {/if}
  {/if}
</div>

<style>
  .lane {
    position: relative;
    display: flex;
    flex: none;
    min-width: 0;
  }
  .says {
    position: absolute;
    width: 1px;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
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
    scrollbar-width: thin;
  }
  .track {
    position: relative;
  }
  .hint {
    position: absolute;
    height: 15px;
    cursor: help;
  }
  .follow {
    position: absolute;
    right: 0;
    bottom: 0;
  }
</style>
