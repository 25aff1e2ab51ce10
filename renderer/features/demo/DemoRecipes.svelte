<script lang="ts">
  /** The sandbox's fencing recipes, offered at the end of the demo. */
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { useRecipes } from '../sandbox/recipes/recipe-store.svelte.ts';
  import { RECIPES } from '../sandbox/recipes/recipes.ts';

  /** `isStage` makes the text large enough for an audience. */
  const { isStage = false }: { readonly isStage?: boolean } = $props();
  const { demo, session } = useLabWindow();
  const recipes = useRecipes();
  const { t } = useText();
  const offered = $derived(
    RECIPES.filter(({ subject, needs }) => subject === 'fencing' && !(needs && session.lacks(needs))),
  );
</script>

{#if demo.next.kind === 'end' || demo.next.kind === 'inspect'}
  <nav class={{ stage: isStage }} aria-label={t('demo.recipes')}>
    <span>{t('demo.recipes')}</span>
    {#each offered as recipe (recipe.id)}
      <button
        type="button"
        class="link"
        title={t(`recipe.${recipe.id}.about`)}
        onclick={() => void recipes.open(recipe)}
      >
        {t(`recipe.${recipe.id}`)}
      </button>
    {/each}
  </nav>
{/if}

<style>
  nav {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 1.5em;
    color: var(--text-2);
    font-size: var(--fs-lead);
  }
  .stage {
    font-size: calc(18 * var(--unit));
  }
</style>
