<script lang="ts">
  /** Two producers of one transactional ID, their coordinator between them, and the log that they write to. */
  import type { LaneView } from '#core/lab-api/views/lab-views.ts';
  import type { Scene } from '#core/lab-api/views/story-views.ts';
  import { setOmittedLayers } from '../../../drawings/figure-layers.ts';
  import LaneStack from '../../../drawings/lane/LaneStack.svelte';
  import { countLaneCells } from '../../../drawings/lane/lane-layout.ts';
  import type { LaneTarget } from '../../../drawings/lane/lane-scene.ts';
  import type { RecordTarget } from '../../../drawings/record-target.ts';
  import EpochCards from './EpochCards.svelte';

  interface Props {
    readonly scene: Extract<Scene, { diagram: 'fencing' }>;
    readonly isStage: boolean;
    readonly wraps: boolean;
    readonly isSelected: (lane: LaneView, target: LaneTarget) => boolean;
    readonly onSelect: (target: RecordTarget) => void;
  }

  /** The width of the demo's three transactions and the zombie's batch. Cells keep their size while the log grows to it. */
  const RUN_CELLS = 13.5;

  const { scene, isStage, wraps, isSelected, onSelect }: Props = $props();
  // The demo explains only the LSO.
  setOmittedLayers(() => ['logEnd']);
  const { incoming } = $derived(scene);
  const lanes = $derived(
    scene.lanes.map((lane) => ({
      ...lane,
      consumers: lane.consumers.filter(({ isolation }) => isolation === 'read_committed'),
    })),
  );
  const cellCount = $derived(
    Math.max(RUN_CELLS, ...lanes.map((lane) => countLaneCells(lane, incoming !== null))),
  );
</script>

<EpochCards epochs={scene} {isStage} expected={['A', 'B']} />
<LaneStack {lanes} size="stage" {cellCount} {wraps} {incoming} {isSelected} {onSelect} />
