<script lang="ts">
  /**
   * The replicas of one partition, between the ACKs to its producers and the records that its consumers
   * fetched.
   */
  import type { Snippet } from 'svelte';
  import { partitionName } from '#core/base/topic-partition.ts';
  import type { DiagramScope } from '#core/lab-api/diagram-scope.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import TermText from '../../../ui/terms/TermText.svelte';
  import DiagramFrame from '../DiagramFrame.svelte';
  import { useDiagrams } from '../diagrams-store.svelte.ts';
  import { isWriteLost } from '../sequence/lost-writes.ts';
  import ReplicaRows from './ReplicaRows.svelte';
  import ReplicaTable from './ReplicaTable.svelte';
  import type { SelectMark } from './replica-labels.ts';

  interface Props {
    /** Its first topic is drawn. */
    readonly scope: DiagramScope;
    readonly partition?: number;
    /** The topic's `min.insync.replicas`. */
    readonly minIsr?: number | undefined;
    /** Shown in the footer. */
    readonly tools?: Snippet;
    /** Replaces the partition's name. */
    readonly chooser?: Snippet;
    /** The controls of a broker. */
    readonly controls?: Snippet<[nodeId: number]>;
  }

  const { scope, partition = 0, minIsr, tools, chooser, controls }: Props = $props();
  const { t } = useText();
  const labWindow = useLabWindow();
  const { session, selection } = labWindow;
  const diagram = useDiagrams().watch(
    () => ({ ...scope, partition }),
    (current) => session.call('diagrams.replicas', { ...current, partition }),
  );
  const view = $derived(diagram.value);

  /** Opens a request, or a batch that the leader's log has and still had when the scenario ended. */
  const select: SelectMark = (mark) => {
    if (!view) return;
    if ('frame' in mark) labWindow.selectFrame(mark.frame);
    else if (
      mark.isOnLeader &&
      !isWriteLost(
        { ...view, ...mark, seq: scope.at ?? labWindow.cursor.shown ?? Infinity },
        view.truncations,
      )
    )
      selection.selectBatch(view, mark.baseOffset, mark.offset);
    else if (mark.produceFrame !== undefined) labWindow.selectFrame(mark.produceFrame);
  };

  /** Formats broker IDs. A single ID is labelled, because "ISR 1" would read as a count. */
  function formatBrokers(nodeIds: readonly number[]): string {
    const list = nodeIds.toSorted((a, b) => a - b).join(', ');
    return nodeIds.length === 1 ? t('replica.broker', { nodeId: list }) : list || t('replica.none');
  }
</script>

{#snippet table()}
  {#if view}
    <ReplicaTable {view} onSelect={select} />
  {/if}
{/snippet}

{#snippet note()}
  {#if view?.isComplete === false}
    {t('replica.incomplete')}
  {:else}
    <p>{t('replica.legend', { hasElr: String(Boolean(view?.leadership.elr?.length)) })}</p>
  {/if}
{/snippet}

{#if view}
  {@const { leader, leaderEpoch, replicas, isr, elr = [] } = view.leadership}
  <div class="summary">
    {#if chooser}
      {@render chooser()}
    {:else}
      <b class="mono truncate">{partitionName(view)}</b>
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
    {#if elr.length > 0}
      <span><TermText text="ELR" /> <b>{formatBrokers(elr)}</b></span>
    {/if}
  </div>
  <DiagramFrame label={t('replica.name')} {table} {note} {tools}>
    <ReplicaRows {view} {controls} onSelect={select} />
  </DiagramFrame>
{:else}
  <KnownContent known={diagram.known}><EmptyState title={t('replica.empty')} /></KnownContent>
{/if}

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
