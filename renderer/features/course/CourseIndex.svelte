<script lang="ts">
  /** The chapters with the learner's progress, beside the selected chapter. */

  import {
    CHALLENGE_IDS,
    CHAPTER_IDS,
    CHAPTER_LESSONS,
    LESSON_IDS,
    OPTIONAL_LESSONS,
  } from '#core/lab-api/course-outline.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Progress from '../../ui/Progress.svelte';
  import ChapterPage from './ChapterPage.svelte';
  import CourseRow from './CourseRow.svelte';

  const labWindow = useLabWindow();
  const { course } = labWindow;
  const text = useText();
  const { t } = text;
  const { nextItem } = $derived(course);
  const done = $derived(LESSON_IDS.filter((id) => course.isFinished(id)).length);
  const isNew = $derived(done === 0 && nextItem === course.lessons.value[0]);
  const progress = $derived(t('course.progress', { done, count: LESSON_IDS.length }));
  const solved = $derived(CHALLENGE_IDS.filter((id) => course.isFinished(id)).length);
  const missed = $derived(course.lessons.value.filter(({ id }) => course.progress.value[id]?.isMissed));

  /** Takes the focus if it was on a page that has just closed. */
  function adoptFocus(button: HTMLElement): void {
    if (document.activeElement === document.body) button.focus();
  }
</script>

<header>
  <div>
    <h1>{t('course.title')}</h1>
    <p>{t('course.subtitle', { count: CHAPTER_IDS.length })}</p>
  </div>
  {#if nextItem}
    <Button
      kind="primary"
      onclick={() =>
        'chapter' in nextItem ? labWindow.openChallenge(nextItem.id) : labWindow.openLesson(nextItem.id)}
      {@attach adoptFocus}
    >
      {t(isNew ? 'course.start' : 'course.continue', { title: nextItem.text[text.language].title })}
    </Button>
  {:else if done > 0}
    <Button kind="primary" onclick={() => course.showEnding()} {@attach adoptFocus}
      >{t('ending.link')}</Button
    >
  {/if}
</header>
<div class="columns">
  <section aria-label={t('course.chapters')}>
    <ul>
      {#each CHAPTER_IDS as chapter, index (chapter)}
        <CourseRow
          marker={index + 1}
          title={t(`chapter.${chapter}`)}
          summary={t(`chapter.${chapter}.question`)}
          isDone={course.isChapterFinished(chapter)}
          isOptional={CHAPTER_LESSONS[chapter].every((id) => OPTIONAL_LESSONS.has(id))}
          isCurrent={chapter === course.chapter}
          onOpen={() => course.showChapter(chapter)}
        />
      {/each}
    </ul>
    {#if missed.length > 0}
      <div class="block review">
        <h2>{t('course.review', { count: missed.length })}</h2>
        {#each missed as lesson (lesson.id)}
          <button type="button" class="link" onclick={() => labWindow.openLesson(lesson.id)}>
            {lesson.text[text.language].question}
          </button>
        {/each}
      </div>
    {/if}
    <div class="block progress">
      <Progress label={progress} value={done / LESSON_IDS.length} />
      <p>{progress}</p>
      <p>{t('challenge.progress', { solved, count: CHALLENGE_IDS.length })}</p>
      <button type="button" class="link" onclick={() => course.showClaims()}>
        {t('claims.title')}
      </button>
    </div>
  </section>
  <section aria-label={t(`chapter.${course.chapter}`)}><ChapterPage chapter={course.chapter} /></section>
</div>

<style>
  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 16px;
    padding: 6px 4px;
  }
  h1 {
    font-size: var(--fs-headline);
    font-weight: var(--fw-strong);
  }
  h2 {
    font-size: var(--fs-base);
    font-weight: var(--fw-strong);
  }
  p {
    color: var(--text-2);
  }
  .columns {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(250px, 2fr) 5fr;
    gap: var(--gutter);
    min-height: 0;
  }
  section {
    display: flex;
    flex-direction: column;
    overflow: auto;
    border: 1px solid var(--line);
    border-radius: var(--r-3);
    background: var(--bg-2);
  }
  .block {
    display: grid;
    gap: 4px;
    padding: 10px 14px;
  }
  .link {
    text-align: left;
  }
  /* A long list scrolls, so that the progress stays in view. */
  .review {
    align-content: start;
    min-height: 4.5rem;
    padding-bottom: 0;
    overflow: auto;
  }
  .progress {
    margin-top: auto;
  }
</style>
