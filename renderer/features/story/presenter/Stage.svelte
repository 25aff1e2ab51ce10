<script lang="ts">
  /** The layout of the presenter view: a headline and a sentence above the figure, quiet controls, and details at the side. */
  import { type Snippet, untrack } from 'svelte';
  import type { Scene } from '#core/lab-api/views/story-views.ts';
  import StatusBanners from '../../../app/connection/StatusBanners.svelte';
  import type { Feature } from '../../../app/feature.ts';
  import Inspector from '../../../app/inspector/Inspector.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { measureText } from '../../../drawings/marks/text-width.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import PanelBoundary from '../../../ui/PanelBoundary.svelte';
  import Scaled from '../../../ui/Scaled.svelte';
  import FaultBanner from '../../faults/FaultBanner.svelte';
  import { useImages } from '../../images/image-actions.ts';
  import SceneFigure from '../figure/SceneFigure.svelte';

  interface Props {
    readonly features: readonly Feature[];
    readonly headline: string;
    readonly sentence: string;
    /** The sentence's text size on a 1280×720 screen, in pixels. With it, the header is only as high as its text. */
    readonly sentenceSize?: number;
    /** A question for the audience, shown after the sentence. */
    readonly question?: string;
    /** Shown below the figure, unless the side panel needs the room. */
    readonly answers?: Snippet;
    /** Shown below the figure, also beside the side panel. */
    readonly notes?: Snippet;
    /** Shown above the footer, across the figure and the side panel. The header then takes less room. */
    readonly bar?: Snippet | undefined;
    readonly scene?: Scene | undefined;
    /** Replaces the figure of the scene. */
    readonly figure?: Snippet | undefined;
    readonly highlightAfterSeq?: number | null;
    /** The controls that change the step. */
    readonly children: Snippet;
    /** The side panel while nothing is selected. */
    readonly details: Snippet;
  }

  /** The size of the side panel before it is enlarged, in CSS pixels. */
  const DETAILS_SIZE = { width: 390, height: 500 };

  const {
    features,
    headline,
    sentence,
    sentenceSize,
    question = '',
    answers,
    notes,
    bar,
    scene,
    figure,
    highlightAfterSeq = null,
    children,
    details,
  }: Props = $props();
  const labWindow = useLabWindow();
  const { selection } = labWindow;
  const { t } = useText();
  const images = useImages();
  let stage: HTMLElement;
  let picture: HTMLElement | undefined = $state();
  let isDetailsRequested = $state(false);
  const selected = $derived(selection.current);
  const hasDetails = $derived(isDetailsRequested || selected !== null);
  /** Whether a record was selected in the figure. Docking the details would narrow the figure and move that record. */
  const isPointedAt = $derived(
    hasDetails && !isDetailsRequested && untrack(() => picture?.matches(':focus-within')),
  );
  /** Whether docked details would leave the figure less than the width that it declares in `data-width-min`. */
  let lacksRoom = $state(false);
  const isDocked = $derived(hasDetails && !isPointedAt && !lacksRoom);
  /** Only a selected item's details may cover the figure. The step's own are a few lines, which fit below it. */
  const isBelow = $derived(isDetailsRequested && lacksRoom);
  let coversLeft = $state(false);
  let ruler: HTMLElement;

  $effect(() => {
    void selected;
    if (!hasDetails || !picture) return;
    untrack(placeDetails);
    const observer = new MutationObserver(placeDetails);
    observer.observe(picture, { childList: true, subtree: true });
    return () => observer.disconnect();
  });

  /** Decides whether the details overlay the figure, and on which side: opposite the selected record, or else the newest ones. */
  function placeDetails(): void {
    if (!picture) return;
    const panelWidth = ruler.offsetWidth;
    const { left } = picture.getBoundingClientRect();
    // The slide has the same padding on both sides.
    const uncoveredRight = stage.offsetWidth - left - panelWidth;
    const widthMin = picture.querySelector<HTMLElement>('[data-width-min]')?.dataset['widthMin'];
    lacksRoom = uncoveredRight - left < Number(widthMin ?? 0);
    const pointed = isPointedAt ? picture.querySelector(':focus') : null;
    const chosen = selected && (pointed ?? picture.querySelector('[aria-selected="true"]'));
    const cells = chosen ? [chosen] : [...picture.querySelectorAll('[role="gridcell"]')];
    coversLeft = cells.some((cell) => cell.getBoundingClientRect().right > uncoveredRight);
  }

  function toggleDetails(): void {
    isDetailsRequested = !hasDetails;
    selection.clear();
  }

  function copyImage(): void {
    const element = picture?.querySelector('figure') ?? picture;
    if (element) void images.copyPng(element);
  }
</script>

<svelte:window onresize={placeDetails} />

