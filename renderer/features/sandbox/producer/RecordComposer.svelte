<script lang="ts">
  /** The record fields, producer API calls and auto mode of a producer. */
  import CircleStop from '@lucide/svelte/icons/circle-stop';
  import Play from '@lucide/svelte/icons/play';
  import { untrack } from 'svelte';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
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
  const { session } = labWindow;
  const text = useText();
  const draft = untrack(() => useSandbox().getDraft(process));
  const records = $derived(parseDraft(draft));
  const isTransactional = $derived(process.settings.transactionalId !== null);
  const isAuto = $derived(process.settings.transactionsPerSecond > 0);
  /**
   * A copy of the process with no available commands while auto-send runs transactions, so that the manual buttons are
   * disabled.
   */
  const manualProcess = $derived(isAuto && isTransactional ? { ...process, availableCommands: [] } : process);
  const canSend = $derived(manualProcess.availableCommands.some((command) => command === 'send'));
  const note = $derived.by(() => {
    if (typeof records === 'string') return records;
    const hasFailed = process.state === 'fenced' || process.clientState?.transaction === 'ABORTABLE_ERROR';
    if (process.fencing?.cause === 'newInstance' && (hasFailed || process.state === 'dead'))
      return 'replaced';
    if (process.state !== 'running') return process.state === 'notStarted' ? 'starting' : process.state;
    if (manualProcess !== process) return 'auto';
    if (process.availableCommands.includes('begin')) return 'begin';
    if (canSend) return 'ready';
    return process.availableCommands.includes('abort') ? 'abort' : 'ending';
  });

  function submit(call: 'producers.send' | 'producers.startAuto'): void {
    if (typeof records === 'string') return;
    const input = { process: process.id, ...records };
    void labWindow.attempt(() => session.call(call, input));
  }

  function toggleAuto(): void {
    if (isAuto) void labWindow.attempt(() => session.call('producers.stopAuto', { process: process.id }));
    else submit('producers.startAuto');
  }
</script>

{#snippet field(name: 'value' | 'headers' | 'count' | 'rate', placeholder: string)}
  <TextField
    label={text.t(`compose.${name}`)}
    isLabelHidden
    isMono
    size="header"
    {placeholder}
    bind:value={draft[name]}
  />
{/snippet}

<fieldset
  class="composer"
  disabled={labWindow.cursor.isPast}
  onchange={() => isAuto && submit('producers.startAuto')}
>
  <div class="fields">
    <span>{text.t('compose.key')}</span>
    <TextField
      label={text.t('compose.key')}
      isLabelHidden
      isMono
      size="header"
      disabled={draft.isKeyNull}
      value={draft.isKeyNull ? 'null' : draft.key}
      onInput={(key) => (draft.key = key)}
    />
    <label><input type="checkbox" bind:checked={draft.isKeyNull}>{text.t('compose.nullKey')}</label>
    <span>{text.t('compose.value')}</span>
    <div class="rest">{@render field('value', '')}</div>
    <span>{text.t('compose.headers')}</span>
    {@render field('headers', 'key=value, …')}
    <span>{text.t('compose.count')}</span>
    {@render field('count', '')}
  </div>
  <div class="calls">
    {#if isTransactional}
      <CommandButton process={manualProcess} action="begin" />
    {/if}
    <Button
      size="small"
      kind="primary"
      name="send"
      isRepeatable
      disabled={!canSend || typeof records === 'string'}
      onclick={() => submit('producers.send')}
      >{text.t('process.send')}</Button
    >
    {#if isTransactional}
      <CommandButton process={manualProcess} action="commit" />
      <CommandButton process={manualProcess} action="abort" />
    {/if}
    <CommandButton {process} action="flush" isEnabled={canSend} title={text.t('compose.flushHint')} />
  </div>
  <p class={{ invalid: typeof records === 'string' }}>
    {text.t(`compose.note.${note}`, { process: toProcessLabel(process.id), placeholder: '{n}' })}
  </p>
  <div class="auto">
    <Button
      size="small"
      icon={isAuto ? CircleStop : Play}
      isPressed={isAuto}
      disabled={!isAuto && typeof records === 'string'}
      onclick={toggleAuto}
      >{text.t('compose.auto')}</Button
    >
    {@render field('rate', '')}
    <span>{text.t(isTransactional ? 'compose.transactionsPerSecond' : 'compose.sendsPerSecond')}</span>
  </div>
  {#if isTransactional && isAuto}
    <CommandButton {process} action="killInTransaction" isEnabled={process.state === 'running'} />
  {/if}
</fieldset>

<style>
  .composer {
    display: grid;
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
    gap: 6px;
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  .fields,
  .auto {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto 52px;
    align-items: center;
    gap: 4px 8px;
  }
  .auto {
    grid-template-columns: auto 52px 1fr;
  }
  label {
    display: flex;
    grid-column: span 2;
    align-items: center;
    gap: 6px;
    min-height: 24px;
  }
  input {
    width: 16px;
    height: 16px;
    margin: 0;
    accent-color: var(--accent);
  }
  .rest {
    grid-column: span 3;
  }
  .calls {
    display: grid;
    grid-auto-flow: column;
    gap: 5px;
  }
  .invalid {
    color: var(--status-aborted);
  }
</style>
