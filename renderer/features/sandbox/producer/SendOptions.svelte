<script lang="ts">
  /** A producer's headers, record count, auto mode and tombstones, and the calls that Send and Commit normally make for the user. */
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import TextField from '../../../ui/controls/TextField.svelte';
  import CommandButton from '../../processes/process/CommandButton.svelte';
  import { useSandbox } from '../sandbox-store.svelte.ts';
  import { parseDraft } from './record-draft.ts';

  const { process }: { readonly process: ProcessView } = $props();
  const labWindow = useLabWindow();
  const sandbox = useSandbox();
  const { t } = useText();
  const draft = $derived(sandbox.getDraft(process));
  const isTransactional = $derived(process.settings.transactionalId !== null);
  const isAuto = $derived(process.settings.transactionsPerSecond > 0);

  function toggleAuto(): void {
    if (isAuto)
      void labWindow.attempt(() => labWindow.session.call('producers.stopAuto', { process: process.id }));
    else void sandbox.sendDraft(process, 'producers.startAuto');
  }
</script>

{#snippet field(name: 'headers' | 'count' | 'rate', placeholder = '')}
  <TextField
    label={t(`compose.${name}`)}
    isLabelHidden
    isMono
    size="header"
    {placeholder}
    bind:value={draft[name]}
  />
{/snippet}

<fieldset disabled={labWindow.cursor.isPast} onchange={() => sandbox.updateAuto(process)}>
  <span>{t('compose.headers')}</span>
  <div class="wide">{@render field('headers', 'key=value, …')}</div>
  <span>{t('compose.count')}</span>
  {@render field('count')}
  <span>{t('compose.recordsPerSend')}</span>
  <Button
    size="small"
    isPressed={isAuto}
    disabled={!isAuto && typeof parseDraft(draft) === 'string'}
    onclick={toggleAuto}
    >{t('compose.auto')}</Button
  >
  {@render field('rate')}
  <span>{t(isTransactional ? 'compose.transactionsPerSecond' : 'compose.sendsPerSecond')}</span>
</fieldset>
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
      title={t('compose.tombstoneHint', { placeholder: '{n}' })}
      disabled={labWindow.cursor.isPast || draft.isKeyNull || !process.availableCommands.includes('send')}
      onclick={() => void sandbox.sendTombstone(process)}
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
  .wide {
    grid-column: span 2;
  }
</style>
