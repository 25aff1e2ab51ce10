<script lang="ts">
  /** The messages between a scope's clients and the broker, and the resulting log. */
  import type { TopicPartition } from '#core/base/topic-partition.ts';
  import type { DiagramScope } from '#core/lab-api/diagram-scope.ts';
  import type { EventRange, LogCell } from '#core/lab-api/views/sequence-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { isWriteLost, type Write } from '../../../drawings/sequence/lost-writes.ts';
  import SequenceGrid from '../../../drawings/sequence/SequenceGrid.svelte';
  import SequenceLogs from '../../../drawings/sequence/SequenceLogs.svelte';
  import SequenceTable from '../../../drawings/sequence/SequenceTable.svelte';
  import { listOmissions } from '../../../drawings/sequence/sequence-labels.ts';
  import type { PlacedItem } from '../../../drawings/sequence/sequence-layout.ts';
  import { formatMermaid } from '../../../drawings/sequence/sequence-mermaid.ts';
  import type { PartChoice } from '../../../drawings/sequence/shown-part.ts';
  import { formatRelativeTime } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import SegmentedControl from '../../../ui/controls/SegmentedControl.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import TimeoutCountdown from '../../transactions/TimeoutCountdown.svelte';
  import MessageControls from '../stepping/MessageControls.svelte';
  import DiagramFrame from './DiagramFrame.svelte';
  import { useDiagrams } from './diagrams-store.svelte.ts';

  interface Props {
    readonly scope: DiagramScope;
  }

  const EXPANDED_RANGES_MAX = 20;
  /** Shorter transactions get no countdown, which would flicker while a producer runs automatically. */
  const COUNTDOWN_AFTER_MS = 1000;

  const { scope }: Props = $props();
  const text = useText();
  const labWindow = useLabWindow();
  const { session, selection, cursor, ticker } = labWindow;
  let showsPolling = $state(false);
  let expanded: readonly EventRange[] = [];
  let clickedKey: string | null = $state(null);
  let grid: ReturnType<typeof SequenceGrid> | undefined = $state();
  let partChoice = $state<PartChoice>('visible');
  const diagram = useDiagrams().watch(
    () => scope,
    (current) => session.call('diagrams.sequence', { ...current, showsPolling, expanded }),
  );
  const view = $derived(diagram.value);
  const selectedKey = $derived(selection.current === null ? null : clickedKey);
  const part = $derived(partChoice === 'selected' && selectedKey === null ? 'visible' : partChoice);
  const isLive = $derived(
    scope.source === undefined && scope.at === undefined && session.lab?.broker.state === 'running',
  );
  const hasCountdown = $derived(
    isLive && view?.openTransaction && ticker.nowMs - view.openTransaction.startedAtMs > COUNTDOWN_AFTER_MS,
  );
  const followKey = $derived(JSON.stringify(scope));

  function togglePolling(): void {
    showsPolling = !showsPolling;
    void diagram.reload();
  }

  /** Opens a batch or, if the log has lost it, the request that wrote it. */
  function selectWrite(write: Write, frame?: number, offset?: number): void {
    if (!view) return;
    if (!isWriteLost(write, view.truncations)) selection.selectBatch(write, write.baseOffset, offset);
    else if (frame !== undefined) labWindow.selectFrame(frame);
    else {
      selection.clear();
      labWindow.toasts.add({ glyph: 'fails', title: '', titleKey: 'sequence.markerLost' });
    }
  }

  function selectCell(log: TopicPartition, { baseOffset, offset, produceFrame }: LogCell): void {
    clickedKey = null;
    selectWrite(
      { ...log, baseOffset, seq: scope.at ?? labWindow.cursor.shown ?? Infinity },
      produceFrame,
      offset,
    );
  }

  function select({ key, item }: PlacedItem): void {
    if (!view) return;
    clickedKey = key;
    if (item.kind === 'fold') {
      expanded = [...expanded, item.range].slice(-EXPANDED_RANGES_MAX);
      void diagram.reload();
    } else if (item.kind === 'state') {
      selection.selectBatch(
        { topic: '__transaction_state', partition: item.change.logPartition },
        item.change.logOffset,
      );
    } else if (item.kind === 'rejected') {
      selection.select({ kind: 'rejectedWrite', topic: item.topic, partition: item.partition, id: item.seq });
    } else if (item.kind === 'marker') selectWrite({ ...item, baseOffset: item.offset });
    else if ('baseOffset' in item) selectWrite(item, item.frame);
    else if ('frame' in item) labWindow.selectFrame(item.frame);
    else if ('transactionalId' in item)
      selection.select({ kind: 'transaction', transactionalId: item.transactionalId });
    else if ('client' in item) {
      const processId = view.clients[item.client]?.processId;
      if (processId) selection.select({ kind: 'process', processId });
    }
  }
</script>

{#snippet heldControls(frame: number, phase: 'request' | 'response')}
  <MessageControls {frame} {phase} />
{/snippet}

{#snippet future()}
  <b class="now">
    {cursor.shown === null ? text.t('sequence.now') : formatRelativeTime(ticker.nowMs, labWindow.runStartMs)}
  </b>
  {#if view?.openTransaction}
    <div class="expected">
      <TimeoutCountdown transaction={view.openTransaction} nowMs={ticker.nowMs} />
      {text.t('sequence.expected')}
    </div>
  {/if}
{/snippet}

{#snippet table()}
  {#if view}
    <SequenceTable {view} {selectedKey} onSelect={select} />
  {/if}
{/snippet}

{#snippet note()}
  {view ? listOmissions(view, text.t).join(' ') : ''}
  {showsPolling ? '' : text.t('sequence.pollingHidden')}
  <button type="button" class="link" onclick={togglePolling}>
    {text.t(showsPolling ? 'sequence.hidePolling' : 'sequence.showPolling')}
  </button>
{/snippet}

{#snippet imageOptions()}
  <SegmentedControl
    label={text.t('sequence.part')}
    options={(['visible', 'selected', 'all'] as const).map((value) => ({
      value,
      label: text.t(`sequence.part.${value}`),
      title: text.t(`sequence.part.${value}.hint`),
      disabled: value === 'selected' && selectedKey === null,
    }))}
    value={part}
    onChange={(value) => (partChoice = value)}
  />
{/snippet}

<DiagramFrame
  name="sequence"
  toMermaid={view ? () => formatMermaid(grid?.getChosenView() ?? view, text.t) : undefined}
  label={text.t('sequence.name')}
  {table}
  {note}
  {imageOptions}
>
  {#if view}
    <SequenceGrid
      bind:this={grid}
      {view}
      {part}
      {followKey}
      isRecorded={scope.source !== undefined}
      highlightAfterSeq={null}
      {selectedKey}
      onSelect={select}
      heldControls={isLive && !cursor.isPast ? heldControls : undefined}
      future={hasCountdown ? future : undefined}
    />
    {#if view.logs.length > 0}
      <SequenceLogs {view} onSelect={selectCell} />
    {/if}
  {:else}
    <KnownContent known={diagram.known} />
  {/if}
</DiagramFrame>

<style>
  .now {
    display: flex;
    align-items: center;
    gap: 8px;
    color: var(--accent);
  }
  .now::after {
    content: "";
    flex: 1;
    border-top: 1px solid;
  }
  .expected {
    display: flex;
    flex-wrap: wrap;
    gap: 0 12px;
    width: fit-content;
    margin-left: auto;
    padding: 3px 8px;
    border: 1px dotted var(--line-control);
    border-radius: var(--r-2);
    background: var(--bg-2);
    color: var(--text-2);
  }
</style>
