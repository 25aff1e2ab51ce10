<script lang="ts">
  /**
   * Lists the source's partitions by topic, and its other files. Internal partitions come last and appear only if they have been written to.
   * An internal topic is collapsed at first.
   */
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import Folder from '@lucide/svelte/icons/folder';
  import { SvelteSet } from 'svelte/reactivity';
  import { isSamePartition } from '#core/base/topic-partition.ts';
  import { isRebuildable } from '#core/format/corruption-messages.ts';
  import type { SourcePartitionView } from '#core/inspect/views/log-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import Glyph from '../../drawings/glyphs/Glyph.svelte';
  import Label from '../../drawings/labels/Label.svelte';
  import { shortenFileName } from '../../drawings/segments/segment-labels.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import NameFilter from '../../ui/controls/NameFilter.svelte';
  import Omitted from '../../ui/Omitted.svelte';
  import Panel from '../../ui/Panel.svelte';
  import { attachRovingTabindex } from '../../ui/roving-buttons.ts';
  import { useDiagnosis } from '../doctor/state/diagnosis-store.svelte.ts';
  import FindingBadge from '../doctor/state/FindingBadge.svelte';
  import { formatPartitionLabel } from './partition-labels.ts';

  /** The number of partitions that are listed at once. The filter reaches the others. */
  const LISTED_MAX = 2_000;

  const labWindow = useLabWindow();
  const { logs, source, selection } = labWindow;
  const diagnosis = useDiagnosis();
  const text = useText();
  const expandedTopics = new SvelteSet<string>();

  const visiblePartitions = $derived(
    logs.partitions.value.filter(
      (view) =>
        !view.isInternal || view.logEndOffset > 0 || view.sizeBytes > 0 || view.corruptions.length > 0,
    ),
  );
  const topics = $derived([...new Set(visiblePartitions.map((view) => view.topic))]);

  /** A single opened `.log` file is listed as a partition, not as a file. */
  const files = $derived(
    source.view?.kind === 'file' && source.view.partitionCount > 0 ? [] : (source.view?.files ?? []),
  );
  const folders = $derived(source.view?.skippedFolders ?? []);
  const toLabel = (name: string, isCorrupt: boolean) =>
    isCorrupt ? `${name}, ${text.t('opened.corrupt')}` : name;

  function openFile(name: string): void {
    if (selection.current?.kind === 'batch') selection.clear();
    void labWindow.attempt(() => logs.openStandaloneFile(name));
  }

  function open(partition: SourcePartitionView): void {
    // Deselect the batch, which would otherwise make Logs switch back to its partition.
    if (selection.current?.kind === 'batch') selection.clear();
    void labWindow.attempt(() => logs.openPartition(partition));
  }

  function isOpen(partition: SourcePartitionView): boolean {
    return logs.open !== null && isSamePartition(logs.open, partition);
  }

  /** A collapsed topic still lists the open partition and those with a problem. */
  function isListed(partition: SourcePartitionView): boolean {
    if (!partition.isInternal || expandedTopics.has(partition.topic) || isOpen(partition)) return true;
    return !partition.corruptions.every(isRebuildable) || diagnosis.findByPartition(partition).length > 0;
  }

  function toggleTopic(topic: string): void {
    if (!expandedTopics.delete(topic)) expandedTopics.add(topic);
  }
</script>

