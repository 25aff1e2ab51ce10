<script lang="ts">
  /** A stack of partition lanes, connected to the selection. */
  import type { LaneView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import LaneStack from '../../drawings/lane/LaneStack.svelte';
  import type { LaneSize } from '../../drawings/lane/lane-geometry.ts';
  import type { LaneTarget } from '../../drawings/lane/lane-scene.ts';
  import type { RecordTarget } from '../../drawings/record-target.ts';

  interface Props {
    readonly lanes: readonly LaneView[];
    readonly size: LaneSize;
    /** Offsets that must fit on each lane. */
    readonly cellCount?: number;
    readonly marksBlocking?: boolean | undefined;
  }

  const { lanes, size, cellCount, marksBlocking }: Props = $props();
  const labWindow = useLabWindow();
  const { selection, inspected } = labWindow;

  function isSelected(lane: LaneView, target: LaneTarget): boolean {
    if (target.kind === 'batch') return inspected.isSelected(lane, target.batch);
    const selected = selection.current;
    return selected?.kind === 'rejectedWrite' && selected.id === target.write.id;
  }

  function open(target: RecordTarget): void {
    selection.select(target);
    if (target.kind === 'batch') void labWindow.openBatch(target, target.baseOffset);
  }
</script>

<LaneStack
  {lanes}
  {size}
  {cellCount}
  {marksBlocking}
  {isSelected}
  isLinked={(lane, batch) => inspected.isLinked(lane, batch)}
  onSelect={(target) => selection.select(target)}
  onOpen={open}
  onTable={(lane) => void labWindow.openTable(lane)}
/>
