<script lang="ts">
  /** Every claim with links to its lessons. Those that are wrong or depend on the Kafka version come first. */

  import { CLAIM_IDS, type ClaimId } from '#core/lab-api/views/scenario-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import ScreenHeader from '../../../ui/ScreenHeader.svelte';
  import ClaimItem from './ClaimItem.svelte';

  /** The claims that a Kafka release changed. Those without a release were never true as stated. */
  const DIFFERENCES: readonly { readonly release?: string; readonly claims: readonly ClaimId[] }[] = [
    { release: '4.0', claims: ['C14', 'C33', 'C40'] },
    { release: '3.3', claims: ['C06', 'C08'] },
    { release: '3.0', claims: ['C27'] },
    { release: '2.4', claims: ['C04'] },
    { claims: ['C28', 'C41'] },
  ];
  const OTHERS = CLAIM_IDS.filter((claim) => !DIFFERENCES.some(({ claims }) => claims.includes(claim)));

  const labWindow = useLabWindow();
  const { course } = labWindow;
  const text = useText();
  const { t } = text;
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
  {#each DIFFERENCES as { release, claims } (claims)}
    <h2>{release ? t('claims.changed', { release }) : t('claims.inexact')}</h2>
    {@render list(claims)}
  {/each}
  <details>
    <summary>{t('claims.others', { count: OTHERS.length })}</summary>
    {@render list(OTHERS)}
  </details>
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
