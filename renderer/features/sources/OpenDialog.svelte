<script lang="ts">
  /** Prompts for a path to open and lists the recent ones. The desktop application also offers native file dialogs. */
  import FileIcon from '@lucide/svelte/icons/file';
  import FolderOpen from '@lucide/svelte/icons/folder-open';
  import { desktop } from '../../app/connection/desktop.ts';
  import JobProgressBar from '../../app/connection/JobProgressBar.svelte';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { formatFailureLine } from '../../i18n/format-errors.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import TextField from '../../ui/controls/TextField.svelte';
  import Dialog from '../../ui/overlays/Dialog.svelte';
  import { takePickedFiles } from '../../ui/picked-files.ts';

  const labWindow = useLabWindow();
  const { opener } = labWindow;
  const EXAMPLE = '/var/lib/kafka/orders-0';
  const text = useText();
  const problem = $derived(opener.failure ? formatFailureLine(opener.failure, text) : undefined);
</script>

<input
  bind:this={opener.picker}
  type="file"
  accept=".fence"
  hidden
  onchange={(event) => void opener.openDroppedFiles(takePickedFiles(event))}
>
<Dialog
  bind:isOpen={opener.isDialogOpen}
  title={text.t('open.title')}
  description={text.t('open.body')}
  width={560}
>
  <form
    class="fields"
    onsubmit={(event) => {
      event.preventDefault();
      void opener.submit();
    }}
  >
    {#if opener.droppedName !== null}
      <p role="status">{text.t('open.noPath', { name: opener.droppedName })}</p>
    {/if}
    <TextField
      label={text.t('open.path')}
      isMono
      placeholder={EXAMPLE}
      value={opener.path}
      error={problem}
      onInput={(value) => (opener.path = value)}
    />
    <JobProgressBar job={opener.extraction} label={text.t('open.extracting')} />
  </form>
  {#if opener.recent.value.length > 0}
    <section aria-label={text.t('recent.title')}>
      <header>
        <h3>{text.t('recent.title')}</h3>
        <Button kind="quiet" size="small" onclick={() => void labWindow.attempt(() => opener.clearRecent())}>
          {text.t('recent.clear')}
        </Button>
      </header>
      {#each opener.recent.value as path (path)}
        <button type="button" class="mono" onclick={() => void opener.open(path)}>{path}</button>
      {/each}
    </section>
  {/if}
  {#snippet actions()}
    {#if desktop}
      <Button icon={FileIcon} onclick={() => void opener.choose('file')}>{text.t('open.chooseFile')}</Button>
      <Button icon={FolderOpen} onclick={() => void opener.choose('directory')}>
        {text.t('open.chooseDirectory')}
      </Button>
    {/if}
    <Button onclick={() => (opener.isDialogOpen = false)}>{text.t('action.cancel')}</Button>
    <Button
      kind="primary"
      isBusy={opener.isBusy}
      disabled={opener.path.trim() === ''}
      onclick={() => void opener.submit()}
    >
      {text.t('open.go')}
    </Button>
  {/snippet}
</Dialog>

<style>
  .fields {
    display: grid;
    gap: 12px;
  }
  section {
    display: grid;
    margin-top: 12px;
  }
  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
  }
  h3 {
    color: var(--text-2);
    font-size: var(--fs-dense);
    font-weight: inherit;
  }
  button {
    padding: 5px 8px;
    border-radius: var(--r-2);
    text-align: left;
    overflow-wrap: anywhere;
  }
  button:hover {
    background: var(--bg-4);
  }
  p {
    color: var(--text-2);
    line-height: var(--lh-read);
  }
</style>
