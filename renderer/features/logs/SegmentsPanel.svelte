<script lang="ts">
  /** The segment map of the open partition. It follows the selection, and the table if that is scrolled far from it. */

  import { partitionName } from '#core/base/topic-partition.ts';
  import type { CorruptionView } from '#core/inspect/views/corruption-views.ts';
  import type { PartitionView } from '#core/inspect/views/log-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import LegendList from '../../drawings/glyphs/LegendList.svelte';
  import SegmentMap from '../../drawings/segments/SegmentMap.svelte';
  import { findSegmentIndex } from '../../drawings/segments/segment-map-layout.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Panel from '../../ui/Panel.svelte';
  import ImageMenu from '../images/ImageMenu.svelte';
  import type { HexViewTarget } from './logs-store.svelte.ts';

  interface Props {
    readonly partition: PartitionView;
    readonly corruptions: readonly CorruptionView[];
  }

  const SLIDER_SEGMENTS_MIN = 5;

  const { partition, corruptions }: Props = $props();
  const labWindow = useLabWindow();
  const { logs, inspected, selection } = labWindow;
  const { t } = useText();
  const { segments } = $derived(partition);
  const batches = $derived(logs.batches.toReversed());
  const selectedOffset = $derived(inspected.batch?.batch.baseOffset);
  const linkedOffsets = $derived(
    new Set(
      batches.filter((batch) => inspected.isLinked(partition, batch)).map(({ baseOffset }) => baseOffset),
    ),
  );
  const spans = $derived(inspected.extent ? [inspected.extent] : []);
  const openFile = $derived(logs.hexTarget?.kind === 'file' ? logs.hexTarget.name : undefined);
  const anchor = $derived(`${partitionName(partition)} ${selectedOffset}`);
  /** The offset to which the user has moved the map. It applies until the partition or the selection changes. */
  let revealed = $state.raw<{ readonly anchor: string; readonly offset: number }>();
  const focusOffset = $derived.by(() => {
    if (revealed?.anchor === anchor) return revealed.offset;
    const { logEndOffset } = partition;
    const selected = batches.find(({ baseOffset }) => baseOffset === selectedOffset);
    if (selected !== undefined) return selected.baseOffset;
    const isAtEnd = batches.at(-1)?.lastOffset === logEndOffset - 1;
    return (isAtEnd ? undefined : batches[batches.length >> 1]?.baseOffset) ?? logEndOffset;
  });

  function reveal(offset: number): void {
    revealed = { anchor, offset };
    void labWindow.attempt(() => logs.jumpTo(offset));
  }

  /** Selects a batch without moving the map from under the pointer. */
  function select(baseOffset: number): void {
    revealed = { anchor: `${partitionName(partition)} ${baseOffset}`, offset: focusOffset };
    selection.selectBatch(partition, baseOffset);
    // The batch may be selected already, while the hex view shows a file.
    if (logs.isHexViewOpen) showBytes({ kind: 'batch', baseOffset });
  }

  function showBytes(target: HexViewTarget): void {
    void labWindow.attempt(() => logs.showBytes(target));
  }
</script>

<Panel title={t('logs.segments')} count={segments.length}>
  {#snippet tools()}
    <LegendList lanes={[{ batches: batches.filter(({ marker }) => marker === null) }]} />
    {#if segments.length >= SLIDER_SEGMENTS_MIN}
      {const number = $derived(findSegmentIndex(segments, focusOffset) + 1)}
      {const position = $derived(t('logs.segmentNumber', { number, count: segments.length }))}
      <input
        type="range"
        min="1"
        max={segments.length}
        value={number}
        title={position}
        aria-label={t('logs.goToSegment')}
        aria-valuetext={position}
        oninput={({ currentTarget }) => reveal(segments[currentTarget.valueAsNumber - 1]?.baseOffset ?? 0)}
      >
    {/if}
    <ImageMenu name="segments" />
  {/snippet}
  <div class="map">
    <SegmentMap
      partition={partitionName(partition)}
      log={{ segments, batches, spans }}
      logStartOffset={partition.logStartOffset}
      {focusOffset}
      {selectedOffset}
      {linkedOffsets}
      {openFile}
      {corruptions}
      onSelect={select}
      onReveal={reveal}
      onCorruption={({ segment, position }) => showBytes({ kind: 'position', segment, position })}
      onFile={({ baseOffset }, name) =>
        name === openFile ? logs.closeHexView() : showBytes({ kind: 'file', segment: baseOffset, name })}
    />
  </div>
</Panel>

<style>
  input {
    min-width: 4rem;
    height: var(--hit-min);
    accent-color: var(--accent);
  }
  .map {
    padding: 6px;
  }
</style>
