<script lang="ts">
  /** The Course area: a lesson, a challenge, the table of claims, the last page, or the chapters. */

  import { combineKnown } from '../../app/connection/live-view.svelte.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import KnownContent from '../../ui/KnownContent.svelte';
  import ChallengeScreen from '../challenge/ChallengeScreen.svelte';
  import CourseIndex from './CourseIndex.svelte';
  import ClaimsPage from './claims/ClaimsPage.svelte';
  import EndingPage from './EndingPage.svelte';
  import LessonScreen from './lesson/LessonScreen.svelte';

  const { course } = useLabWindow();
</script>

<KnownContent known={combineKnown(course.lessons, course.challenges, course.progress)}>
  {#if course.lesson}
    {#key course.lesson}
      <LessonScreen lesson={course.lesson} />
    {/key}
  {:else if course.challenge}
    {#key course.challenge}
      <ChallengeScreen store={course.challenge} />
    {/key}
  {:else if course.page === 'claims'}
    {#key course.foundClaim}
      <ClaimsPage />
    {/key}
  {:else if course.page === 'ending'}
    <EndingPage />
  {:else}
    <CourseIndex />
  {/if}
</KnownContent>
