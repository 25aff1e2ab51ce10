<script lang="ts">
  /** A bar that is shown in a temporary lab, which has a copy of a log snapshot or runs an experiment again, with the way back to the user's lab. */
  import type { SnapshotCopyView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Dialog from '../../../ui/overlays/Dialog.svelte';
  import DiscardedEdit from '../records/DiscardedEdit.svelte';
  import { useSandbox } from '../sandbox-store.svelte.ts';

  const { copy }: { readonly copy: SnapshotCopyView } = $props();
  const labWindow = useLabWindow();
  const { session, snapshots } = labWindow;
  const sandbox = useSandbox();
  const { t } = useText();
  const name = $derived(copy.title || copy.name);
  const heading = $derived(
    copy.isRerun
      ? [t('source.temporaryLab'), name].filter(Boolean).join(': ')
      : t('copy.banner', { name: copy.name }),
  );
  let isDescribing = $state(false);
  let isConfirming = $state(false);
  let isLeaving = $state(false);

  /** The run is saved, so only a lab without a data folder, or an edit that it has rejected, loses anything. */
  async function begin(): Promise<void> {
    await sandbox.recordsEditor?.commit();
    isConfirming = !session.lab?.savesRuns || sandbox.hasRejectedEdit('lab');
    if (!isConfirming) await leave();
  }

  async function leave(): Promise<void> {
    isLeaving = true;
    // On success the lab notifies every window, and each reloads.
    isLeaving = await labWindow.attempt(() =>
      snapshots.restartLab((options) => session.call('snapshots.discardCopy', options)),
    );
  }
</script>

<section aria-label={heading}>
  <b class="truncate">{heading}</b>
  <span class="space">{t(session.lab?.savesRuns ? 'copy.banner.hint' : 'copy.notSaved')}</span>
  {#if copy.description}
    <Button size="small" onclick={() => (isDescribing = true)}>{t('copy.showDescription')}</Button>
  {/if}
  <Button size="small" isBusy={isLeaving && !isConfirming} onclick={() => void begin()}
    >{t('copy.leave')}</Button
  >
</section>
<Dialog bind:isOpen={isDescribing} title={name || heading}>
  <p class="prose">{copy.description}</p>
</Dialog>
<Dialog bind:isOpen={isConfirming} title={t('copy.leave')}>
  <p>{t(session.lab?.savesRuns ? 'copy.replaces' : 'copy.notSaved')}</p>
  <DiscardedEdit />
  {#snippet actions()}
    <Button disabled={isLeaving} onclick={() => (isConfirming = false)}>{t('action.cancel')}</Button>
    <Button kind="primary" isBusy={isLeaving} onclick={() => void leave()}>{t('copy.leave.confirm')}</Button>
  {/snippet}
</Dialog>

<style>
  section {
    display: flex;
    flex: none;
    align-items: center;
    gap: 10px;
    padding: 3px 12px;
    border-bottom: 1px solid var(--line);
    background: var(--accent-tint);
  }
  p {
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
</style>
