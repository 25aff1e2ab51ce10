<script lang="ts">
  /** The buttons on a client's card: its main actions or, on an open card, all of them. A dead client has only those that apply. */
  import Pencil from '@lucide/svelte/icons/pencil';
  import { formatRecordName } from '#core/format/record-content.ts';
  import { DEFAULT_TEMPLATE, fillPlaceholders } from '#core/lab-api/record-template.ts';
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import type { SystemClient } from '#core/lab-api/views/system-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import type { CardSize } from '../../../drawings/system/system-focus.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Omitted from '../../../ui/Omitted.svelte';
  import type { ProcessAction } from '../../processes/lab-store.svelte.ts';
  import CommandButton from '../../processes/process/CommandButton.svelte';
  import { useSandbox } from '../sandbox-store.svelte.ts';
  import ClientOptions from './ClientOptions.svelte';
  import { findCardHint } from './card-hint.ts';

  const LABEL_LENGTH_MAX = 16;

  const { client, size }: { readonly client: SystemClient; readonly size: CardSize } = $props();
  const { labStore, cursor, session } = useLabWindow();
  const sandbox = useSandbox();
  const { t } = useText();
  const isOpen = $derived(size === 'open');
  const hasAllButtons = $derived(isOpen || size === 'buttons');
  const isEditing = $derived(sandbox.recordsEditor?.processId === client.id);
  const process = $derived(labStore.findProcess(client.id));
  const producer = $derived(process?.role === 'producer' && process.state !== 'dead' ? process : undefined);
  const isAtEnd = $derived(producer?.list?.isAtEnd === true);
  // The options of an external program stay open for its next run.
  const optionsKey = $derived(process ? client.id : client.clientId);
  const isExpanded = $derived(isOpen && sandbox.expanded.has(optionsKey));
  const isTransactional = $derived(client.transactionalId !== null);
  /** While auto-send runs the transactions, the user cannot. */
  const isManual = $derived(!isTransactional || !process?.settings.transactionsPerSecond);
  const isDead = $derived(process?.state === 'dead');
  const hasSuccessor = $derived(
    labStore.sandboxProcesses.findLast(
      ({ settings }) => settings.transactionalId === client.transactionalId,
    ) !== process,
  );
  const latestCall = $derived(
    labStore.system.value?.protocol?.calls.find((each) => each.processId === client.id),
  );
  const hint = $derived.by(() => {
    const found = process && session.lab && findCardHint(process, session.lab, latestCall);
    // The card itself counts down every session timeout but a remote cluster's.
    return found?.name === 'noHeartbeats' && !session.isRemote ? undefined : found;
  });
  let focused: HTMLElement | undefined;

  // A button that its own action disables, such as Commit, would leave the keyboard focus on the page's body.
  $effect(() => {
    void process;
    if (!focused?.matches(':disabled')) return;
    if (document.activeElement === focused || document.activeElement === document.body)
      focused.closest('section')?.querySelector('button')?.focus({ preventScroll: true });
    focused = undefined;
  });

  function send(): void {
    sandbox.selectClient(client);
    if (process) void sandbox.useRecords(process, isAtEnd ? 'producers.rewindList' : 'producers.send');
  }

  /** A list's record gets its number if its label is unknown, as in the past, or so long that others would read alike. */
  function formatNextRecord({ list, lastRecord: last, settings }: ProcessView): string {
    const label = list?.nextLabel ?? '';
    if (list)
      return label !== '' && label.length <= LABEL_LENGTH_MAX ? label : `#${list.position + 1} ${label}`;
    if (last === undefined) return '…';
    const { key, value } = settings.template ?? DEFAULT_TEMPLATE;
    const fill = (text: string | null) =>
      text && fillPlaceholders(text, { ...last, number: last.number + 1 });
    return formatRecordName({ key: fill(key), value: fill(value) });
  }

  /** Selects this client so that the diagram draws its requests, unless the action is a signal, which causes no request. */
  function selectSender(action: ProcessAction): void {
    if (size === 'buttons' && !['pause', 'resume', 'kill'].includes(action)) sandbox.selectClient(client);
  }

  function toggleOptions(): void {
    sandbox.expanded[isExpanded ? 'delete' : 'add'](optionsKey);
    if (!isOpen) sandbox.pinClient(client);
  }
</script>

