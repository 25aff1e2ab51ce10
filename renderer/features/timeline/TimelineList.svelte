<script lang="ts">
  /** The filtered timeline events as a table, newest first. */
  import type { TimelineItem } from '#core/lab-api/views/lab-views.ts';
  import { formatRunTime } from '../../i18n/format-units.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Table from '../../ui/table/Table.svelte';
  import { createMonoColumn, type TableColumn } from '../../ui/table/table-column.ts';
  import { formatItemKind, formatItemSource, formatTimelineItem } from './timeline-labels.ts';

  interface Props {
    readonly items: readonly TimelineItem[];
    readonly startedAtMs: number;
    readonly selectedId: string | null;
    readonly onSelect: (item: TimelineItem) => void;
    readonly onOpen: (item: TimelineItem) => void;
  }

  const { items, startedAtMs, selectedId, onSelect, onOpen }: Props = $props();
  const text = useText();
  const newestFirst = $derived([...items].reverse());
  const columns: readonly TableColumn<TimelineItem>[] = $derived([
    createMonoColumn(text.t('inspector.time'), (item) => formatRunTime(item.atMs - startedAtMs), {
      width: '92px',
    }),
    { title: text.t('timeline.kind'), text: (item) => formatItemKind(item, text.t), width: '110px' },
    createMonoColumn(text.t('timeline.source'), formatItemSource, { width: '180px' }),
    { title: text.t('timeline.description'), text: (item) => formatTimelineItem(item, text.t) },
  ]);
</script>

{#snippet empty()}
  <EmptyState title={text.t('timeline.empty')} />
{/snippet}

<div class="list">
  <Table
    label={text.t('timeline.eventList')}
    {columns}
    rows={newestFirst}
    keyOf={(item) => item.id}
    isSelected={(item) => item.id === selectedId}
    {onSelect}
    {onOpen}
    tail="top"
    {empty}
  />
</div>

<style>
  .list {
    --table-background: var(--bg-0);
    display: flex;
    flex: 1;
    min-height: 0;
  }
</style>
