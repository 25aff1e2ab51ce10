<script lang="ts">
  /** The Groups area: the consumer groups, and the members and offsets of one of them. */

  import type { GroupMemberView, GroupView } from '#core/lab-api/views/group-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Panel from '../../ui/Panel.svelte';
  import ScreenHeader from '../../ui/ScreenHeader.svelte';
  import Table from '../../ui/table/Table.svelte';
  import { createMonoColumn, createNumberColumn, type TableColumn } from '../../ui/table/table-column.ts';
  import { formatAssignment, formatTotalLag } from './group-labels.ts';
  import type { GroupsStore } from './groups-store.svelte.ts';
  import OffsetsPanel from './OffsetsPanel.svelte';

  const { store }: { readonly store: GroupsStore } = $props();
  const labWindow = useLabWindow();
  const { t } = useText();
  const { groups, shown, lag } = $derived(store.live.value);
  const groupColumns: TableColumn<GroupView>[] = $derived([
    createMonoColumn('group.id', ({ groupId }) => groupId),
    createMonoColumn(t('groups.state'), ({ state }) => state),
    createMonoColumn(t('groups.protocol'), ({ type }) => (type === 'consumer' ? 'consumer (KIP-848)' : type)),
    createMonoColumn(t('groups.assignor'), ({ assignor }) => assignor ?? '–'),
    createMonoColumn(t('groups.topics'), ({ partitions }) =>
      [...new Set(partitions.map(({ topic }) => topic))].join(', '),
    ),
    createNumberColumn(t('groups.members'), ({ members }) => members.length),
    createNumberColumn(t('groups.totalLag'), ({ partitions }) => formatTotalLag(partitions, t)),
  ]);
  const memberColumns = $derived.by(() => {
    const columns: TableColumn<GroupMemberView>[] = [
      createMonoColumn('client.id', ({ clientId }) => clientId),
      createMonoColumn(t('groups.assignment'), ({ assignment }) => formatAssignment(assignment, t)),
    ];
    if (shown?.type === 'consumer')
      columns.push(
        createMonoColumn(t('groups.targetAssignment'), (member) =>
          formatAssignment(member.targetAssignment, t),
        ),
      );
    if (shown?.members.some(({ instanceId }) => instanceId !== null))
      columns.push(createMonoColumn('group.instance.id', ({ instanceId }) => instanceId ?? '–'));
    // The long member ID comes last so that it does not push the assignment out of view.
    return [
      ...columns,
      createMonoColumn(t('groups.memberId'), ({ memberId }: GroupMemberView) => memberId, { isDim: true }),
    ];
  });
</script>

<ScreenHeader title={t('area.groups')} />
{#if shown === undefined}
  <Panel title={t('groups.list')} isFilled known={labWindow.source.qualifyEmpty(store.live.known)}>
    {#if labWindow.source.capabilities.hasBrokerControl}
      <EmptyState
        title={t('groups.empty')}
        text={t('groups.empty.body', { bootstrap: labWindow.bootstrap })}
        action={{ label: t('start.sandbox'), onSelect: () => labWindow.goTo('sandbox') }}
      />
    {:else}
      <EmptyState title={t('groups.empty')} text={t('source.noGroups', { kind: labWindow.source.kind })} />
    {/if}
  </Panel>
{:else}
  {const groupId = $derived(shown.groupId)}
  <Panel title={t('groups.list')} count={groups.length}>
    <div class="short">
      <Table
        label={t('groups.list')}
        columns={groupColumns}
        rows={groups}
        keyOf={(group) => group.groupId}
        isSelected={(group) => group.groupId === groupId}
        onSelect={(group) => store.show(group.groupId)}
      />
    </div>
  </Panel>
  <Panel title={t('groups.membersOf', { groupId })} count={shown.members.length}>
    <div class="short">
      <Table
        label={t('groups.members')}
        columns={memberColumns}
        rows={shown.members}
        keyOf={(member) => member.memberId}
      >
        {#snippet empty()}
          <p>{t('groups.noMembers')}</p>
        {/snippet}
      </Table>
    </div>
  </Panel>
  <OffsetsPanel {groupId} partitions={lag} />
{/if}

<style>
  .short {
    display: flex;
    flex-direction: column;
    max-height: 19vh;
  }
  p {
    padding: var(--pad-panel);
    color: var(--text-2);
  }
</style>
