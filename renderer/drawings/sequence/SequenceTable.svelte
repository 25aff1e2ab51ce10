<script lang="ts">
  /** The items of a sequence diagram as a table, oldest first. */
  import type { SequenceView } from '#core/lab-api/views/sequence-views.ts';
  import { formatRunTime } from '../../i18n/format-units.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Table from '../../ui/table/Table.svelte';
  import { createMonoColumn, type TableColumn } from '../../ui/table/table-column.ts';
  import { describeItem, describeLifelines } from './sequence-labels.ts';
  import { type PlacedItem, placeItems } from './sequence-layout.ts';

  interface Props {
    readonly view: SequenceView;
    readonly selectedKey: string | null;
    readonly onSelect: (placed: PlacedItem) => void;
  }

  const { view, selectedKey, onSelect }: Props = $props();
  const text = useText();
  const heads = $derived(describeLifelines(view, text.t));

  function formatEvent({ item }: PlacedItem): string {
    const { title, remark } = describeItem(item, view, text.t);
    return remark ? `${title} (${remark})` : title;
  }

  function formatLifelines({ shape, from, to }: PlacedItem): string {
    return shape === 'band' ? '' : [...new Set([from, to])].map((index) => heads[index]?.title).join(' → ');
  }

  const columns: readonly TableColumn<PlacedItem>[] = $derived([
    createMonoColumn(text.t('inspector.time'), ({ item }) => formatRunTime(item.atMs - view.startedAtMs), {
      isDim: true,
    }),
    { title: text.t('sequence.direction'), text: formatLifelines },
    { title: text.t('sequence.event'), text: formatEvent },
    createMonoColumn(text.t('sequence.details'), ({ item }) => describeItem(item, view, text.t).detail ?? ''),
  ]);
</script>

{#snippet empty()}
  <EmptyState title={text.t('sequence.empty')} />
{/snippet}

<Table
  label={text.t('sequence.name')}
  {columns}
  rows={placeItems(view)}
  keyOf={({ key }) => key}
  isSelected={({ key }) => key === selectedKey}
  {onSelect}
  tail="bottom"
  {empty}
/>
