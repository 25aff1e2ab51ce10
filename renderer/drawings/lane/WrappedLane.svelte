<script lang="ts">
  /** Draws a short lane on several lines, for a phone. It breaks after a marker where it can, so that transactions stay whole. */
  import { partitionName } from '#core/base/topic-partition.ts';
  import type { LaneView } from '#core/lab-api/views/lab-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Omitted from '../../ui/Omitted.svelte';
  import { useLayers } from '../figure-layers.ts';
  import { useNeighbours } from '../labels/neighbours.ts';
  import LaneDrawing from './LaneDrawing.svelte';
  import LaneGrid from './LaneGrid.svelte';
  import { BATCH_GAP, CELL_WIDTH_MIN, LABEL_WIDTH } from './lane-geometry.ts';
  import { countLaneCells, layoutLane } from './lane-layout.ts';
  import { countOmittedOffsets, getVisiblePart, type IncomingBatch, type LaneTarget } from './lane-scene.ts';

  interface Props {
    readonly lane: LaneView;
    readonly incoming: IncomingBatch | null;
    readonly isSelected: (target: LaneTarget) => boolean;
    readonly onSelect: (target: LaneTarget) => void;
  }

  const { lane, incoming, isSelected, onSelect }: Props = $props();
  const draws = useLayers();
  const getNeighbours = useNeighbours();
  const text = useText();
  const { t } = text;
  const id = $props.id();
  let width = $state(0);
  const name = $derived(partitionName(lane));
  const scene = $derived.by(() => {
    // Most marks are translated on first access and then cached.
    void text.language;
    return layoutLane(lane, {
      size: 'stage',
      width: LABEL_WIDTH + countLaneCells(lane, incoming !== null) * CELL_WIDTH_MIN,
      t,
      incoming,
      neighbours: getNeighbours(),
      draws,
      isSelected,
      isLinked: () => false,
    });
  });
  const lines = $derived.by(() => {
    // A break needs a cell after it, because the flags at the log end belong to the last line.
    const breaks = scene.cells
      .slice(1)
      .map(({ x }, index) => ({ x: x - BATCH_GAP / 2, isAfterMarker: scene.cells[index]?.isMarker }));
    const starts = [0];
    for (const _ of breaks) {
      const from = starts.at(-1) ?? 0;
      const fitting = breaks.filter(({ x }) => from < x && x <= from + width);
      const chosen = fitting.findLast(({ isAfterMarker }) => isAfterMarker) ?? fitting.at(-1);
      if (chosen === undefined || scene.trackWidth <= from + width) break;
      starts.push(chosen.x);
    }
    return starts.map((from, index) => ({ from, to: starts[index + 1] ?? from + width }));
  });
  const omitted = $derived(countOmittedOffsets(lane, scene, { from: 0, to: Infinity }));
</script>

<div class="wrapped" bind:clientWidth={width}>
  <b class="mono">{name}</b>
  <Omitted count={omitted.earlier} side="earlier" unit="offsets" />
  {#each lines as view}
    <div class="line" style:width="{view.to - view.from}px">
      <div class="track" style:left="{-view.from}px" style:width="{scene.trackWidth}px">
        <LaneDrawing visiblePart={getVisiblePart(scene, view)} width={scene.trackWidth} scrollLeft={0} />
        <LaneGrid
          {name}
          describedBy={id}
          cells={scene.cells.filter(({ x }) => view.from <= x && x < view.to)}
          {view}
          {isSelected}
          {onSelect}
          onOpen={onSelect}
          onTable={() => undefined}
          onReveal={() => undefined}
        />
      </div>
    </div>
  {/each}
  <Omitted count={omitted.later} side="later" unit="offsets" />
  <span class="sr-only" {id}>
    {t('lane.name', {
      partition: name,
      lso: lane.lastStableOffset,
      hw: lane.highWatermark,
      leo: lane.logEndOffset,
    })}
  </span>
  {#each draws('consumers') ? lane.consumers : [] as { isolation }}
    <p class="faint">{t('lane.wrappedConsumer', { isolation })}</p>
  {/each}
</div>

<style>
  .wrapped {
    contain: inline-size;
  }
  .line {
    margin-block: 4px;
    overflow: clip;
  }
  .track {
    position: relative;
  }
</style>
