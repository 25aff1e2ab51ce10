<script lang="ts">
  /** The Course area: a lesson, the table of claims, or the chapters. */

  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import CourseIndex from './CourseIndex.svelte';
  import ClaimsPage from './claims/ClaimsPage.svelte';
  import LessonScreen from './lesson/LessonScreen.svelte';

  const { course } = useLabWindow();
</script>

{#if course.lesson}
  {#key course.lesson}
    <LessonScreen lesson={course.lesson} />
  {/key}
{:else if course.isClaimsPageShown}
  <ClaimsPage />
{:else}
  <CourseIndex />
{/if}
