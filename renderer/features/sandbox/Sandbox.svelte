<script lang="ts">
  /** The sandbox: the user's producers, and the topics created by the user or by external clients. */
  import BookOpen from '@lucide/svelte/icons/book-open';
  import Play from '@lucide/svelte/icons/play';
  import type { LaneView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import LegendList from '../../drawings/glyphs/LegendList.svelte';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Panel from '../../ui/Panel.svelte';
  import ScreenHeader from '../../ui/ScreenHeader.svelte';
  import RejectedWriteList from '../lab/inspector/RejectedWriteList.svelte';
  import Lanes from '../lab/Lanes.svelte';
  import ProcessCard from '../lab/process/ProcessCard.svelte';
  import DetachedTransactions from './DetachedTransactions.svelte';
  import TopicChooser from './TopicChooser.svelte';

  const labWindow = useLabWindow();
  const { labStore, panels, layout, ticker } = labWindow;
  const text = useText();
  const byTopic = $derived(
    labStore.topics
      .filter((topic) => !labStore.hiddenTopics.includes(topic))
      .map((topic) => ({ topic, lanes: labStore.lanes.value.filter((lane) => lane.topic === topic) })),
  );

  function formatSubtitle(lanes: readonly LaneView[]): string {
    const count = Math.max(0, ...lanes.map((lane) => lane.fromOffset - lane.logStartOffset));
    return count === 0 ? text.t('lab.following') : text.t('lab.followingFrom', { count });
  }
</script>

<ScreenHeader
  title={text.t('lab.title')}
  subtitle={layout.density === 'compact' || !labStore.lanes.isLoaded || !labStore.processes.isLoaded
    ? undefined
    : text.t('lab.summary', { producers: labStore.sandboxProcesses.length, topics: labStore.topics.length })}
>
  <Button icon={BookOpen} onclick={() => (labStore.mode = 'demo')}>{text.t('lab.demo')}</Button>
  <TopicChooser />
  <Button onclick={() => (panels.isAddTopicOpen = true)}>{text.t('lab.addTopic')}</Button>
  <Button
    kind="primary"
    icon={Play}
    keyHint="N"
    data-primary
    onclick={() => (panels.isAddProducerOpen = true)}
  >
    {text.t('lab.addProducer')}
  </Button>
</ScreenHeader>

{#if labStore.sandboxProcesses.length > 0}
  {@const isCompact = layout.density === 'compact'}
  <div class="cards">
    {#each labStore.sandboxProcesses as process (process.id)}
      <ProcessCard {process} nowMs={ticker.nowMs} layout="lab" lineCount={isCompact ? 2 : 3} {isCompact} />
    {/each}
  </div>
{:else if labStore.topics.length > 0}
  <p class="note">{text.t('lab.noProducer')}</p>
{/if}
<DetachedTransactions />

{#if labStore.rejectedWithoutLane.value.length > 0}
  <Panel title={text.t('rejection.withoutLane')}>
    <RejectedWriteList writes={labStore.rejectedWithoutLane.value} />
  </Panel>
{/if}

{#each byTopic as { topic, lanes } (topic)}
  <Panel title={topic} subtitle={formatSubtitle(lanes)} isFilled={byTopic.length === 1}>
    {#snippet tools()}
      <LegendList />
    {/snippet}
    <Lanes {lanes} size={layout.laneSize} />
  </Panel>
{:else}
  <Panel title={text.t('lab.topics')} isFilled>
    {#if labStore.topics.length > 0}
      <EmptyState title={text.t('sandbox.allHidden')} text={text.t('sandbox.allHidden.body')} />
    {:else if labStore.ownership.isLoaded}
      <EmptyState
        title={text.t('lab.noTopic')}
        text={text.t('lab.noTopic.body', { bootstrap: labWindow.bootstrap })}
      />
    {/if}
  </Panel>
{/each}

<style>
  .cards {
    display: grid;
    flex: none;
    grid-auto-columns: minmax(296px, calc((100% - 2 * var(--gutter)) / 3));
    grid-auto-flow: column;
    gap: var(--gutter);
    overflow-x: auto;
  }
  .note {
    color: var(--text-3);
    font-size: var(--fs-dense);
    overflow-wrap: anywhere;
  }
</style>