{#snippet command(action: ProcessAction, isEnabled?: boolean, title?: string)}
  {#if process}
    <CommandButton
      {process}
      {action}
      {isEnabled}
      {title}
      name={action === 'flush' ? undefined : `${action}-${process.id}`}
      onRun={() => selectSender(action)}
    />
  {/if}
{/snippet}

{#snippet more()}
  <Button
    size="small"
    kind="quiet"
    title={t('sandbox.more.hint')}
    aria-expanded={isExpanded}
    onclick={toggleOptions}
    >{t('sandbox.more')}</Button
  >
{/snippet}

<!-- Opposite actions share one element, so that keyboard focus survives the state change. -->
{#snippet lifecycle()}
  {const toggle = $derived(process?.state === 'paused' ? 'resume' : 'pause')}
  {#if !isDead}
    {@render command(
      toggle,
      undefined,
      process?.pauseMethod === 'pipe' && toggle === 'pause' ? t('process.pausesByPipe') : undefined,
    )}
  {/if}
  {@render command(isDead ? 'restart' : 'kill')}
  {#if isTransactional && (isDead ? !hasSuccessor : hasAllButtons)}
    {@render command('startSecondInstance', undefined, t('sandbox.secondInstanceHint'))}
  {/if}
  {#if isDead}
    {@render more()}
  {/if}
{/snippet}

<div class="controls" onfocusin={({ target }) => (focused = target as HTMLElement)}>
  {#if producer || (process && !hasAllButtons)}
    <div class="row">
      {#if producer}
        <Button
          size="small"
          name="send-{client.id}"
          isRepeatable={!isAtEnd}
          title={isAtEnd ? t('compose.rewindHint') : undefined}
          disabled={cursor.isPast || !isManual || !producer.availableCommands.includes('send')}
          onclick={send}
          >{t(isAtEnd ? 'compose.rewind' : 'process.send')}</Button
        >
      {/if}
      {#if producer && hasAllButtons}
        {const { recordsPerTransaction, list } = $derived(producer.settings)}
        {const remaining = $derived((list?.count ?? Infinity) - (producer.list?.position ?? 0))}
        <button
          type="button"
          class="record"
          title={t('compose.edit')}
          aria-expanded={isEditing}
          disabled={cursor.isPast}
          onclick={() => (isEditing ? sandbox.closeRecords() : void sandbox.editRecords(client.id))}
        >
          {#if isAtEnd}
            {t('compose.atEnd')}
          {:else}
            {t('compose.next')}
            <code class="truncate">{formatNextRecord(producer)}</code>
            <Omitted count={Math.min(recordsPerTransaction, remaining) - 1} />
          {/if}
          <Pencil size={12} aria-hidden="true" />
        </button>
      {:else}
        {@render lifecycle()}
      {/if}
    </div>
  {/if}
  {#if hasAllButtons && !isDead}
    <div class="row">
      {#if isTransactional || !producer}
        {@render command('commit', isManual && undefined)}
      {:else}
        {@render command('flush', process?.availableCommands.includes('send'), t('compose.flushHint'))}
      {/if}
      {#if isTransactional}
        {@render command('abort', isManual && undefined)}
      {/if}
      <span class="space"></span>
      {@render more()}
    </div>
  {/if}
  {#if process && hasAllButtons}
    <div class="row lifecycle">{@render lifecycle()}</div>
  {/if}
  {#if hasAllButtons && !isEditing && !cursor.isPast && sandbox.hasRejectedEditOf(client.id)}
    <p class="error">{t('compose.hasDraft')}</p>
  {/if}
  {#if isOpen}
    {#if isExpanded}
      <ClientOptions {client} />
    {/if}
    {#if hint}
      <p class={hint.tone} aria-live={hint.tone === 'error' ? 'polite' : 'off'} data-hint={hint.name}>
        {t(`hint.${hint.name}`, hint.params)}
      </p>
    {/if}
  {/if}
</div>

<style>
  .controls {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 6px;
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    gap: 4px;
  }
  /* Wide enough for either label of a button that changes, so that its neighbours stay in place. */
  .row > :global(.button) {
    min-width: 58px;
    padding-inline: 4px;
  }
  .record {
    display: flex;
    flex: 1;
    align-items: center;
    gap: 6px;
    min-width: 0;
    min-height: 24px;
    padding: 0 6px;
    border-radius: var(--r-2);
    color: var(--text-2);
    font-size: var(--fs-dense);
    white-space: nowrap;
  }
  .record:disabled {
    cursor: default;
  }
  .record:hover:enabled {
    background: var(--bg-3);
  }
  .record :global(svg) {
    flex: none;
  }
  code {
    color: var(--text-1);
    font-weight: var(--fw-strong);
  }
  .row + .lifecycle {
    padding-top: 6px;
    border-top: 1px solid var(--line);
  }
  p {
    color: var(--text-2);
    font-size: var(--fs-dense);
    overflow-wrap: anywhere;
  }
  .error {
    color: var(--status-aborted);
  }
</style>
