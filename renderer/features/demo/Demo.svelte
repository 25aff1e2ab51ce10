<script lang="ts">
  import { toDemoNarration } from '#core/lab-api/views/story-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { formatFailure } from '../../i18n/format-errors.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import ErrorBlock from '../../ui/ErrorBlock.svelte';
  import KnownContent from '../../ui/KnownContent.svelte';
  import Progress from '../../ui/Progress.svelte';
  import Stepper from '../../ui/Stepper.svelte';
  import TermText from '../../ui/terms/TermText.svelte';
  import SceneFigure from '../story/figure/SceneFigure.svelte';
  import { formatNarration } from '../story/format-narration.ts';
  import { formatDemoSlide } from '../story/presenter/slides.ts';
  import DemoActions from './DemoActions.svelte';
  import DemoDetails from './DemoDetails.svelte';
  import DemoNavigation from './DemoNavigation.svelte';
  import DemoRecipes from './DemoRecipes.svelte';
  import { formatSteps, STEP_COUNT_MAX } from './demo-steps.ts';
  import PredictQuestion from './PredictQuestion.svelte';
  import SwitchProtocolDialog from './SwitchProtocolDialog.svelte';

  /** The fencing demo: narration, actions and progress above the slides' figure or its details. */

  const { demo, panels, selection } = useLabWindow();
  const text = useText();
  const view = $derived(demo.view);
  const unknown = $derived([demo.live.known, demo.past.known].find((known) => known?.is === 'unknown'));
</script>

{#if view}
  {const { headline, body } = $derived(
    (demo.showsDetails ? formatNarration : formatDemoSlide)(toDemoNarration(view), text),
  )}
  <section class="demo" aria-label={text.t('demo.title')}>
    <div class="row">
      <h1><TermText text={headline} /></h1>
      <DemoActions {view} />
    </div>
    <div class="row">
      <p><TermText text={body} /></p>
      <DemoNavigation />
    </div>
    <Stepper
      name={text.t('demo.stepper')}
      steps={formatSteps(demo.live.value ?? view, text)}
      slotCount={STEP_COUNT_MAX}
      current={demo.shownStep}
      reachable={demo.step}
      onStep={(step) => void demo.show(step)}
    />
  </section>
  {#if demo.failure}
    <div role="alert"><ErrorBlock isBar {...formatFailure(demo.failure, text)} /></div>
  {/if}
  {#if demo.showsDetails}
    <div class="details"><DemoDetails /></div>
  {:else}
    <div class="stage fill-column">
      <KnownContent known={view.scene}>
        {#if demo.scene}
          <SceneFigure
            scene={demo.scene}
            size="stage"
            selected={selection.record}
            onSelect={(target) => selection.select(target)}
          />
        {/if}
      </KnownContent>
      {#if demo.showsQuiz && !selection.current}
        <PredictQuestion values={view.values} />
      {/if}
      <DemoRecipes />
    </div>
  {/if}
{:else if demo.clusterFailure}
  <h1 class="sr-only">{text.t('demo.title')}</h1>
  <ErrorBlock isBar {...formatFailure(demo.clusterFailure, text)} />
{:else if unknown}
  <h1 class="sr-only">{text.t('demo.title')}</h1>
  <KnownContent known={unknown} />
{:else}
  <div class="loading">
    <h1 class="sr-only">{text.t('demo.title')}</h1>
    <Progress label={text.t('demo.preparing')} value={null} />
  </div>
{/if}
{#if panels.protocolToConfirm !== null}
  <SwitchProtocolDialog version={panels.protocolToConfirm} />
{/if}

<style>
  .demo {
    flex: none;
    padding: 2px 4px 0;
  }
  .row {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 16px;
    min-height: var(--h-control-lg);
  }
  h1 {
    font-size: var(--fs-headline);
    font-weight: var(--fw-strong);
    line-height: 1.25;
    letter-spacing: -0.015em;
    text-wrap: balance;
  }
  p {
    max-width: 110ch;
    min-height: 2.9em;
    color: var(--text-2);
    font-size: var(--fs-lead);
    line-height: 1.45;
    text-wrap: pretty;
  }
  .stage {
    /* In a low window, the screen scrolls rather than a strip of the figure. */
    min-height: 24rem;
    gap: 4px;
    padding: 6px var(--pad-panel) 10px;
    border: 1px solid var(--line);
    border-radius: var(--r-3);
    background: var(--bg-2);
  }
  .details {
    flex: 1 1 0;
    overflow: auto;
  }
  .loading {
    display: grid;
    flex: 1;
    place-items: center;
  }
  @media (max-width: 1099px) {
    .row {
      flex-wrap: wrap;
      gap: 4px 16px;
    }
    h1,
    p {
      flex: 1 1 20rem;
    }
  }
</style>
