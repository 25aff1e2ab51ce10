<script lang="ts">
  /** The dialog that creates a topic, adds partitions to one, or deletes one. */
  import { untrack } from 'svelte';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { SandboxTopicView } from '#core/lab-api/views/lab-views.ts';
  import { toLabFailure } from '../../../app/connection/lab-session.svelte.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatFailureLine } from '../../../i18n/format-errors.ts';
  import { formatBytes } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import TextField from '../../../ui/controls/TextField.svelte';
  import Dialog from '../../../ui/overlays/Dialog.svelte';
  import { parseInteger, TOPIC_NAME } from '../parse-fields.ts';
  import { useSandbox } from '../sandbox-store.svelte.ts';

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
  const min = (existing?.partitionCount ?? 0) + 1;
  let action: 'create' | 'grow' | 'delete' = $state(existing ? 'grow' : 'create');
  let name = $state(existing?.name ?? labStore.suggestName(''));
  let count = $state(String(Math.max(2, min)));
  const brokerCount = session.brokerCount;
  const hasReplication = existing === undefined && brokerCount > 1;
  let factorText = $state(String(brokerCount));
  let minIsrText = $state('2');
  let isBusy = $state(false);
  /** The reason why the topic was not created. It is cleared when the user edits the name. */
  let rejection = $state<string>();
  const partitions = $derived(parseInteger(count, min, PARTITIONS_MAX));
  const replicationFactor = $derived(parseInteger(factorText, 1, brokerCount));
  const minIsr = $derived(parseInteger(minIsrText, 1, replicationFactor ?? brokerCount));
  const replication = $derived(
    hasReplication && replicationFactor !== null && minIsr !== null
      ? { replicationFactor, minIsr }
      : undefined,
  );
  const isNameValid = $derived(TOPIC_NAME.test(name));
  const clients = $derived(
    labStore.sandboxProcesses
      .filter(({ role, settings }) => role !== 'consumer' && settings.topic === name)
      .map(({ id }) => toProcessLabel(id)),
  );

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (isBusy) return;
    isBusy = true;
    try {
      if (action === 'delete') await session.call('topics.delete', { topic: name });
      else if (partitions !== null)
        await session.call(`topics.${action}`, {
          topic: name,
          partitions,
          ...(replication && { replication }),
        });
      // Otherwise Add producer could still offer the previous topic.
      await Promise.all([labStore.sandboxTopics.reload(), labStore.system.reload()]);
      sandbox.selectedTopicName = name;
      onClose();
    } catch (error) {
      const failure = toLabFailure(error);
      if (action === 'create') rejection = formatFailureLine(failure, text);
      else toasts.addFailure(failure);
    }
    isBusy = false;
  }
</script>

<Dialog isOpen {onClose} title={text.t(`topic.${action}.title`, { topic: name })} width={460}>
  <form id={formId} onsubmit={submit}>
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
        error={partitions === null
          ? text.t('topic.problem.partitions', { min, max: PARTITIONS_MAX })
          : undefined}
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
    <p class="prose" aria-live="polite">
      {text.t(`topic.${action}.about`, { count: min - 1 })}
      {#if action === 'delete' && clients.length > 0}
        {text.t('topic.delete.clients', { clients: clients.join(', ') })}
      {/if}
    </p>
    <!-- The topic configs of a remote cluster are not fetched. -->
    {#if existing && action === 'grow' && !session.isRemote}
      <p class="faint">
        {existing.retentionBytes === null
          ? text.t('topic.noRetention')
          : text.t('topic.retention', { size: formatBytes(existing.retentionBytes) })}
      </p>
    {/if}
  </form>
  {#snippet actions()}
    {#if action === 'grow'}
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

<style>
  form {
    display: grid;
    gap: 12px;
  }
</style>
