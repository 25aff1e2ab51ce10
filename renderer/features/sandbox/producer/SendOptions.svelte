<script lang="ts">
  /** A producer's auto mode and tombstones, and the calls that Send and Commit normally make for the user. */
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import TextField from '../../../ui/controls/TextField.svelte';
  import CommandButton from '../../processes/process/CommandButton.svelte';
  import { useSandbox } from '../sandbox-store.svelte.ts';

  const RATE = { min: 0.1, max: 100 };

  const { process }: { readonly process: ProcessView } = $props();
  const labWindow = useLabWindow();
  const sandbox = useSandbox();
  const { t } = useText();
  const storedRate = $derived(process.settings.transactionsPerSecond || process.settings.autoRate || 1);
  let rate = $derived(String(storedRate));
  const isRateValid = $derived(Number(rate) >= RATE.min && Number(rate) <= RATE.max);
  const isTransactional = $derived(process.settings.transactionalId !== null);
  const isAuto = $derived(process.settings.transactionsPerSecond > 0);

  function toggleAuto(): void {
    if (isAuto)
      void labWindow.attempt(() => labWindow.session.call('producers.stopAuto', { process: process.id }));
    else void sandbox.useRecords(process, 'producers.startAuto');
  }

  function storeRate(): void {
    const input = { process: process.id, perSecond: Number(rate) };
    if (isRateValid) void labWindow.attempt(() => labWindow.session.call('producers.setRecords', input));
  }

  function sendTombstone(): void {
    sandbox.selectClient(process);
    void sandbox.useRecords(process, 'producers.sendTombstone');
  }
</script>

<fieldset disabled={labWindow.cursor.isPast} onchange={storeRate}>
  <Button size="small" isPressed={isAuto} disabled={!isAuto && !isRateValid} onclick={toggleAuto}
    >{t('compose.auto')}</Button
  >
  <TextField label={t('compose.rate')} isLabelHidden isMono size="header" bind:value={rate} />
  <span>{t(isTransactional ? 'compose.transactionsPerSecond' : 'compose.sendsPerSecond')}</span>
</fieldset>
{#if !isRateValid && rate !== String(storedRate)}
  <p role="alert">{t('compose.invalidRate')}</p>
{/if}
<div class="button-row">
  {#if isTransactional && isAuto}
    <CommandButton {process} action="killInTransaction" isEnabled={process.state === 'running'} />
  {:else}
    {#if isTransactional}
      <CommandButton {process} action="begin" />
      <CommandButton
        {process}
        action="flush"
        isEnabled={process.availableCommands.includes('commit')}
        title={t('compose.flushHint')}
      />
    {/if}
    <Button
      size="small"
      name="sendTombstone-{process.id}"
      title={t('compose.tombstoneHint')}
      disabled={labWindow.cursor.isPast ||
        process.settings.template?.key === null ||
        !process.availableCommands.includes('send')}
      onclick={sendTombstone}
      >{t('compose.tombstone')}</Button
    >
  {/if}
</div>

<style>
  fieldset {
    display: grid;
    grid-template-columns: auto 52px minmax(0, 1fr);
    align-items: center;
    gap: 4px 6px;
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }
  p {
    color: var(--status-aborted);
  }
</style>
