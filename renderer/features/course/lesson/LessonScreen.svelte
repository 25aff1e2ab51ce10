<script lang="ts">
  /** The open lesson: the text of its page above the figure, the comparison or the code. */

  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import { untrack } from 'svelte';
  import { listOptions } from '#core/lab-api/texts/lesson-pages.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatFailureDetails } from '../../../i18n/format-errors.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Chip from '../../../ui/Chip.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import CodePanel from '../code/CodePanel.svelte';
  import ProgramDialog from '../code/ProgramDialog.svelte';
  import { FigureObjects } from './figure-objects.svelte.ts';
  import { findPhrases } from './find-phrases.ts';
  import LessonControl from './LessonControl.svelte';
  import LessonFigure from './LessonFigure.svelte';
  import { focusNext } from './lesson-actions.ts';
  import type { LessonStore } from './lesson-store.svelte.ts';
  import Prediction from './Prediction.svelte';
  import Sentence from './Sentence.svelte';
  import Takeaway from './Takeaway.svelte';

  const { lesson }: { readonly lesson: LessonStore } = $props();
  const labWindow = useLabWindow();
  const { course, cursor, source } = labWindow;
  const text = useText();
  const { t } = text;
  const { page, prediction, run, view } = $derived(lesson);
  const messages = $derived(view.text[text.language]);
  const options = $derived(listOptions(messages, run));
  const { headline, body } = $derived(
    page?.text[text.language] ?? { headline: messages.question, body: messages.intro },
  );
  const objects = new FigureObjects();
  const sentences = $derived(findPhrases(headline, body, objects.list));
  const runs = $derived(
    (page?.kind === 'experiment' ? [lesson.original, lesson.edited] : [run]).filter((each) => each !== null),
  );
  const nextLabel = $derived.by(() => {
    if (page?.kind === 'takeaway' && course.isChapterEnd && course.nextChallenge) return 'challenge.open';
    if (page?.kind === 'takeaway') return course.isChapterEnd ? 'lesson.finish' : 'lesson.nextLesson';
    if (lesson.killed && page?.kind === 'answer') return 'lesson.undoKill';
    return lesson.isAwaitingPrediction && prediction === undefined ? 'lesson.skip' : 'lesson.next';
  });
  const isTextOnly = $derived(page?.kind !== 'takeaway' && page?.figure.panels.length === 0);
  let controls: HTMLElement | undefined = $state();
  const hasPages = $derived(page !== undefined);
  // Runs again with the first page, because the palette restores its own focus when it closes.
  $effect(() => {
    void hasPages;
    if (!labWindow.isPresenting && !document.querySelector('dialog[open], [role="dialog"]'))
      focusNext(controls);
  });

  // A page moves the cursor when it is opened or its run becomes the source. When something else moves the cursor, the page follows.
  $effect.pre(() => {
    if (run === null || source.id !== run.source) return;
    const shown = lesson;
    shown.onPage = () => {
      if (source.id === shown.run?.source) void cursor.moveTo(shown.position);
    };
    untrack(shown.onPage);
    $effect.pre(() => {
      const { target } = cursor;
      untrack(() => shown.follow(target));
    });
    return () => (shown.onPage = () => undefined);
  });
  /** Read once, so that leaving for the sandbox does not open a second dialog. */
  const resumed = untrack(() => lesson.programInUse);
</script>

