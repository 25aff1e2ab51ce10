<script lang="ts">
  /** A stack of partition lanes. */
  import type { BatchView } from '#core/inspect/views/log-views.ts';
  import type { LaneView } from '#core/lab-api/views/lab-views.ts';
  import { keyBy } from '../../ui/key-by.ts';
  import { Neighbours, provideNeighbours } from '../labels/neighbours.ts';
  import type { RecordTarget } from '../record-target.ts';
  import { isCardSize, type LaneSize } from './lane-geometry.ts';
  import { countLaneCells } from './lane-layout.ts';
  import type { IncomingBatch, LaneTarget } from './lane-scene.ts';
  import PartitionLane from './PartitionLane.svelte';
  import WrappedLane from './WrappedLane.svelte';

  interface Props {
    readonly lanes: readonly LaneView[];
    readonly size: LaneSize;
    /** Offsets that must fit on each lane. */
    readonly cellCount?: number | undefined;
    /** Continues a short lane on further lines instead of scrolling it. */
    readonly wraps?: boolean;
    /** A batch about to be sent to the first lane's partition. */
    readonly incoming?: IncomingBatch | null | undefined;
    /** Marks the records that wait for another producer's transaction. */
    readonly marksBlocking?: boolean | undefined;
    readonly isSelected: (lane: LaneView, target: LaneTarget) => boolean;
    readonly isLinked?: (lane: LaneView, batch: BatchView) => boolean;
    readonly onSelect: (target: RecordTarget) => void;
    /** Called on double click or Enter. Defaults to `onSelect`. */
    readonly onOpen?: (target: RecordTarget) => void;
    readonly onTable?: (lane: LaneView) => void;
  }

  const {
    lanes,
    size,
    cellCount,
    marksBlocking,
    wraps,
    incoming,
    isSelected,
    isLinked,
    onSelect,
    onOpen,
    onTable,
  }: Props = $props();

  const neighbours = $derived(new Neighbours(lanes));
  provideNeighbours(() => neighbours);

  const WRAPPED_CELLS_MAX = 32;

  /** A wrapped lane has no label column to distinguish the rows of several consumers. */
  function canWrap(lane: LaneView): boolean {
    return lane.consumers.length <= 1 && !lane.members?.length && countLaneCells(lane) <= WRAPPED_CELLS_MAX;
  }

  function toRecordTarget({ topic, partition }: LaneView, target: LaneTarget): RecordTarget {
    return target.kind === 'rejected'
      ? { kind: 'rejectedWrite', topic, partition, id: target.write.id }
      : { kind: 'batch', topic, partition, baseOffset: target.batch.baseOffset, offset: target.offset };
  }
</script>

<div class="lanes {isCardSize(size) ? 'card' : size}">
  {#each keyBy(lanes, (lane) => `${lane.topic}-${lane.partition}`) as [key, lane], i (key)}
    {#if wraps && canWrap(lane)}
      <WrappedLane
        {lane}
        incoming={(i === 0 && incoming) || null}
        isSelected={(target) => isSelected(lane, target)}
        onSelect={(target) => onSelect(toRecordTarget(lane, target))}
      />
    {:else}
      <PartitionLane
        {lane}
        {size}
        {cellCount}
        {marksBlocking}
        incoming={(i === 0 && incoming) || null}
        isSelected={(target) => isSelected(lane, target)}
        isLinked={(batch) => isLinked?.(lane, batch) ?? false}
        onSelect={(target) => onSelect(toRecordTarget(lane, target))}
        onOpen={(target) => (onOpen ?? onSelect)(toRecordTarget(lane, target))}
        onTable={() => onTable?.(lane)}
      />
    {/if}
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
  .stage,
  .card {
    gap: 0;
    padding: 0;
  }
  .card {
    flex: none;
  }
</style>
