<script lang="ts">
  /** Connects the timeline to the stores, scoped to the current workspace. */
  import type { TimelineItem } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { listTimelineFilters } from './filter-options.ts';
  import Timeline from './Timeline.svelte';
  import { scopeTimeline } from './timeline-scope.ts';
  import { findSelectedItem, toSelection } from './timeline-selection.ts';
  import type { TimelineFilter, TimelineProcess } from './timeline-types.ts';

  const labWindow = useLabWindow();
  const { demo, labStore, timeline, ticker, settings, layout, panels, selection } = labWindow;
  const DEMO_SPAN_MS = 12_000;
  const EVERYTHING: TimelineFilter = { kind: 'everything' };

  const isDemo = $derived(labWindow.area === 'lab' && labStore.mode === 'demo');
  const { workspace } = $derived(labWindow);
  const owned = $derived(
    labStore.processes.value.filter((candidate) => workspace === null || candidate.workspace === workspace),
  );
  const scoped = $derived(
    scopeTimeline(timeline.items, { ...labStore.ownership.value, processes: owned }, workspace),
  );
  /** In the demo A and B have their rows before they start. */
  const processes = $derived(isDemo ? [getDemoProcess('A'), getDemoProcess('B')] : owned);
  const expectedIds = $derived(isDemo && demo.view ? [demo.view.values.transactionalId] : []);
  const items = $derived(isDemo ? scoped.filter(isDemoItem) : scoped);
  const filters = $derived(listTimelineFilters(labWindow));
  let chosen: TimelineFilter = $state.raw(EVERYTHING);
  /** Falls back to no filter if the selected one is no longer available. */
  const filter = $derived(
    filters.find((candidate) => JSON.stringify(candidate) === JSON.stringify(chosen)) ?? EVERYTHING,
  );

  function getDemoProcess(letter: 'A' | 'B'): TimelineProcess {
    const id = demo.live.value?.processes[letter];
    return labStore.findProcess(id ?? '') ?? { id: letter, workspace: 'demo' };
  }

  /**
   * Matches the current demo run. Internal topics are excluded because the state row already shows the coordinator's
   * writes.
   */
  function isDemoItem(item: TimelineItem): boolean {
    const isInternal = item.kind === 'append' && item.topic.startsWith('__');
    const fromMs = demo.view?.startedAtMs ?? labWindow.runStartMs;
    return item.atMs >= fromMs && !isInternal;
  }

  function select(item: TimelineItem): void {
    selection.select(toSelection(item));
  }
</script>

<Timeline
  {items}
  {processes}
  {expectedIds}
  startedAtMs={labWindow.runStartMs}
  nowMs={ticker.nowMs}
  lookingAtMs={isDemo ? (demo.checkpoint?.atMs ?? null) : null}
  onBackToNow={() => void demo.show(demo.step)}
  spanAtLeastMs={DEMO_SPAN_MS}
  isFolded={layout.isTimelineFolded}
  onFold={(isFolded) => settings.foldTimeline(isFolded)}
  {filters}
  {filter}
  onFilter={(next) => (chosen = next)}
  selectedId={findSelectedItem(timeline.items, selection.current)?.id ?? null}
  onSelect={select}
  onOpen={(item) => {
    select(item);
    void labWindow.openSelection();
  }}
  isList={panels.isEventList}
  onList={(isList) => (panels.isEventList = isList)}
/>
