<script lang="ts">
  /**
   * The replicas of one partition, between the ACKs to its producers and the records that its consumers
   * fetched.
   */
  import type { Snippet } from 'svelte';
  import type { DiagramScope } from '#core/lab-api/diagram-scope.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import ReplicaRows from '../../../drawings/replica/ReplicaRows.svelte';
  import ReplicaSummary from '../../../drawings/replica/ReplicaSummary.svelte';
  import ReplicaTable from '../../../drawings/replica/ReplicaTable.svelte';
  import type { SelectMark } from '../../../drawings/replica/replica-labels.ts';
  import { isWriteLost } from '../../../drawings/sequence/lost-writes.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import DiagramFrame from './DiagramFrame.svelte';
  import { useDiagrams } from './diagrams-store.svelte.ts';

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
    (current) => session.call('diagrams.replicas', current),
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
  <ReplicaSummary {view} {minIsr} {chooser} />
  <DiagramFrame name="replicas" label={t('replica.name')} {table} {note} {tools}>
    <ReplicaRows {view} {controls} onSelect={select} />
  </DiagramFrame>
{:else}
  <KnownContent known={diagram.known}><EmptyState title={t('replica.empty')} /></KnownContent>
{/if}
