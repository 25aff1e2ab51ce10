<script lang="ts">
  /** A group's committed and pending offsets and its lag, with links to the log and to the open transactions. */

  import { partitionName } from '#core/base/topic-partition.ts';
  import type { PartitionLagView } from '#core/lab-api/views/group-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Panel from '../../ui/Panel.svelte';
  import Table from '../../ui/table/Table.svelte';
  import { createMonoColumn, createNumberColumn, type TableColumn } from '../../ui/table/table-column.ts';
  import TermText from '../../ui/terms/TermText.svelte';
  import LagBar from './LagBar.svelte';

  interface Props {
    readonly groupId: string;
    readonly partitions: readonly PartitionLagView[];
  }

  const { groupId, partitions }: Props = $props();
  const labWindow = useLabWindow();
  const { t } = useText();
  const title = $derived(t('groups.offsetsOf', { groupId }));
  const columns: TableColumn<PartitionLagView>[] = $derived([
    createMonoColumn<PartitionLagView>(t('groups.partition'), partitionName, { cell: partitionCell }),
    createNumberColumn(t('groups.committed'), () => '', { cell: committedCell }),
    createMonoColumn(t('groups.pending'), () => '', { cell: pendingCell }),
    createNumberColumn('HW', ({ highWatermark }) => highWatermark ?? '–'),
    createNumberColumn(t('groups.lag'), ({ lag }) => (lag === null || lag < 0 ? '–' : lag)),
    { title: t('groups.composition'), text: () => '', cell: lagCell, width: '50%' },
  ]);
  const notes = $derived(
    [
      t('groups.note.lag'),
      partitions.some(({ counts }) => counts?.open) && t('groups.note.open'),
      partitions.some(({ pendingOffsets }) => pendingOffsets.length > 0) && t('groups.note.pending'),
      partitions.some(({ counts }) => counts?.uncounted) && t('groups.note.uncounted'),
    ].filter((note) => note !== false),
  );

  const toRef = ({ topic, partition }: PartitionLagView) => ({ topic, partition });
</script>

{#snippet partitionCell(row: PartitionLagView)}
  <button type="button" class="link" onclick={() => labWindow.openTable(toRef(row))}>
    {partitionName(row)}
  </button>
{/snippet}
{#snippet committedCell(row: PartitionLagView)}
  {#if row.committedOffset === null}
    –
  {:else}
    {const offset = $derived(row.committedOffset)}
    <button
      type="button"
      class="link"
      aria-label={t('groups.openOffset', { offset, partition: partitionName(row) })}
      onclick={() => labWindow.openOffset(toRef(row), offset)}
    >
      {offset}
    </button>
  {/if}
{/snippet}
{#snippet pendingCell(row: PartitionLagView)}
  {#each row.pendingOffsets as { offset, producerId }}
    {const id = $derived(
      labWindow.transactions.list.value.find((each) => each.producerId === producerId)?.transactionalId,
    )}
    <span class="pending">
      {offset}
      {#if id === undefined}
        (PID {producerId})
      {:else}
        <button type="button" class="link" onclick={() => labWindow.openTransaction(id)}>({id})</button>
      {/if}
    </span>
  {:else}
    –
  {/each}
{/snippet}
{#snippet lagCell(partition: PartitionLagView)}
  <LagBar {partition} />
{/snippet}

<Panel {title} isFilled>
  <Table label={title} {columns} rows={partitions} keyOf={partitionName}>
    {#snippet empty()}
      <EmptyState title={t('groups.noOffsets')} />
    {/snippet}
  </Table>
  <ul>
    {#each notes as note (note)}
      <li><TermText text={note} /></li>
    {/each}
  </ul>
</Panel>

<style>
  .pending {
    margin-right: 8px;
  }
  ul {
    display: grid;
    gap: 4px;
    padding: 8px var(--pad-panel);
    border-top: 1px solid var(--line);
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
</style>
