<script lang="ts">
  /** The segment map of the open partition. */

  import { partitionName } from '#core/base/topic-partition.ts';
  import type { CorruptionView } from '#core/inspect/views/corruption-views.ts';
  import type { PartitionView, SegmentView } from '#core/inspect/views/log-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import LegendList from '../../../drawings/glyphs/LegendList.svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Panel from '../../../ui/Panel.svelte';
  import ImageMenu from '../../images/ImageMenu.svelte';
  import SegmentMap from './SegmentMap.svelte';

  interface Props {
    readonly partition: PartitionView;
    readonly corruptions: readonly CorruptionView[];
  }

  const { partition, corruptions }: Props = $props();
  const labWindow = useLabWindow();
  const { logs, inspected, selection, layout } = labWindow;
  const text = useText();
  const batchesOldestFirst = $derived(logs.batches.toReversed());
  const selectedOffset = $derived(
    logs.hexTarget?.kind === 'batch'
      ? logs.hexTarget.baseOffset
      : (inspected.batch?.batch.baseOffset ?? null),
  );

  function showCorruption({ segment, position }: CorruptionView): void {
    void labWindow.attempt(() => logs.showBytes({ kind: 'position', segment, position }));
  }

  function openFile({ segment, name }: { readonly segment: SegmentView; readonly name: string }): void {
    const file = segment.files.find((item) => item.name === name);
    if (file === undefined) return;
    void labWindow.attempt(() => logs.showBytes({ kind: 'file', segment: segment.baseOffset, name }));
  }
</script>

<Panel
  title={text.t('logs.segments')}
  subtitle={layout.density === 'compact' ? '' : text.t('logs.segmentsSub')}
  isPadded
>
  {#snippet tools()}
    <LegendList lanes={[{ batches: logs.batches }]} />
    <ImageMenu name="segments" />
  {/snippet}
  <SegmentMap
    partition={partitionName(partition)}
    segments={partition.segments}
    batches={batchesOldestFirst}
    {corruptions}
    onCorruption={showCorruption}
    {selectedOffset}
    isLinked={(batch) => inspected.isLinked(partition, batch)}
    onSelect={(batch) => selection.selectBatch(partition, batch.baseOffset)}
    onFile={openFile}
  />
</Panel>
