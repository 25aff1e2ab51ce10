<script lang="ts">
  /** A menu that saves the partition, one segment, or its records to a file. */
  import FileDown from '@lucide/svelte/icons/file-down';
  import { partitionName } from '#core/base/topic-partition.ts';
  import { segmentFileName } from '#core/format/file-names.ts';
  import type { PartitionView } from '#core/inspect/views/log-views.ts';
  import type { ExportScope } from '#core/lab-api/views/snapshot-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import Popover from '../../ui/overlays/Popover.svelte';
  import { showSaveResult } from '../snapshots/show-save-result.ts';

  interface Props {
    readonly partition: PartitionView;
  }

  const { partition }: Props = $props();
  const labWindow = useLabWindow();
  const { snapshots, logs, toasts } = labWindow;
  const text = useText();
  let isOpen = $state(false);
  const segment = $derived.by(() => {
    const { hexTarget } = logs;
    if (hexTarget !== null && hexTarget.kind !== 'batch') return hexTarget.segment;
    const batch = logs.batches.find((item) => item.baseOffset === logs.lastBatchOffset);
    return batch?.segment ?? partition.segments.at(-1)?.baseOffset ?? 0;
  });

  /** Whether a single file was opened, in which case the whole partition cannot be saved. */
  const isSingleFile = $derived(labWindow.source.view?.kind === 'file');

  const choices: readonly { readonly id: string; readonly label: string; readonly part: ExportScope }[] =
    $derived([
      {
        id: 'csv',
        label: text.t('save.csv'),
        part: { kind: 'records', format: 'csv', fromOffset: 0, toOffset: null },
      },
      {
        id: 'json',
        label: text.t('save.json'),
        part: { kind: 'records', format: 'json', fromOffset: 0, toOffset: null },
      },
      ...(partition.segments.length === 0
        ? []
        : [
            {
              id: 'segment',
              label: text.t('save.shownSegment', { segment }),
              part: { kind: 'segment', baseOffset: segment } as const,
            },
          ]),
      ...(isSingleFile
        ? []
        : [
            {
              id: 'partition',
              label: text.t('save.partition'),
              part: { kind: 'partition' } as const,
            },
          ]),
    ]);

  function getFileName(part: ExportScope): string {
    if (part.kind === 'segment') return segmentFileName(part.baseOffset, 'log');
    return `${partitionName(partition)}.${part.kind === 'records' ? part.format : 'zip'}`;
  }

  async function save(part: ExportScope): Promise<void> {
    isOpen = false;
    const { topic, partition: number } = partition;
    const name = getFileName(part);
    await labWindow.attempt(async () => {
      const written = await snapshots.save({ topic, partition: number, part, name });
      showSaveResult({ job: snapshots.saving, written, name }, toasts, text);
    });
  }
</script>

<Popover label={text.t('save.label')} bind:isOpen align="end">
  {#snippet trigger(props)}
    <IconButton
      {...props}
      size="small"
      icon={FileDown}
      label={text.t('save.label')}
      disabled={snapshots.saving.isRunning}
    />
  {/snippet}
  <div class="list">
    {#each choices as choice (choice.id)}
      <button type="button" class="menu-item" onclick={() => void save(choice.part)}>{choice.label}</button>
    {/each}
  </div>
</Popover>

<style>
  .list {
    display: grid;
    min-width: 220px;
  }
</style>
