<script lang="ts">
  /** The sequence, producer, buffer or replica diagram in one panel of a scene. */
  import type { TopicPartition } from '#core/base/topic-partition.ts';
  import type { SequenceView } from '#core/lab-api/views/sequence-views.ts';
  import type { Scene } from '#core/lab-api/views/story-views.ts';
  import BufferPool from '../../../drawings/producer/BufferPool.svelte';
  import ProducerStages from '../../../drawings/producer/ProducerStages.svelte';
  import type { RecordTarget } from '../../../drawings/record-target.ts';
  import ReplicaRows from '../../../drawings/replica/ReplicaRows.svelte';
  import ReplicaSummary from '../../../drawings/replica/ReplicaSummary.svelte';
  import { isWriteLost } from '../../../drawings/sequence/lost-writes.ts';
  import SequenceGrid from '../../../drawings/sequence/SequenceGrid.svelte';
  import SequenceLogs from '../../../drawings/sequence/SequenceLogs.svelte';
  import { listOmissions } from '../../../drawings/sequence/sequence-labels.ts';
  import type { PlacedItem } from '../../../drawings/sequence/sequence-layout.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';

  interface Props {
    readonly scene: Extract<Scene, { diagram: 'sequence' | 'producer' | 'buffer' | 'replicas' }>;
    /** The index of the panel. */
    readonly index: number;
    readonly highlightAfterSeq: number | null;
    readonly onSelect: (target: RecordTarget) => void;
    readonly onSelectRequest: (frame: number) => void;
  }

  const { scene, index, highlightAfterSeq, onSelect, onSelectRequest }: Props = $props();
  const { t } = useText();
  const sequence = $derived(scene.diagram === 'sequence' ? scene.panels[index]?.view : undefined);
  const producer = $derived(
    scene.diagram === 'producer' || scene.diagram === 'buffer' ? scene.panels[index]?.view : undefined,
  );
  const replicas = $derived(scene.diagram === 'replicas' ? scene.panels[index]?.view : undefined);

  function selectBatch({ topic, partition }: TopicPartition, baseOffset: number, offset = baseOffset): void {
    onSelect({ kind: 'batch', topic, partition, baseOffset, offset });
  }

  function selectRequest(frame: number | null | undefined): void {
    if (typeof frame === 'number') onSelectRequest(frame);
  }

  /** Selects an item's batch or, if the log has lost it or there is none, its request. */
  function selectItem({ item }: PlacedItem, { truncations }: SequenceView): void {
    if (item.kind === 'rejected')
      onSelect({ kind: 'rejectedWrite', topic: item.topic, partition: item.partition, id: item.seq });
    else if (item.kind === 'marker' && !isWriteLost({ ...item, baseOffset: item.offset }, truncations))
      selectBatch(item, item.offset);
    else if ('baseOffset' in item && !isWriteLost(item, truncations)) selectBatch(item, item.baseOffset);
    else if ('frame' in item) selectRequest(item.frame);
  }
</script>

{#if sequence}
  {#if sequence.omittedItems + sequence.omittedClients > 0}
    <p>{listOmissions(sequence, t).join(' ')}</p>
  {/if}
  <SequenceGrid
    view={sequence}
    followKey={sequence}
    isRecorded
    {highlightAfterSeq}
    selectedKey={null}
    onSelect={(placed) => selectItem(placed, sequence)}
  />
  {#if sequence.logs.length > 0}
    <SequenceLogs view={sequence} onSelect={(log, cell) => selectBatch(log, cell.baseOffset, cell.offset)} />
  {/if}
{:else if producer && scene.diagram === 'buffer'}
  <BufferPool view={producer} nowMs={producer.stoppedAtMs ?? scene.atMs} />
{:else if producer}
  <ProducerStages
    view={producer}
    nowMs={producer.stoppedAtMs ?? scene.atMs}
    onSelectBatch={({ topic, partition, baseOffset, frame }, recordIndex = 0) =>
      baseOffset === null
        ? selectRequest(frame)
        : selectBatch({ topic, partition }, baseOffset, baseOffset + recordIndex)}
    onSelectRequest={selectRequest}
  />
{:else if replicas}
  <ReplicaSummary view={replicas} />
  <ReplicaRows
    view={replicas}
    controls={undefined}
    onSelect={(mark) => {
      if ('frame' in mark) selectRequest(mark.frame);
      else if (mark.isOnLeader) selectBatch(replicas, mark.baseOffset, mark.offset);
      else selectRequest(mark.produceFrame);
    }}
  />
{:else}
  <p>{t(scene.diagram === 'replicas' ? 'replica.empty' : 'batches.empty')}</p>
{/if}

<style>
  p {
    margin: auto;
    color: var(--text-2);
  }
</style>