<div class="tree">
  <Panel title={text.t('logs.partitions')} isFilled known={logs.partitions.known}>
    <NameFilter names={[...topics, ...folders, ...files.map(({ name }) => name)]}>
      {#snippet children(matches)}
        {const matching = $derived(visiblePartitions.filter(({ topic }) => matches.has(topic)))}
        {const matchingFolders = $derived(folders.filter((name) => matches.has(name)))}
        {const matchingFiles = $derived(files.filter(({ name }) => matches.has(name)))}
        <div
          class="topics"
          role="toolbar"
          aria-orientation="vertical"
          aria-label={text.t('logs.partitions')}
          {@attach attachRovingTabindex}
        >
          {#each Map.groupBy(matching.slice(0, LISTED_MAX), ({ topic }) => topic) as [
            topic,
            partitions,
          ] (topic)}
            {#if partitions[0]?.isInternal}
              {const Chevron = $derived(expandedTopics.has(topic) ? ChevronDown : ChevronRight)}
              <h3>
                <button
                  type="button"
                  aria-expanded={expandedTopics.has(topic)}
                  onclick={() => toggleTopic(topic)}
                >
                  <Chevron size={13} strokeWidth={1.5} aria-hidden="true" />
                  <Label text={topic} shorten={logs.topicLabels.fit} />
                </button>
              </h3>
            {:else}
              <h3>
                <Folder size={13} strokeWidth={1.5} aria-hidden="true" />
                <Label text={topic} shorten={logs.topicLabels.fit} />
              </h3>
            {/if}
            {#each partitions.filter(isListed) as partition (partition.partition)}
              {const name = $derived(formatPartitionLabel(partition))}
              {const isCorrupt = $derived(!partition.corruptions.every(isRebuildable))}
              <button
                type="button"
                class="tree-item mono"
                aria-current={isOpen(partition) ? 'true' : undefined}
                aria-describedby="findings-{name} end-{name}"
                onclick={() => open(partition)}
              >
                <span class="sr-only">{toLabel(name, isCorrupt)},</span>
                <span class="truncate split" title={name}
                  >{#if name === topic}
                    {shortenFileName(name)}
                  {:else}
                    <span class="truncate">{text.t('search.partition')}</span>&nbsp;{partition.partition}
                  {/if}</span
                >
                <FindingBadge {partition} id="findings-{name}" />
                {#if isCorrupt}
                  <Glyph name="fails" size={12} />
                {:else if partition.isEndKnown}
                  <!-- A screen reader would repeat a name that changes with each record. -->
                  <span id="end-{name}" class="faint" aria-hidden="true"
                    ><span class="sr-only">LEO </span>{partition.logEndOffset}</span
                  >
                {:else}
                  <span class="faint" title={text.t('opened.loadingEnd')} aria-hidden="true">…</span>
                {/if}
              </button>
            {/each}
          {/each}
          {#if matching.length > LISTED_MAX}
            <p class="faint">{text.t('logs.morePartitions', { count: matching.length - LISTED_MAX })}</p>
          {/if}
          {#if matchingFolders.length > 0}
            <h3>
              <Folder size={13} strokeWidth={1.5} aria-hidden="true" />{text.t('opened.skippedFolders')}
            </h3>
          {/if}
          {#each matchingFolders.slice(0, LISTED_MAX) as name (name)}
            <button
              type="button"
              class="tree-item mono"
              title={text.t('opened.skippedFolder', { name })}
              onclick={() => labWindow.opener.open(`${source.view?.path}/${name}`)}
            >
              <span class="truncate">{name.replace(/\.[0-9a-f]{32}-/, '…')}</span>
            </button>
          {/each}
          <Omitted count={matchingFolders.length - LISTED_MAX} />
          {#if matchingFiles.length > 0}
            <h3><Folder size={13} strokeWidth={1.5} aria-hidden="true" />{text.t('opened.otherFiles')}</h3>
          {/if}
          {#each matchingFiles as { name, corruption } (name)}
            <button
              type="button"
              class="tree-item mono"
              aria-current={logs.standaloneFile === name ? 'true' : undefined}
              aria-label={toLabel(shortenFileName(name), corruption !== null)}
              title={name}
              onclick={() => openFile(name)}
            >
              <span class="truncate">{shortenFileName(name)}</span>
              {#if corruption !== null}
                <Glyph name="fails" size={12} />
              {/if}
            </button>
          {/each}
        </div>
      {/snippet}
    </NameFilter>
  </Panel>
</div>

<style>
  .tree {
    display: flex;
    flex: none;
    flex-direction: column;
    width: 186px;
    --name-filter-padding: 8px 8px 4px;
  }
  .topics {
    overflow: auto;
    padding: 4px 0 8px;
  }
  h3 {
    display: flex;
    align-items: center;
    gap: 7px;
    padding: 8px 12px 4px;
    color: var(--text-3);
    font-size: var(--fs-dense);
    font-weight: var(--fw-normal);
  }
  h3 button {
    display: flex;
    flex: 1;
    align-items: center;
    gap: inherit;
    min-width: 0;
    min-height: 24px;
    margin: -4px 0;
    padding: 0;
  }
  h3 button:hover {
    color: var(--text-1);
  }
  h3 :global(svg) {
    flex: none;
  }
  .split {
    display: flex;
  }
  .tree-item {
    position: relative;
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    width: 100%;
    height: 26px;
    padding: 0 12px 0 32px;
    font-size: var(--fs-dense);
    outline-offset: -2px;
  }
  [aria-current="true"] {
    background: var(--accent-tint);
    box-shadow: inset 2px 0 0 var(--accent);
  }
  .tree-item:hover {
    background: var(--bg-3);
  }
</style>
