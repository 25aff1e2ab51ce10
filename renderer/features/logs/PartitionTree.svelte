<script lang="ts">
  /**
   * Lists the lab's partitions by topic. Internal partitions come last and appear only if they have been written to.
   */
  import Folder from '@lucide/svelte/icons/folder';
  import { partitionName } from '#core/base/topic-partition.ts';
  import type { PartitionView } from '#core/inspect/views/log-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Panel from '../../ui/Panel.svelte';
  import { attachRovingTabindex } from '../../ui/roving-buttons.ts';
  import OpenedTree from './opened/OpenedTree.svelte';
  import { isSamePartition } from './partition-reader.ts';

  const labWindow = useLabWindow();
  const { logs, selection } = labWindow;
  const text = useText();

  const shown = $derived(logs.partitions.value.filter((view) => !view.isInternal || view.logEndOffset > 0));
  const groups = $derived(
    [...new Set(shown.map((view) => view.topic))].map((topic) => ({
      topic,
      partitions: shown.filter((view) => view.topic === topic),
    })),
  );

  function open(partition: PartitionView): void {
    // A selected batch in another partition would make Logs switch back to that partition.
    if (selection.current?.kind === 'batch') selection.clear();
    void labWindow.attempt(() => logs.openPartition(partition));
  }

  function isOpen(partition: PartitionView): boolean {
    return logs.open !== null && isSamePartition(logs.open, partition);
  }
</script>

<div class="tree">
  <Panel title={text.t('logs.partitions')} isFilled isLoading={!logs.partitions.isLoaded}>
    <div
      class="topics"
      role="toolbar"
      aria-orientation="vertical"
      aria-label={text.t('logs.partitions')}
      {@attach attachRovingTabindex}
    >
      {#each groups as { topic, partitions } (topic)}
        <h3>
          <Folder size={13} strokeWidth={1.5} aria-hidden="true" />
          <span class="truncate" title={topic}>{topic}</span>
        </h3>
        {#each partitions as partition (partition.partition)}
          <button
            type="button"
            class="tree-item mono"
            aria-current={isOpen(partition) ? 'true' : undefined}
            aria-label={partitionName(partition)}
            onclick={() => open(partition)}
          >
            <span class="truncate" title={partitionName(partition)}
              >{partition.isInternal ? `-${partition.partition}` : partitionName(partition)}</span
            >
            <span class="faint">{partition.logEndOffset}</span>
          </button>
        {/each}
      {/each}
      <OpenedTree {isOpen} onOpen={open} />
    </div>
  </Panel>
</div>

<style>
  .tree {
    display: flex;
    flex: none;
    flex-direction: column;
    width: 186px;
  }
  .topics {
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
  h3 :global(svg) {
    flex: none;
  }
  /* These rules also style the items of `OpenedTree`. */
  .topics :global(.tree-item) {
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
  .topics :global([aria-current="true"]) {
    background: var(--accent-tint);
    box-shadow: inset 2px 0 0 var(--accent);
  }
  .topics :global(.tree-item:hover) {
    background: var(--bg-3);
  }
</style>
