<script lang="ts">
  /** The recipe in progress and its next step. */
  import X from '@lucide/svelte/icons/x';
  import { untrack } from 'svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatTitle } from '../../../drawings/system/message-cards.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import { useRecipes } from './recipe-store.svelte.ts';
  import type { Recipe } from './recipes.ts';

  const labWindow = useLabWindow();
  const { cursor, inspected, session, labStore } = labWindow;
  const recipes = useRecipes();
  const { t } = useText();
  const step = $derived(recipes.step.value);
  let followedId = recipes.processId;

  // Follow the steps from one client to another, but keep the user's selection otherwise.
  $effect(() => {
    if (recipes.processId !== followedId) untrack(() => recipes.show());
    followedId = recipes.processId;
  });

  const selectedOffset = $derived(inspected.batch?.batch.baseOffset);
  $effect(() => {
    if (selectedOffset !== undefined) untrack(() => recipes.step.invalidate());
  });

  const otherVersion = $derived(
    labStore.findProcess(recipes.processId ?? '')?.transactionVersion === 1 ? 2 : 1,
  );

  async function repeat(recipe: Recipe): Promise<void> {
    await labWindow.setTransactionVersion(otherVersion);
    await recipes.start(recipe);
  }
</script>

<div class="guide space">
  <p role="status" aria-label={t('recipe.guide')}>
    {#if recipes.starting}
      <b>{t(`recipe.${recipes.starting.id}`)}</b> {t('recipe.starting')}
    {:else if recipes.active && step && !cursor.isPast}
      <b>{t(`recipe.${recipes.active.recipe.id}`)}</b>
      {t(`recipe.step.${step.name}`, {
        nodeId: step.nodeId ?? 0,
        message: step.message ? formatTitle(step.message, t) : '',
        isRetry: String(step.message?.isRetry),
      })}
    {/if}
  </p>
  {#if step && !recipes.starting && !cursor.isPast}
    {#if step.name !== 'done' && !recipes.isShown}
      <Button size="small" name="showRecipe" onclick={() => recipes.show()}>{t('recipe.show')}</Button>
    {:else if step.name === 'done' &&
      recipes.active?.recipe.comparesVersions &&
      session.lab?.profile === '4.x'}
      {@const { recipe } = recipes.active}
      <Button size="small" kind="primary" onclick={() => repeat(recipe)}
        >{t('recipe.repeat', { version: otherVersion })}</Button
      >
    {/if}
    <IconButton size="small" icon={X} label={t('recipe.close')} onclick={() => recipes.close()} />
  {/if}
</div>

<style>
  .guide {
    display: flex;
    align-items: center;
    gap: 6px;
    color: var(--accent);
  }
  .guide:has(b) {
    min-width: 240px;
  }
  b {
    margin-inline: 8px 4px;
    color: var(--text-1);
  }
</style>
