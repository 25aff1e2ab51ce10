<script lang="ts">
  /** A stack of partition lanes, connected to the selection. */
  import type { LaneView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import type { LaneSize } from '../../drawings/lane/lane-geometry.ts';
  import type { IncomingBatch, LaneTarget } from '../../drawings/lane/lane-scene.ts';
  import PartitionLane from '../../drawings/lane/PartitionLane.svelte';

  interface Props {
    readonly lanes: readonly LaneView[];
    readonly size: LaneSize;
    /** Offsets that must fit on each lane. */
    readonly cellCount?: number;
    /** A batch about to be sent to the first lane's partition. */
    readonly incoming?: IncomingBatch | null;
  }

  const { lanes, size, cellCount, incoming = null }: Props = $props();
  const labWindow = useLabWindow();
  const { selection, inspected } = labWindow;

  function isSelected(lane: LaneView, target: LaneTarget): boolean {
    if (target.kind === 'batch') return inspected.isSelected(lane, target.batch);
    const selected = selection.current;
    return selected?.kind === 'rejectedWrite' && selected.id === target.write.id;
  }

  function select(lane: LaneView, target: LaneTarget): void {
    const { topic, partition } = lane;
    if (target.kind === 'rejected') {
      selection.select({ kind: 'rejectedWrite', topic, partition, id: target.write.id });
    } else {
      const { baseOffset } = target.batch;
      selection.select({ kind: 'batch', topic, partition, baseOffset, offset: target.offset });
    }
  }

  function open(lane: LaneView, target: LaneTarget): void {
    select(lane, target);
    if (target.kind === 'batch') void labWindow.openBatch(lane, target.batch.baseOffset);
  }
</script>

<div class="lanes" class:compact={size === 'compact'}>
  {#each lanes as lane, i (`${lane.topic}-${lane.partition}`)}
    <PartitionLane
      {lane}
      {size}
      {cellCount}
      incoming={i === 0 ? incoming : null}
      isSelected={(target) => isSelected(lane, target)}
      isLinked={(batch) => inspected.isLinked(lane, batch)}
      onSelect={(target) => select(lane, target)}
      onOpen={(target) => open(lane, target)}
      onTable={() => void labWindow.openTable(lane)}
    />
  {/each}
</div>

<style>
  .lanes {
    display: flex;
    flex: 1;
    flex-direction: column;
    justify-content: space-evenly;
    gap: 6px;
    padding: 8px 12px 6px;
  }
  .compact {
    gap: 2px;
    padding-block: 2px 0;
  }
</style>
