<script lang="ts">
  /** The transaction status of a batch, and the consumers that receive one of its offsets now. */

  import { findLsoBlocker } from '#core/base/lso-blocker.ts';
  import { isSamePartition, type TopicPartition } from '#core/base/topic-partition.ts';
  import { isRebuildable } from '#core/format/corruption-messages.ts';
  import type { BatchView } from '#core/inspect/views/log-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { determineVisibility } from '../../../drawings/record-visibility.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import TermText from '../../../ui/terms/TermText.svelte';

  interface Props {
    readonly source: TopicPartition;
    readonly batch: BatchView;
    readonly offset: number;
  }

  const { source, batch, offset }: Props = $props();
  const { logs, source: selectedSource, labStore, transactions } = useLabWindow();
  const text = useText();

  const sourcePartition = $derived(logs.partitions.value.find((item) => isSamePartition(item, source)));
  const lanes = $derived(selectedSource.isLive ? labStore.lanes.value : []);
  const partition = $derived(
    lanes.find((item) => isSamePartition(item, source)) ??
      (sourcePartition?.isLsoKnown ? sourcePartition : null),
  );
  const blockingProducer = $derived.by(() => {
    const open = partition ? findLsoBlocker(partition) : undefined;
    if (open === undefined) return text.t('ui.notKnown');
    const known = transactions.list.value.find(({ producerId }) => producerId === open.producerId);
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
    holder: blockingProducer,
    ...(partition && {
      start: partition.logStartOffset,
      lso: partition.lastStableOffset,
      hw: partition.highWatermark,
    }),
  })}
/>
{#if sourcePartition !== undefined && !sourcePartition.corruptions.every(isRebuildable)}
  {text.t('inspector.visibility.corruption')}
{/if}
