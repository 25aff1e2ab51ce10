<script lang="ts">
  /** The timeline at the bottom, with what it may be filtered by here and now. */
  import type { TimelineItem } from '#core/lab-api/views.ts';
  import Timeline from '../../drawings/timeline/Timeline.svelte';
  import type { TimelineFilter, TimelineProcess } from '../../drawings/timeline/timeline-target.ts';
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import { itemOf, selectedOf } from '../../state/timeline-links.ts';
  import { filtersFor } from './timeline-filters.ts';
  import { scopeTimeline } from './timeline-scope.ts';

  const labWindow = useLabWindow();
  const { demo, theatre, timeline, ticker, settings, frame, panels, selection } = labWindow;
  const DEMO_SPAN_MS = 12_000;
  const EVERYTHING: TimelineFilter = { kind: 'everything' };

  const isDemo = $derived(labWindow.area === 'theatre' && theatre.mode === 'demo');
  const { workspace } = $derived(labWindow);
  const owned = $derived(
    theatre.processes.value.filter((one) => workspace === null || one.workspace === workspace),
  );
  const scoped = $derived(
    scopeTimeline(timeline.items, { ...theatre.ownership.value, processes: owned }, workspace),
  );
  /** In the demo A and B have their rows before they start. */
  const processes = $derived(isDemo ? [rowOf('A'), rowOf('B')] : owned);
  const expectedIds = $derived(isDemo && demo.view ? [demo.view.values.transactionalId] : []);
  const items = $derived(isDemo ? scoped.filter(isOfDemo) : scoped);
  const filters = $derived(filtersFor(labWindow));
  let chosen: TimelineFilter = $state.raw(EVERYTHING);
  /** A filter that is no longer offered lets everything through. */
  const filter = $derived(
    filters.find((one) => JSON.stringify(one) === JSON.stringify(chosen)) ?? EVERYTHING,
  );

  function rowOf(letter: 'A' | 'B'): TimelineProcess {
    const id = demo.live.value?.processes[letter];
    return theatre.find(id ?? '') ?? { id: letter, workspace: 'demo' };
  }

  /** The demo's own run; the coordinator's partition has its row of states already. */
  function isOfDemo(item: TimelineItem): boolean {
    const isInternal = item.kind === 'append' && item.topic.startsWith('__');
    const fromMs = demo.view?.startedAtMs ?? labWindow.runStartMs;
    return item.atMs >= fromMs && !isInternal;
  }

  function select(item: TimelineItem): void {
    selection.select(selectedOf(item));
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
  isFolded={frame.isTimelineFolded}
  onFold={(isFolded) => settings.foldTimeline(isFolded)}
  {filters}
  {filter}
  onFilter={(next) => (chosen = next)}
  selectedId={itemOf(timeline.items, selection.current)?.id ?? null}
  onSelect={select}
  onOpen={(item) => {
    select(item);
    void labWindow.openSelection();
  }}
  isList={panels.isEventList}
  onList={(isList) => (panels.isEventList = isList)}
/>
