<script lang="ts">
  /** Whatever is selected, wherever it was selected; otherwise what the stage is about. */
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import BatchFace from './BatchFace.svelte';
  import ClaimFace from './ClaimFace.svelte';
  import CoursePanel from './CoursePanel.svelte';
  import DemoPanel from './DemoPanel.svelte';
  import FrameFace from './FrameFace.svelte';
  import InspectorHead from './InspectorHead.svelte';
  import InspectorSection from './InspectorSection.svelte';
  import PackFace from './PackFace.svelte';
  import ProcessFace from './ProcessFace.svelte';
  import RejectedWritePanel from './RejectedWritePanel.svelte';
  import RungFace from './RungFace.svelte';
  import StateFace from './StateFace.svelte';
  import TransactionFace from './TransactionFace.svelte';
  import XrayFace from './XrayFace.svelte';

  const labWindow = useLabWindow();
  const { selection, demo, theatre } = labWindow;
  const text = useText();
  const selected = $derived(selection.current);
  const isDemo = $derived(labWindow.area === 'theatre' && theatre.mode === 'demo' && demo.view !== null);
</script>

<div class="body">
  {#if selected === null}
    {#if isDemo && demo.view}
      <DemoPanel view={demo.view} />
    {:else if labWindow.area === 'scenarios'}
      <CoursePanel />
    {:else}
      <InspectorHead glyph="notRun" title={text.t('inspector.nothing')} />
      <InspectorSection>
        <p>{text.t('inspector.nothing.body')}</p>
      </InspectorSection>
    {/if}
  {:else if selected.kind === 'process'}
    <ProcessFace id={selected.process} />
  {:else if selected.kind === 'batch'}
    <BatchFace {selected} />
  {:else if selected.kind === 'transaction'}
    <TransactionFace transactionalId={selected.transactionalId} />
  {:else if selected.kind === 'claim'}
    <ClaimFace claim={selected.claim} />
  {:else if selected.kind === 'pack'}
    <PackFace pack={selected.pack} />
  {:else if selected.kind === 'xrayNode'}
    <XrayFace id={selected.node} />
  {:else if selected.kind === 'refusal'}
    <RejectedWritePanel {selected} />
  {:else if selected.kind === 'rung'}
    <RungFace {selected} />
  {:else if selected.kind === 'frame'}
    <FrameFace frame={selected.frame} />
  {:else}
    <StateFace state={selected.state} />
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
