<script lang="ts">
  /** The identity and controls of the selected lab process. */
  import Sliders from '@lucide/svelte/icons/sliders-horizontal';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Panel from '../../ui/Panel.svelte';
  import FaultControls from '../faults/FaultControls.svelte';
  import { formatExit } from '../processes/inspector/process-details.ts';
  import CommandButton from '../processes/process/CommandButton.svelte';
  import ProcessActions from '../processes/process/ProcessActions.svelte';
  import { describeProcessState } from '../processes/process/producer-state-labels.ts';
  import ConsumerPanel from './clients/ConsumerPanel.svelte';
  import RecordComposer from './producer/RecordComposer.svelte';
  import { useSandbox } from './sandbox-store.svelte.ts';

  const SHOWN_KEYS = [
    'acks',
    'enable.idempotence',
    'linger.ms',
    'max.in.flight.requests.per.connection',
    'request.timeout.ms',
    'retries',
  ];

  const { process }: { readonly process: ProcessView } = $props();
  const { cursor } = useLabWindow();
  const sandbox = useSandbox();
  const text = useText();
  const { settings, clientState, role, osPid } = $derived(process);
  const title = $derived(`${text.t(`sandbox.role.${role}`)} ${toProcessLabel(process.id)}`);
  const shownConfig = $derived(
    settings.transactionalId === null
      ? Object.entries(settings.config).filter(([key]) => SHOWN_KEYS.includes(key))
      : [['transactional.id', settings.transactionalId]],
  );
</script>

{#snippet faults()}
  <FaultControls
    isProducer={role !== 'consumer'}
    expectsAcks={settings.config['acks'] !== '0'}
    clientId={process.clientId}
    isTransactional={settings.transactionalId !== null}
  />
{/snippet}

<Panel
  {title}
  label="{title}, {describeProcessState(process, text.t).label}"
  subtitle={clientState
    ? text.t('inspector.pidEpoch', { pid: clientState.producerId, epoch: clientState.epoch })
    : undefined}
  isFilled
>
  {#snippet tools()}
    {#if process.state === 'dead'}
      <CommandButton {process} action="dismiss" isEnabled />
    {/if}
    {#if role === 'producer'}
      <Button
        kind="quiet"
        size="small"
        icon={Sliders}
        disabled={cursor.isPast}
        onclick={() => (sandbox.producerDialog = { settings, processId: process.id })}
        >{text.t('producer.configure')}</Button
      >
    {/if}
  {/snippet}
  <div class="part">
    <p class="mono">{shownConfig.map((pair) => pair.join('=')).join(' ')}</p>
    {#if osPid !== null}
      <p>
        {[text.t('process.osProcess', { osPid }), process.exit && formatExit(process, text)]
          .filter(Boolean)
          .join(', ')}
      </p>
    {/if}
    <div class="actions">
      <ProcessActions {process} />
      {#if process.availableCommands.includes('startSecondInstance')}
        <CommandButton {process} action="startSecondInstance" title={text.t('sandbox.secondInstanceHint')} />
      {/if}
    </div>
  </div>
  {#if role === 'producer'}
    <div class="part"><RecordComposer {process} /></div>
    <div class="part">{@render faults()}</div>
  {:else}
    <div class="part"><ConsumerPanel {process} {faults} /></div>
  {/if}
</Panel>

<style>
  .part {
    padding: 8px var(--pad-panel);
  }
  .part + .part {
    border-top: 1px solid var(--line);
  }
  p {
    color: var(--text-2);
    font-size: var(--fs-dense);
    overflow-wrap: anywhere;
  }
  .actions {
    display: flex;
    flex-wrap: wrap;
    gap: 5px;
    margin-top: 6px;
  }
  .actions > :global(*) {
    flex: auto;
  }
</style>
