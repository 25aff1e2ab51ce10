<script lang="ts">
  import List from '@lucide/svelte/icons/list';
  import Maximize from '@lucide/svelte/icons/maximize';
  import Minus from '@lucide/svelte/icons/minus';
  import Plus from '@lucide/svelte/icons/plus';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import FilterChips from '../../ui/controls/FilterChips.svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  /** The filters and tools of the expanded timeline. */
  import ImageMenu from '../images/ImageMenu.svelte';
  import type { TimelineFilter } from './timeline-filter.ts';
  import { formatFilterLabel, getFilterKey } from './timeline-labels.ts';

  interface Props {
    readonly filters: readonly TimelineFilter[];
    readonly filter: TimelineFilter;
    readonly onFilter: (filter: TimelineFilter) => void;
    readonly onZoom: (factor: number) => void;
    readonly onFit: () => void;
    readonly getDrawing: () => HTMLElement | undefined;
  }

  const { filters, filter, onFilter, onZoom, onFit, getDrawing }: Props = $props();
  const { panels } = useLabWindow();
  const ZOOM_STEP = 1.6;
  const text = useText();

  function selectFilter(key: string): void {
    const match = filters.find((option) => getFilterKey(option) === key);
    if (match) onFilter(match);
  }
</script>

<div class="tools">
  <div class="filters">
    <FilterChips
      label={text.t('timeline.filters')}
      options={filters.map((option) => ({
        value: getFilterKey(option),
        label: formatFilterLabel(option, text.t),
      }))}
      value={getFilterKey(filter)}
      onChange={selectFilter}
    />
  </div>
  <IconButton
    size="small"
    icon={List}
    label={text.t('timeline.eventList')}
    keyHint="Shift T"
    isPressed={panels.isEventList}
    onclick={() => (panels.isEventList = !panels.isEventList)}
  />
  {#if !panels.isEventList}
    <IconButton
      size="small"
      icon={Minus}
      label={text.t('timeline.zoomOut')}
      onclick={() => onZoom(ZOOM_STEP)}
    />
    <IconButton
      size="small"
      icon={Plus}
      label={text.t('timeline.zoomIn')}
      onclick={() => onZoom(1 / ZOOM_STEP)}
    />
    <IconButton size="small" icon={Maximize} label={text.t('timeline.fit')} onclick={onFit} />
    <ImageMenu name="timeline" getTarget={getDrawing} />
  {/if}
</div>

<style>
  .tools {
    display: flex;
    flex: none;
    align-items: center;
    gap: 8px;
    height: 31px;
    padding: 0 8px 0 12px;
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  .filters {
    display: flex;
    flex: 1;
    gap: 8px;
    align-items: center;
    min-width: 0;
    overflow: hidden;
    padding: 4px;
  }
</style>
