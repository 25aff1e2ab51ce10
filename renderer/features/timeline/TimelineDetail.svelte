<script lang="ts">
  /** The process states, requests, coordinator states and appends of the current workspace, as a drawing or a list. */
  import type { TimelineItem } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { listTimelineFilters } from './filter-options.ts';
  import TimelineDrawing from './TimelineDrawing.svelte';
  import TimelineList from './TimelineList.svelte';
  import TimelineTools from './TimelineTools.svelte';
  import { type AxisView, fitView, throttleIdleClock, zoomView } from './timeline-axis.ts';
  import { filterItems, type TimelineFilter } from './timeline-filter.ts';
  import { buildTimelineRows, type TimelineProcess } from './timeline-rows.ts';
  import { findSelectedItem, toSelection } from './timeline-selection.ts';

  const labWindow = useLabWindow();
  const { demo, labStore, timeline, slider, cursor, ticker, source, panels, selection, transactions } =
    labWindow;
  const SPAN_MIN_MS = 12_000;
  const RECORDED_SPAN_MIN_MS = 1000;
  /** Above this many items, ongoing spans are redrawn only once per `THROTTLED_TICK_MS`. */
  const THROTTLE_ITEM_COUNT = 500;
  const THROTTLED_TICK_MS = 1000;
  const NO_FILTER: TimelineFilter = { kind: 'everything' };

  const isDemo = $derived(labWindow.workspace === 'demo');
  /** The processes that get a row. In the demo, producers A and B have one even before they start. */
  const processes = $derived(
    isDemo ? [getDemoProcess('A'), getDemoProcess('B')] : slider.resources.processes,
  );
  const expectedIds = $derived(isDemo && demo.view ? [demo.view.values.transactionalId] : []);
  const items = $derived(isDemo ? slider.items.filter(isDemoItem) : slider.items);
  const filters = $derived(listTimelineFilters(labWindow));
  let selectedFilter: TimelineFilter = $state.raw(NO_FILTER);
  /** Falls back to no filter if the selected one is no longer available. */
  const filter = $derived(
    filters.some((candidate) => JSON.stringify(candidate) === JSON.stringify(selectedFilter))
      ? selectedFilter
      : NO_FILTER,
  );

  function getDemoProcess(letter: 'A' | 'B'): TimelineProcess {
    const id = demo.live.value?.processes[letter];
    return { id: id ?? letter, workspace: 'demo' };
  }

  /** Excludes internal topics, because the state row already shows the coordinator's writes. */
  function isDemoItem(item: TimelineItem): boolean {
    return item.kind !== 'append' || !item.topic.startsWith('__');
  }

  function select(item: TimelineItem): void {
    // The inspector can show only what has happened at the cursor.
    if (item.seq > (cursor.target ?? Infinity)) slider.seek(item.seq);
    selection.select(toSelection(item));
  }

  function open(item: TimelineItem): void {
    select(item);
    void labWindow.openSelection();
  }

  const startedAtMs = $derived(labWindow.runStartMs);
  /** The earlier time being viewed, or null for the present. */
  const pastMs = $derived(cursor.shown === null ? null : ticker.nowMs);
  const selectedId = $derived(findSelectedItem(timeline.items, selection.current)?.id ?? null);
  /** The range that the user zoomed to. Null fits the whole run. */
  let zoomedView = $state.raw<AxisView | null>(null);
  let drawing: HTMLElement | undefined = $state();

  const filteredItems = $derived(filterItems(items, filter));
  const rows = $derived(buildTimelineRows(filteredItems, processes, expectedIds));
  /** True while a transaction is open or a process is paused, whose displayed duration must update continuously. */
  const hasRunningDuration = $derived(
    transactions.list.value.some(({ state }) => state === 'Ongoing') ||
      labStore.processes.value.some(({ state }) => state === 'paused'),
  );
  const endMs = $derived.by(() => {
    if (!source.isLive) return timeline.items.at(-1)?.atMs ?? startedAtMs;
    return hasRunningDuration
      ? ticker.presentMs
      : throttleIdleClock(ticker, items.at(-1)?.atMs ?? startedAtMs);
  });
  const viewedAtMs = $derived(pastMs ?? endMs);
  const drawnEndMs = $derived(
    filteredItems.length > THROTTLE_ITEM_COUNT
      ? endMs - ((endMs - (filteredItems.at(-1)?.atMs ?? 0)) % THROTTLED_TICK_MS)
      : endMs,
  );
  /** The end of the fitted range. It is derived as a number so that `view` is not recreated on every clock tick. */
  const fittedEndMs = $derived(
    fitView(endMs - startedAtMs, source.isLive ? SPAN_MIN_MS : RECORDED_SPAN_MIN_MS).to,
  );
  const view = $derived(zoomedView ?? { from: 0, to: fittedEndMs });
  const selected = $derived(
    selectedId === null ? undefined : filteredItems.findLast((item) => item.id === selectedId),
  );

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
    zoomedView = zoomView(view, factor, Math.min(viewedAtMs - startedAtMs, middle));
  }
</script>

<TimelineTools
  {filters}
  {filter}
  onFilter={(next) => (selectedFilter = next)}
  onZoom={zoom}
  onFit={() => (zoomedView = null)}
  getDrawing={() => drawing}
/>
{#if panels.isEventList}
  <TimelineList items={filteredItems} {startedAtMs} {selectedId} onSelect={select} onOpen={open} />
{:else}
  <TimelineDrawing
    bind:element={drawing}
    {rows}
    {view}
    {startedAtMs}
    nowMs={drawnEndMs}
    {pastMs}
    {selected}
    onView={(next) => (zoomedView = next)}
    onSelect={select}
    onOpen={open}
  />
{/if}
