<script lang="ts">
  import DemoPanel from '../../features/demo/inspector/DemoPanel.svelte';
  import ProcessDetails from '../../features/lab/inspector/ProcessDetails.svelte';
  import RejectedWritePanel from '../../features/lab/inspector/RejectedWritePanel.svelte';
  import BatchDetails from '../../features/logs/inspector/BatchDetails.svelte';
  import ClaimDetails from '../../features/scenarios/inspector/ClaimDetails.svelte';
  import CoursePanel from '../../features/scenarios/inspector/CoursePanel.svelte';
  import ArchiveDetails from '../../features/snapshots/inspector/ArchiveDetails.svelte';
  import RequestDetails from '../../features/timeline/inspector/RequestDetails.svelte';
  import TraceNodeDetails from '../../features/trace/TraceNodeDetails.svelte';
  import EpochDetails from '../../features/transactions/inspector/EpochDetails.svelte';
  import StateChangeDetails from '../../features/transactions/inspector/StateChangeDetails.svelte';
  import TransactionDetails from '../../features/transactions/inspector/TransactionDetails.svelte';
  import { useText } from '../../i18n/use-text.svelte.ts';
  /** Shows the details of the selected item, or the current area's default panel. */
  import { useLabWindow } from '../lab-window.svelte.ts';
  import InspectorHeader from './InspectorHeader.svelte';
  import InspectorSection from './InspectorSection.svelte';

  const labWindow = useLabWindow();
  const { selection, demo, labStore } = labWindow;
  const text = useText();
  const selected = $derived(selection.current);
  const isDemo = $derived(labWindow.area === 'lab' && labStore.mode === 'demo' && demo.view !== null);
</script>

<div class="body">
  {#if selected === null}
    {#if isDemo && demo.view}
      <DemoPanel view={demo.view} />
    {:else if labWindow.area === 'scenarios'}
      <CoursePanel />
    {:else}
      <InspectorHeader glyph="notRun" title={text.t('inspector.nothing')} />
      <InspectorSection>
        <p>{text.t('inspector.nothing.body')}</p>
      </InspectorSection>
    {/if}
  {:else if selected.kind === 'process'}
    <ProcessDetails id={selected.process} />
  {:else if selected.kind === 'batch'}
    <BatchDetails {selected} />
  {:else if selected.kind === 'transaction'}
    <TransactionDetails transactionalId={selected.transactionalId} />
  {:else if selected.kind === 'claim'}
    <ClaimDetails claim={selected.claim} />
  {:else if selected.kind === 'archive'}
    <ArchiveDetails archiveId={selected.archiveId} />
  {:else if selected.kind === 'traceNode'}
    <TraceNodeDetails id={selected.node} />
  {:else if selected.kind === 'rejectedWrite'}
    <RejectedWritePanel {selected} />
  {:else if selected.kind === 'epochEntry'}
    <EpochDetails {selected} />
  {:else if selected.kind === 'frame'}
    <RequestDetails frame={selected.frame} />
  {:else}
    <StateChangeDetails state={selected.state} />
  {/if}
</div>

<style>
  .body {
    flex: 1;
    min-height: 0;
    overflow: auto;
  }
  p {
    color: var(--text-2);
    font-size: var(--fs-read);
    line-height: var(--lh-read);
  }
</style>
