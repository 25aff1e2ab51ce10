<script lang="ts">
  /** The form or the results of a fault search, and the confirmations before it resets a database or discards results. */
  import type { SearchTarget } from '#core/lab-api/verify-contract.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { formatFailure } from '../../i18n/format-errors.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import ErrorBlock from '../../ui/ErrorBlock.svelte';
  import KnownContent from '../../ui/KnownContent.svelte';
  import Dialog from '../../ui/overlays/Dialog.svelte';
  import { showSaveResult } from '../snapshots/show-save-result.ts';
  import SearchForm from './SearchForm.svelte';
  import SearchResults from './SearchResults.svelte';
  import { useVerify } from './verify-store.svelte.ts';

  const FILE_NAME = 'fencepost-verify.zip';

  const { session, snapshots, toasts } = useLabWindow();
  const verify = useVerify();
  const text = useText();
  const { t } = text;

  async function save(): Promise<boolean> {
    const job = verify.saving;
    const written = await snapshots.saveFile(job, FILE_NAME, (path, control) =>
      session.call('verify.save', { path }, control),
    );
    showSaveResult({ job, written, name: FILE_NAME }, toasts, text);
    await verify.search.reload();
    return written !== null;
  }

  async function saveAndStart(target: SearchTarget): Promise<void> {
    if ((await save()) && verify.targetToConfirm === target) await verify.start(target);
  }

  function cancel(): void {
    verify.targetToConfirm = null;
    verify.resetToConfirm = null;
  }
</script>

{#if verify.startFailure}
  <ErrorBlock
    isBar
    {...formatFailure(verify.startFailure, text)}
    onClose={() => (verify.startFailure = null)}
  />
{/if}
<KnownContent known={verify.search.known}>
  {#if verify.search.value === null || verify.isEditing}
    <SearchForm />
  {:else}
    <SearchResults search={verify.search.value} onSave={save} />
  {/if}
</KnownContent>
{#if verify.resetToConfirm !== null}
  {const { command, directory } = $derived(verify.resetToConfirm.reset)}
  <Dialog isOpen title={t('verify.reset.title')} onClose={cancel}>
    <div class="reset">
      <pre class="mono">{command}</pre>
      <p>{t('verify.reset.body', { directory })}</p>
    </div>
    {#snippet actions()}
      <Button onclick={cancel}>{t('action.cancel')}</Button>
      <Button kind="danger" onclick={() => verify.allowReset()}>{t('verify.reset.allow')}</Button>
    {/snippet}
  </Dialog>
{/if}
{#if verify.targetToConfirm !== null}
  {const target = $derived(verify.targetToConfirm)}
  <Dialog isOpen title={t('verify.discard.title')} onClose={cancel}>
    <p>{t('verify.discard.body')}</p>
    {#snippet actions()}
      <Button onclick={cancel}>{t('action.cancel')}</Button>
      <Button kind="danger" disabled={verify.saving.isRunning} onclick={() => verify.start(target, true)}>
        {t('verify.discard')}
      </Button>
      <Button kind="primary" isBusy={verify.saving.isRunning} onclick={() => saveAndStart(target)}>
        {t('verify.saveAndStart')}
      </Button>
    {/snippet}
  </Dialog>
{/if}

<style>
  .reset {
    display: grid;
    gap: 10px;
    overflow-wrap: anywhere;
  }
  pre {
    margin: 0;
    padding: 8px;
    border-radius: var(--r-2);
    background: var(--bg-well);
    white-space: pre-wrap;
  }
</style>
