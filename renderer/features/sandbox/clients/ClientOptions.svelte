<script lang="ts">
  /** The part of a client's card that is shown on request: its faults, less common calls, settings and details. */
  import { isExternalInstance } from '#core/base/external-process.ts';
  import type { SystemClient } from '#core/lab-api/views/system-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import SegmentedControl from '../../../ui/controls/SegmentedControl.svelte';
  import FaultControls from '../../faults/FaultControls.svelte';
  import CommandButton from '../../processes/process/CommandButton.svelte';
  import SendOptions from '../producer/SendOptions.svelte';
  import { useSandbox } from '../sandbox-store.svelte.ts';
  import ExternalClientPanel from './ExternalClientPanel.svelte';

  const { client }: { readonly client: SystemClient } = $props();
  const labWindow = useLabWindow();
  const { labStore, session, selection, cursor } = labWindow;
  const sandbox = useSandbox();
  const { t } = useText();
  const process = $derived(labStore.findProcess(client.id));
  const external = $derived(sandbox.externalClients.value.find(({ id }) => id === client.id));

  function setCommitMode(commitMode: 'auto' | 'manual'): void {
    void labWindow.attempt(() => session.call('consumers.setCommitMode', { process: client.id, commitMode }));
  }
</script>

<div class="part">
  <FaultControls
    isProducer={client.role !== 'consumer'}
    expectsAcks={client.settings?.config['acks'] !== '0'}
    clientId={client.clientId}
    instance={isExternalInstance(client.id) ? client.id : undefined}
    offsetCommit={client.groupId === null ? undefined : external?.offsetCommit}
  />
</div>
<div class="part">
  {#if external}
    <ExternalClientPanel client={external} />
  {:else if process}
    {const { settings, id } = $derived(process)}
    {#if settings.consumer}
      {t('member.commitMode')}
      <SegmentedControl
        label={t('member.commitMode')}
        options={[
          { value: 'manual', label: t('member.commitMode.manual') },
          { value: 'auto', label: t('member.commitMode.auto') },
        ]}
        value={settings.consumer.commitMode}
        disabled={cursor.isPast}
        onChange={setCommitMode}
      />
    {:else}
      <SendOptions {process} />
    {/if}
    <div class="button-row">
      {#if !settings.consumer}
        <Button
          size="small"
          disabled={cursor.isPast}
          onclick={() => void sandbox.openProducerDialog({ id, settings })}
          >{t('producer.configure')}</Button
        >
      {/if}
      <Button size="small" onclick={() => selection.select({ kind: 'process', processId: id })}
        >{t('sandbox.details')}</Button
      >
      {#if process.state === 'dead'}
        <CommandButton {process} action="dismiss" isEnabled />
      {/if}
    </div>
  {/if}
</div>

<style>
  .part {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 6px;
    padding-top: 6px;
    border-top: 1px solid var(--line);
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
</style>
