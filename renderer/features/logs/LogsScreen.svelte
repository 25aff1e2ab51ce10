<script lang="ts">
  /** The Logs area: browses partitions, segments, batches, records and bytes. */
  import { untrack } from 'svelte';
  import { partitionName } from '#core/base/topic-partition.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import EmptyState from '../../ui/EmptyState.svelte';
  import KnownContent from '../../ui/KnownContent.svelte';
  import Panel from '../../ui/Panel.svelte';
  import { useDiagnosis } from '../doctor/state/diagnosis-store.svelte.ts';
  import FindingBanner from '../doctor/state/FindingBanner.svelte';
  import StandaloneFilePanel from './bytes/StandaloneFilePanel.svelte';
  import { chooseDefaultPartition } from './default-partition.ts';
  import LogPanel from './LogPanel.svelte';
  import LogsHeader from './LogsHeader.svelte';
  import CorruptionBanner from './opened/CorruptionBanner.svelte';
  import PartialCheckNotice from './opened/PartialCheckNotice.svelte';
  import PartitionTree from './PartitionTree.svelte';
  import ReplicaBar from './ReplicaBar.svelte';
  import SegmentsPanel from './SegmentsPanel.svelte';

  const labWindow = useLabWindow();
  const { logs, source, selection } = labWindow;
  const diagnosis = useDiagnosis();
  const text = useText();
  const partition = $derived(logs.partition);
  const corruptions = $derived(partition?.corruptions ?? []);

  /** Opens the selected batch or, by default, the preferred topic, or the first partition with a problem or with records. */
  $effect(() => {
    const selected = selection.current;
    if (selected?.kind === 'batch') {
      // Load the batch's bytes when its partition is back online, or the cursor reaches it.
      void [logs.isOffline, labWindow.cursor.shown];
      untrack(() => void labWindow.attempt(() => logs.follow(selected)));
    } else if (logs.open === null && logs.standaloneFile === null) {
      const all = logs.partitions.value;
      const preferred = all.filter(({ topic }) => source.isLive && topic === logs.preferredTopic);
      const candidates = preferred.length > 0 ? preferred : all;
      const first =
        candidates.find((item) => diagnosis.findByPartition(item).length > 0) ??
        chooseDefaultPartition(candidates, source.isLive);
      const file = logs.partitions.isLoaded ? source.view?.files[0] : undefined;
      if (first !== undefined) untrack(() => void labWindow.attempt(() => logs.openPartition(first)));
      else if (file) untrack(() => void labWindow.attempt(() => logs.openStandaloneFile(file.name)));
    }
  });

  /** Selects the newest batch of a newly opened partition. */
  $effect(() => {
    const newest = logs.batches[0];
    const { open } = logs;
    if (open === null || newest === undefined || logs.hexTarget !== null) return;
    const { baseOffset, lastOffset } = newest;
    untrack(() => {
      if (selection.current?.kind !== 'batch' && logs.scroll.isFollowing) {
        selection.selectDefault({ kind: 'batch', ...open, baseOffset, offset: lastOffset });
      }
    });
  });
</script>

<LogsHeader />
<div class="columns">
  <PartitionTree />
  <div class="main fill-column">
    {#if !source.capabilities.isScripted}
      <FindingBanner {partition} />
    {/if}
    {#if partition?.replication}
      <ReplicaBar {partition} replication={partition.replication} />
    {/if}
    {#if partition && !source.hasFiles && (logs.isOffline || !partition.isEndKnown)}
      <Panel title={text.t('logs.records')} isFilled>
        <KnownContent known={{ is: 'unknown', why: 'offline' }} />
      </Panel>
    {:else if partition}
      {#if corruptions.length > 0}
        {#key partitionName(partition)}
          <CorruptionBanner {partition} {corruptions} />
        {/key}
      {/if}
      {#if partition.copy}
        {const { directory, count, notes = [] } = $derived(partition.copy)}
        <p class="copy">
          {[text.t('opened.copy', { directory, count }), ...notes.map((note) => text.format(note))].join(' ')}
        </p>
      {/if}
      <PartialCheckNotice {partition} />
      {#if partition.segments.length > 0}
        <div class="map"><SegmentsPanel {partition} {corruptions} /></div>
      {/if}
      <LogPanel {partition} />
    {:else if logs.standaloneFile}
      <StandaloneFilePanel name={logs.standaloneFile} />
    {:else if logs.open !== null && logs.partitions.value.length > 0}
      <Panel title={text.t('logs.records')} isFilled>
        <EmptyState
          title={text.t('logs.partitionGone', { partition: partitionName(logs.open) })}
          text={text.t('logs.partitionGone.body')}
        />
      </Panel>
    {:else}
      <Panel title={text.t('logs.records')} isFilled known={source.qualifyEmpty(logs.partitions.known)}>
        <EmptyState
          title={text.t('logs.noPartition')}
          text={text.t(
            source.capabilities.hasBrokerControl ? 'logs.noPartition.body' : 'source.noPartitions',
            {
              kind: source.kind,
            },
          )}
          action={source.capabilities.hasBrokerControl
            ? { label: text.t('source.openSample'), onSelect: () => void labWindow.opener.openSample() }
            : undefined}
        />
      </Panel>
    {/if}
  </div>
</div>

<style>
  .columns {
    display: flex;
    flex: 1;
    gap: var(--gutter);
    min-height: 0;
  }
  .main {
    gap: var(--gutter);
    /* A corruption banner can make the panels overflow. */
    overflow-y: auto;
  }
  .map {
    display: contents;
  }
  .copy {
    flex: none;
    color: var(--text-2);
    font-size: var(--fs-dense);
    overflow-wrap: anywhere;
  }
  /* The partitions are beside the segments only, so that the records and their bytes get the whole width. */
  @media (max-width: 1099px) {
    .columns {
      display: grid;
      flex: none;
      grid-template-columns: auto minmax(0, 1fr);
      grid-template-rows: minmax(10rem, auto);
    }
    .main {
      display: contents;
    }
    .main > :global(*) {
      grid-column: 1 / -1;
    }
    .main > :global(:last-child) {
      height: max(21rem, 100vh - 23rem);
    }
    .main > .map {
      display: grid;
      grid-area: 1 / 2;
    }
  }
</style>
