<script lang="ts">
  /** Two producers of one transactional ID, their coordinator between them, and the log that they write to. */
  import type { LaneView } from '#core/lab-api/views/lab-views.ts';
  import type { Scene } from '#core/lab-api/views/story-views.ts';
  import LaneStack from '../../../drawings/lane/LaneStack.svelte';
  import type { LaneSize } from '../../../drawings/lane/lane-geometry.ts';
  import { countLaneCells } from '../../../drawings/lane/lane-layout.ts';
  import type { LaneTarget } from '../../../drawings/lane/lane-scene.ts';
  import type { RecordTarget } from '../../../drawings/record-target.ts';
  import EpochCards from './EpochCards.svelte';

  interface Props {
    readonly scene: Extract<Scene, { diagram: 'fencing' }>;
    readonly isStage: boolean;
    readonly laneSize: LaneSize;
    readonly isSelected: (lane: LaneView, target: LaneTarget) => boolean;
    readonly onSelect: (target: RecordTarget) => void;
  }

  /** The width of the demo's three transactions and the zombie's batch. Cells keep their size while the log grows to it. */
  const RUN_CELLS = 13.5;

  const { scene, isStage, laneSize, isSelected, onSelect }: Props = $props();
  const { incoming } = $derived(scene);
  const lanes = $derived(isStage ? scene.lanes.slice(0, 1).map(simplifyLane) : scene.lanes);
  const cellCount = $derived(
    Math.max(
      RUN_CELLS + countLeadingCells(lanes[0]),
      ...lanes.map((lane) => countLaneCells(lane, incoming !== null)),
    ),
  );

  /** Returns the number of columns before the first transaction. */
  function countLeadingCells(lane: LaneView | undefined): number {
    return lane === undefined ? 0 : countLaneCells(lane) - countLaneCells(simplifyLane(lane));
  }

  /** Keeps the records from the first transaction on, and the read_committed consumer. */
  function simplifyLane(lane: LaneView): LaneView {
    const fromOffset =
      lane.batches.find(({ isTransactional }) => isTransactional)?.baseOffset ?? lane.logEndOffset;
    return {
      ...lane,
      fromOffset,
      batches: lane.batches.filter(({ baseOffset }) => baseOffset >= fromOffset),
      consumers: lane.consumers.filter(({ isolation }) => isolation === 'read_committed'),
    };
  }
</script>

<EpochCards epochs={scene} {isStage} expected={isStage ? ['A', 'B'] : ['A']} />
<LaneStack {lanes} size={laneSize} {cellCount} {incoming} {isSelected} {onSelect} />
