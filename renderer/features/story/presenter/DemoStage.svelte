<script lang="ts">
  /** The fencing demo in the presenter view. */
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
  import type { DemoView } from '#core/lab-api/views/demo-views.ts';
  import { toDemoNarration } from '#core/lab-api/views/story-views.ts';
  import type { Feature } from '../../../app/feature.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatFailure } from '../../../i18n/format-errors.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import CoordinatorPanel from '../../demo/CoordinatorPanel.svelte';
  import DemoActions from '../../demo/DemoActions.svelte';
  import DemoRecipes from '../../demo/DemoRecipes.svelte';
  import MoreActions from '../../demo/MoreActions.svelte';
  import PredictQuestion from '../../demo/PredictQuestion.svelte';
  import { formatNarration } from '../format-narration.ts';
  import Stage from './Stage.svelte';
  import { formatDemoSlide } from './slides.ts';

  const { features, view }: { readonly features: readonly Feature[]; readonly view: DemoView } = $props();
  const { demo, slider } = useLabWindow();
  const text = useText();
  const { t } = text;
  const narration = $derived(toDemoNarration(view));
  const { headline, body } = $derived(formatDemoSlide(narration, text));
  const question = $derived(
    view.situation === 'zombie' ? t('demo.question', { producer: view.values.producer }) : '',
  );
</script>

{#if demo.failure}
  <div role="alert"><ErrorBlock isBar {...formatFailure(demo.failure, text)} /></div>
{/if}
<Stage {features} {headline} sentence={body} {question} scene={demo.scene}>
  <Button
    icon={ChevronLeft}
    disabled={demo.shownStep === 0 || !slider.hasHistory}
    onclick={() => void demo.back()}
  >
    {t('presenter.back')}
  </Button>
  {#if demo.shownStep > 0}
    <span>{t('presenter.step', { step: demo.shownStep })}</span>
  {/if}
  <DemoActions {view} isQuiet />
  <MoreActions>
    <Button kind="quiet" size="small" icon={RotateCcw} onclick={() => void demo.reset()}
      >{t('demo.startOver')}</Button
    >
  </MoreActions>
  {#snippet answers()}
    {#if demo.showsQuiz}
      <PredictQuestion values={view.values} isStage />
    {/if}
    <DemoRecipes isStage />
  {/snippet}
  {#snippet details()}
    <p class="prose">{formatNarration(narration, text).body}</p>
    <CoordinatorPanel />
  {/snippet}
</Stage>
