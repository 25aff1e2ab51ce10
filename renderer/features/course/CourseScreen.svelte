<script lang="ts">
  /** The Course area: a lesson, a challenge, the table of claims, or the chapters. */

  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import ChallengeScreen from '../challenge/ChallengeScreen.svelte';
  import CourseIndex from './CourseIndex.svelte';
  import ClaimsPage from './claims/ClaimsPage.svelte';
  import LessonScreen from './lesson/LessonScreen.svelte';

  const { course } = useLabWindow();
</script>

{#if course.lesson}
  {#key course.lesson}
    <LessonScreen lesson={course.lesson} />
  {/key}
{:else if course.challenge}
  {#key course.challenge}
    <ChallengeScreen store={course.challenge} />
  {/key}
{:else if course.isClaimsPageShown}
  <ClaimsPage />
{:else}
  <CourseIndex />
{/if}
