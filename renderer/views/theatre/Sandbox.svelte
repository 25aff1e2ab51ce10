<script lang="ts">
  /** The sandbox: the user's producers, and the topics created by the user or by external clients. */
  import BookOpen from '@lucide/svelte/icons/book-open';
  import Play from '@lucide/svelte/icons/play';
  import type { LaneView } from '#core/lab-api/views.ts';
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import LegendList from '../../ui/LegendList.svelte';
  import Panel from '../../ui/Panel.svelte';
  import ScreenHead from '../../ui/ScreenHead.svelte';
  import RejectedWriteList from '../inspector/RejectedWriteList.svelte';
  import DetachedTransactions from './DetachedTransactions.svelte';
  import LabCards from './LabCards.svelte';
  import Lanes from './Lanes.svelte';
  import TopicChooser from './TopicChooser.svelte';

  const labWindow = useLabWindow();
  const { theatre, session, panels, frame } = labWindow;
  const text = useText();
  const laneSize = $derived(
    frame.density === 'compact' ? 'compact' : frame.density === 'roomy' ? 'large' : 'normal',
  );
  const byTopic = $derived(
    theatre.topics
      .filter((topic) => !theatre.hiddenTopics.includes(topic))
      .map((topic) => ({ topic, lanes: theatre.lanes.value.filter((lane) => lane.topic === topic) })),
  );

  function following(lanes: readonly LaneView[]): string {
    const count = Math.max(0, ...lanes.map((lane) => lane.fromOffset));
    return count === 0 ? text.t('lab.following') : text.t('lab.followingFrom', { count });
  }
</script>

<ScreenHead
  title={text.t('lab.title')}
  subtitle={frame.density === 'compact' || !theatre.lanes.isLoaded || !theatre.processes.isLoaded
    ? undefined
    : text.t('lab.summary', { producers: theatre.sandboxProcesses.length, topics: theatre.topics.length })}
>
  <Button icon={BookOpen} onclick={() => (theatre.mode = 'demo')}>{text.t('lab.demo')}</Button>
  <Button onclick={() => panels.openReset()}>{text.t('reset.action')}</Button>
  <TopicChooser />
  <Button onclick={() => (panels.isAddTopicOpen = true)}>{text.t('lab.addTopic')}</Button>
  <Button kind="primary" icon={Play} keyHint="N" data-primary onclick={() => panels.openAddProducer()}>
    {text.t('lab.addProducer')}
  </Button>
</ScreenHead>

{#if theatre.sandboxProcesses.length > 0}
  <LabCards />
{:else if theatre.topics.length > 0}
  <p class="note">{text.t('lab.noProducer')}</p>
{/if}
<DetachedTransactions />

{#if theatre.rejectedWithoutLane.value.length > 0}
  <Panel title={text.t('rejection.withoutLane')}>
    <RejectedWriteList writes={theatre.rejectedWithoutLane.value} />
  </Panel>
{/if}

{#each byTopic as { topic, lanes } (topic)}
  <Panel title={topic} subtitle={following(lanes)} isFilled={byTopic.length === 1}>
    {#snippet tools()}
      <LegendList />
    {/snippet}
    <Lanes {lanes} size={laneSize} />
  </Panel>
{:else}
  <Panel title={text.t('lab.topics')} isFilled>
    {#if theatre.topics.length > 0}
      <EmptyState title={text.t('sandbox.allHidden')} text={text.t('sandbox.allHidden.body')} />
    {:else if theatre.ownership.isLoaded}
      <EmptyState
        title={text.t('lab.noTopic')}
        text={text.t('lab.noTopic.body', { bootstrap: labWindow.bootstrap })}
      />
    {/if}
  </Panel>
{/each}

{#if session.lab !== null && theatre.sandboxProcesses.length === 0}
  <p class="note">{text.t('sandbox.dataFolder', { directory: session.lab.dataDirectory })}</p>
{/if}

<style>
  .note {
    color: var(--text-3);
    font-size: var(--fs-dense);
    overflow-wrap: anywhere;
  }
</style>
