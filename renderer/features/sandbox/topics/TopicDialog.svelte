<script lang="ts">
  /** The dialog that creates, edits or deletes a topic. */

  import { untrack } from 'svelte';
  import { TOPIC_NAME } from '#core/base/topic-partition.ts';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import { findDeletionEffect } from '#core/lab-api/topic-deletion.ts';
  import type { ForeignRecords, LogConfigs } from '#core/lab-api/views/cleanup-views.ts';
  import type { SandboxTopicView } from '#core/lab-api/views/lab-views.ts';
  import { toLabFailure } from '../../../app/connection/lab-session.svelte.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatFailureLine } from '../../../i18n/format-errors.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import TextField from '../../../ui/controls/TextField.svelte';
  import Dialog from '../../../ui/overlays/Dialog.svelte';
  import { parseInteger } from '../parse-fields.ts';
  import DiscardedEdit from '../records/DiscardedEdit.svelte';
  import { useSandbox } from '../sandbox-store.svelte.ts';
  import ForeignRecordsDialog from './ForeignRecordsDialog.svelte';
  import LogConfigFields from './LogConfigFields.svelte';

  interface Props {
    /** Undefined for a new topic. */
    readonly topic: SandboxTopicView | undefined;
    readonly onClose: () => void;
  }

  const PARTITIONS_MAX = 50;

  const { topic, onClose }: Props = $props();
  const { session, labStore, toasts } = useLabWindow();
  const sandbox = useSandbox();
  const text = useText();
  const formId = $props.id();
  const existing = untrack(() => topic);
  const min = existing?.partitionCount ?? 1;
  const max = Math.max(min, PARTITIONS_MAX);
  let action: 'create' | 'save' | 'delete' = $state(existing ? 'save' : 'create');
  let name = $state(existing?.name ?? labStore.suggestName(''));
  let count = $state(String(existing?.partitionCount ?? 2));
  const brokerCount = session.brokerCount;
  const hasReplication = existing === undefined && brokerCount > 1;
  let factorText = $state(String(brokerCount));
  let minIsrText = $state('2');
  let isBusy = $state(false);
  /** The reason why the topic was not created. It is cleared when the user edits the name. */
  let rejection = $state<string>();
  /** Undefined while loading, and on a remote cluster. */
  let savedConfigs = $state.raw<LogConfigs>();
  let configs: LogConfigs = $state.raw({});
  let configError = $state<string>();
  let foreign: ForeignRecords | null = $state(null);
  const partitions = $derived(parseInteger(count, min, max));
  const replicationFactor = $derived(parseInteger(factorText, 1, brokerCount));
  const minIsr = $derived(parseInteger(minIsrText, 1, replicationFactor ?? brokerCount));
  const replication = $derived(
    hasReplication && replicationFactor !== null && minIsr !== null
      ? { replicationFactor, minIsr }
      : undefined,
  );
  const isNameValid = $derived(TOPIC_NAME.test(name));
  const { removed = [], killed = [] } = $derived(
    Object.groupBy(labStore.sandboxProcesses, ({ settings, outputTopics }) =>
      findDeletionEffect(name, settings, outputTopics),
    ),
  );
  const clientIds = $derived(removed.map(({ id }) => id));
  const clients = $derived(clientIds.map((id) => toProcessLabel(id)));
  const guests = $derived(killed.flatMap(({ id, state }) => (state === 'dead' ? [] : toProcessLabel(id))));

  if (!session.lacks('control'))
    session.call('topics.configs', { topic: existing?.name ?? null }).then(
      (loaded) => (savedConfigs = loaded),
      (error) => (configError = formatFailureLine(toLabFailure(error), text)),
    );

  /** Changes nothing, and sets `foreign`, if the user must confirm first. */
  async function save(partitions: number, isConfirmed: boolean): Promise<void> {
    if (Object.keys(configs).length > 0)
      foreign = await session.call('topics.configure', { topic: name, configs, isConfirmed });
    if (foreign === null && partitions > min) await session.call('topics.grow', { topic: name, partitions });
  }

  async function submit(isConfirmed: boolean): Promise<void> {
    if (isBusy) return;
    isBusy = true;
    foreign = null;
    try {
      if (action === 'delete') await session.call('topics.delete', { topic: name });
      else if (partitions === null) return;
      else if (action === 'save') await save(partitions, isConfirmed);
      else await session.call('topics.create', { topic: name, partitions, replication, configs });
      if (foreign !== null) return;
      // Otherwise Add producer could still offer the previous topic.
      await Promise.all([labStore.sandboxTopics.reload(), labStore.system.reload()]);
      sandbox.selectedTopicName = name;
      onClose();
    } catch (error) {
      const failure = toLabFailure(error);
      if (failure.code === 'CONFIG')
        configError = text.t('cleanup.invalid', { reason: formatFailureLine(failure, text) });
      else if (action === 'create') rejection = formatFailureLine(failure, text);
      else toasts.addFailure(failure);
    } finally {
      isBusy = false;
    }
  }
