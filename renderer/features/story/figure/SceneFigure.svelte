<script lang="ts">
  /** Draws the scene of a story's step. It needs only the translator, and fills a flex parent that has a height. */

  import { type Snippet, untrack } from 'svelte';
  import { isSamePartition } from '#core/base/topic-partition.ts';
  import type { LaneView } from '#core/lab-api/views/lab-views.ts';
  import type { Scene } from '#core/lab-api/views/story-views.ts';
  import { setOmittedLayers } from '../../../drawings/figure-layers.ts';
  import { Labels } from '../../../drawings/labels/labels.ts';
  import LaneStack from '../../../drawings/lane/LaneStack.svelte';
  import { countLaneCells } from '../../../drawings/lane/lane-layout.ts';
  import type { LaneTarget } from '../../../drawings/lane/lane-scene.ts';
  import { Player } from '../../../drawings/player.svelte.ts';
  import type { RecordTarget } from '../../../drawings/record-target.ts';
  import DiskDiagram from '../../../drawings/segments/DiskDiagram.svelte';
  import { alignSequences } from '../../../drawings/sequence/align-sequences.ts';
  import DatabaseCard from '../../../drawings/system/DatabaseCard.svelte';
  import SystemDiagram from '../../../drawings/system/SystemDiagram.svelte';
  import type { ActionSite } from '../../../drawings/system/system-focus.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Omitted from '../../../ui/Omitted.svelte';
  import Scaled from '../../../ui/Scaled.svelte';
  import DeliveryRow from './DeliveryRow.svelte';
  import EpochCards from './EpochCards.svelte';
  import FencingFigure from './FencingFigure.svelte';
  import {
    countDeliveryCells,
    countSceneCells,
    hasInsetTitles,
    measurePanels,
    measureScene,
  } from './figure-size.ts';
  import KillTable from './KillTable.svelte';
  import PanelDiagram from './PanelDiagram.svelte';
  import ResultPanel from './ResultPanel.svelte';

  interface Props {
    readonly scene: Scene;
    /** `stage` enlarges the figure to the available room and omits details that an audience cannot use. */
    readonly size?: 'normal' | 'stage';
    /** Whether a figure of size `stage` shares the page with another. */
    readonly isCompared?: boolean;
    /** The previous step's position. What follows it is played, and shaded in a sequence diagram with one panel. */
    readonly highlightAfterSeq?: number | null;
    readonly selected?: RecordTarget | null;
    readonly onSelect?: (target: RecordTarget) => void;
    /** Called with the frame number of a selected request. */
    readonly onSelectRequest?: (frame: number) => void;
    /** The buttons of a lesson in a system view. */
    readonly actions?: Snippet<[ActionSite]> | undefined;
  }

  /** Below this width, the label column of an ordinary lane would leave too little room for its records. */
  const NARROW_WIDTH_PX = 760;
  const PHONE_WIDTH_PX = 440;
  const NAMES = {
    system: 'system.name',
    fencing: 'figure.fencing',
    lanes: 'figure.lanes',
    sequence: 'sequence.name',
    producer: 'batches.diagram',
    buffer: 'buffer.name',
    replicas: 'replica.name',
    disk: 'disk.name',
    delivery: 'figure.delivery',
    results: 'figure.delivery',
    kills: 'figure.delivery',
  } as const;

  const {
    scene: final,
    size = 'normal',
    isCompared = false,
    highlightAfterSeq = null,
    selected = null,
    onSelect = () => undefined,
    onSelectRequest = () => undefined,
    actions,
  }: Props = $props();
  const text = useText();
  setOmittedLayers(() => scene.omits);
  const player = new Player<Scene>();
  const scene = $derived(player.keyframe?.picture ?? final);
  let played: Scene['motion'];
  let width = $state(NARROW_WIDTH_PX);
  const isStage = $derived(size === 'stage');
  const isSlide = $derived(isStage && scene.diagram === 'system' && !scene.script);
  const laneSize = $derived(isStage || width < NARROW_WIDTH_PX ? 'stage' : 'normal');
  const panels = $derived('panels' in scene ? scene.panels : []);
  const isStacked = $derived(
    scene.diagram === 'lanes' || (!isStage && panels.length > 1 && measurePanels(scene) > width),
  );

  $effect.pre(() => {
    const { motion } = final;
    if (motion?.afterSeq === played?.afterSeq && motion?.keyframes.length === played?.keyframes.length)
      return;
    player.finish();
    if (motion && motion.afterSeq >= (played?.seq ?? 0)) untrack(() => player.play(motion.keyframes));
    played = motion;
  });

  function isSelected(lane: LaneView, target: LaneTarget): boolean {
    if (selected === null || !isSamePartition(selected, lane)) return false;
    if (target.kind === 'rejected')
      return selected.kind === 'rejectedWrite' && selected.id === target.write.id;
    return selected.kind === 'batch' && selected.offset === target.offset;
  }
</script>

