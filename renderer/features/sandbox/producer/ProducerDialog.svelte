<script lang="ts">
  /** The dialog that adds or reconfigures a producer, validated on every change. */
  import Play from '@lucide/svelte/icons/play';
  import { untrack } from 'svelte';
  import { classifyGuarantee, type Guarantee, qualifyGuarantee } from '#core/lab-api/guarantee.ts';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
  import { InputQuery } from '../../../app/connection/input-query.svelte.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import Glyph from '../../../drawings/glyphs/Glyph.svelte';
  import { formatFailureLine } from '../../../i18n/format-errors.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import SegmentedControl from '../../../ui/controls/SegmentedControl.svelte';
  import Select from '../../../ui/controls/Select.svelte';
  import TextField from '../../../ui/controls/TextField.svelte';
  import Dialog from '../../../ui/overlays/Dialog.svelte';
  import { type SandboxStore, useSandbox } from '../sandbox-store.svelte.ts';
  import {
    findProblems,
    GUARANTEES,
    readConfig,
    setProperties,
    toForm,
    toSettings,
  } from './producer-form.ts';

  const ROUND_ROBIN = 'org.apache.kafka.clients.producer.RoundRobinPartitioner';

  interface Props extends NonNullable<SandboxStore['producerDialog']> {
    /** Takes the settings instead of this lab, for a producer that another lab will start. Its name and topic are then fixed. */
    readonly onApply?: (settings: ProducerSettings) => void;
    readonly onClose?: () => void;
  }

  const dialog: Props = $props();
  const { settings: initial, processId, onApply, onClose } = untrack(() => ({ ...dialog }));
  const labWindow = useLabWindow();
  const { labStore, session } = labWindow;
  const sandbox = useSandbox();
  const text = useText();
  const formId = $props.id();
  const form = $state(toForm(initial, labStore.suggestTransactionalId(initial.name)));
  let isStarting = $state(false);
  const settings = $derived(toSettings(form, initial));
  const config = $derived(readConfig(form));
  const problems = $derived(findProblems(form));
  const guarantee = $derived(classifyGuarantee(settings));
  const validation = new InputQuery(() => session.call('producers.validate', settings));
  const errors = $derived.by(() => {
    if (problems.length > 0) return problems.map(({ key, params }) => text.t(key, params));
    if (validation.failure === null) return validation.result?.errors ?? [];
    return [formatFailureLine(validation.failure, text)];
  });
  /** They are about the topics and IDs of this lab's cluster. */
  const warnings = $derived(
    onApply ? '' : (validation.result?.warnings.map((warning) => text.format(warning)).join(' ') ?? ''),
  );
  /** The warnings that the user has accepted. Different ones must be accepted again. */
  let acceptedWarnings = $state<string | null>(null);
  const acceptsWarnings = $derived(acceptedWarnings === warnings);
  const canStart = $derived(errors.length === 0 && (warnings === '' || acceptsWarnings));
  const toOptions = (...values: string[]) => values.map((value) => ({ value, label: value }));
  const close = onClose ?? (() => (sandbox.producerDialog = null));

  $effect(() => {
    if (problems.length === 0) void validation.run();
  });

  function chooseGuarantee(selected: Guarantee): void {
    setProperties(form, GUARANTEES[selected]);
    form.isTransactional = selected === 'transactional';
  }

  async function launch(): Promise<void> {
    const input = { ...settings, acceptsWarnings };
    const process = await (processId === undefined
      ? session.call('producers.start', input)
      : session.call('producers.configure', { process: processId, settings: input }));
    await labStore.reloadClients();
    sandbox.selectClient(process);
  }

  async function start(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (isStarting) return;
    isStarting = true;
    await labWindow.attempt(async () => {
      await validation.run();
      if (!canStart) return;
      await (onApply ?? launch)(settings);
      close();
    });
    isStarting = false;
  }
</script>

