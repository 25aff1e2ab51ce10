<script lang="ts">
  /** The line above the replica diagram: the partition, its leader and its ISR. */

  import type { Snippet } from 'svelte';
  import { partitionName } from '#core/base/topic-partition.ts';
  import type { ReplicaDiagramView } from '#core/lab-api/views/replica-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import TermText from '../../ui/terms/TermText.svelte';
  import { useLayers } from '../figure-layers.ts';
  import Label from '../labels/Label.svelte';
  import { fitPartition } from '../labels/labels.ts';

  interface Props {
    readonly view: ReplicaDiagramView;
    /** The topic's `min.insync.replicas`. */
    readonly minIsr?: number | undefined;
    /** Replaces the partition's name. */
    readonly chooser?: Snippet | undefined;
  }

  const { view, minIsr, chooser }: Props = $props();
  const draws = useLayers();
  const { t } = useText();
  const { leader, leaderEpoch, replicas, isr, elr = [] } = $derived(view.leadership);

  /** Formats broker IDs. A single ID is labelled, because "ISR 1" would read as a count. */
  function formatBrokers(nodeIds: readonly number[]): string {
    const list = nodeIds.toSorted((a, b) => a - b).join(', ');
    return nodeIds.length === 1 ? t('replica.broker', { nodeId: list }) : list || t('replica.none');
  }
</script>

<div class="summary">
  {#if chooser}
    {@render chooser()}
  {:else}
    <b class="mono truncate"><Label text={partitionName(view)} shorten={fitPartition} /></b>
  {/if}
  <span>{t('replica.factor', { count: replicas.length })}</span>
  {#if minIsr !== undefined}
    <span><TermText text="min.insync.replicas={minIsr}" /></span>
  {/if}
  <span class="space"></span>
  <span
    >{t('replica.leader')}
    <b>{formatBrokers(leader < 0 ? [] : [leader])}</b></span
  >
  <span><TermText text={t('replica.leaderEpoch')} /> <b>{leaderEpoch}</b></span>
  <span><TermText text="ISR" /> <b>{formatBrokers(isr)}</b></span>
  {#if elr.length > 0 && draws('elr')}
    <span><TermText text="ELR" /> <b>{formatBrokers(elr)}</b></span>
  {/if}
</div>

<style>
  .summary {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 14px;
    padding: 3px var(--pad-panel);
    border-bottom: 1px solid var(--line);
    color: var(--text-2);
    white-space: nowrap;
  }
  b {
    color: var(--text-1);
  }
</style>