</script>

<Dialog isOpen {onClose} title={text.t(`topic.${action}.title`, { topic: name })} width={520}>
  <form
    id={formId}
    onsubmit={(event) => {
      event.preventDefault();
      void submit(false);
    }}
  >
    {#if action === 'create'}
      <TextField
        label={text.t('topic.name')}
        isMono
        bind:value={name}
        onInput={() => (rejection = undefined)}
        error={name === '' || isNameValid ? rejection : text.t('producer.problem.topic')}
      />
    {/if}
    {#if action !== 'delete'}
      <TextField
        label={text.t('topic.partitions')}
        isMono
        type="number"
        bind:value={count}
        error={partitions === null ? text.t('topic.problem.partitions', { min, max }) : undefined}
        hint={existing && partitions !== min ? text.t('topic.grow.about') : undefined}
      />
    {/if}
    {#if hasReplication}
      <TextField
        label={text.t('topic.replicationFactor')}
        isMono
        type="number"
        bind:value={factorText}
        error={replicationFactor === null
          ? text.t('topic.problem.replicas', { max: brokerCount })
          : undefined}
      />
      <TextField
        label="min.insync.replicas"
        isMono
        type="number"
        bind:value={minIsrText}
        error={minIsr === null
          ? text.t('topic.problem.replicas', { max: replicationFactor ?? brokerCount })
          : undefined}
      />
    {/if}
    {#if action === 'delete'}
      <p class="prose" role="status">
        {text.t('topic.delete.about')}
        {clients.length > 0 ? text.t('topic.delete.clients', { clients: clients.join(', ') }) : ''}
        {guests.length > 0 ? text.t('topic.delete.guests', { clients: guests.join(', ') }) : ''}
      </p>
      {#if !session.isRemote}
        <p class="prose">
          {text.t('topic.delete.recorded', { isCopy: String(Boolean(session.lab?.snapshotCopy)) })}
        </p>
      {/if}
      <DiscardedEdit processIds={clientIds} />
    {:else if savedConfigs}
      <LogConfigFields
        saved={savedConfigs}
        changes={configs}
        onChange={(changes) => {
          configs = changes;
          configError = undefined;
        }}
      />
    {:else if action === 'create' && session.lacks('control')}
      <p class="prose">{text.t('topic.create.about')}</p>
    {/if}
    {#if configError && action !== 'delete'}
      <p role="alert" {@attach (element) => element.scrollIntoView({ block: 'nearest' })}>{configError}</p>
    {/if}
  </form>
  {#snippet actions()}
    {#if action === 'save'}
      <Button kind="danger" onclick={() => (action = 'delete')}>{text.t('topic.askDelete')}</Button>
      <span class="space"></span>
    {/if}
    <Button onclick={onClose}>{text.t('action.cancel')}</Button>
    <Button
      kind={action === 'delete' ? 'danger' : 'primary'}
      {isBusy}
      disabled={action !== 'delete' &&
        (!isNameValid || partitions === null || (hasReplication && !replication))}
      type="submit"
      form={formId}
      >{text.t(`topic.${action}`)}</Button
    >
  {/snippet}
</Dialog>
{#if foreign}
  <ForeignRecordsDialog
    {name}
    {foreign}
    action="configure"
    onConfirm={() => void submit(true)}
    onClose={() => (foreign = null)}
  />
{/if}

<style>
  form {
    display: grid;
    gap: 12px;
  }
  [role="alert"] {
    color: var(--status-aborted);
    overflow-wrap: anywhere;
  }
</style>
