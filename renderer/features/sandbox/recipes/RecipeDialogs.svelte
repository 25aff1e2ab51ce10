<script lang="ts">
  /** The dialogs in which a recipe is chosen and confirmed, above the sandbox or its presenter view. */
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Dialog from '../../../ui/overlays/Dialog.svelte';
  import BrokerCountDialog from '../../settings/BrokerCountDialog.svelte';
  import RecipeList from './RecipeList.svelte';
  import { useRecipes } from './recipe-store.svelte.ts';

  const recipes = useRecipes();
  const { t } = useText();
</script>

{#if recipes.isListOpen}
  <Dialog bind:isOpen={recipes.isListOpen} title={t('sandbox.suggestions')} width={720}
    ><RecipeList /></Dialog
  >
{:else if recipes.unconfirmed}
  {const recipe = $derived(recipes.unconfirmed)}
  <BrokerCountDialog
    onRestart={() => recipes.restartWith(recipe)}
    onClose={() => (recipes.unconfirmed = null)}
  />
{/if}
