<script lang="ts">
  /** A chapter's introduction, lessons and challenges. */

  import {
    CHAPTER_IDS,
    CHAPTER_LESSONS,
    type ChapterId,
    OPTIONAL_LESSONS,
  } from '#core/lab-api/course-outline.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import ChapterFigure from './ChapterFigure.svelte';
  import CourseRow from './CourseRow.svelte';

  const { chapter }: { readonly chapter: ChapterId } = $props();
  const labWindow = useLabWindow();
  const { course } = labWindow;
  const text = useText();
  const { t } = text;
  const lessons = $derived(CHAPTER_LESSONS[chapter].flatMap((id) => course.findLesson(id) ?? []));
</script>

<div class="intro">
  <div class="text">
    <h2>{CHAPTER_IDS.indexOf(chapter) + 1}. {t(`chapter.${chapter}`)}</h2>
    <p>{t(`chapter.${chapter}.problem`)}</p>
    <p>{t(`chapter.${chapter}.plan`)}</p>
  </div>
  <ChapterFigure {chapter} />
</div>
<ul>
  {#each lessons as lesson, index (lesson.id)}
    <CourseRow
      marker={index + 1}
      title={lesson.text[text.language].title}
      summary={lesson.text[text.language].question}
      isDone={course.isFinished(lesson.id)}
      isOptional={OPTIONAL_LESSONS.has(lesson.id)}
      isCurrent={lesson === course.nextItem}
      onOpen={() => labWindow.openLesson(lesson.id)}
    />
  {/each}
  {#each course.chapterChallenges as challenge, index (challenge.id)}
    <CourseRow
      marker={lessons.length + index + 1}
      title="{t('challenge.name')}: {challenge.text[text.language].title}"
      summary={challenge.text[text.language].breakGoal}
      isDone={course.isFinished(challenge.id)}
      isCurrent={challenge === course.nextItem}
      onOpen={() => course.openChallenge(challenge.id)}
    />
  {/each}
  {#if chapter === CHAPTER_IDS.at(-1)}
    <CourseRow
      marker={lessons.length + course.chapterChallenges.length + 1}
      title={t('ending.link')}
      summary={t('ending.about')}
      isDone={false}
      onOpen={() => course.showEnding()}
    />
  {/if}
</ul>

<style>
  .intro {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 12px 32px;
    padding: 16px 20px;
    border-bottom: 1px solid var(--line);
  }
  .text {
    display: grid;
    flex: 1 1 320px;
    gap: 8px;
  }
  h2 {
    font-size: var(--fs-title);
    font-weight: var(--fw-strong);
  }
  p {
    color: var(--text-2);
    font-size: var(--fs-read);
    line-height: var(--lh-read);
  }
</style>
