<script lang="ts">
  /** The demo's two producers, their coordinator between them, and the topic's partitions. */
  import type { DemoRole, DemoView } from '#core/lab-api/views/demo-views.ts';
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import LegendList from '../../drawings/glyphs/LegendList.svelte';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Panel from '../../ui/Panel.svelte';
  import ImageMenu from '../images/ImageMenu.svelte';
  import Lanes from '../processes/Lanes.svelte';
  import EpochSign from '../processes/process/EpochSign.svelte';
  import CoordinatorPanel from './CoordinatorPanel.svelte';
  import ProducerCard from './ProducerCard.svelte';

  interface Props {
    readonly view: DemoView;
  }

  const { view }: Props = $props();
  const { demo, labStore } = useLabWindow();
  const text = useText();
  /** Width in cells of a complete run: eleven offsets and the rejected write. */
  const COMPLETE_RUN_CELLS = 14.2;
  const COMPLETE_RUN_OFFSETS = 11;
  /** Layouts that fit both partitions, largest first. `minHeight` is the CSS pixels available below the narration. */
  const LAYOUTS = [
    { minHeight: 685, laneSize: 'large', lineCount: 6, epochHistoryHeight: 140 },
    { minHeight: 625, laneSize: 'normal', lineCount: 6, epochHistoryHeight: 130 },
    { minHeight: 510, laneSize: 'compact', lineCount: 5, epochHistoryHeight: 120 },
    { minHeight: 489, laneSize: 'compact', lineCount: 4, epochHistoryHeight: 110 },
    { minHeight: 473, laneSize: 'compact', lineCount: 3, epochHistoryHeight: 100 },
  ] as const;
  const SMALLEST_LAYOUT = { laneSize: 'compact', lineCount: 2, epochHistoryHeight: 98 } as const;

  const { lanes, incoming } = $derived(demo.scene);
  const { topic } = $derived(view.values);
  const [a, b] = $derived([findCard('A'), findCard('B')]);
  const extraCells = $derived(Math.max(0, (lanes[0]?.logEndOffset ?? 0) - COMPLETE_RUN_OFFSETS));
  let height = $state(0);
  const { laneSize, lineCount, epochHistoryHeight } = $derived(
    LAYOUTS.find(({ minHeight }) => height >= minHeight) ?? SMALLEST_LAYOUT,
  );
  const isCompact = $derived(laneSize === 'compact');

  function findCard(role: DemoRole): ProcessView | undefined {
    return labStore.findProcess(view.processes[role] ?? '') ?? undefined;
  }
</script>

<div class="scene" bind:clientHeight={height}>
  <div class="cards">
    <ProducerCard label="A" process={a} {lineCount} {isCompact} />
    <EpochSign process={a} />
    <CoordinatorPanel historyHeight={epochHistoryHeight} />
    <EpochSign process={b} />
    <ProducerCard label="B" process={b} {lineCount} {isCompact} />
  </div>
  <Panel title={topic} known={labStore.lanes.known} isFilled>
    {#snippet tools()}
      {#if lanes.length > 0}
        <LegendList {lanes} />
        <ImageMenu name="partitions" />
      {/if}
    {/snippet}
    {#if view.startedAtMs === null}
      <EmptyState title={text.t('demo.placeholderTopic')} />
    {:else}
      <Lanes {lanes} size={laneSize} cellCount={COMPLETE_RUN_CELLS + extraCells} {incoming} />
    {/if}
  </Panel>
</div>

<style>
  .scene {
    display: flex;
    flex: 1 1 0;
    flex-direction: column;
    gap: var(--gutter);
    min-width: 0;
    min-height: 0;
  }
  .cards {
    display: grid;
    flex: none;
    min-height: 146px;
    grid-template-columns: minmax(0, 1fr) 28px clamp(264px, 26%, 320px) 28px minmax(0, 1fr);
  }
</style>
