<script lang="ts">
  /** A collapsible timeline of process states, requests, coordinator states and appends. */
  import type { TimelineItem } from '#core/lab-api/views/lab-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import TimelineDrawing from './TimelineDrawing.svelte';
  import TimelineHeader from './TimelineHeader.svelte';
  import TimelineList from './TimelineList.svelte';
  import { type AxisView, fitView, zoomView } from './timeline-axis.ts';
  import { filterItems } from './timeline-filter.ts';
  import { buildTimelineRows } from './timeline-rows.ts';
  import type { TimelineFilter, TimelineProcess, TimeSpan } from './timeline-types.ts';

  interface Props {
    /** Oldest first. */
    readonly items: readonly TimelineItem[];
    readonly processes: readonly TimelineProcess[];
    /** Transactional IDs that get a row before they have any events. */
    readonly expectedIds?: readonly string[];
    readonly startedAtMs: number;
    readonly nowMs: number;
    /** The earlier time being viewed, or null for the present. */
    readonly lookingAtMs?: number | null;
    readonly onBackToNow?: () => void;
    /** Minimum span of the time axis in milliseconds. Defaults to 12 s. */
    readonly spanAtLeastMs?: number;
    readonly isFolded: boolean;
    readonly onFold: (isFolded: boolean) => void;
    readonly filters: readonly TimelineFilter[];
    readonly filter: TimelineFilter;
    readonly onFilter: (filter: TimelineFilter) => void;
    /** Id of the selected item. */
    readonly selectedId?: string | null;
    readonly onSelect: (item: TimelineItem) => void;
    readonly onOpen?: ((item: TimelineItem) => void) | undefined;
    /** The time range selected with Shift-drag, or null for none. */
    readonly selectedSpan?: TimeSpan | null;
    readonly onSpan?: ((span: TimeSpan | null) => void) | undefined;
    /** Shows the event list instead of the drawing (Shift T). */
    readonly isList?: boolean;
    readonly onList?: ((isList: boolean) => void) | undefined;
  }

  const {
    items,
    processes,
    expectedIds = [],
    startedAtMs,
    nowMs,
    lookingAtMs = null,
    onBackToNow,
    spanAtLeastMs = 12_000,
    isFolded,
    onFold,
    filters,
    filter,
    onFilter,
    selectedId = null,
    onSelect,
    onOpen,
    selectedSpan = null,
    onSpan,
    isList = false,
    onList,
  }: Props = $props();

  const text = useText();
  /** The range that the user zoomed to. Null fits the whole run. */
  let zoomedView = $state.raw<AxisView | null>(null);

  const shown = $derived(filterItems(items, filter));
  const rows = $derived(buildTimelineRows(shown, processes, expectedIds));
  const momentMs = $derived(lookingAtMs ?? nowMs);
  const view = $derived(zoomedView ?? fitView(nowMs - startedAtMs, spanAtLeastMs));
  const selected = $derived(shown.find((item) => item.id === selectedId));

  let previousStartMs: number | undefined;
  $effect.pre(() => {
    if (startedAtMs !== previousStartMs) zoomedView = null;
    previousStartMs = startedAtMs;
  });

  /** Scrolls to an event selected elsewhere, when it is out of view. */
  $effect(() => {
    const item = selected;
    if (item === undefined || zoomedView === null) return;
    const at = item.atMs - startedAtMs;
    if (at < zoomedView.from || at > zoomedView.to) {
      const half = (zoomedView.to - zoomedView.from) / 2;
      zoomedView = { from: Math.max(0, at - half), to: Math.max(0, at - half) + half * 2 };
    }
  });

  function zoom(factor: number): void {
    const middle = (view.from + view.to) / 2;
    zoomedView = zoomView(view, factor, Math.min(momentMs - startedAtMs, middle));
  }
</script>

<section class={['timeline', { folded: isFolded }]} aria-label={text.t('timeline.name')}>
  <TimelineHeader
    {shown}
    {view}
    {startedAtMs}
    {momentMs}
    isLookingBack={lookingAtMs !== null}
    {onBackToNow}
    {isFolded}
    {onFold}
    {filters}
    {filter}
    {onFilter}
    {isList}
    {onList}
    onZoom={zoom}
    onFit={() => (zoomedView = null)}
  />
  {#if !isFolded}
    {#if isList}
      <TimelineList items={shown} {startedAtMs} {selectedId} {onSelect} {onOpen} />
    {:else}
      <TimelineDrawing
        {rows}
        {view}
        {startedAtMs}
        nowMs={momentMs}
        {selected}
        {selectedSpan}
        onView={(next) => (zoomedView = next)}
        {onSelect}
        {onOpen}
        {onSpan}
      />
    {/if}
  {/if}
</section>

<style>
  .timeline {
    display: flex;
    flex-direction: column;
    height: 100%;
    min-width: 0;
    min-height: 0;
    background: var(--bg-0);
  }
</style>
