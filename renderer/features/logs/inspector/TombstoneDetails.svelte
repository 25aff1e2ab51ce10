<script lang="ts">
  /** Explains a tombstone, and from when compaction can remove it. */
  import { untrack } from 'svelte';
  import type { TopicPartition } from '#core/base/topic-partition.ts';
  import type { BatchView } from '#core/inspect/views/log-views.ts';
  import InspectorSection from '../../../app/inspector/InspectorSection.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatZonedTime } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import TermText from '../../../ui/terms/TermText.svelte';

  interface Props {
    readonly partition: TopicPartition;
    readonly batch: BatchView;
    readonly offset: number;
  }

  const { partition, batch, offset }: Props = $props();
  const { session, source, logs, cursor, ticker } = useLabWindow();
  const { t } = useText();
  let expiry = $state.raw<Awaited<ReturnType<typeof readExpiry>>>();

  async function readExpiry() {
    const { segment, position, verdict } = batch;
    if (verdict === 'aborted') return { state: 'aborted' } as const;
    // The files and the configuration are those of the present.
    if (cursor.isPast) return { state: 'unknown' } as const;
    const [{ deleteHorizonMs }, configs] = await Promise.all([
      session.call('logs.record', {
        ...logs.toSourcePartition(partition),
        segment,
        position,
        offset,
        bytesMax: 1,
      }),
      source.capabilities.hasBrokerControl
        ? session.call('topics.configs', { topic: partition.topic })
        : null,
    ]);
    if (configs && !configs['cleanup.policy']?.includes('compact')) return { state: 'notCompacted' } as const;
    if (deleteHorizonMs === undefined) return { state: configs ? 'pending' : 'noHorizon' } as const;
    return { state: 'scheduled', horizon: formatZonedTime(deleteHorizonMs) } as const;
  }

  $effect(() => {
    // No event reports a change of cleanup.policy, so the lab’s own topics are polled. That also repeats a read that
    // failed because the cleaner was replacing the segment.
    void [batch, cursor.isPast, source.capabilities.hasBrokerControl && ticker.nowMs];
    let isCurrent = true;
    void untrack(readExpiry)
      .catch(() => ({ state: 'unknown' }) as const)
      .then((read) => {
        if (isCurrent) expiry = read;
      });
    return () => (isCurrent = false);
  });
</script>

<InspectorSection title={t('tombstone.title')}>
  {#if expiry}
    <p class="prose"><TermText text={t(`tombstone.${expiry.state}`, { horizon: expiry.horizon ?? '' })} /></p>
  {/if}
</InspectorSection>
