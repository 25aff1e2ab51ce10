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
  const { story, theatre, timeline, ticker, settings, frame, panels, selection } = labWindow;
  const STORY_SPAN_MS = 12_000;
  const EVERYTHING: TimelineFilter = { kind: 'everything' };

  const isStory = $derived(labWindow.area === 'theatre' && theatre.mode === 'story');
  const { workspace } = $derived(labWindow);
  const owned = $derived(
    theatre.processes.value.filter((one) => workspace === null || one.workspace === workspace),
  );
  const scoped = $derived(
    scopeTimeline(timeline.items, { ...theatre.ownership.value, processes: owned }, workspace),
  );
  /** In the story A and B have their rows before they start. */
  const processes = $derived(isStory ? [rowOf('A'), rowOf('B')] : owned);
  const expectedIds = $derived(isStory && story.view ? [story.view.transactionalId] : []);
  const items = $derived(isStory ? scoped.filter(isOfStory) : scoped);
  const filters = $derived(filtersFor(labWindow));
  let chosen: TimelineFilter = $state.raw(EVERYTHING);
  /** A filter that is no longer offered lets everything through. */
  const filter = $derived(
    filters.find((one) => JSON.stringify(one) === JSON.stringify(chosen)) ?? EVERYTHING,
  );

  function rowOf(letter: 'A' | 'B'): TimelineProcess {
    const id = letter === 'A' ? story.view?.processA : story.view?.processB;
    return theatre.find(id ?? '') ?? { id: letter, workspace: 'demo' };
  }

  /** The story's own run; the coordinator's partition has its row of states already. */
  function isOfStory(item: TimelineItem): boolean {
    const isInternal = item.kind === 'append' && item.topic.startsWith('__');
    const fromMs = story.view?.reachedAtMs[0] ?? labWindow.runStartMs;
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
  lookingAtMs={isStory ? (story.moment?.atMs ?? null) : null}
  onBackToNow={() => story.backToNow()}
  spanAtLeastMs={STORY_SPAN_MS}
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
