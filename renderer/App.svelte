<script lang="ts">
  /** The frame: title bar, rail of areas, stage, inspector, timeline, and what floats above them. */
  import { Tooltip } from 'bits-ui';
  import { untrack } from 'svelte';
  import { Keys } from './state/keys.svelte.ts';
  import { type LabWindow, setLabWindow } from './state/lab-window.svelte.ts';
  import { textOf } from './text/messages.svelte.ts';
  import { setText } from './text/use-text.svelte.ts';
  import { desktop } from './transport/desktop.ts';
  import ToastRegion from './ui/ToastRegion.svelte';
  import Doctor from './views/doctor/Doctor.svelte';
  import Evidence from './views/evidence/Evidence.svelte';
  import Experiments from './views/experiments/Experiments.svelte';
  import AreaRail from './views/frame/AreaRail.svelte';
  import DropTarget from './views/frame/DropTarget.svelte';
  import KeyList from './views/frame/KeyList.svelte';
  import LinkBar from './views/frame/LinkBar.svelte';
  import LiveRegions from './views/frame/LiveRegions.svelte';
  import OpenDialog from './views/frame/OpenDialog.svelte';
  import PointerRing from './views/frame/PointerRing.svelte';
  import ResetDialog from './views/frame/ResetDialog.svelte';
  import ResizeEdge from './views/frame/ResizeEdge.svelte';
  import StartScreen from './views/frame/StartScreen.svelte';
  import TimelineDock from './views/frame/TimelineDock.svelte';
  import TitleBar from './views/frame/TitleBar.svelte';
  import Inspector from './views/inspector/Inspector.svelte';
  import Logs from './views/logs/Logs.svelte';
  import Palette from './views/palette/Palette.svelte';
  import Scenarios from './views/scenarios/Scenarios.svelte';
  import Theatre from './views/theatre/Theatre.svelte';
  import Transactions from './views/transactions/Transactions.svelte';
  import Xray from './views/xray/Xray.svelte';

  interface Props {
    readonly labWindow: LabWindow;
  }

  const { labWindow }: Props = $props();
  // The window is one object for as long as it is open.
  // svelte-ignore state_referenced_locally
  const { settings, session, frame, selection, inspected, toasts, panels } = labWindow;
  // svelte-ignore state_referenced_locally
  const keys = new Keys(labWindow);
  // svelte-ignore state_referenced_locally
  setLabWindow(labWindow);
  const text = textOf(() => settings.language);
  setText(text);

  const isReady = $derived(session.lab !== null && session.lab.broker.state !== 'starting');
  const inspectorWidth = $derived(frame.inspectorWidth(labWindow.area));
  const timelineHeight = $derived(frame.timelineHeight(labWindow.area));
  const isInspectorOver = $derived(frame.isNarrow && selection.current !== null);
  const isInspectorShown = $derived(
    inspectorWidth > 0 && (selection.current !== null || !(frame.isNarrow || frame.isPresenting)),
  );

  $effect(() => untrack(() => labWindow.start()));
  $effect(() => frame.follow());
  $effect(() => labWindow.saveView());
  $effect(() => {
    const { sought } = inspected;
    if (sought !== null) untrack(() => void labWindow.attempt(() => inspected.fetch(sought.ref)));
  });
  $effect(() => {
    const root = document.documentElement;
    root.dataset['theme'] = settings.shownTheme;
    root.dataset['density'] = frame.density;
    root.lang = settings.language;
    desktop?.setLanguage(settings.language);
  });
</script>

<svelte:window
  onkeydown={(event) => keys.onKeyDown(event)}
  onpointerdowncapture={(event) => keys.onPointerDown(event.target)}
/>

