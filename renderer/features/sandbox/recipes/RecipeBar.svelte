<script lang="ts">
  /** The recipe in progress: its next step and the reason for it or, at its end, the result with its buttons. */
  import Check from '@lucide/svelte/icons/check';
  import X from '@lucide/svelte/icons/x';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import NextButton from '../next/NextButton.svelte';
  import { formatAction, formatProgress } from './format-progress.ts';
  import { useRecipes } from './recipe-store.svelte.ts';
  import type { Recipe } from './recipes.ts';

  const { isOnSlide = false }: { readonly isOnSlide?: boolean } = $props();
  const labWindow = useLabWindow();
  const { cursor, session, selection } = labWindow;
  const recipes = useRecipes();
  const { t } = useText();
  const { run, starting } = $derived(recipes);
  const recipe = $derived(starting ?? run?.recipe);
  const progress = $derived(starting || cursor.isPast ? null : recipes.progress.value);
  const status = $derived(progress?.status);
  const otherVersion = $derived(session.lab?.transactionVersion === 2 ? 1 : 2);
  let bar: HTMLElement | undefined = $state();

  // The focused button is about to be replaced. Another button must not get the focus, or one more Enter would press it.
  $effect.pre(() => {
    void status;
    if (bar?.contains(document.activeElement)) bar.focus({ preventScroll: true });
  });

  // The focus ring of the button that started the run would look like the ring of its step.
  $effect(() => {
    if (run && document.activeElement?.matches('body, main button')) bar?.focus({ preventScroll: true });
  });

  async function repeat(repeated: Recipe): Promise<void> {
    await labWindow.setTransactionVersion(otherVersion);
    await recipes.start(repeated);
  }
</script>

{#if recipe}
  <div class={['bar', status, { slide: isOnSlide }]} data-status={status} tabindex="-1" bind:this={bar}>
    {#if status === 'reached'}
      <Check size={18} role="img" aria-label={t('recipe.reached')} />
    {/if}
    <p role="status" aria-label={t('recipe.guide')}>
      {#if !cursor.isPast}
        <b>{t(`recipe.${recipe.id}`)}</b>
      {/if}
      {#if run && progress}
        {formatProgress(run, progress, t)}
      {:else}
        {t(cursor.isPast ? 'recipe.rewound' : starting ? 'recipe.starting' : 'ui.loading')}
      {/if}
    </p>
    {#if progress?.status === 'running'}
      <NextButton name="recipeStep">{formatAction(progress.action, session.brokerCount, t)}</NextButton>
    {:else if run && progress}
      {#if progress.status === 'reached'}
        {@const { marker } = progress}
        {@const result = formatProgress(run, progress, t)}
        {#if marker}
          <Button onclick={() => selection.selectBatch(marker, marker.offset)}
            >{t('recipe.showMarker')}</Button
          >
        {/if}
        <Button onclick={() => labWindow.openExport({ run: run.recorded, result })}
          >{t('recipe.export')}</Button
        >
      {/if}
      {#if status === 'reached' && recipe.comparesVersions && session.lab?.profile === '4.x'}
        <Button onclick={() => repeat(recipe)}>{t('recipe.repeat', { version: otherVersion })}</Button>
      {:else}
        <Button onclick={() => recipes.start(recipe)}>{t('recipe.again')}</Button>
      {/if}
    {/if}
    <IconButton
      icon={X}
      label={t('recipe.close')}
      disabled={starting !== null}
      onclick={() => recipes.close()}
    />
  </div>
{/if}

<style>
  /* Room for two lines, so that the picture stays in place from step to step. */
  .bar {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    justify-content: end;
    gap: 2px 8px;
    min-height: calc(2lh + 8px);
    padding: 3px 8px 3px 14px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-3);
    outline: none;
    background: var(--bg-2);
    font-size: var(--fs-lead);
    line-height: 1.2;
  }
  .reached {
    border-color: var(--status-committed);
    background: var(--status-committed-tint);
  }
  .missed {
    border-color: var(--status-open);
    background: var(--status-open-tint);
  }
  .slide {
    --fs-base: calc(18 * var(--unit));
    --fs-micro: var(--fs-base);
    --fs-read: var(--fs-base);
    --fs-lead: var(--fs-base);
    --h-control: calc(36 * var(--unit));
    --h-control-lg: var(--h-control);
    margin-inline: calc(24 * var(--unit));
  }
  p {
    flex: 1 1 16rem;
    overflow-wrap: anywhere;
  }
  b {
    margin-right: 8px;
  }
</style>
