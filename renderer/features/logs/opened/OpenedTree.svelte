<script lang="ts">
  /** Lists each opened log source with its partitions and standalone files. */
  import Download from '@lucide/svelte/icons/download';
  import X from '@lucide/svelte/icons/x';
  import { partitionName } from '#core/base/topic-partition.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import Glyph from '../../../drawings/glyphs/Glyph.svelte';
  import { formatByteProgress } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import { formatPartitionLabel, shortenFileName } from '../partition-reader.ts';
  import type { OpenedGroup, OpenedPartition } from './opened-logs-store.svelte.ts';
  import { assignDisplayNames } from './opened-names.ts';

  /** Smaller sources are checked too quickly for progress to be useful. */
  const PROGRESS_MIN_BYTES = 16 * 1024 ** 2;

  interface Props {
    readonly isOpen: (partition: OpenedPartition) => boolean;
    readonly onOpen: (partition: OpenedPartition) => void;
  }

  const { isOpen, onOpen }: Props = $props();
  const labWindow = useLabWindow();
  const { snapshots, logs, opened, opener, selection } = labWindow;
  const text = useText();

  /** Returns the files outside any partition. A single opened segment is listed as a partition instead. */
  const listStandaloneFiles = ({ view, partitions }: OpenedGroup) =>
    view.kind === 'file' && partitions.length > 0 ? [] : view.files;

  function openFile(group: OpenedGroup, file: string): void {
    if (selection.current?.kind === 'batch') selection.clear();
    void labWindow.attempt(() => logs.openStandaloneFile({ opened: group.view.id, file }));
  }

  const names = $derived(
    assignDisplayNames({ archives: snapshots.archives.value, groups: opened.groups.value }).groups,
  );
  const getDisplayName = ({ view }: OpenedGroup) => names.get(view.id) ?? view.name;

  /** Returns the integrity check's status label, or null if the check is complete or brief. */
  function formatCheckStatus({ view }: OpenedGroup): string | null {
    const check = opened.getCheck(view.id);
    if (check === null || !view.exists) return null;
    const { state, doneBytes, totalBytes } = check;
    if (state === 'too-large') return text.t('opened.onlyEnds');
    if (state === 'failed') return text.t('opened.notChecked');
    if (state !== 'running' || totalBytes < PROGRESS_MIN_BYTES) return null;
    return text.t('opened.checking', formatByteProgress(doneBytes, totalBytes));
  }
</script>

{#if opened.groups.value.length > 0}
  <h4>{text.t('opened.title')}</h4>
{/if}
{#each opened.groups.value as group (group.view.id)}
  <div class="group">
    <Download size={13} strokeWidth={1.5} aria-hidden="true" />
    <h3 class="truncate" title={group.view.path}><bdi>{getDisplayName(group)}</bdi></h3>
    <IconButton
      size="small"
      icon={X}
      label={text.t('open.close', { name: getDisplayName(group) })}
      onclick={() => void labWindow.attempt(() => opener.close(group.view.id))}
    />
  </div>
  {#if !group.view.exists}
    <p>{text.t('opened.gone')}</p>
  {:else if group.view.isCleanlyStopped === false}
    <p>{text.t('opened.uncleanShutdown')}</p>
  {/if}
  {#if formatCheckStatus(group) !== null}
    <p>{formatCheckStatus(group)}</p>
  {/if}
  {#each group.partitions as partition (partitionName(partition))}
    {@const name = formatPartitionLabel(partition)}
    {@const isStandalone = name === partition.topic}
    <button
      type="button"
      class="tree-item mono"
      aria-current={isOpen(partition) ? 'true' : undefined}
      aria-label={partition.corruptions.length > 0 ? `${name}, ${text.t('opened.corrupt')}` : name}
      onclick={() => onOpen(partition)}
    >
      <span class="truncate split" title={name}
        >{#if isStandalone}
          {shortenFileName(name)}
        {:else}
          <span class="truncate">{partition.topic}</span>-{partition.partition}
        {/if}</span
      >
      {#if partition.corruptions.length > 0}
        <Glyph name="fails" size={12} />
      {:else if !partition.isEndKnown}
        <span class="faint" title={text.t('opened.loadingEnd')}>…</span>
      {:else}
        <span class="faint">{partition.logEndOffset}</span>
      {/if}
    </button>
  {/each}
  {#each listStandaloneFiles(group) as file (file.name)}
    <button
      type="button"
      class="tree-item mono"
      aria-current={logs.standaloneFile?.opened === group.view.id && logs.standaloneFile.file === file.name
        ? 'true'
        : undefined}
      aria-label={file.corruption === null ? file.name : `${file.name}, ${text.t('opened.corrupt')}`}
      onclick={() => openFile(group, file.name)}
    >
      <span class="truncate" title={file.name}>{shortenFileName(file.name)}</span>
      {#if file.corruption !== null}
        <Glyph name="fails" size={12} />
      {/if}
    </button>
  {/each}
{/each}

<style>
  h4 {
    margin: 8px 0 0;
    padding: 10px 12px 2px;
    border-top: 1px solid var(--line);
    color: var(--text-3);
    font-size: var(--fs-micro);
    font-weight: var(--fw-medium);
  }
  .group {
    display: flex;
    align-items: center;
    gap: 7px;
    padding: 6px 6px 2px 12px;
    color: var(--text-3);
  }
  .group :global(svg) {
    flex: none;
  }
  h3 {
    flex: 1;
    font-size: var(--fs-dense);
    font-weight: var(--fw-normal);
    text-align: left;
    /* Truncate the start of the path, because the end is more distinctive. */
    direction: rtl;
  }
  .split {
    display: flex;
  }
  p {
    padding: 0 12px 4px 32px;
    color: var(--text-3);
    font-size: var(--fs-dense);
  }
</style>
