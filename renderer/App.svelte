<script lang="ts">
  /** The application shell: title bar, navigation rail, main area, inspector, timeline and overlays. */
  import { untrack } from 'svelte';
  import { isInspectTab } from './app/areas.ts';
  import ConnectingScreen from './app/connection/ConnectingScreen.svelte';
  import { desktop } from './app/connection/desktop.ts';
  import StatusBanners from './app/connection/StatusBanners.svelte';
  import type { DiagnosticsStore } from './app/errors/diagnostics-store.svelte.ts';
  import { connectFeatures, listAreas, withProps } from './app/feature.ts';
  import Inspector from './app/inspector/Inspector.svelte';
  import { runShortcut } from './app/keyboard-shortcuts.ts';
  import { LabWindow, setLabWindow } from './app/lab-window.svelte.ts';
  import CommandPalette from './app/palette/CommandPalette.svelte';
  import InspectTabs from './app/shell/InspectTabs.svelte';
  import LiveRegions from './app/shell/LiveRegions.svelte';
  import NavigationRail from './app/shell/NavigationRail.svelte';
  import ResizeHandle from './app/shell/ResizeHandle.svelte';
  import ShortcutsDialog from './app/shell/ShortcutsDialog.svelte';
  import TitleBar from './app/shell/TitleBar.svelte';
  import { captureStepKeys } from './app/step-keys.ts';
  import FaultBanner from './features/faults/FaultBanner.svelte';
  import { FEATURES } from './features/index.ts';
  import AboutDialog from './features/settings/AboutDialog.svelte';
  import BrokerCountDialog from './features/settings/BrokerCountDialog.svelte';
  import ResetDialog from './features/settings/ResetDialog.svelte';
  import ConnectDialog from './features/sources/remote/ConnectDialog.svelte';
  import UnavailableArea from './features/sources/UnavailableArea.svelte';
  import { holdScreenWhilePresenting } from './features/story/presenter/hold-screen.svelte.ts';
  import Presenter from './features/story/presenter/Presenter.svelte';
  import TimelineDock from './features/timeline/TimelineDock.svelte';
  import { createTranslator } from './i18n/messages.svelte.ts';
  import { setText } from './i18n/use-text.svelte.ts';
  import { recoverLostClick } from './ui/lost-click.ts';
  import Toast from './ui/overlays/Toast.svelte';
  import PanelBoundary from './ui/PanelBoundary.svelte';

  const { diagnostics }: { readonly diagnostics: DiagnosticsStore } = $props();
  const labWindow = new LabWindow(untrack(() => diagnostics));
  const { settings, session, source, layout, selection, inspected, toasts, panels } = labWindow;
  setLabWindow(labWindow);
  const text = createTranslator(() => settings.language);
  setText(text);
  const features = FEATURES.map((createFeature) => createFeature(labWindow, text));
  const shortcuts = features.flatMap((feature) => feature.shortcuts ?? []);
  connectFeatures(labWindow, features);
  holdScreenWhilePresenting(labWindow);

  const area = $derived(listAreas(features).find(({ id }) => id === labWindow.area));
  const whyUnavailable = $derived(area?.whyUnavailable?.());
  const screen = $derived(
    features.map((feature) => feature.screenOverride?.()).find(Boolean) ??
      (whyUnavailable ? withProps(UnavailableArea, { reason: whyUnavailable }) : area?.screen),
  );
  const inspectorWidth = $derived(layout.getInspectorWidth(labWindow.area));
  const TIMELINE_HEIGHT_PX = 32;
  /** The demo and a replay have their step bars instead of the timeline, and a lesson has its pages. */
  const timelineHeight = $derived(
    labWindow.slider.isPresentOnly || labWindow.isDemoShown || ['course', 'replay'].includes(labWindow.area)
      ? 0
      : TIMELINE_HEIGHT_PX,
  );
  /** The window stays mounted below the presenter view, so that its screen keeps its state and follows the cursor. */
  const isCovered = $derived(labWindow.presented !== null);

  let main: HTMLElement;

  // The cleanup screen removes the control that started it, which had the focus.
  $effect(() => {
    if (source.isCleaningUp) main.focus();
  });
  $effect(() => {
    const { area } = labWindow;
    document.title = area === 'start' ? 'Fencepost' : `${text.t(`area.${area}`)} – Fencepost`;
  });
  $effect(() => labWindow.ticker.start());
  $effect(() => captureStepKeys(shortcuts, onKeyDown));
  $effect(() => labWindow.saveView());
  $effect.pre(() => labWindow.leaveClosedReplay());
  $effect.pre(() => labWindow.followLessonSource());
  $effect(() => {
    const { batchToFetch } = inspected;
    void source.ref;
    if (batchToFetch !== null) untrack(() => void labWindow.attempt(() => inspected.fetch(batchToFetch.ref)));
  });
  $effect(() => {
    const root = document.documentElement;
    root.dataset['theme'] = settings.shownTheme;
    root.dataset['density'] = layout.density;
    root.lang = settings.language;
    desktop?.setLanguage(settings.language);
  });

  /** Keeps the item that the user has just selected in view, because the inspector takes its room from the main area. */
  function revealFocus(inspector: HTMLElement): () => void {
    const observer = new ResizeObserver(() => {
      if (layout.isNarrow) main.querySelector(':focus')?.scrollIntoView({ block: 'nearest' });
    });
    observer.observe(inspector);
    return () => observer.disconnect();
  }

  function onKeyDown(event: KeyboardEvent): void {
    if (runShortcut(shortcuts, event) && event.key !== 'Escape') event.preventDefault();
  }
