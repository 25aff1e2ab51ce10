<script lang="ts">
  /** The inspector during the demo: recorded values, the quiz, the coordinator's records and the latest requests. */

  import { onDestroy, untrack } from 'svelte';
  import type { DemoSituation, DemoView } from '#core/lab-api/views/demo-views.ts';
  import InspectorHeader from '../../../app/inspector/InspectorHeader.svelte';
  import InspectorSection from '../../../app/inspector/InspectorSection.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import type { GlyphName } from '../../../drawings/glyphs/glyph-name.ts';
  import LegendList from '../../../drawings/glyphs/LegendList.svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import KeyValueList from '../../../ui/KeyValueList.svelte';
  import TermText from '../../../ui/terms/TermText.svelte';
  import RequestList from '../../timeline/inspector/RequestList.svelte';
  import { listSetupRows, listStateRows } from './demo-rows.ts';
  import PredictQuestion from './PredictQuestion.svelte';
  import StateRecordList from './StateRecordList.svelte';

  const { view }: { readonly view: DemoView } = $props();
  const labWindow = useLabWindow();
  const { session, demo, transactions, timeline } = labWindow;
  const text = useText();
  const LIST_ROWS_MAX = 4;
  const GLYPHS: { readonly [Situation in DemoSituation]?: GlyphName } = {
    open: 'open',
    killed: 'dead',
    exited: 'dead',
    paused: 'paused',
    timedOut: 'aborted',
    restarted: 'aborted',
    takenOver: 'fenced',
    committed: 'committed',
    recovered: 'committed',
    zombie: 'running',
    rejected: 'rejected',
  };

  const { transactionalId, producer } = $derived(view.values);
  const { transaction } = $derived(demo.scene);
  const isReady = $derived(view.situation === 'ready');
  // Earlier runs used the same transactional ID, so both lists are limited to this run.
  const frames = $derived(
    timeline.findLastFrames(
      LIST_ROWS_MAX,
      // Brokers also send requests with this ID, to add partitions to its transaction.
      (frame) =>
        frame.process !== null && frame.transactionalId === transactionalId && frame.atMs > view.startedAtMs,
    ),
  );
  const records = $derived(
    transactions.shownId === transactionalId
      ? transactions.records.value
          .filter(({ timestampMs }) => timestampMs > view.startedAtMs)
          .slice(-LIST_ROWS_MAX)
      : [],
  );

  $effect(() => {
    const id = transactionalId;
    // Do not load the state records of a remote cluster, whose __transaction_state can be large and often denies read
    // access.
    if (!isReady && !session.isRemote) untrack(() => void labWindow.attempt(() => transactions.show(id)));
  });

  onDestroy(() => transactions.hide());
</script>

<InspectorHeader
  glyph={GLYPHS[view.situation] ?? 'notRun'}
  title={text.t(isReady ? 'inspector.beforeStart' : 'inspector.justHappened')}
/>
{#if isReady}
  {#if session.lab}
    <InspectorSection><KeyValueList rows={listSetupRows(session.lab, view, text)} /></InspectorSection>
  {/if}
  <InspectorSection title={text.t('inspector.legendTitle')}>
    <p class="prose"><TermText text={text.t('inspector.legend')} /></p>
    <LegendList layout="list" />
  </InspectorSection>
{:else}
  <InspectorSection><KeyValueList rows={listStateRows(view, demo.scene, text)} /></InspectorSection>
  {#if view.situation === 'zombie' || view.situation === 'rejected'}
    <InspectorSection title={text.t('demo.question', { producer })}>
      <PredictQuestion values={view.values} />
    </InspectorSection>
  {/if}
  {#if transaction && records.length > 0}
    <InspectorSection
      title={text.t('inspector.stateTail', { partition: transaction.coordinatorPartition })}
      isMono
    >
      <StateRecordList {records} />
    </InspectorSection>
  {/if}
  {#if frames.length > 0}
    <InspectorSection title={text.t('inspector.recentRequests')}><RequestList {frames} /></InspectorSection>
  {/if}
{/if}

<style>
  p {
    color: var(--text-2);
  }
</style>
