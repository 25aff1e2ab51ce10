<script lang="ts">
  /** The system view of the sandbox, with its controls. */
  import Plus from '@lucide/svelte/icons/plus';
  import Sliders from '@lucide/svelte/icons/sliders-horizontal';
  import { untrack } from 'svelte';
  import type { LaneView, SandboxTopicView } from '#core/lab-api/views/lab-views.ts';
  import { UNATTENDED_AGE_MIN_MS } from '#core/lab-api/views/moment-views.ts';
  import type { WaitingMessage } from '#core/lab-api/views/protocol-views.ts';
  import type { SystemClient, SystemTransaction } from '#core/lab-api/views/system-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { setLogOpener } from '../../drawings/log-opener.ts';
  import SystemDiagram from '../../drawings/system/SystemDiagram.svelte';
  import type { CardSize, SystemColumn } from '../../drawings/system/system-focus.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import BrokerControls from '../faults/BrokerControls.svelte';
  import AddClient from './clients/AddClient.svelte';
  import ClientControls from './clients/ClientControls.svelte';
  import { createLivePlayer, keepControls } from './live-motion.svelte.ts';
  import RecipeList from './recipes/RecipeList.svelte';
  import { useRecipes } from './recipes/recipe-store.svelte.ts';
  import { RECIPES } from './recipes/recipes.ts';
  import { useRerun } from './rerun/bar/rerun-store.svelte.ts';
  import SystemLane from './SystemLane.svelte';
  import { useSandbox } from './sandbox-store.svelte.ts';
  import MessageControls from './stepping/MessageControls.svelte';
  import PartitionControls from './topics/PartitionControls.svelte';
  import TopicDialog from './topics/TopicDialog.svelte';

  const { isSlide = false }: { readonly isSlide?: boolean } = $props();
  const labWindow = useLabWindow();
  const { labStore, session, cursor, ticker, selection } = labWindow;
  const sandbox = useSandbox();
  const recipes = useRecipes();
  const rerun = useRerun();
  const lateWrite = RECIPES.find(({ id }) => id === 'lateWrite');
  const { t } = useText();
  const player = createLivePlayer(labWindow);
  setLogOpener(() =>
    labWindow.isPresenting ? undefined : (log, offset) => labWindow.openOffset(log, offset),
  );
  let topicDialog: { readonly topic?: SandboxTopicView | undefined } | null = $state.raw(null);
  let figure: HTMLElement;
  let width = $state(0);
  const hasInspector = $derived(selection.current !== null);
  /** If a record opens the inspector, the diagram keeps its width and scrolls, because another layout would move that record. */
  const keptWidth = $derived(
    hasInspector &&
      !labWindow.isPresenting &&
      untrack(() => selection.record && `calc(100vw - ${innerWidth - width}px)`),
  );
  // The inspector can cover the selected record, so scroll that record into view.
  $effect(() => {
    if (keptWidth) figure.querySelector(':focus')?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  });
  /** The oldest other open transaction in the topics on screen. A short one gets no card, which would flicker. */
  const blockingId = $derived.by(() => {
    const topics = [...(sandbox.client?.topics ?? []), sandbox.topic?.name];
    const open = labStore.lanes.value.flatMap((lane) =>
      topics.includes(lane.topic) ? lane.openTransactions : [],
    );
    const isLasting = ({ transactionalId, startedAtMs }: SystemTransaction) =>
      transactionalId === sandbox.condition?.values['transactionalId'] ||
      cursor.isPast ||
      ticker.nowMs - startedAtMs >= UNATTENDED_AGE_MIN_MS;
    return labStore.system.value?.transactions
      .filter(({ transactionalId }) => transactionalId !== sandbox.client?.transactionalId)
      .filter(({ producerId }) => open.some((each) => each.producerId === producerId))
      .sort((a, b) => a.startedAtMs - b.startedAtMs)
      .find(isLasting)?.transactionalId;
  });
</script>

