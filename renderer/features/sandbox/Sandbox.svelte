<script lang="ts">
  /** The sandbox screen: the user’s clients and topics, and their current status. */
  import CircleStop from '@lucide/svelte/icons/circle-stop';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import KnownContent from '../../ui/KnownContent.svelte';
  import Panel from '../../ui/Panel.svelte';
  import BackToLesson from '../course/lesson/BackToLesson.svelte';
  import RejectedWriteList from '../processes/inspector/RejectedWriteList.svelte';
  import Headline from './Headline.svelte';
  import NextBar from './next/NextBar.svelte';
  import ProducerDialog from './producer/ProducerDialog.svelte';
  import { useRecipes } from './recipes/recipe-store.svelte.ts';
  import RecordsPanel from './records/RecordsPanel.svelte';
  import SandboxTabs from './SandboxTabs.svelte';
  import { useSandbox } from './sandbox-store.svelte.ts';

  const labWindow = useLabWindow();
  const { labStore, cursor } = labWindow;
  const sandbox = useSandbox();
  const text = useText();
  const recipes = useRecipes();
  let header: HTMLElement | undefined = $state();
  let heldHeight: string | undefined = $state();

  /** The inspector narrows the headline. Its further lines must not push a pressed record down while the pointer is on the logs. */
  function holdHeader({ target, pointerType }: PointerEvent): void {
    const logs = target instanceof Element && target.closest('[role="gridcell"]')?.closest('[data-scroller]');
    if (!logs || !header || pointerType !== 'mouse') return;
    heldHeight = getComputedStyle(header).height;
    logs.addEventListener('pointerleave', () => (heldHeight = undefined), { once: true });
  }
</script>

<svelte:window onpointerdown={holdHeader} onkeydown={() => (heldHeight = undefined)} />

<h1 class="sr-only">{text.t('area.sandbox')}</h1>
<KnownContent known={sandbox.known}>
  <!-- An answer has a headline of its own. -->
  {#if sandbox.tab !== 'whatIf'}
    <div class="header" style:height={heldHeight} style:overflow-y={heldHeight && 'auto'} bind:this={header}>
      <Headline>
        <BackToLesson />
        <Button disabled={cursor.isPast} onclick={() => (recipes.isListOpen = true)}
          >{text.t('sandbox.suggestions')}</Button
        >
      </Headline>
      {#if labWindow.presented === null}
        <NextBar />
      {/if}
    </div>
  {/if}
  <SandboxTabs>
    <span class="space"></span>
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
  {#if labWindow.presented === null}
    <RecordsPanel />
  {/if}
  {#if labStore.rejectedWithoutLane.value.length > 0}
    <Panel title={text.t('rejection.withoutLane')}>
      <div class="rejected"><RejectedWriteList writes={labStore.rejectedWithoutLane.value} /></div>
    </Panel>
  {/if}
</KnownContent>
{#if sandbox.producerDialog}
  <ProducerDialog {...sandbox.producerDialog} />
{/if}

<style>
  .header {
    display: flex;
    flex: none;
    flex-direction: column;
    gap: var(--gutter);
  }
  .rejected {
    max-height: 96px;
  }
</style>