{#snippet sidePanel()}
  <aside class={{ left: coversLeft }} aria-label={t(selected ? 'inspector.title' : 'presenter.details')}>
    <Scaled {...DETAILS_SIZE}>
      <PanelBoundary subject={selected}>
        {#if selected}
          <Inspector {features} />
        {:else}
          <div class="details">{@render details()}</div>
        {/if}
      </PanelBoundary>
    </Scaled>
  </aside>
{/snippet}

{#if !bar}
  <FaultBanner />
{/if}
<StatusBanners />
<div class="stage" bind:this={stage}>
  <div class="ruler" bind:this={ruler}></div>
  <div class={['slide', { compact: bar }]}>
    <!-- The window announces the demo's steps itself. -->
    <header
      style:--sentence-size={sentenceSize}
      style:min-height={sentenceSize && 0}
      aria-live={labWindow.isDemoShown ? 'off' : 'polite'}
    >
      <h1 style:--length={measureText(headline, { size: 1, font: 'ui', weight: 600 })}>{headline}</h1>
      <p>{sentence}</p>
      {#if question}
        <p class="question">{question}</p>
      {/if}
      <!-- A recipe's fault is part of what the audience must read, and here it does not move the figure. -->
      {#if bar}
        <FaultBanner isOnSlide />
      {/if}
    </header>
    <div class="body fill-column">
      <div class="fill-column" bind:this={picture}>
        {#if figure}
          {@render figure()}
        {:else if scene}
          <SceneFigure
            {scene}
            size="stage"
            {highlightAfterSeq}
            selected={selection.record}
            onSelect={(target) => selection.select(target)}
            onSelectRequest={(frame) => labWindow.selectFrame(frame)}
          />
        {/if}
      </div>
      {@render notes?.()}
      {#if !isDocked}
        {@render answers?.()}
        {#if isBelow}
          <section class="details below" aria-label={t('presenter.details')}>{@render details()}</section>
        {/if}
        {#if selected}
          {@render sidePanel()}
        {/if}
      {/if}
    </div>
  </div>
  {#if isDocked}
    {@render sidePanel()}
  {/if}
</div>
{@render bar?.()}
<footer>
  {@render children()}
  <span class="space"></span>
  <Button kind="quiet" isPressed={hasDetails} onclick={toggleDetails}>{t('presenter.details')}</Button>
  <Button kind="quiet" disabled={!scene && !figure} onclick={copyImage}>{t('presenter.copyImage')}</Button>
  <Button kind="quiet" keyHint="Esc" onclick={() => labWindow.togglePresenting()}
    >{t('presenter.exit')}</Button
  >
</footer>

<style>
  .stage {
    display: flex;
    flex: 1;
    min-height: 0;
  }
  .slide {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
    padding: calc(16 * var(--unit)) calc(24 * var(--unit)) 0;
    container-type: inline-size;
  }
  header {
    min-height: calc(120 * var(--unit));
    padding-bottom: calc(6 * var(--unit));
    overflow-wrap: anywhere;
  }
  /* A long headline shrinks to stay on one line. */
  h1 {
    font-size: clamp(28 * var(--unit), 96cqw / var(--length), var(--headline-size, 42) * var(--unit));
    font-weight: var(--fw-strong);
    line-height: 1.25;
  }
  p {
    color: var(--text-2);
    font-size: calc(var(--sentence-size, 22) * var(--unit));
    line-height: 1.35;
    text-wrap: pretty;
  }
  .compact {
    --headline-size: 32;
    --sentence-size: 18;
    padding-top: calc(8 * var(--unit));
  }
  .compact header {
    min-height: calc(96 * var(--unit));
  }
  .question {
    color: var(--text-1);
    font-weight: var(--fw-strong);
  }
  /* A 4:3 projector has height to spare, so the text can be larger and take more lines. */
  @media (max-aspect-ratio: 3 / 2) {
    .slide {
      --unit: min(100vw / 1024, 100vh / 768);
    }
  }
  aside,
  .ruler {
    width: max(390px, 410 * var(--unit));
  }
  /* Measures the side panel while it is not shown. */
  .ruler {
    position: absolute;
  }
  aside {
    display: flex;
    border-left: 1px solid var(--line);
  }
  .body {
    position: relative;
  }
  .body aside {
    position: absolute;
    inset: 0 0 4px auto;
    z-index: var(--z-sticky);
    overflow: hidden;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-3);
    background: var(--bg-2);
  }
  .body .left {
    inset-inline: 0 auto;
  }
  .details {
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: var(--gutter);
    min-height: 0;
    padding: var(--pad-panel);
    overflow: auto;
  }
  .below {
    flex: none;
    gap: 2px;
    max-height: 25%;
    padding: 6px 0 0;
    border-top: 1px solid var(--line);
  }
  footer {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 8px;
    /* It grows with the screen, so that a figure that fits one screen fits every larger one of that shape. */
    min-height: calc(42 * var(--unit));
    padding: 8px calc(24 * var(--unit));
    color: var(--text-2);
  }
</style>