<Tooltip.Provider delayDuration={350}>
  <div
    class={['app', { over: isInspectorOver, narrow: frame.isNarrow }]}
    style:zoom={frame.zoom}
    style:width="{frame.width / frame.zoom}px"
    style:height="{frame.height / frame.zoom}px"
    style:--w-rail="{frame.railWidth}px"
    style:--w-inspector="{isInspectorShown && !frame.isNarrow ? inspectorWidth : 0}px"
    style:--h-timeline="{timelineHeight}px"
  >
    <header class="title" data-region><TitleBar /></header>
    <AreaRail />
    <main data-region tabindex="-1">
      <div class="stage">
        <LinkBar />
        {#if !isReady}
          <StartScreen />
        {:else if labWindow.xray.isOpen}
          <Xray />
        {:else if labWindow.area === 'theatre'}
          <Theatre />
        {:else if labWindow.area === 'logs'}
          <Logs />
        {:else if labWindow.area === 'transactions'}
          <Transactions />
        {:else if labWindow.area === 'scenarios'}
          <Scenarios />
        {:else if labWindow.area === 'experiments'}
          <Experiments />
        {:else if labWindow.area === 'evidence'}
          <Evidence />
        {:else}
          <Doctor />
        {/if}
      </div>
      {#if !frame.isTimelineFolded}
        <ResizeEdge
          label={text.t('panel.resizeTimeline')}
          side="bottom"
          size={timelineHeight}
          zoom={frame.zoom}
          onResize={(height) => frame.dragTimeline(labWindow.area, height)}
          onReset={() => settings.setTimelineHeight(labWindow.area, undefined)}
        />
      {/if}
      <DropTarget />
    </main>
    {#if isInspectorShown}
      <aside
        class="inspector"
        aria-label={text.t('inspector.title')}
        data-region
        tabindex="-1"
        style:width="{inspectorWidth}px"
      >
        <Inspector />
        <ResizeEdge
          label={text.t('panel.resizeInspector')}
          side="left"
          size={inspectorWidth}
          zoom={frame.zoom}
          onResize={(width) => frame.dragInspector(labWindow.area, width)}
          onReset={() => settings.setInspectorWidth(labWindow.area, undefined)}
        />
      </aside>
    {/if}
    <div class="timeline" data-region>
      {#if session.lab !== null && !frame.isPresenting}
        <TimelineDock />
      {/if}
    </div>
  </div>
  <Palette />
  {#if panels.isResetOpen}
    <ResetDialog />
  {/if}
  {#if panels.isKeysOpen}
    <KeyList />
  {/if}
  <ToastRegion toasts={toasts.shown} onClose={(id) => toasts.close(id)} bottom="{timelineHeight}px" />
  <OpenDialog />
  <LiveRegions />
  {#if frame.isPresenting}
    <PointerRing />
  {/if}
</Tooltip.Provider>

<style>
  .app {
    display: grid;
    grid-template:
      "title title title" var(--h-titlebar)
      "rail stage inspector" minmax(0, 1fr)
      "rail timeline timeline" auto / var(--w-rail) minmax(0, 1fr) var(--w-inspector);
    background: var(--bg-0);
  }
  .title {
    grid-area: title;
    min-width: 0;
  }
  main {
    position: relative;
    display: flex;
    grid-area: stage;
    min-width: 0;
    min-height: 0;
    outline-offset: -3px;
  }
  .stage {
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: var(--gutter);
    min-width: 0;
    min-height: 0;
    overflow: auto;
    padding: var(--gutter);
    background: var(--bg-1);
  }
  .inspector {
    position: relative;
    display: flex;
    grid-area: inspector;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    border-left: 1px solid var(--line);
    background: var(--bg-2);
    outline-offset: -3px;
  }
  .over .inspector {
    position: absolute;
    top: var(--h-titlebar);
    right: 0;
    bottom: var(--h-timeline);
    z-index: var(--z-sticky);
    box-shadow: var(--shadow-2);
  }
  .timeline {
    position: relative;
    display: flex;
    grid-area: timeline;
    flex-direction: column;
    height: var(--h-timeline);
    min-width: 0;
    border-top: 1px solid var(--line);
    background: var(--bg-0);
  }
  @media (max-width: 1023px), (max-height: 639px) {
    .stage {
      min-height: 0;
    }
    .stage > :global(*) {
      flex-shrink: 0;
    }
  }
</style>
