<script lang="ts">
  /** The partitions and diagrams of the selected client, above its latest output. */
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Tabs from '../../ui/controls/Tabs.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import KnownContent from '../../ui/KnownContent.svelte';
  import ProcessOutput from '../processes/process/ProcessOutput.svelte';
  import ProducerDiagram from './diagrams/ProducerDiagram.svelte';
  import SequenceDiagram from './diagrams/SequenceDiagram.svelte';
  import ReplicasTab from './ReplicasTab.svelte';
  import RecipeList from './recipes/RecipeList.svelte';
  import { createClientScope, TABS, useSandbox } from './sandbox-store.svelte.ts';
  import TopicPartitions from './topics/TopicPartitions.svelte';
  import TopicTools from './topics/TopicTools.svelte';

  const labWindow = useLabWindow();
  const { labStore, selection, session } = labWindow;
  const sandbox = useSandbox();
  const text = useText();
  const { process, clientId, topic, tab } = $derived(sandbox);
  const hasReplicas = $derived(session.brokerCount > 1);
</script>

<section aria-label={text.t('sandbox.views')}>
  <div class="bar">
    <Tabs
      label={text.t('sandbox.views')}
      tabs={TABS.map((id) => ({ id, label: text.t(`sandbox.tab.${id}`) }))}
      selected={tab}
      onSelect={(id) => (sandbox.tab = id)}
    />
    <span class="space"></span>
    {#if tab === 'partitions' || (tab === 'replicas' && hasReplicas)}
      <TopicTools />
    {/if}
  </div>
  <div class="body" data-image role="tabpanel" aria-label={text.t(`sandbox.tab.${tab}`)}>
    {#if tab === 'partitions' && topic}
      <KnownContent known={labStore.lanes.known}><TopicPartitions {topic} /></KnownContent>
    {:else if tab === 'replicas' && session.lacks('brokerEvents')}
      <EmptyState title={text.t('replicas.remote')} text={text.t('remoteLab.noEvents')} />
    {:else if tab === 'replicas' && !hasReplicas}
      <EmptyState
        title={text.t('replicas.oneBroker')}
        text={text.t('replicas.oneBroker.body')}
        action={{
          label: text.t('replicas.switch'),
          onSelect: () => (labWindow.panels.isBrokerCountOpen = true),
        }}
      />
    {:else if tab === 'replicas' && topic}
      <ReplicasTab {topic} />
    {:else if tab === 'partitions' || tab === 'replicas' || clientId === undefined}
      <div class="empty">
        <h2>{text.t('sandbox.suggestions')}</h2>
        <RecipeList />
      </div>
    {:else if tab === 'sequence' && session.lacks('brokerEvents')}
      <EmptyState title={text.t('remoteLab.noSequence')} text={text.t('remoteLab.noEvents')} />
    {:else if tab === 'sequence'}
      <SequenceDiagram {...{ scope: createClientScope(clientId, sandbox.external?.consumerClientId) }} />
    {:else if process && process.role !== 'consumer'}
      <ProducerDiagram {...{ scope: createClientScope(clientId) }} />
    {:else}
      <EmptyState title={text.t('sandbox.noBatches')} text={text.t('sandbox.noBatches.body')} />
    {/if}
  </div>
  {#if process && tab !== 'replicas'}
    {@const label = text.t('process.output', { id: toProcessLabel(process.id) })}
    <div class="output">
      <ProcessOutput
        {label}
        lines={process.output}
        startedAtMs={labWindow.runStartMs}
        lineCount={tab === 'partitions' ? 3 : 1}
        isPaused={process.state === 'paused'}
        statusLine={null}
        isCompact
        onOpenFrame={(frame) => labWindow.selectFrame(frame)}
      />
      <Button size="small" onclick={() => selection.select({ kind: 'process', process: process.id })}
        >{text.t('sandbox.details')}</Button
      >
    </div>
  {/if}
</section>

<style>
  section,
  .body {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
    overflow: auto;
  }
  section {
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
    padding: 4px 8px;
    border-bottom: 1px solid var(--line);
  }
  .empty {
    display: grid;
    gap: 14px;
    margin: auto;
    padding: 16px;
    overflow-wrap: anywhere;
  }
  h2 {
    font-size: var(--fs-lead);
  }
  .output {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    padding-right: 8px;
    border-top: 1px solid var(--line);
    background: var(--bg-well);
  }
</style>
