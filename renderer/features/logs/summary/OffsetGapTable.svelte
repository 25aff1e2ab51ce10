<script lang="ts">
  /** Lists the offset ranges that deliver no records, with their causes. Selecting a row shows the related bytes. */
  import type { TopicPartition } from '#core/base/topic-partition.ts';
  import type { OffsetGap } from '#core/inspect/views/summary-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatCount } from '../../../i18n/format.ts';
  import { formatOffsets } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Chip from '../../../ui/Chip.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import Table from '../../../ui/table/Table.svelte';
  import { createNumberColumn, type TableColumn } from '../../../ui/table/table-column.ts';
  import { GAP_GLYPHS } from './offset-kinds.ts';

  interface Props {
    readonly gaps: readonly OffsetGap[];
    readonly partition: TopicPartition;
  }

  const { gaps, partition }: Props = $props();
  const labWindow = useLabWindow();
  const text = useText();
  const highlightedOffset = $derived(labWindow.offsetSummary.getHighlightedOffset(partition));
  /** Initially the gap that the user opened from the log table. */
  let selected = $derived.by<OffsetGap | null>(() => {
    const offset = highlightedOffset;
    if (offset === null) return null;
    return gaps.find(({ fromOffset, toOffset }) => fromOffset <= offset && toOffset >= offset) ?? null;
  });

  const columns: readonly TableColumn<OffsetGap>[] = $derived([
    createNumberColumn(text.t('logs.col.offsets'), (gap) => formatOffsets(gap.fromOffset, gap.toOffset), {
      width: '110px',
    }),
    createNumberColumn(
      text.t('offsetSummary.col.count'),
      (gap) => formatCount(gap.toOffset - gap.fromOffset + 1),
      { isDim: true, width: '70px' },
    ),
    {
      title: text.t('offsetSummary.col.cause'),
      text: (gap) => text.t(`offsetSummary.cause.${gap.cause}`),
      cell: cause,
    },
  ]);

  function open(gap: OffsetGap): void {
    selected = gap;
    const { segment, position } = gap;
    if (segment === null || position === null) return;
    if (gap.cause === 'corrupt' || !labWindow.source.isLive) {
      void labWindow.attempt(() => labWindow.logs.showBytes({ kind: 'position', segment, position }));
    } else {
      void labWindow.attempt(() => labWindow.logs.showBytes({ kind: 'batch', baseOffset: gap.fromOffset }));
    }
  }
</script>

{#snippet cause(gap: OffsetGap)}
  <Chip glyph={GAP_GLYPHS[gap.cause]} label={text.t(`offsetSummary.cause.${gap.cause}`)} isFlat />
{/snippet}
{#snippet empty()}
  <EmptyState title={text.t('offsetSummary.noGaps')} />
{/snippet}

<Table
  label={text.t('offsetSummary.gaps')}
  {columns}
  rows={gaps}
  keyOf={(gap) => String(gap.fromOffset)}
  isSelected={(gap) => gap.fromOffset === selected?.fromOffset}
  onSelect={(gap) => (selected = gap)}
  onOpen={open}
  {empty}
/>
