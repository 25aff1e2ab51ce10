<script lang="ts">
  /** Explains which open transaction, if any, holds back the last stable offset. */

  import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
  import type { PartitionSummaryView } from '#core/inspect/views/summary-views.ts';
  import { describeProducer, diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import TermText from '../../../ui/terms/TermText.svelte';

  interface Props {
    readonly summary: PartitionSummaryView;
    readonly partition: TopicPartition;
  }

  const { summary, partition }: Props = $props();
  const labWindow = useLabWindow();
  const text = useText();
  const blocker = $derived(summary.pinnedBy);

  const explanation = $derived.by(() => {
    const { lastStableOffset: lso, highWatermark: hw, logEndOffset } = summary;
    if (blocker !== null) {
      const { producerId, producerEpoch, transactionalId, firstOffset } = blocker;
      const producer = describeProducer(producerId, producerEpoch, transactionalId);
      const params = { partition: partitionName(summary), lso, end: logEndOffset, producer, firstOffset };
      return text.format(diagnosisMessage('diagnosis.lso', params));
    }
    return lso < logEndOffset
      ? text.t('offsetSummary.lsoAtHighWatermark', { hw })
      : text.t('offsetSummary.lsoAtLogEnd', { lso });
  });
</script>

<p>
  <b><TermText text={text.t('offsetSummary.lsoBlocked')} /></b>
  <TermText text={explanation} />
  {#if blocker}
    <button
      type="button"
      class="link mono"
      onclick={() => void labWindow.openOffset(partition, blocker.firstOffset)}
    >
      @{blocker.firstOffset}
    </button>
  {/if}
</p>

<style>
  p {
    flex: none;
    padding: 8px 12px;
    border-top: 1px solid var(--line);
    color: var(--text-1);
    line-height: var(--lh-base);
  }
  b {
    margin-right: 8px;
    color: var(--offset-lso);
    font-size: var(--fs-dense);
    font-weight: var(--fw-medium);
  }
  button {
    padding: 0 2px;
  }
</style>