{#snippet figure()}
  <figure
    class={[size, { stacked: isStacked }]}
    aria-label={text.t(NAMES[scene.diagram])}
    data-image
    data-stage={isStage ? '' : undefined}
    data-after-seq={highlightAfterSeq}
    bind:clientWidth={width}
    aria-busy={scene !== final}
    {@attach player.attach}
    {@attach (element) => final && untrack(() => player.uncover(element, highlightAfterSeq))}
  >
    {#if scene.diagram === 'system'}
      <SystemDiagram
        view={scene.system}
        lanes={scene.lanes}
        processId={scene.processId}
        namedClientId={scene.namedProcess}
        openTopics={scene.system.topics.map(({ name }) => name)}
        nowMs={scene.atMs}
        script={scene.script}
        {isSlide}
        {actions}
        travelling={player.keyframe?.messages}
      >
        {#snippet lane(view)}
          <LaneStack
            lanes={[view]}
            size={scene.script || isStage ? 'lesson' : 'card'}
            cellCount={isSlide ? countLaneCells(view) : undefined}
            marksBlocking={!scene.script}
            {isSelected}
            {onSelect}
          />
        {/snippet}
      </SystemDiagram>
    {:else if scene.diagram === 'disk'}
      <DiskDiagram disk={scene.disk} {isCompared} {onSelect} />
    {:else if scene.diagram === 'delivery'}
      {#each scene.panels as { title, view }}
        {#if view}
          <DeliveryRow
            title={title?.[text.language]}
            {view}
            cellCount={countDeliveryCells(scene)}
            {isSelected}
            {onSelect}
          />
        {:else}
          <p class="empty">{title ? `${title[text.language]}: ` : ''}{text.t('figure.noPartitions')}</p>
        {/if}
      {/each}
    {:else if scene.diagram === 'results'}
      {const labels = $derived(
        new Labels(
          scene.panels.flatMap(({ rows }) => rows.flatMap(({ cells }) => cells.map(({ label }) => label))),
          'content',
        ),
      )}
      {#each scene.panels as panel}
        <ResultPanel {panel} fitLabel={labels.fit} />
      {/each}
      {#if scene.footnote}
        <p class="footnote">{scene.footnote[text.language]}</p>
      {/if}
    {:else if scene.diagram === 'kills'}
      <KillTable table={scene.table} footnote={scene.footnote} />
    {:else if scene.diagram === 'fencing'}
      <FencingFigure {scene} {isStage} wraps={!isStage && width < NARROW_WIDTH_PX} {isSelected} {onSelect} />
    {:else}
      {#if scene.diagram === 'lanes' && scene.epochs}
        <EpochCards epochs={scene.epochs} {isStage} />
      {/if}
      {#if scene.diagram === 'lanes' && scene.database}
        <DatabaseCard database={scene.database} />
      {/if}
      {#key isStacked}
        <div class="panels" {@attach !isStacked && alignSequences}>
          {#each panels as { title }, index (index)}
            <div class={['panel', { diagram: scene.diagram !== 'lanes' }]}>
              {#if title?.[text.language]}
                <p class={['title', { inset: hasInsetTitles(scene) }]}>{title[text.language]}</p>
              {/if}
              {#if scene.diagram === 'lanes'}
                {const lanes = $derived(scene.panels[index]?.view ?? [])}
                {#if lanes.length === 0}
                  <p class="empty">{text.t('figure.noPartitions')}</p>
                {:else}
                  <LaneStack
                    {lanes}
                    size={laneSize}
                    wraps={!isStage && width < PHONE_WIDTH_PX}
                    cellCount={countSceneCells(final.diagram === 'lanes' ? final : scene)}
                    {isSelected}
                    {onSelect}
                  />
                {/if}
              {:else}
                <PanelDiagram
                  {scene}
                  {index}
                  highlightAfterSeq={panels.length === 1 ? highlightAfterSeq : null}
                  {onSelect}
                  {onSelectRequest}
                />
              {/if}
            </div>
          {/each}
        </div>
      {/key}
    {/if}
    <Omitted count={scene.omittedPartitions ?? 0} unit="partitions" />
  </figure>
{/snippet}

{#if isStage}
  <Scaled {...measureScene(final, isCompared)} followsContent={isSlide}>{@render figure()}</Scaled>
{:else}
  {@render figure()}
{/if}

<style>
  figure {
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: 6px;
    min-width: 0;
    min-height: 0;
    container-type: inline-size;
    overflow: auto;
    background: var(--bg-2);
    font-size: var(--fs-base);
  }
  .stage {
    --fs-micro: var(--fs-base);
    --fs-dense: var(--fs-base);
    --pad-panel: 8px;
  }
  .panels,
  .panel {
    display: flex;
    flex: 1 1 0;
    min-width: 0;
    min-height: 0;
  }
  .panel {
    flex-direction: column;
  }
  .stacked :is(.panels, .panel) {
    flex: 1 0 auto;
    flex-direction: column;
  }
  .stacked .diagram {
    height: 24rem;
  }
  figure:not(.stacked) .panel + .panel {
    border-left: 1px solid var(--line-strong);
  }
  .title {
    padding: 6px var(--pad-panel) 0;
    font-weight: var(--fw-strong);
  }
  .stage .title {
    padding: 0;
    line-height: 18px;
  }
  .stage .inset {
    z-index: 1;
    margin-bottom: -18px;
    color: var(--text-2);
    font-weight: normal;
    translate: 0 10px;
  }
  .panel:has(.inset) {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: center;
  }
  .stage .diagram .title {
    text-align: center;
  }
  .footnote {
    color: var(--text-2);
    font-size: var(--fs-dense);
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
  .stage .footnote {
    font-size: 10.5px;
  }
  .empty {
    margin: auto;
    color: var(--text-2);
  }
  /* On a phone, the page scrolls through a producer's partitions. */
  @media (max-width: 520px) {
    .panels:has(:global(.stages)) {
      flex-basis: auto;
    }
  }
</style>
