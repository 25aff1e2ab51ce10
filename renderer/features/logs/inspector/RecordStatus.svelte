<script lang="ts">
  import type { BatchView } from '#core/inspect/views/log-views.ts';
  import { determineVisibility } from '#core/lab-api/record-visibility.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  /** The transaction status of a batch, and the consumers that receive one of its offsets now. */
  import TermText from '../../../ui/terms/TermText.svelte';
  import { isSamePartition, type PartitionRef } from '../partition-reader.ts';

  interface Props {
    readonly source: PartitionRef;
    readonly batch: BatchView;
    readonly offset: number;
  }

  const { source, batch, offset }: Props = $props();
  const { logs, opened, labStore, transactions } = useLabWindow();
  const text = useText();

  const isLive = $derived(source.opened === undefined);
  const openedPartition = $derived(isLive ? null : opened.findPartition(source));
  const partition = $derived.by(() => {
    if (!isLive) return openedPartition?.isSurveyed ? openedPartition : null;
    return (
      [...labStore.lanes.value, ...logs.partitions.value].find((item) => isSamePartition(item, source)) ??
      null
    );
  });
  const lsoHolder = $derived.by(() => {
    const open = partition?.openTransactions.find(
      ({ firstOffset }) => firstOffset <= partition.lastStableOffset,
    );
    if (open === undefined) return text.t('ui.notKnown');
    const known = isLive
      ? transactions.list.value.find(({ producerId }) => producerId === open.producerId)
      : undefined;
    return known?.transactionalId ?? text.t('lane.writer', { pid: open.producerId });
  });
</script>

<TermText
  text={text.t(`inspector.why.${batch.isAbortUnindexed ? 'aborted-unindexed' : batch.verdict}`, {
    marker: batch.markerOffset ?? 'unknown',
    pid: batch.producerId,
  })}
/>
<TermText
  text={text.t(`inspector.visibility.${determineVisibility(batch, offset, partition)}`, {
    offset,
    holder: lsoHolder,
    ...(partition && {
      start: partition.logStartOffset,
      lso: partition.lastStableOffset,
      hw: partition.highWatermark,
    }),
  })}
/>
{#if openedPartition !== null && openedPartition.corruptions.length > 0}
  {text.t('inspector.visibility.corruption')}
{/if}
