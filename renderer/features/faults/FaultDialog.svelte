<script lang="ts">
  /** The editor for any fault rule. */
  import { untrack } from 'svelte';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { FaultChoicesView } from '#core/lab-api/views/fault-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Select from '../../ui/controls/Select.svelte';
  import TextField from '../../ui/controls/TextField.svelte';
  import Dialog from '../../ui/overlays/Dialog.svelte';
  import { limitFaultForm } from './fault-options.ts';
  import {
    ANY_API,
    createFaultForm,
    listInvalidFields,
    type NumberField,
    toFaultRule,
  } from './fault-rules.ts';

  interface Props {
    readonly clientId: string;
    readonly instance: string | undefined;
    readonly api: string;
    readonly choices: FaultChoicesView;
    readonly onClose: () => void;
  }

  const ACTIONS = ['loseRequest', 'loseResponse', 'delay', 'hold', 'error', 'disconnect'] as const;
  const SCOPES = ['instance', 'all'] as const;
  const PHASES = ['request', 'response'] as const;
  const TRIGGERS = ['once', 'nth', 'always', 'probability'] as const;

  const { clientId, instance, api, choices, onClose }: Props = $props();
  const labWindow = useLabWindow();
  const { session } = labWindow;
  const { t } = useText();
  const formId = $props.id();
  const form = $state(untrack(() => createFaultForm(clientId, api)));
  const sender = $derived(
    labWindow.labStore.sandboxProcesses.find((each) => each.clientId === form.clientId),
  );
  const { apis, hasTopic, hasTransactionalId, hasResponse, values } = $derived(
    limitFaultForm(form, choices.apis, sender),
  );
  let scope: 'instance' | 'all' = $state('instance');
  const hasInstance = $derived(instance !== undefined && form.clientId === clientId);
  const invalid = $derived(listInvalidFields(form, choices));

  async function add(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const rule = {
      ...toFaultRule(values),
      process: hasInstance && scope === 'instance' ? instance : undefined,
    };
    if (await labWindow.attempt(() => session.call('faults.add', rule))) onClose();
  }
</script>

{#snippet numberField(field: NumberField)}
  <TextField
    label={t(`fault.field.${field}`)}
    type="number"
    bind:value={form[field]}
    error={invalid.includes(field) ? t('fault.range', { field, ...choices.ranges[field] }) : undefined}
  />
{/snippet}

<Dialog isOpen title={t('fault.add')} description={t('fault.about')} width={620} {onClose}>
  <form id={formId} novalidate onsubmit={add}>
    <div>
      <Select
        label="API"
        options={[
          { value: ANY_API, label: t('fault.anyApi') },
          ...apis.map((value) => ({ value, label: value })),
        ]}
        value={values.api}
        onChange={(chosen) => (form.api = chosen)}
      />
      <TextField label="client.id" isMono placeholder={t('fault.any')} bind:value={form.clientId} />
      {#if hasInstance}
        <Select
          label={t('fault.field.scope')}
          options={SCOPES.map((value) => ({
            value,
            label: t(`fault.scope.${value}`, { client: toProcessLabel(instance ?? '') }),
          }))}
          bind:value={scope}
        />
      {/if}
      {#if hasTopic}
        <TextField
          label={t('fault.field.topic')}
          isMono
          placeholder={t('fault.any')}
          bind:value={form.topic}
        />
      {/if}
      {#if hasTransactionalId}
        <TextField
          label="transactional.id"
          isMono
          placeholder={t('fault.any')}
          bind:value={form.transactionalId}
        />
      {/if}
    </div>
    <div>
      <Select
        label={t('fault.field.action')}
        options={ACTIONS.filter((each) => hasResponse || each !== 'loseResponse').map((value) => ({
          value,
          label: t(`fault.action.${value}`),
        }))}
        value={values.action}
        onChange={(chosen) => (form.action = chosen)}
      />
      {#if hasResponse && form.action !== 'loseRequest' && form.action !== 'loseResponse'}
        <Select
          label={t('fault.field.phase')}
          options={PHASES.map((value) => ({ value, label: t(`fault.phase.${value}`) }))}
          bind:value={form.phase}
        />
      {/if}
      {#if form.action === 'delay'}
        {@render numberField('delayMs')}
      {:else if form.action === 'error'}
        <Select
          label={t('fault.field.error')}
          isMono
          options={choices.errors.map((value) => ({ value, label: value }))}
          bind:value={form.error}
        />
      {/if}
    </div>
    <div>
      <Select
        label={t('fault.field.when')}
        options={TRIGGERS.map((value) => ({ value, label: t(`fault.when.${value}`) }))}
        bind:value={form.when}
      />
      {#if form.when === 'nth'}
        {@render numberField('n')}
      {:else if form.when === 'probability'}
        {@render numberField('probability')}
        {@render numberField('seed')}
      {/if}
    </div>
  </form>
  {#snippet actions()}
    <Button onclick={onClose}>{t('action.cancel')}</Button>
    <Button kind="primary" type="submit" form={formId} disabled={invalid.length > 0}>{t('fault.add')}</Button>
  {/snippet}
</Dialog>

<style>
  div {
    display: grid;
    grid-template-columns: 1fr 1fr;
    align-items: start;
    gap: 10px 12px;
  }
  div + div {
    margin-top: 14px;
    padding-top: 12px;
    border-top: 1px solid var(--line);
  }
</style>
