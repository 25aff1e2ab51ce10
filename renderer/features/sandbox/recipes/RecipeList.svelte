<script lang="ts">
  /** The sandbox's recipes. Each starts with one click. */
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import { useRecipes } from './recipe-store.svelte.ts';
  import { RECIPES, type Recipe } from './recipes.ts';

  /** `only` limits the list to one subject. */
  const { only }: { readonly only?: Recipe['subject'] } = $props();
  const listed = $derived(RECIPES.filter(({ subject }) => subject === (only ?? subject)));
  const recipes = useRecipes();
  const { session, cursor } = useLabWindow();
  const text = useText();
</script>

<ul aria-label={text.t('sandbox.suggestions')}>
  {#each Map.groupBy(listed, ({ subject }) => subject) as [subject, members] (subject)}
    <li>
      <h3>{text.t(`recipe.subject.${subject}`)}</h3>
      <ul>
        {#each members as recipe (recipe.id)}
          {const isUnsupported = $derived(recipe.needs !== undefined && session.lacks(recipe.needs))}
          <li>
            <button
              type="button"
              disabled={isUnsupported || cursor.isPast || recipes.starting !== null}
              onclick={() => {
                recipes.isListOpen = false;
                void recipes.start(recipe);
              }}
            >
              <b>{text.t(`recipe.${recipe.id}`)}</b>
              <span>{text.t(isUnsupported ? 'recipe.unsupported' : `recipe.${recipe.id}.about`)}</span>
            </button>
          </li>
        {/each}
      </ul>
    </li>
  {/each}
</ul>

<style>
  h3 {
    margin-bottom: 3px;
    color: var(--text-2);
    font-size: var(--fs-base);
  }
  li + li > h3 {
    margin-top: 8px;
  }
  ul ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 240px), 1fr));
    gap: 6px;
  }
  button {
    display: grid;
    align-content: start;
    width: 100%;
    height: 100%;
    padding: 6px 10px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-3);
    background: var(--bg-2);
    text-align: left;
  }
  button:hover {
    background: var(--bg-3);
  }
  b {
    font-size: var(--fs-read);
  }
  span {
    color: var(--text-2);
  }
  button:disabled {
    opacity: 0.6;
    pointer-events: none;
  }
</style>
