<script lang="ts">
  /** The recipe in progress: its next step and the reason for it or, at its end, the result with its buttons. */
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import GuideBar from '../next/GuideBar.svelte';
  import NextButton from '../next/NextButton.svelte';
  import { useWhatIf } from '../what-if/what-if-store.svelte.ts';
  import { formatAction, formatProgress } from './format-progress.ts';
  import { useRecipes } from './recipe-store.svelte.ts';

  const { isOnSlide }: { readonly isOnSlide: boolean } = $props();
  const labWindow = useLabWindow();
  const { cursor, session, selection } = labWindow;
  const recipes = useRecipes();
  const whatIf = useWhatIf();
  const { t } = useText();
  const { run, starting } = $derived(recipes);
  const recipe = $derived(starting ?? run?.recipe);
  const progress = $derived(starting || cursor.isPast ? null : recipes.progress.value);
  const status = $derived(progress?.status);
  const otherVersion = $derived(session.lab?.transactionVersion === 2 ? 1 : 2);
</script>

{#if recipe}
  <GuideBar
    {status}
    {isOnSlide}
    label={t('recipe.guide')}
    closeLabel={t('recipe.close')}
    onClose={starting ? undefined : () => recipes.close()}
  >
    {#if !cursor.isPast}
      <b>{t(`recipe.${recipe.id}`)}</b>
    {/if}
    {#if run && progress}
      {formatProgress(run, progress, t)}
    {:else}
      {t(cursor.isPast ? 'recipe.rewound' : starting ? 'recipe.starting' : 'ui.loading')}
    {/if}
    {#snippet actions()}
      {#if progress?.status === 'running'}
        <NextButton name="recipeStep">{formatAction(progress.action, session.brokerCount, t)}</NextButton>
      {:else if run && progress}
        {#if progress.status === 'reached'}
          {const { marker } = $derived(progress)}
          {const result = $derived(formatProgress(run, progress, t))}
          {#if marker}
            <Button onclick={() => selection.selectBatch(marker, marker.offset)}
              >{t('recipe.showMarker')}</Button
            >
          {/if}
          {#if !isOnSlide && !session.isRemote}
            <Button onclick={() => whatIf.open()}>{t('whatIf.open')}</Button>
          {/if}
          <Button onclick={() => labWindow.openExport({ run: run.recorded, result })}
            >{t('recipe.export')}</Button
          >
        {/if}
        {#if status === 'reached' && recipe.comparesVersions && session.lab?.profile === '4.x'}
          <Button onclick={() => recipes.repeatUnder(otherVersion)}
            >{t('recipe.repeat', { version: otherVersion })}</Button
          >
        {:else}
          <Button onclick={() => recipes.start(recipe)}>{t('recipe.again')}</Button>
        {/if}
      {/if}
    {/snippet}
  </GuideBar>
{/if}