</script>

<svelte:window
  bind:innerWidth={layout.width}
  bind:innerHeight={layout.height}
  onkeydown={onKeyDown}
  onmousedown={recoverLostClick}
/>

<div
  class={['app', { stacked: layout.isStacked }]}
  inert={isCovered}
  style:--w-rail="{layout.railWidth}px"
  style:--w-inspector="{selection.current && !layout.isStacked ? inspectorWidth : 0}px"
  style:--h-timeline="{timelineHeight}px"
>
  <header class="title" data-region><TitleBar /></header>
  <NavigationRail {features} />
  <main bind:this={main} data-region tabindex="-1">
    <div class="workspace">
      {#if isInspectTab(labWindow.area)}
        <InspectTabs {features} />
      {/if}
      <FaultBanner />
      {#if !source.isCleaningUp}
        <StatusBanners />
      {/if}
      {#if session.lab === null}
        <ConnectingScreen />
      {:else if screen}
        <!-- A lesson or a search stays mounted when its own recording becomes the source. -->
        {#key labWindow.area === 'course' || labWindow.area === 'verify' || source.id}
          <PanelBoundary subject={screen.component}><screen.component {...screen.props} /></PanelBoundary>
        {/key}
      {/if}
    </div>
    {#each features.flatMap((feature) => feature.overlays ?? []) as Overlay (Overlay)}
      <PanelBoundary subject={source.id}><Overlay /></PanelBoundary>
    {/each}
  </main>
  {#if selection.current && !isCovered}
    <aside
      class="inspector"
      {@attach revealFocus}
      aria-label={text.t('inspector.title')}
      data-region
      tabindex="-1"
    >
      <PanelBoundary subject={selection.current}><Inspector {features} /></PanelBoundary>
      {#if !layout.isStacked}
        <ResizeHandle
          label={text.t('panel.resizeInspector')}
          size={inspectorWidth}
          onResize={(width) => layout.dragInspector(labWindow.area, width)}
          onReset={() => settings.setInspectorWidth(labWindow.area, undefined)}
        />
      {/if}
    </aside>
  {/if}
  <div class="timeline" data-region={timelineHeight > 0 ? '' : undefined}>
    {#if session.lab !== null && timelineHeight > 0}
      {#if labWindow.lacksTimeline}
        <p><b>{text.t('timeline.name')}</b> {text.t('source.lacksTimeline', { kind: source.kind })}</p>
      {:else}
        <PanelBoundary subject={source.id}><TimelineDock /></PanelBoundary>
      {/if}
    {/if}
  </div>
</div>
{#if isCovered}
  <Presenter {features} />
{/if}
<CommandPalette {features} />
{#if panels.isConnectOpen}
  <ConnectDialog />
{/if}
{#if panels.isResetOpen}
  <ResetDialog />
{/if}
{#if panels.isBrokerCountOpen}
  <BrokerCountDialog onClose={() => (panels.isBrokerCountOpen = false)} />
{/if}
{#if panels.isAboutOpen && session.lab !== null}
  <AboutDialog lab={session.lab} />
{/if}
{#if panels.isShortcutsOpen}
  <ShortcutsDialog {shortcuts} />
{/if}
<div class="toasts" style:bottom="{timelineHeight + 12}px">
  {#each toasts.shown as toast (toast.id)}
    <Toast {toast} onClose={() => toasts.close(toast.id)} />
  {/each}
</div>
<LiveRegions />

<style>
  .app {
    display: grid;
    grid-template:
      "title title title" auto
      "rail stage inspector" minmax(0, 1fr)
      "rail below below" auto
      "rail timeline timeline" auto / var(--w-rail) minmax(0, 1fr) var(--w-inspector);
    height: 100vh;
    background: var(--bg-0);
  }
  .app[inert] {
    visibility: hidden;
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
  .workspace {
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
  .stacked .inspector {
    grid-area: below;
    max-height: 33vh;
    border-top: 1px solid var(--line-strong);
    border-left: 0;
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
  .timeline p {
    display: flex;
    gap: 8px;
    margin: auto 12px;
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  .toasts {
    position: fixed;
    right: 12px;
    z-index: var(--z-toast);
    display: grid;
    gap: 8px;
  }
  @media (max-width: 1023px), (max-height: 639px) {
    .workspace > :global(*) {
      flex-shrink: 0;
    }
  }
</style>
