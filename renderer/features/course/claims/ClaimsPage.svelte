<script lang="ts">
  /** Every claim with links to its lessons. Those that are often taught wrongly come first. */

  import type { ClaimStatus } from '#core/lab-api/views/scenario-text.ts';
  import { CLAIM_IDS, type ClaimId } from '#core/lab-api/views/scenario-views.ts';
  import { combineKnown } from '../../../app/connection/live-view.svelte.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import ScreenHeader from '../../../ui/ScreenHeader.svelte';
  import ClaimItem from './ClaimItem.svelte';

  const labWindow = useLabWindow();
  const { course } = labWindow;
  const text = useText();
  const { t } = text;
  const listed = $derived(CLAIM_IDS.filter((id) => id !== course.foundClaim));
  const falseClaims = $derived(listClaims('false'));
  const outdated = $derived(listClaims('outdated'));
  const others = $derived(listed.filter((id) => !falseClaims.includes(id) && !outdated.includes(id)));

  /** Returns the claims that have a status, or a misconception with that status. */
  function listClaims(wanted: ClaimStatus): readonly ClaimId[] {
    return listed.filter((id) => {
      const claim = course.claimText.value?.en.claims[id];
      return [claim, ...(claim?.misconceptions ?? [])].some((each) => each?.status === wanted);
    });
  }
</script>

{#snippet list(claims: readonly ClaimId[])}
  {#each claims as claim (claim)}
    <ClaimItem {claim}>
      {#each course.lessons.value.filter((lesson) => lesson.claims.includes(claim)) as lesson (lesson.id)}
        <button type="button" class="link" onclick={() => labWindow.openLesson(lesson.id)}>
          {t('claims.lesson', { title: lesson.text[text.language].title })}
        </button>
      {/each}
    </ClaimItem>
  {/each}
{/snippet}

<ScreenHeader title={t('claims.title')}>
  <Button onclick={() => course.showChapter()} {@attach (button) => button.focus()}
    >{t('claims.back')}</Button
  >
</ScreenHeader>
<div>
  <p>{t('claims.about')}</p>
  <KnownContent known={combineKnown(course.claimText, course.scenarios)}>
    {@render list(course.foundClaim ? [course.foundClaim] : [])}
    <h2>{t('claims.outdated')}</h2>
    {@render list(outdated)}
    <h2>{t('claims.false')}</h2>
    {@render list(falseClaims)}
    <details>
      <summary>{t('claims.others', { count: others.length })}</summary>
      {@render list(others)}
    </details>
  </KnownContent>
</div>

<style>
  p {
    color: var(--text-2);
  }
  h2,
  summary {
    margin-top: 16px;
    font-size: var(--fs-lead);
    font-weight: var(--fw-strong);
  }
</style>
