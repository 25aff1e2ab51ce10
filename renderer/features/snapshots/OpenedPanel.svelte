<script lang="ts">
  /** Lists the snapshot archives, log directories and files that are open read-only. */
  import FolderOpen from '@lucide/svelte/icons/folder-open';
  import X from '@lucide/svelte/icons/x';
  import JobProgressBar from '../../app/connection/JobProgressBar.svelte';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { formatFailure } from '../../i18n/format-errors.ts';
  import { formatBytes } from '../../i18n/format-units.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Chip from '../../ui/Chip.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import ErrorBlock from '../../ui/ErrorBlock.svelte';
  import Panel from '../../ui/Panel.svelte';
  import Table from '../../ui/table/Table.svelte';
  import { createMonoColumn, createNumberColumn, type TableColumn } from '../../ui/table/table-column.ts';
  import { buildOpenedRows, type OpenedRow } from './opened-rows.ts';

  const labWindow = useLabWindow();
  const { snapshots, opened, opener, selection } = labWindow;
  const text = useText();
  const rows = $derived(
    buildOpenedRows({ archives: snapshots.archives.value, groups: opened.groups.value }, text),
  );

  const columns: readonly TableColumn<OpenedRow>[] = $derived([
    createMonoColumn(text.t('snapshots.col.name'), (row) => row.name),
    { title: text.t('snapshots.col.kind'), text: (row) => row.kind },
    { title: text.t('snapshots.col.from'), text: (row) => row.from, isDim: true },
    createNumberColumn(text.t('inspector.partitions'), (row) => row.partitions),
    createNumberColumn(text.t('logs.col.size'), (row) => formatBytes(row.sizeBytes)),
    { title: text.t('snapshots.col.state'), text: (row) => row.state.label, cell: state },
    { title: '', text: () => '', cell: close, width: '36px' },
  ]);

  const isSelected = ({ archiveId }: OpenedRow) =>
    selection.current?.kind === 'archive' && selection.current.archiveId === archiveId;

  function select({ archiveId }: OpenedRow): void {
    if (archiveId !== null) selection.select({ kind: 'archive', archiveId });
  }

  function open(row: OpenedRow): void {
    const group = opened.find(row.id);
    if (group !== null) void opener.open(group.view.path);
    else if (row.archiveId !== null)
      void labWindow.attempt(() => opener.openArchiveLogs(row.archiveId ?? ''));
  }

  function closeSource({ id, archiveId }: OpenedRow): void {
    void labWindow.attempt(() => (archiveId === null ? opener.close(id) : snapshots.close(archiveId)));
  }
</script>

{#snippet state(row: OpenedRow)}
  <Chip glyph={row.state.glyph} label={row.state.label} isFlat />
{/snippet}
{#snippet close(row: OpenedRow)}
  <IconButton
    size="small"
    icon={X}
    label={text.t('open.close', { name: row.name })}
    onclick={() => closeSource(row)}
  />
{/snippet}
{#snippet empty()}
  <EmptyState title={text.t('snapshots.none')} text={text.t('snapshots.none.body')} />
{/snippet}

<div class="opened fill-column">
  <Panel title={text.t('opened.title')} isFilled>
    {#snippet tools()}
      <Button size="small" kind="quiet" icon={FolderOpen} onclick={() => opener.showDialog()}>
        {text.t('open.action')}
      </Button>
    {/snippet}
    {#if snapshots.opening.isRunning}
      <div class="job">
        <JobProgressBar job={snapshots.opening} label={text.t('snapshots.openSnapshot')} />
      </div>
    {:else if snapshots.opening.failure}
      <ErrorBlock
        isBar
        {...formatFailure(snapshots.opening.failure, text)}
        onClose={() => snapshots.opening.clearResult()}
      />
    {/if}
    <Table
      label={text.t('opened.title')}
      {columns}
      {rows}
      keyOf={(row) => row.id}
      {isSelected}
      onSelect={select}
      onOpen={open}
      {empty}
    />
  </Panel>
</div>

<style>
  .opened {
    flex: 0 0 168px;
  }
  .job {
    padding: 8px 12px;
  }
</style>
