<script lang="ts">
  /** The transaction status of a batch, and the consumers that receive one of its offsets now. */
  import { determineVisibility } from '#core/lab-api/record-visibility.ts';
  import type { BatchView } from '#core/lab-api/views.ts';
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import { isSamePartition, type PartitionRef } from '../../state/log-source.ts';
  import { useText } from '../../text/use-text.svelte.ts';

  interface Props {
    readonly source: PartitionRef;
    readonly batch: BatchView;
    readonly offset: number;
  }

  const { source, batch, offset }: Props = $props();
  const { logs, opened, theatre, transactions } = useLabWindow();
  const text = useText();

  const isLive = $derived(source.opened === undefined);
  const openedPartition = $derived(isLive ? null : opened.partition(source));
  const partition = $derived.by(() => {
    if (!isLive) return openedPartition?.isSurveyed ? openedPartition : null;
    return (
      [...theatre.lanes.value, ...logs.partitions.value].find((one) => isSamePartition(one, source)) ?? null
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

{text.t(`inspector.why.${batch.isAbortUnindexed ? 'aborted-unindexed' : batch.verdict}`, {
  marker: batch.markerOffset ?? 'unknown',
  pid: batch.producerId,
})}
{text.t(`inspector.visibility.${determineVisibility(batch, offset, partition)}`, {
  offset,
  holder: lsoHolder,
  ...(partition && {
    start: partition.logStartOffset,
    lso: partition.lastStableOffset,
    hw: partition.highWatermark,
  }),
})}
{#if openedPartition !== null && openedPartition.damages.length > 0}
  {text.t('inspector.visibility.corruption')}
{/if}
