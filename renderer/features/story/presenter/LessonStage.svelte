<script lang="ts">
  /** The open lesson in the presenter view. */
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { Feature } from '../../../app/feature.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import CodeLines from '../../course/code/CodeLines.svelte';
  import { readLines } from '../../course/code/excerpts.ts';
  import LessonControl from '../../course/lesson/LessonControl.svelte';
  import LessonFigure from '../../course/lesson/LessonFigure.svelte';
  import { listLessonSlides } from '../../course/lesson/lesson-slides.ts';
  import type { LessonStore } from '../../course/lesson/lesson-store.svelte.ts';
  import Prediction from '../../course/lesson/Prediction.svelte';
  import RunVerdict from '../../course/lesson/RunVerdict.svelte';
  import SummaryTable from '../../course/lesson/SummaryTable.svelte';
  import Stage from './Stage.svelte';

  /** A listing up to this length has room for larger text, even if its lines then wrap. */
  const SHORT_LINES_MAX = 10;

  const { features, lesson }: { readonly features: readonly Feature[]; readonly lesson: LessonStore } =
    $props();
  const text = useText();
  const { t } = text;
  const { page, view, original, edited } = $derived(lesson);
  const messages = $derived(view.text[text.language]);
  const { headline = '', body = '' } = $derived({ ...page?.text[text.language] });
  const slide = $derived(lesson.slides[lesson.slideIndex]);
  const countSlides = (end?: number) =>
    lesson.pages.slice(0, end).flatMap((each) => listLessonSlides(view, each)).length;
  const [step, count] = $derived([countSlides(lesson.index) + lesson.slideIndex + 1, countSlides()]);
  const isCompared = $derived(page?.kind === 'experiment' && edited !== null);
  /** Only two flat figures are legible together. Otherwise the original run keeps just its verdict. */
  const showsBoth = $derived(isCompared && ['delivery', 'disk'].includes(page?.figure.diagram ?? ''));
  const runs = $derived(
    [showsBoth ? original : null, isCompared ? edited : lesson.run].filter((run) => run !== null),
  );
</script>

{#snippet figure()}
  <div class="fill-column content">
    {#if page?.kind === 'prediction'}
      <div class="large"><Prediction {lesson} /></div>
    {/if}
    {#if typeof slide === 'object'}
      {const lines = $derived(readLines(slide, text.language))}
      <div class="large listing" style:--size={lines.length > SHORT_LINES_MAX ? 18 : 22}>
        <CodeLines {lines} />
      </div>
    {:else if slide === 'table'}
      <div class="large"><SummaryTable rows={messages.table ?? []} /></div>
    {:else if page?.figure.panels.length}
      {#if isCompared && !showsBoth && original}
        <div class="large original"><RunVerdict {lesson} run={original} /></div>
      {/if}
      {#each runs as run (run.source)}
        {#if page.kind === 'experiment'}
          <div class="large"><RunVerdict {lesson} {run} /></div>
        {/if}
        <LessonFigure {lesson} {run} isCompared={showsBoth} isSlide />
      {/each}
      {#if page.code}
        <div class="large">
          <CodeLines
            lines={readLines(page.code, text.language).flatMap((line) =>
              line.isMarked ? { ...line, indent: 0 } : [],
            )}
          />
        </div>
      {/if}
    {/if}
  </div>
{/snippet}

<Stage
  {features}
  {headline}
  sentence={isCompared && !showsBoth ? '' : body}
  {figure}
  sentenceSize={page?.figure.panels.length === 0 ? 32 : 20}
>
  <Button
    icon={ChevronLeft}
    isRepeatable
    disabled={step === 1 && !lesson.killed}
    onclick={() => lesson.moveSlide(-1)}
    >{t('presenter.back')}</Button
  >
  <span>{t('stepper.step', { step, count })}</span>
  <Button
    icon={ChevronRight}
    data-primary
    isRepeatable
    disabled={step === count && !lesson.killed}
    onclick={() => lesson.moveSlide(1)}
    >{t('presenter.next')}</Button
  >
  {#if page?.kind === 'experiment' || (view.control.appliesToSteps && !lesson.killed)}
    <LessonControl {lesson} />
  {:else}
    <span>{messages.title}</span>
  {/if}
  {#if lesson.failure}
    <span role="alert">{t('lesson.error')}</span>
  {/if}
  {#snippet details()}
    {#each [messages.title, messages.question, body] as paragraph}
      <p class="prose">{paragraph}</p>
    {/each}
    <p class="prose faint">{t('presenter.selectHint')}</p>
  {/snippet}
</Stage>

<style>
  .content {
    gap: calc(4 * var(--unit));
  }
  .large {
    --fs-base: calc(var(--size, 18) * var(--unit));
    --fs-dense: var(--fs-base);
    --fs-read: var(--fs-base);
    --fs-title: calc(22 * var(--unit));
    --code-line-height: 1.25;
    --code-padding: 0;
    display: grid;
    font-size: var(--fs-base);
    line-height: 1.3;
  }
  .original {
    padding-bottom: calc(3 * var(--unit));
    border-bottom: 1px solid var(--line-strong);
  }
  .listing {
    overflow: auto;
  }
</style>