{#snippet column(name: SystemColumn)}
  {#if name === 'broker'}
    {#if !isSlide}
      <Button
        size="small"
        icon={Plus}
        aria-label={t('lab.addTopic')}
        disabled={cursor.isPast}
        onclick={() => (topicDialog = {})}
        >{t('topic.label')}</Button
      >
    {/if}
    <BrokerControls />
  {:else}
    <AddClient kind={name === 'producers' ? 'producer' : 'consumer'} />
  {/if}
{/snippet}

{#snippet placeholder(name: SystemColumn)}
  <p class="faint" data-no-image>{t(`sandbox.empty.${name}`)}</p>
  {#if name === 'broker' && !labWindow.isPresenting && !rerun.view}
    <RecipeList only="fencing" />
  {/if}
{/snippet}

<!-- If no broker is running, the banner starts them all. -->
{#snippet stoppedBroker(nodeId: number)}
  {#if session.lab?.broker.state === 'running' && !session.lacks('control') && !cursor.isPast}
    <Button
      size="small"
      name="startBroker-{nodeId}"
      onclick={() => labWindow.attempt(() => session.call('broker.start', { nodeId }))}
      >{t('broker.startOne', { nodeId })}</Button
    >
  {/if}
{/snippet}

{#snippet client(shown: SystemClient, size: CardSize)}
  <ClientControls client={shown} {size} />
{/snippet}

{#snippet fenced({ transactionalId }: SystemClient)}
  {const isOfRecipe = $derived(recipes.run?.process.settings.transactionalId === transactionalId)}
  <!-- The recipe would release a waiting message, which may be the user's own late write. -->
  {const isBusy = $derived(recipes.isRunning || Boolean(labStore.system.value?.protocol?.waiting.length))}
  {#if lateWrite && !isOfRecipe && !isBusy && !rerun.view && !session.lacks('control') && !cursor.isPast}
    <button
      type="button"
      class="link"
      title={t('sandbox.seeRejection.hint')}
      data-no-image
      disabled={recipes.starting !== null}
      onclick={() => recipes.start(lateWrite)}
    >
      {t('sandbox.seeRejection')}
    </button>
  {/if}
{/snippet}

{#snippet transaction({ transactionalId, state, nodeId }: SystemTransaction)}
  {#if state === 'Ongoing'}
    <Button
      size="small"
      disabled={session.lacks('control') || cursor.isPast}
      title={t(session.lacks('control') ? 'remoteLab.noSkip' : 'timeout.skipHint')}
      onclick={() => void labWindow.attempt(() => labStore.skipToTimeout(transactionalId))}
      >{t('timeout.skip')}</Button
    >
  {/if}
  {#if sandbox.stepping.state.isOn && session.brokerCount > 1 && nodeId !== null}
    <Button
      size="small"
      disabled={cursor.isPast}
      onclick={() => labWindow.attempt(() => session.call('broker.crash', { nodeId }))}
      >{t('broker.kill', { nodeId })}</Button
    >
  {/if}
{/snippet}

{#snippet topic(name: string)}
  {const edited = $derived(labStore.sandboxTopics.value.find((each) => each.name === name))}
  <IconButton
    size="small"
    icon={Sliders}
    label={t('topic.edit')}
    disabled={!edited || edited.isForeign || cursor.isPast}
    title={edited?.isForeign && t('remoteLab.foreignTopic')}
    onclick={() => (topicDialog = { topic: edited })}
  />
{/snippet}

{#snippet partition(lane: LaneView)}
  {#if lane.logEndOffset > 0 && !session.lacks('control') && !cursor.isPast && !sandbox.stepping.state.isOn}
    <PartitionControls topic={lane.topic} partition={lane.partition} />
  {/if}
{/snippet}

{#snippet message({ frame, phase }: WaitingMessage)}
  <MessageControls {frame} {phase} />
{/snippet}

<figure
  class="fill-column"
  aria-label={t('system.name')}
  style:--kept-width={keptWidth || undefined}
  style:overflow-x={keptWidth ? 'auto' : undefined}
  bind:this={figure}
  bind:clientWidth={width}
  {@attach player.attach}
>
  {#if labStore.system.value}
    <SystemDiagram
      view={keepControls(labStore.system.value, player.keyframe?.picture.system)}
      lanes={player.keyframe?.picture.lanes ?? labStore.lanes.value}
      travelling={player.keyframe?.messages}
      processId={sandbox.selectedId}
      openTopics={sandbox.topic ? [sandbox.topic.name] : []}
      nowMs={ticker.nowMs}
      isPast={cursor.isPast}
      {blockingId}
      {isSlide}
      namedPartition={sandbox.headline.value.moment?.values['partition']?.toString()}
      namedClientId={sandbox.headline.value.moment?.processId}
      controls={{
        column,
        placeholder,
        client,
        fenced,
        stoppedBroker,
        transaction,
        topic,
        partition,
        message,
        onSelectBatch: (log, offset) => selection.selectBatch(log, offset),
        onSelectClient: (selected) => sandbox.pinClient(selected),
        onOpenTopic: (name) => (sandbox.selectedTopicName = name),
        holdRecords: (name) => labStore.holdRecords(name),
      }}
    >
      {#snippet lane(view)}
        <SystemLane
          lane={view}
          marksBlocking={recipes.run?.recorded.topics.includes(view.topic)}
          size={isSlide ? 'lesson' : 'card'}
        />
      {/snippet}
    </SystemDiagram>
  {/if}
</figure>
{#if topicDialog}
  <TopicDialog topic={topicDialog.topic} onClose={() => (topicDialog = null)} />
{/if}

<style>
  figure {
    overflow: hidden auto;
  }
  figure > :global(*) {
    min-width: var(--kept-width, 0);
  }
  .link {
    align-self: start;
    font-size: var(--fs-dense);
  }
  p {
    padding: 4px 8px;
  }
</style>