<div class="top" bind:this={controls}>
  <p>
    <button type="button" class="link" onclick={() => course.showChapter()}>
      {t(`chapter.${course.chapter}`)}
    </button>
    / {messages.title}
  </p>
  <nav aria-label={t('lesson.pages')}>
    {#each lesson.pages as { kind }, index (index)}
      <button
        type="button"
        aria-current={index === lesson.index ? 'step' : undefined}
        onclick={() => lesson.goTo(index)}
      >
        {kind === 'experiment' || kind === 'takeaway' ? t(`lesson.${kind}`) : index + 1}
      </button>
    {/each}
  </nav>
  <Button
    icon={ChevronLeft}
    isRepeatable
    disabled={lesson.index === 0 && !lesson.killed}
    onclick={() => lesson.goTo(lesson.index - 1)}
    >{t('lesson.back')}</Button
  >
  <Button
    kind={lesson.isAwaitingPrediction ? 'normal' : 'primary'}
    keyHint="Space"
    data-primary
    isRepeatable={nextLabel === 'lesson.next'}
    isBusy={page === undefined && lesson.isRunning}
    onclick={() => course.advance()}
    >{t(nextLabel)}</Button
  >
</div>
<div class={['narration', { alone: isTextOnly }]} aria-live="polite">
  <h1><Sentence parts={sentences.headline} /></h1>
  {#if page?.kind === 'prediction'}
    <Prediction {lesson} />
  {:else}
    <p class="body"><Sentence parts={sentences.body} /></p>
  {/if}
  {#if page?.kind === 'answer' && typeof prediction === 'number'}
    {const isCorrect = $derived(prediction === lesson.answer)}
    <p class="feedback">
      <Chip
        glyph={isCorrect ? 'holds' : 'fails'}
        label={t(isCorrect ? 'lesson.correct' : 'lesson.incorrect')}
      />
      <span>{t('lesson.yourAnswer', { answer: options[prediction] ?? '' })}</span>
      {#if !isCorrect}
        <b>{t('lesson.answer', { answer: options[lesson.answer] ?? '' })}</b>
      {/if}
    </p>
  {:else if page?.kind === 'experiment'}
    <LessonControl {lesson} />
  {/if}
</div>
{#if lesson.failure}
  <ErrorBlock isBar title={t('lesson.error')} {...formatFailureDetails(lesson.failure, text)}>
    {#snippet actions()}
      <Button onclick={() => void lesson.choose(lesson.choice)}>{t('lesson.again')}</Button>
    {/snippet}
  </ErrorBlock>
{/if}
{#if page?.kind === 'takeaway'}
  <Takeaway lesson={view} disk={page.figure.disk} />
{:else if page && !isTextOnly && !labWindow.isPresenting}
  <div class={['figures', { coded: page.code }]} {@attach objects.track}>
    {#each runs as each (each.source)}
      <LessonFigure {lesson} run={each} isCompared={runs.length > 1} />
    {/each}
    {#if page.code}
      <CodePanel excerpt={page.code} />
    {/if}
  </div>
{:else if page === undefined && lesson.isRunning}
  <EmptyState
    title={t('lesson.running')}
    action={{ label: t('action.cancel'), onSelect: () => course.showChapter() }}
  />
{/if}
{#if resumed && lesson.programInUse}
  <ProgramDialog source={resumed} showsExercises onClose={() => (lesson.programInUse = null)} />
{/if}

<style>
  .top,
  nav,
  .feedback {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 8px;
  }
  .top {
    justify-content: end;
  }
  .top p {
    flex: 1 0 auto;
    padding-left: 4px;
    color: var(--text-2);
  }
  nav {
    gap: 2px;
  }
  nav button {
    min-width: 26px;
    height: 26px;
    padding: 0 8px;
    border: 0;
    border-radius: 13px;
    background: none;
    color: var(--text-2);
    font: inherit;
    cursor: pointer;
  }
  nav button:hover {
    background: var(--bg-4);
  }
  nav button[aria-current] {
    background: var(--accent);
    color: var(--accent-text);
  }
  .narration {
    display: grid;
    flex: none;
    align-content: start;
    gap: 6px;
    min-height: 5.75rem;
    padding: 0 4px;
    font-size: var(--fs-read);
  }
  .alone {
    --fs-headline: 1.75rem;
    --fs-lead: 1.125rem;
    flex: 1;
    align-content: center;
    align-self: center;
    gap: 14px;
    width: min(100%, 48rem);
    padding-bottom: 5rem;
  }
  h1 {
    font-size: var(--fs-headline);
    font-weight: var(--fw-strong);
    line-height: 1.3;
  }
  .body {
    max-width: 72rem;
    color: var(--text-2);
    font-size: var(--fs-lead);
    line-height: 1.5;
  }
  .feedback {
    column-gap: 16px;
  }
  .figures {
    display: grid;
    flex: 1;
    grid-auto-rows: minmax(26rem, 1fr);
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 420px), 1fr));
    gap: var(--gutter);
    min-height: 0;
  }
  @media (min-width: 1200px) {
    .coded {
      grid-template-columns: minmax(0, 8fr) minmax(0, 5fr);
    }
  }
  .figures:has(> :global([data-flat]:first-child + *)) {
    grid-auto-rows: minmax(15rem, 1fr);
    grid-template-columns: minmax(0, 1fr);
  }
</style>
