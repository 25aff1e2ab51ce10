<script lang="ts">
  /** The sandbox screen: the user’s clients and topics, and their current status. */
  import CircleStop from '@lucide/svelte/icons/circle-stop';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import { setHighlight } from '../../ui/controls/highlight.ts';
  import KnownContent from '../../ui/KnownContent.svelte';
  import Dialog from '../../ui/overlays/Dialog.svelte';
  import Panel from '../../ui/Panel.svelte';
  import BackToLesson from '../course/lesson/BackToLesson.svelte';
  import RejectedWriteList from '../processes/inspector/RejectedWriteList.svelte';
  import BrokerCountDialog from '../settings/BrokerCountDialog.svelte';
  import Headline from './Headline.svelte';
  import ProducerDialog from './producer/ProducerDialog.svelte';
  import RecipeGuide from './recipes/RecipeGuide.svelte';
  import RecipeList from './recipes/RecipeList.svelte';
  import { useRecipes } from './recipes/recipe-store.svelte.ts';
  import { getControlName } from './recipes/recipes.ts';
  import SandboxTabs from './SandboxTabs.svelte';
  import { useSandbox } from './sandbox-store.svelte.ts';

  const labWindow = useLabWindow();
  const { labStore, cursor } = labWindow;
  const sandbox = useSandbox();
  const text = useText();
  const recipes = useRecipes();
  let isSuggestionsOpen = $state(false);

  setHighlight(() => {
    const step = recipes.step.value;
    if (step === null || cursor.isPast) return undefined;
    return recipes.isShown ? getControlName(step) : 'showRecipe';
  });
</script>

<h1 class="sr-only">{text.t('area.sandbox')}</h1>
<KnownContent known={(labStore.processes.isLoaded ? labStore.system : labStore.processes).known}>
  <Headline>
    <BackToLesson />
    <Button disabled={cursor.isPast} onclick={() => (isSuggestionsOpen = true)}
      >{text.t('sandbox.suggestions')}</Button
    >
  </Headline>
  <SandboxTabs>
    <RecipeGuide />
    {#if labStore.autoProducers.length > 0}
      <Button
        size="small"
        icon={CircleStop}
        disabled={cursor.isPast}
        onclick={() => void labWindow.attempt(() => sandbox.stopAll())}
        >{text.t('sandbox.stopAll')}</Button
      >
    {/if}
  </SandboxTabs>
  {#if labStore.rejectedWithoutLane.value.length > 0}
    <Panel title={text.t('rejection.withoutLane')}>
      <div class="rejected"><RejectedWriteList writes={labStore.rejectedWithoutLane.value} /></div>
    </Panel>
  {/if}
</KnownContent>
{#if isSuggestionsOpen}
  <Dialog bind:isOpen={isSuggestionsOpen} title={text.t('sandbox.suggestions')} width={720}>
    <RecipeList onSelect={() => (isSuggestionsOpen = false)} />
  </Dialog>
{:else if recipes.unconfirmed}
  {@const recipe = recipes.unconfirmed}
  <BrokerCountDialog
    onRestart={() => recipes.restartWith(recipe)}
    onClose={() => (recipes.unconfirmed = null)}
  />
{:else if sandbox.producerDialog}
  <ProducerDialog {...sandbox.producerDialog} />
{/if}

<style>
  .rejected {
    max-height: 96px;
  }
</style>
