<script lang="ts">
  /** Lists the data that resetting the lab deletes and requires confirmation. */

  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Dialog from '../../ui/overlays/Dialog.svelte';
  import DiscardedEdit from '../sandbox/records/DiscardedEdit.svelte';
  import DiskUsage from './DiskUsage.svelte';

  const labWindow = useLabWindow();
  const { panels, session, labStore } = labWindow;
  const text = useText();
  const topics = $derived(labStore.sandboxTopics.value.filter(({ isForeign }) => !isForeign));
  const directory = $derived(session.lab?.logDirectory ?? session.lab?.dataDirectory ?? '');
  let includeProgress = $state(false);
  let isResetting = $state(false);

  async function reset(): Promise<void> {
    isResetting = true;
    // On success the lab notifies every window, and each reloads.
    isResetting = await labWindow.attempt(() => session.call('lab.reset', { includeProgress }));
  }
</script>

<Dialog bind:isOpen={panels.isResetOpen} title={text.t('reset.title')} description={text.t('reset.warning')}>
  <div class="content">
    <ul>
      <li>
        {session.isRemote
          ? text.t('writes.reset.topics', { bootstrap: labWindow.session.lab?.bootstrap ?? '' })
          : text.t('reset.topics', { directory })}
        {#if topics.length > 0}
          <p class="mono">{topics.map(({ name }) => name).join(', ')}</p>
        {/if}
      </li>
      <li>{text.t(session.isRemote ? 'writes.reset.clients' : 'reset.clients')}</li>
      <li>{text.t('reset.history')}</li>
      {#if session.lab?.savesRuns && !session.lab.snapshotCopy}
        <li>{text.t('reset.savedRuns')}</li>
      {/if}
    </ul>
    {#if !session.isRemote}
      <label><input type="checkbox" bind:checked={includeProgress}>{text.t('reset.progress')}</label>
    {/if}
    <DiscardedEdit />
    <DiskUsage />
    <p>{text.t('reset.kept')}</p>
  </div>
  {#snippet actions()}
    <Button disabled={isResetting} onclick={() => (panels.isResetOpen = false)}
      >{text.t('action.cancel')}</Button
    >
    <Button
      kind="danger"
      disabled={labStore.sandboxTopics.known === null}
      isBusy={isResetting}
      onclick={() => void reset()}
      >{text.t('reset.confirm')}</Button
    >
  {/snippet}
</Dialog>

<style>
  .content,
  ul {
    display: grid;
    gap: 10px;
  }
  ul {
    padding-left: 18px;
    list-style: disc;
    overflow-wrap: anywhere;
  }
  label {
    display: flex;
    gap: 8px;
    align-items: center;
    min-height: 24px;
  }
  p {
    color: var(--text-2);
    overflow-wrap: anywhere;
  }
</style>
