<script lang="ts">
  /** A replay or the sandbox in the presenter view. */

  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { Feature } from '../../../app/feature.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import { useNext } from '../../sandbox/next/next-store.svelte.ts';
  import RecipeBar from '../../sandbox/recipes/RecipeBar.svelte';
  import RecipeFigure from '../../sandbox/recipes/RecipeFigure.svelte';
  import { useRecipes } from '../../sandbox/recipes/recipe-store.svelte.ts';
  import { useSandbox } from '../../sandbox/sandbox-store.svelte.ts';
  import SteppingControls from '../../sandbox/stepping/SteppingControls.svelte';
  import { formatCaption } from '../format-caption.ts';
  import { useReplay } from '../replay/replay-store.svelte.ts';
  import StepNotes from '../replay/StepNotes.svelte';
  import SandboxSlide from './SandboxSlide.svelte';
  import Stage from './Stage.svelte';
  import { formatDemoSlide } from './slides.ts';

  const { features }: { readonly features: readonly Feature[] } = $props();
  const labWindow = useLabWindow();
  const sandbox = useSandbox();
  const recipes = useRecipes();
  const next = useNext();
  const store = useReplay();
  const text = useText();
  const { t } = text;
  const { steps, index } = $derived(store);
  const story = $derived(store.story.value);
  const shown = $derived(store.shown.value);
  const isSandbox = $derived(labWindow.presented === 'sandbox');
  const isPresent = $derived(isSandbox && !labWindow.cursor.isPast);
  const hasRecipe = $derived(isSandbox && (recipes.run ?? recipes.starting) !== null);
  /** A figure without controls is enlarged further, and a recipe needs none. */
  let showsControls = $derived(!hasRecipe);
  const isLive = $derived(isPresent && (showsControls || hasRecipe));
  const { headline, body } = $derived.by(() => {
    // The live picture follows the live headline, which routine traffic does not displace.
    const { moment, isRestored } = sandbox.headline.value;
    if (isPresent && isRestored) return { headline: t(sandbox.restoredTitle), body: '' };
    if (isLive && moment)
      return formatCaption({ kind: 'moment', ...moment, condition: recipes.condition }, text);
    if (shown) return formatDemoSlide(shown.step.narration, text);
    if (!store.story.isLoaded || steps.length > 0) return { headline: '', body: '' };
    return { headline: t('presenter.empty'), body: isSandbox ? t('presenter.empty.sandbox') : '' };
  });
  const paragraphs = $derived([
    story?.title,
    story?.description,
    shown && formatCaption(shown.step.narration, text).body,
  ]);

  $effect(() => {
    recipes.isAloneOnSlide = !showsControls;
    return () => (recipes.isAloneOnSlide = false);
  });
</script>

{#snippet liveSandbox()}
  {#if showsControls}
    <SandboxSlide />
  {:else if recipes.run}
    <RecipeFigure run={recipes.run} />
  {/if}
{/snippet}

{#snippet recipeBar()}
  <RecipeBar isOnSlide />
{/snippet}

<Stage
  {features}
  {headline}
  sentence={body}
  scene={shown?.scene}
  highlightAfterSeq={shown?.previousSeq ?? null}
  figure={isLive ? liveSandbox : undefined}
  bar={hasRecipe ? recipeBar : undefined}
>
  <Button icon={ChevronLeft} disabled={index <= 0} onclick={() => void store.showPrevious()}
    >{t('presenter.back')}</Button
  >
  {#if steps.length > 0 && !(isPresent && hasRecipe)}
    <span>{t('stepper.step', { step: index + 1, count: steps.length })}</span>
  {/if}
  <Button
    icon={ChevronRight}
    data-primary
    aria-disabled={isPresent ? next.choice.action === undefined : index >= steps.length - 1}
    onclick={() => (isPresent ? next.press() : store.show(index + 1))}
  >
    {t('presenter.next')}
  </Button>
  {#if isSandbox}
    <Button kind="quiet" isPressed={showsControls} onclick={() => (showsControls = !showsControls)}
      >{t('presenter.controls')}</Button
    >
    {#if showsControls || !hasRecipe}
      <SteppingControls />
    {/if}
    <Button kind="quiet" disabled={!isPresent} onclick={() => (recipes.isListOpen = true)}
      >{t('sandbox.suggestions')}</Button
    >
  {/if}
  {#if store.shown.known?.is === 'unknown'}
    <KnownContent known={store.shown.known} />
  {/if}
  {#snippet details()}
    {#each paragraphs.filter(Boolean) as paragraph}
      <p class="prose">{paragraph}</p>
    {/each}
    <StepNotes />
    <p class="prose faint">{t('presenter.selectHint')}</p>
  {/snippet}
</Stage>
