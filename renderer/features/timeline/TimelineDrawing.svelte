<script lang="ts">
  import type { TimelineItem } from '#core/lab-api/views/lab-views.ts';
  import Drawing from '../../drawings/marks/Drawing.svelte';
  /**
   * Draws the timeline rows. The wheel zooms, dragging pans and a double click fits the
   * run. `TimelineList` is the keyboard-accessible equivalent.
   */
  import { imageCapture } from '../../drawings/marks/image-capture.svelte.ts';
  import Marks from '../../drawings/marks/Marks.svelte';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { type AxisView, panView, zoomView } from './timeline-axis.ts';
  import { formatTimelineItem } from './timeline-labels.ts';
  import { AXIS_HEIGHT, findHit, LABEL_WIDTH, layoutTimeline } from './timeline-layout.ts';
  import type { HitArea } from './timeline-marks.ts';
  import type { TimelineRow } from './timeline-rows.ts';

  interface Props {
    element: HTMLElement | undefined;
    readonly rows: readonly TimelineRow[];
    readonly view: AxisView;
    readonly startedAtMs: number;
    readonly nowMs: number;
    /** The time of the cursor, or null if it is at `nowMs`. */
    readonly pastMs: number | null;
    readonly selected: TimelineItem | undefined;
    /** Called with the new visible range, or null to fit the whole run. */
    readonly onView: (view: AxisView | null) => void;
    readonly onSelect: (item: TimelineItem) => void;
    readonly onOpen: (item: TimelineItem) => void;
  }

  let {
    element = $bindable(),
    rows,
    view,
    startedAtMs,
    nowMs,
    pastMs,
    selected,
    onView,
    onSelect,
    onOpen,
  }: Props = $props();

  const text = useText();
  const hatchId = $props.id();
  const DRAG_THRESHOLD_PX = 4;
  const ZOOM_PER_WHEEL_PIXEL = 1.0016;

  let width = $state(0);
  let height = $state(0);
  let isExpanded = $state(false);
  let hovered = $state.raw<HitArea | undefined>(undefined);
  let drag = $state.raw<{ fromX: number; view: AxisView; hasMoved: boolean } | null>(null);

  const scene = $derived(
    layoutTimeline(rows, {
      width,
      height,
      view,
      startedAtMs,
      nowMs,
      selected,
      isExpanded: isExpanded || imageCapture.isActive,
      t: text.t,
    }),
  );
  const fullHeight = $derived(Math.max(height, AXIS_HEIGHT + scene.bodyHeight));
  const selectedHit = $derived(
    selected === undefined ? undefined : scene.hits.find((hit) => hit.item.id === selected.id),
  );
  const msPerPixel = $derived((view.to - view.from) / scene.bodyWidth);
  const cursorX = $derived(LABEL_WIDTH + ((pastMs ?? nowMs) - startedAtMs - view.from) / msPerPixel);

  function getPointerPosition(event: MouseEvent & { currentTarget: HTMLElement }): { x: number; y: number } {
    const box = event.currentTarget.getBoundingClientRect();
    return { x: event.clientX - box.left, y: event.clientY - box.top };
  }

  function onWheel(event: WheelEvent & { currentTarget: HTMLElement }): void {
    if (event.deltaY === 0) return;
    event.preventDefault();
    const { x } = getPointerPosition(event);
    onView(zoomView(view, ZOOM_PER_WHEEL_PIXEL ** event.deltaY, view.from + x * msPerPixel));
  }

  function onPointerDown(event: PointerEvent & { currentTarget: HTMLElement }): void {
    if (event.button !== 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    const { x } = getPointerPosition(event);
    drag = { fromX: x, view, hasMoved: false };
  }

  function onPointerMove(event: PointerEvent & { currentTarget: HTMLElement }): void {
    const { x, y } = getPointerPosition(event);
    if (drag === null) {
      hovered = findHit(scene.hits, x, y);
      return;
    }
    if (!drag.hasMoved && Math.abs(x - drag.fromX) < DRAG_THRESHOLD_PX) return;
    drag = { ...drag, hasMoved: true };
    hovered = undefined;
    onView(panView(drag.view, (drag.fromX - x) * msPerPixel));
  }

  function onPointerUp(event: PointerEvent & { currentTarget: HTMLElement }): void {
    const ended = drag;
    drag = null;
    if (ended === null || ended.hasMoved) return;
    const { x, y } = getPointerPosition(event);
    const hit = findHit(scene.hits, x, y);
    if (hit) onSelect(hit.item);
  }

  function onDoubleClick(event: MouseEvent & { currentTarget: HTMLElement }): void {
    const { x, y } = getPointerPosition(event);
    const hit = findHit(scene.hits, x, y);
    if (hit) onOpen(hit.item);
    else onView(null);
  }
</script>

{#snippet outline(hit: HitArea, className: string)}
  <div
    class={className}
    style:left="{hit.x - 2}px"
    style:top="{hit.y - 1}px"
    style:width="{hit.w + 4}px"
    style:height="{hit.h + 2}px"
  ></div>
{/snippet}

<div class="drawing" bind:this={element} bind:clientWidth={width} bind:clientHeight={height}>
  {#if width > LABEL_WIDTH && height > AXIS_HEIGHT}
    <svg class="axis" {width} height={fullHeight} aria-hidden="true">
      <Marks marks={scene.axis} {hatchId} />
    </svg>
    <div class="rows" style:top="{AXIS_HEIGHT}px">
      <svg class="labels" width={LABEL_WIDTH} height={scene.bodyHeight} aria-hidden="true">
        <Marks marks={scene.labels} {hatchId} />
      </svg>
      {#if scene.hiddenCount > 0 || isExpanded}
        <button
          type="button"
          class="more link"
          style:top="{scene.bodyHeight - (isExpanded ? 0 : scene.rowHeight)}px"
          onclick={() => (isExpanded = !isExpanded)}
        >
          {isExpanded ? text.t('timeline.fewer') : text.t('timeline.moreRows', { count: scene.hiddenCount })}
        </button>
      {/if}
      <!-- svelte-ignore a11y_no_noninteractive_element_interactions (pointing only; the event list serves the keyboard) -->
      <div
        class={['body', { over: hovered, dragging: drag?.hasMoved }]}
        role="img"
        aria-label={text.t('timeline.drawing')}
        title={hovered ? formatTimelineItem(hovered.item, text.t) : undefined}
        style:margin-left="{LABEL_WIDTH}px"
        style:width="{scene.bodyWidth}px"
        style:height="{Math.max(scene.bodyHeight, height - AXIS_HEIGHT)}px"
        onwheel={onWheel}
        onpointerdown={onPointerDown}
        onpointermove={onPointerMove}
        onpointerup={onPointerUp}
        onpointercancel={() => (drag = null)}
        onpointerleave={() => (hovered = undefined)}
        ondblclick={onDoubleClick}
      >
        <Drawing marks={scene.body} width={scene.bodyWidth} height={scene.bodyHeight} />
        {#if hovered}
          {@render outline(hovered, 'hovered')}
        {/if}
        {#if selectedHit}
          {@render outline(selectedHit, 'selected')}
        {/if}
      </div>
    </div>
    {#if cursorX >= LABEL_WIDTH && cursorX <= LABEL_WIDTH + scene.bodyWidth}
      <svg class="now" {width} height={fullHeight} aria-hidden="true">
        <line x1={cursorX} x2={cursorX} y1={AXIS_HEIGHT - 3} y2={fullHeight} />
        <path d="M{cursorX - 4} {AXIS_HEIGHT - 5}h8l-4 5z" />
      </svg>
    {/if}
  {/if}
</div>

<style>
  .drawing {
    position: relative;
    flex: 1;
    min-height: 0;
    overflow: hidden;
  }
  svg {
    display: block;
  }
  .axis,
  .now {
    position: absolute;
    inset: 0;
    pointer-events: none;
  }
  .rows {
    position: absolute;
    right: 0;
    bottom: 0;
    left: 0;
    overflow: hidden auto;
  }
  .labels {
    position: absolute;
    left: 0;
  }
  .body {
    position: relative;
    overflow: hidden;
    touch-action: none;
  }
  .over {
    cursor: pointer;
  }
  .dragging {
    cursor: grabbing;
  }
  .more {
    position: absolute;
    left: 6px;
    z-index: 1;
    height: 14px;
    padding: 0 6px;
    border-radius: var(--r-1);
    font: 11px / 1 var(--font-mono);
  }
  .more::before {
    position: absolute;
    inset: -5px;
    content: "";
  }
  .hovered,
  .selected {
    position: absolute;
    border-radius: 2px;
    pointer-events: none;
  }
  .hovered {
    outline: 1px solid var(--accent);
  }
  .selected {
    outline: 1.5px solid var(--accent);
  }
  line {
    stroke: var(--accent);
    stroke-width: 1.5;
  }
  .now path {
    fill: var(--accent);
  }
</style>
