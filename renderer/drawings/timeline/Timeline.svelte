<script lang="ts">
  /** One time axis over processes, frames, coordinator states and appends; always there, may be folded. */
  import type { TimelineItem } from '#core/lab-api/views.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import TimelineDrawing from './TimelineDrawing.svelte';
  import TimelineHead from './TimelineHead.svelte';
  import TimelineList from './TimelineList.svelte';
  import { type AxisView, fitView, zoomView } from './timeline-axis.ts';
  import { filterItems } from './timeline-filter.ts';
  import { timelineRows } from './timeline-rows.ts';
  import type { TimelineFilter, TimelineProcess, TimeSpan } from './timeline-target.ts';

  interface Props {
    /** Oldest first. */
    readonly items: readonly TimelineItem[];
    readonly processes: readonly TimelineProcess[];
    /** Transactional ids that have a row before anything happens to them. */
    readonly expectedIds?: readonly string[];
    readonly startedAtMs: number;
    readonly nowMs: number;
    /** The moment looked at while the run is paused; null: now. */
    readonly lookingAtMs?: number | null;
    readonly onBackToNow?: () => void;
    /** Width of the time axis at least, in milliseconds: 12 s in a demo. */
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
    /** Shift-drag: filters every list to this stretch; null clears it. */
    readonly selectedSpan?: TimeSpan | null;
    readonly onSpan?: ((span: TimeSpan | null) => void) | undefined;
    /** The text twin instead of the drawing (Shift T). */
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
  /** What the person zoomed to; null: the whole run. */
  let ownView = $state.raw<AxisView | null>(null);

  const shown = $derived(filterItems(items, filter));
  const rows = $derived(timelineRows(shown, processes, expectedIds));
  const momentMs = $derived(lookingAtMs ?? nowMs);
  const view = $derived(ownView ?? fitView(nowMs - startedAtMs, spanAtLeastMs));
  const selected = $derived(shown.find((item) => item.id === selectedId));

  let startedBefore: number | undefined;
  $effect.pre(() => {
    if (startedAtMs !== startedBefore) ownView = null;
    startedBefore = startedAtMs;
  });

  /** Scrolls to an event selected elsewhere, when it is out of view. */
  $effect(() => {
    const item = selected;
    if (item === undefined || ownView === null) return;
    const at = item.atMs - startedAtMs;
    if (at < ownView.from || at > ownView.to) {
      const half = (ownView.to - ownView.from) / 2;
      ownView = { from: Math.max(0, at - half), to: Math.max(0, at - half) + half * 2 };
    }
  });

  function zoom(factor: number): void {
    const middle = (view.from + view.to) / 2;
    ownView = zoomView(view, factor, Math.min(momentMs - startedAtMs, middle));
  }
</script>

<section class={['timeline', { folded: isFolded }]} aria-label={text.t('timeline.name')}>
  <TimelineHead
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
    onFit={() => (ownView = null)}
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
        onView={(next) => (ownView = next)}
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
