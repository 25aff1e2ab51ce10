<script lang="ts">
  /** Changes the title of a saved run. It stays open if the title cannot be stored. */
  import type { SavedRunView } from '#core/lab-api/views/snapshot-views.ts';
  import { STORY_LIMITS } from '#core/lab-api/views/story-limits.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import TextField from '../../ui/controls/TextField.svelte';
  import Dialog from '../../ui/overlays/Dialog.svelte';
  import { describeSavedRun } from '../snapshots/format-run.ts';

  const { run, onClose }: { readonly run: SavedRunView; readonly onClose: () => void } = $props();
  const labWindow = useLabWindow();
  const { session, opener, snapshots } = labWindow;
  const { t } = useText();
  const id = $props.id();
  const untitled = $derived(describeSavedRun({ ...run, name: { ...run.name, title: '' } }, t));
  const shown = $derived(describeSavedRun(run, t));
  let title = $derived(run.name.title);

  function onSubmit(event: SubmitEvent): void {
    event.preventDefault();
    void labWindow.attempt(async () => {
      await session.call('snapshots.renameSavedRun', { path: run.path, title: title.trim() });
      // The window's copy of the draft would restore the old title at its next edit.
      await Promise.all([opener.savedRuns.reload(), snapshots.draft.all.reload()]);
      onClose();
    });
  }
</script>

<Dialog
  isOpen
  title={t('savedRun.rename.title')}
  description="{shown.title} · {shown.time}"
  initialFocus="input"
  {onClose}
>
  <form {id} onsubmit={onSubmit}>
    <TextField
      label={t('savedRun.rename.field')}
      bind:value={title}
      placeholder={untitled.title}
      hint={t('savedRun.rename.hint')}
      maxLength={STORY_LIMITS.title}
    />
  </form>
  {#snippet actions()}
    <Button onclick={onClose}>{t('action.cancel')}</Button>
    <Button kind="primary" type="submit" form={id}>{t('savedRun.rename')}</Button>
  {/snippet}
</Dialog>