{#snippet choice(key: 'acks' | 'enable.idempotence', values: string[])}
  <div class="field">
    {key}
    <SegmentedControl
      label={key}
      isMono
      options={values.map((value) => ({
        value,
        label: value === 'unset' ? text.t('producer.unset') : value,
      }))}
      value={config[key] || 'unset'}
      onChange={(value) => setProperties(form, { [key]: value === 'unset' ? '' : value })}
    />
  </div>
{/snippet}

{#snippet number(key: 'batch.size' | 'linger.ms' | 'request.timeout.ms')}
  <TextField
    label={key}
    isMono
    type="number"
    placeholder={text.t('producer.default')}
    hint={text.t(`producer.hint.${key}`)}
    bind:value={() => config[key], (value) => setProperties(form, { [key]: value })}
  />
{/snippet}

<Dialog
  isOpen
  onClose={close}
  title={processId === undefined
    ? text.t('producer.title')
    : text.t('producer.configureTitle', { process: toProcessLabel(processId) })}
  description={processId === undefined || onApply ? undefined : text.t('producer.configureWarning')}
  width={620}
>
  <form id={formId} onsubmit={start}>
    <div class="field wide">
      {text.t('producer.guarantee')}
      <SegmentedControl
        label={text.t('producer.guarantee')}
        options={(Object.keys(GUARANTEES) as Guarantee[]).map((value) => ({
          value,
          label: text.t(`guarantee.${value}`),
        }))}
        value={guarantee}
        onChange={chooseGuarantee}
      />
      {text.t(`guarantee.${qualifyGuarantee(settings)}.about`)}
    </div>
    <div class="column">
      {#if !onApply}
        <TextField
          label={text.t('producer.name')}
          disabled={processId !== undefined}
          bind:value={form.name}
        />
        <TextField
          label={text.t('producer.topic')}
          isMono
          bind:value={form.topic}
          hint={text.t('producer.topicHint')}
        />
      {/if}
      <label class="field">
        {text.t('producer.more')}
        <textarea
          class="mono"
          rows="3"
          placeholder="retries=0"
          spellcheck="false"
          bind:value={form.extraProperties}
        ></textarea>
      </label>
      <Select
        label={text.t('producer.restart')}
        options={[
          {
            value: 'false',
            label: text.t(form.isTransactional ? 'producer.restart.checks' : 'producer.restart.goesOn'),
          },
          { value: 'true', label: text.t('producer.restart.resends') },
        ]}
        value={String(form.resendsUnconfirmed)}
        onChange={(value) => (form.resendsUnconfirmed = value === 'true')}
      />
    </div>
    <div class="column">
      <div class="pair">
        {@render choice('acks', ['0', '1', 'all'])}
        {@render choice('enable.idempotence', ['unset', 'false', 'true'])}
      </div>
      {@render number('request.timeout.ms')}
      {#if form.isTransactional}
        <TextField label="transactional.id" isMono bind:value={form.transactionalId} />
        <TextField
          label="transaction.timeout.ms"
          isMono
          type="number"
          hint={text.t('producer.hint.transaction.timeout.ms')}
          bind:value={form.transactionTimeout}
        />
      {/if}
    </div>
    <details class="wide" open={sandbox.tab === 'batches'}>
      <summary>{text.t('producer.batching')}</summary>
      <div class="batching">
        <Select
          label="partitioner.class"
          options={[
            { value: 'default', label: text.t('producer.partitioner.default') },
            { value: ROUND_ROBIN, label: 'RoundRobinPartitioner' },
          ]}
          value={config['partitioner.class'] || 'default'}
          onChange={(value) => setProperties(form, { 'partitioner.class': value === 'default' ? '' : value })}
        />
        {@render number('batch.size')}
        {@render number('linger.ms')}
        <Select
          label="compression.type"
          isMono
          options={toOptions('none', 'gzip', 'snappy', 'lz4', 'zstd')}
          value={config['compression.type'] || 'none'}
          onChange={(value) => setProperties(form, { 'compression.type': value })}
        />
      </div>
    </details>
    <div class={['result wide', { bad: errors.length > 0 || warnings !== '' }]} aria-live="polite">
      {#each errors as error (error)}
        <p><Glyph name="fails" /> {error}</p>
      {:else}
        {#if warnings !== ''}
          <p><Glyph name="fails" /> {warnings}</p>
          <label>
            <input
              type="checkbox"
              bind:checked={() => acceptsWarnings, (isOn) => (acceptedWarnings = isOn ? warnings : null)}
            >
            {text.t('writes.accept')}
          </label>
        {:else if validation.result !== null}
          {#each validation.result.ignored as { key, nearest } (key)}
            <p><Glyph name="depends" /> {text.t('producer.ignored', { key, nearest: nearest ?? 'none' })}</p>
          {:else}
            <p><Glyph name="holds" /> {text.t('producer.ok')}</p>
          {/each}
          {#each validation.result.notes as note (note)}
            <p><Glyph name="depends" /> <code>{note}</code></p>
          {/each}
        {/if}
      {/each}
    </div>
  </form>
  {#snippet actions()}
    <Button onclick={close}>{text.t('action.cancel')}</Button>
    <Button
      kind="primary"
      icon={onApply ? undefined : Play}
      isBusy={isStarting}
      disabled={!canStart}
      type="submit"
      form={formId}
    >
      {text.t(onApply ? 'whatIf.apply' : processId === undefined ? 'producer.start' : 'producer.apply')}
    </Button>
  {/snippet}
</Dialog>

<style>
  form,
  .batching {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 14px 16px;
  }
  summary {
    min-height: var(--hit-min);
    cursor: pointer;
  }
  .wide {
    grid-column: 1 / -1;
  }
  .column {
    display: flex;
    flex-direction: column;
    gap: 10px;
  }
  .pair {
    display: flex;
    justify-content: space-between;
  }
  .field {
    display: flex;
    flex-direction: column;
    align-items: start;
    gap: 4px;
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  textarea,
  .result {
    width: 100%;
    padding: 6px 9px;
    border: 1px solid var(--line-control);
    border-radius: var(--r-2);
    background: var(--bg-well);
    color: var(--text-1);
    resize: vertical;
  }
  .result {
    min-height: 4em;
    border-color: var(--line);
  }
  .bad {
    border-color: var(--status-aborted);
  }
  p {
    display: flex;
    align-items: baseline;
    gap: 8px;
  }
</style>
