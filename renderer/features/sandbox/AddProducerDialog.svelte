<script lang="ts">
  /** The Add producer dialog, validated on every change. */
  import Play from '@lucide/svelte/icons/play';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import Glyph from '../../drawings/glyphs/Glyph.svelte';
  import { formatFailure } from '../../i18n/format-errors.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Select from '../../ui/controls/Select.svelte';
  import TextField from '../../ui/controls/TextField.svelte';
  import Dialog from '../../ui/overlays/Dialog.svelte';
  import { COMPRESSION_TYPES, ProducerForm } from './producer-form.svelte.ts';

  const labWindow = useLabWindow();
  const { panels, labStore, session } = labWindow;
  const text = useText();
  const DEFAULT_NAME = 'payment-service';
  const form = new ProducerForm(
    DEFAULT_NAME,
    labStore.suggestTransactionalId(DEFAULT_NAME),
    labStore.topics[0] ?? 'payments',
  );
  let isStarting = $state(false);
  const isRejected = $derived(form.problems.length > 0 || (form.validation !== null && !form.canStart));

  $effect(() => void form.validate(session));

  async function start(): Promise<void> {
    isStarting = true;
    const isStarted = await labWindow.attempt(() => session.call('producers.start', form.settings));
    isStarting = false;
    if (isStarted) panels.isAddProducerOpen = false;
  }
</script>

<Dialog bind:isOpen={panels.isAddProducerOpen} title={text.t('producer.title')} width={600}>
  <div class="fields">
    <TextField label={text.t('producer.name')} bind:value={form.name} />
    <TextField
      label={text.t('producer.transactionalId')}
      isMono
      bind:value={form.transactionalId}
      hint={text.t('producer.transactionalIdHint')}
    />
    <TextField
      label={text.t('producer.topic')}
      isMono
      bind:value={form.topic}
      hint={text.t('producer.topicHint')}
    />
    <TextField
      label={text.t('producer.rate')}
      isMono
      type="number"
      bind:value={form.rate}
      hint={text.t('producer.rateHint')}
    />
    <TextField label={text.t('producer.records')} isMono type="number" bind:value={form.records} />
    <TextField label={text.t('producer.timeout')} isMono type="number" bind:value={form.timeout} />
    <Select
      label={text.t('producer.idempotence')}
      isMono
      options={[
        { value: 'default', label: text.t('producer.default', { value: 'true' }) },
        { value: 'true', label: 'true' },
        { value: 'false', label: 'false' },
      ]}
      bind:value={form.idempotence}
    />
    <Select
      label={text.t('producer.acks')}
      isMono
      options={[
        { value: 'default', label: text.t('producer.default', { value: 'all' }) },
        { value: 'all', label: 'all' },
        { value: '1', label: '1' },
        { value: '0', label: '0' },
      ]}
      bind:value={form.acks}
    />
    <Select
      label="compression.type"
      isMono
      options={COMPRESSION_TYPES.map((value) => ({ value, label: value }))}
      bind:value={form.compression}
    />
    <label class="more">
      <span>{text.t('producer.more')}</span>
      <textarea class="mono" rows="2" placeholder="linger.ms=20" bind:value={form.more}></textarea>
      <small>{text.t('producer.moreHint')}</small>
    </label>
  </div>
  <div class={['result', { bad: isRejected }]} aria-live="polite">
    {#if form.canStart}
      <p><Glyph name="holds" /> {text.t('producer.ok')}</p>
    {:else if isRejected}
      <strong>{text.t('producer.invalid')}</strong>
    {/if}
    {#each form.problems as problem, i (i)}
      <p><Glyph name="fails" /> {text.t(problem.key, problem.params)}</p>
    {/each}
    {#if form.validation?.failure}
      {@const message = formatFailure(form.validation.failure, text)}
      <p><Glyph name="fails" /> {message.title} {message.text}</p>
    {/if}
    {#each form.validation?.errors ?? [] as error, i (i)}
      <p><Glyph name="fails" /> <code>{error}</code></p>
    {/each}
    {#each form.validation?.notes ?? [] as note, i (i)}
      <p><Glyph name="depends" /> <code>{note}</code></p>
    {/each}
  </div>
  {#snippet actions()}
    <Button onclick={() => (panels.isAddProducerOpen = false)}>{text.t('action.cancel')}</Button>
    <Button
      kind="primary"
      icon={Play}
      isBusy={isStarting}
      disabled={!form.canStart}
      onclick={() => void start()}
    >
      {text.t('producer.start')}
    </Button>
  {/snippet}
</Dialog>

<style>
  .fields {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 12px 16px;
  }
  .more {
    display: flex;
    flex-direction: column;
    gap: 4px;
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  textarea {
    padding: 6px 9px;
    border: 1px solid var(--line-control);
    border-radius: var(--r-2);
    background: var(--bg-well);
    color: var(--text-1);
    resize: vertical;
  }
  small {
    color: var(--text-3);
    font-size: var(--fs-micro);
  }
  .result {
    display: flex;
    flex-direction: column;
    gap: 6px;
    min-height: 3.6em;
    margin-top: 14px;
    padding: 10px 12px;
    border: 1px solid var(--line);
    border-radius: var(--r-2);
    background: var(--bg-well);
  }
  .bad {
    border-color: var(--status-aborted);
  }
  strong {
    font-weight: var(--fw-medium);
  }
  p {
    display: flex;
    align-items: baseline;
    gap: 8px;
    color: var(--text-2);
  }
  code {
    font-size: var(--fs-dense);
  }
</style>
