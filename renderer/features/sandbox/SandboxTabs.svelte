<script lang="ts">
  /** The system view, or a diagram of the selected client beside the clients' cards. */
  import type { Snippet } from 'svelte';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import ClientStack from '../../drawings/system/ClientStack.svelte';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Select from '../../ui/controls/Select.svelte';
  import Tabs from '../../ui/controls/Tabs.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import KnownContent from '../../ui/KnownContent.svelte';
  import BrokerControls from '../faults/BrokerControls.svelte';
  import ImageMenu from '../images/ImageMenu.svelte';
  import AddClient from './clients/AddClient.svelte';
  import ClientControls from './clients/ClientControls.svelte';
  import CompareTab from './compare/CompareTab.svelte';
  import ProducerDiagram from './diagrams/ProducerDiagram.svelte';
  import SequenceDiagram from './diagrams/SequenceDiagram.svelte';
  import ReplicasTab from './ReplicasTab.svelte';
  import SandboxSystem from './SandboxSystem.svelte';
  import StartAfresh from './StartAfresh.svelte';
  import { createClientScope, TABS, useSandbox } from './sandbox-store.svelte.ts';
  import SteppingControls from './stepping/SteppingControls.svelte';
  import WhatIfTab from './what-if/WhatIfTab.svelte';

  /** `children` follow the tabs in their bar. */
  const { children }: { readonly children: Snippet } = $props();
  const labWindow = useLabWindow();
  const { labStore, session } = labWindow;
  const sandbox = useSandbox();
  const { t } = useText();
  const { process, topic } = $derived(sandbox);
  const selected = $derived(process ?? sandbox.external);
  const tabs = $derived(TABS.filter((id) => id !== 'replicas' || session.brokerCount > 1));
  const tab = $derived(tabs.includes(sandbox.tab) ? sandbox.tab : 'system');
  /** The other tabs measure on clusters of their own. */
  const isLive = $derived(tab !== 'compare' && tab !== 'whatIf');
  const system = $derived(labStore.system.value);
  let panel: HTMLElement | undefined = $state();
</script>

{#snippet diagram()}
  {#if tab === 'compare'}
    <CompareTab />
  {:else if tab === 'whatIf'}
    <WhatIfTab />
  {:else if tab === 'replicas' && topic}
    <ReplicasTab {topic} />
  {:else if tab === 'replicas' || selected === undefined}
    <EmptyState title={t('status.empty')} />
  {:else if tab === 'sequence' && session.lacks('brokerEvents')}
    <EmptyState title={t('remoteLab.noSequence')} text={t('remoteLab.noEvents')} />
  {:else if tab === 'sequence'}
    <SequenceDiagram {...{ scope: createClientScope(selected) }} />
  {:else if process && process.role !== 'consumer'}
    <ProducerDiagram
      {...{ scope: createClientScope(selected) }}
      onConfigure={process.role === 'producer' ? () => void sandbox.openProducerDialog(process) : undefined}
    />
  {:else}
    <EmptyState title={t('sandbox.noBatches')} text={t('sandbox.noBatches.body')} />
  {/if}
{/snippet}

<section class="views" aria-label={t('sandbox.views')}>
  <div class="bar">
    <Tabs
      label={t('sandbox.views')}
      tabs={tabs.map((id) => ({ id, label: t(`sandbox.tab.${id}`) }))}
      selected={tab}
      onSelect={(id) => (sandbox.tab = id)}
    />
    {#if isLive}
      <SteppingControls />
    {/if}
    {@render children()}
    {#if tab === 'replicas' && topic}
      <Select
        label={t('topic.label')}
        isInline
        isMono
        options={labStore.sandboxTopics.value.map(({ name }) => ({ value: name, label: name }))}
        value={topic.name}
        onChange={(name) => (sandbox.selectedTopicName = name)}
      />
    {/if}
    {#if tab === 'system'}
      <ImageMenu name="system" getTarget={() => panel} />
    {:else if isLive}
      <BrokerControls />
    {/if}
    <!-- A restored lab has no steps yet, and its headline offers the last run under the same label. -->
    {#if !session.isRemote && !sandbox.headline.value.isRestored}
      <Button size="small" title={t('rerunDialog.hint')} onclick={() => labWindow.openRerun()}>
        {t('rerunDialog.action')}
      </Button>
    {/if}
    <StartAfresh />
  </div>
  <div class="body">
    {#if tab !== 'system' && tab !== 'whatIf' && system}
      <section class="clients" aria-label={t('sandbox.clients')}>
        <div class="bar"><b class="space">{t('sandbox.clients')}</b><AddClient kind="producer" /></div>
        <ClientStack
          view={system}
          lanes={labStore.lanes.value}
          clients={system.clients}
          selected={sandbox.client}
          nowMs={labWindow.ticker.nowMs}
          isPast={labWindow.cursor.isPast}
          hasConnectors={false}
          showsEarlier
          fillsParent
          onSelect={(client) => sandbox.pinClient(client)}
        >
          {#snippet controls(client, size)}
            <ClientControls {client} {size} />
          {/snippet}
        </ClientStack>
      </section>
    {/if}
    <div
      class={['fill-column panel', { wide: tab === 'whatIf' }]}
      data-image
      role="tabpanel"
      aria-label={t(`sandbox.tab.${tab}`)}
      bind:this={panel}
    >
      {#if tab !== 'system'}
        {@render diagram()}
      {:else if labWindow.presented === null}
        <KnownContent known={labStore.lanes.known}><SandboxSystem /></KnownContent>
      {/if}
    </div>
  </div>
</section>

<style>
  .views {
    display: flex;
    flex: 1 0 440px;
    flex-direction: column;
    min-height: 0;
    border: 1px solid var(--line);
    border-radius: var(--r-3);
    background: var(--bg-2);
    box-shadow: var(--shadow-1);
  }
  .bar {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px;
    min-height: 34px;
    padding: 4px 8px 0;
  }
  .body {
    display: flex;
    flex: 1;
    min-height: 0;
  }
  .clients {
    flex: 0 0 calc(17.5rem + 12px);
    padding: 6px;
    overflow: hidden auto;
  }
  .clients .bar {
    padding-bottom: 4px;
    font-size: var(--fs-read);
  }
  .panel {
    overflow: auto;
  }
  .wide {
    margin-top: 6px;
    border-top: 1px solid var(--line);
    border-radius: 0 0 var(--r-3) var(--r-3);
  }
  .clients + .panel {
    margin-top: 6px;
    /* Unlike a border, this leaves the panel the size of its exported image. */
    box-shadow: -1px -1px var(--line);
  }
  /* A diagram needs the whole width, so the clients go below it. */
  @media (max-width: 799px) {
    .views:has(.clients) {
      flex-basis: 48rem;
    }
    .body {
      flex-direction: column-reverse;
    }
    /* The bar keeps one row in half of a laptop's screen. */
    .views > .bar {
      gap: 4px 2px;
      padding-inline: 4px;
    }
    .bar :global([role="tab"]) {
      padding-inline: 5px;
    }
  }
</style>
