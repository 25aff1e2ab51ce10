<script lang="ts">
  /** A replay or the sandbox in the presenter view. */

  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import type { Feature } from '../../../app/feature.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import NextBar from '../../sandbox/next/NextBar.svelte';
  import { useNext } from '../../sandbox/next/next-store.svelte.ts';
  import { useRecipes } from '../../sandbox/recipes/recipe-store.svelte.ts';
  import { useRerun } from '../../sandbox/rerun/bar/rerun-store.svelte.ts';
  import { useSandbox } from '../../sandbox/sandbox-store.svelte.ts';
  import SteppingControls from '../../sandbox/stepping/SteppingControls.svelte';
  import { useWhatIf } from '../../sandbox/what-if/what-if-store.svelte.ts';
  import { formatCaption } from '../format-caption.ts';
  import { useReplay } from '../replay/replay-store.svelte.ts';
  import StepNotes from '../replay/StepNotes.svelte';
  import LiveFigure from './LiveFigure.svelte';
  import SandboxSlide from './SandboxSlide.svelte';
  import Stage from './Stage.svelte';
  import { formatDemoSlide } from './slides.ts';

  const { features }: { readonly features: readonly Feature[] } = $props();
  const labWindow = useLabWindow();
  const sandbox = useSandbox();
  const recipes = useRecipes();
  const rerun = useRerun();
  const next = useNext();
  const whatIf = useWhatIf();
  const store = useReplay();
  const text = useText();
  const { t } = text;
  const { steps, index } = $derived(store);
  const story = $derived(store.story.value);
  const shown = $derived(store.shown.value);
  const isSandbox = $derived(labWindow.presented === 'sandbox');
  const isPresent = $derived(isSandbox && !labWindow.cursor.isPast && whatIf.slideIndex === null);
  const hasBar = $derived(isSandbox && next.hasBar && whatIf.slideIndex === null);
  /** The story's last step is the result of an experiment. */
  const isResult = $derived(isPresent && rerun.isResultShown && shown?.step.figure.results !== undefined);
  /** A figure without controls is enlarged further, and a recipe or an experiment needs none. */
  let showsControls = $derived(!(isSandbox && next.hasBar));
  /** Whether Next belongs to the sandbox, and not to the slides. */
  const isLeading = $derived(isPresent && !isResult && !next.hasEnded);
  const isLive = $derived(isPresent && !isResult && (showsControls || hasBar));
  const { headline, body } = $derived.by(() => {
    // The live picture follows the live headline, which routine traffic does not displace.
    const { moment, isRestored } = sandbox.headline.value;
    if (isPresent && isRestored) return { headline: t(sandbox.restoredTitle), body: '' };
    if (isLive && moment)
      return formatCaption({ kind: 'moment', ...moment, condition: recipes.condition }, text);
    if (isLive && rerun.view)
      return { headline: rerun.view.title || t('rerun.untitled'), body: t('rerun.opening') };
    if (shown) return formatDemoSlide(shown.step.narration, text);
    if (!store.story.isLoaded || steps.length > 0) return { headline: '', body: '' };
    return { headline: t('presenter.empty'), body: isSandbox ? t('presenter.empty.sandbox') : '' };
  });
  const paragraphs = $derived([
    story?.title,
    story?.description,
    shown && formatCaption(shown.step.narration, text).body,
  ]);

  function goBack(): void {
    if (isResult) rerun.isResultShown = false;
    else void store.showPrevious();
  }

  /** Returns the topics of the headline's client and of the one that acts next. The first slide has those of the whole set-up. */
  function listTopics(named: ProcessView | undefined): readonly string[] {
    const others = rerun.lastNumber === 0 ? labWindow.labStore.sandboxProcesses : [sandbox.process];
    const topics = named
      ? [named, ...others].flatMap((each) => [each?.settings.consumer?.topic, ...(each?.outputTopics ?? [])])
      : [sandbox.topic?.name];
    return [...new Set(topics.flatMap((topic) => topic ?? []))];
  }

  $effect(() => {
    recipes.isAloneOnSlide = !showsControls;
    return () => (recipes.isAloneOnSlide = false);
  });
</script>

{#snippet liveSandbox()}
  {#if showsControls}
    <SandboxSlide />
  {:else if recipes.run}
    {const { topics, diagram } = $derived(recipes.run.recorded)}
    <LiveFigure process={recipes.run.process} {topics} {diagram} />
  {:else if rerun.view}
    <!-- The next step's client is already selected, but the picture must show what the headline reports. -->
    {const process = $derived(
      labWindow.labStore.findProcess(sandbox.headline.value.moment?.processId ?? '') ?? sandbox.process,
    )}
    <LiveFigure {process} topics={listTopics(process)} />
  {/if}
{/snippet}

{#snippet nextBar()}
  <NextBar isOnSlide />
{/snippet}

<Stage
  {features}
  {headline}
  sentence={body}
  scene={shown?.scene}
  highlightAfterSeq={shown?.previousSeq ?? null}
  figure={isLive ? liveSandbox : undefined}
  bar={hasBar && !isResult ? nextBar : undefined}
>
  <Button icon={ChevronLeft} disabled={index <= 0} onclick={goBack}>{t('presenter.back')}</Button>
  {#if steps.length > 0 && !(isPresent && hasBar)}
    <span>{t('stepper.step', { step: index + 1, count: steps.length })}</span>
  {/if}
  <Button
    icon={ChevronRight}
    data-primary
    aria-disabled={isLeading ? !next.hasAction : index >= steps.length - 1}
    onclick={() => (isLeading ? next.press() : store.show(index + 1))}
  >
    {t('presenter.next')}
  </Button>
  {#if isResult}
    <Button onclick={() => labWindow.openExport()}>{t('recipe.export')}</Button>
    <Button onclick={() => labWindow.openRerun()}>{t('rerunDialog.action')}</Button>
  {:else if isSandbox && whatIf.slideIndex === null}
    <Button kind="quiet" isPressed={showsControls} onclick={() => (showsControls = !showsControls)}
      >{t('presenter.controls')}</Button
    >
    {#if showsControls || !hasBar}
      <SteppingControls />
    {/if}
    <Button kind="quiet" disabled={!isPresent} onclick={() => (recipes.isListOpen = true)}
      >{t('sandbox.suggestions')}</Button
    >
  {/if}
  {#if store.shown.known?.is === 'unknown'}
    <KnownContent known={store.shown.known} />
  {/if}
  {#snippet notes()}
    <StepNotes headlineSeq={isLive ? sandbox.headline.value.moment?.startSeq : undefined} />
  {/snippet}
  {#snippet details()}
    {#each paragraphs.filter(Boolean) as paragraph}
      <p class="prose">{paragraph}</p>
    {/each}
    <p class="prose faint">{t('presenter.selectHint')}</p>
  {/snippet}
</Stage>
