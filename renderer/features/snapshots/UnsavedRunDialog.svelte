<script lang="ts">
  /** Asks whether the lab should restart although its run could not be saved. */
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Dialog from '../../ui/overlays/Dialog.svelte';

  const { snapshots } = useLabWindow();
  const text = useText();
  const { t } = text;
</script>

{#if snapshots.failedSave}
  {const { message, hint, answer } = $derived(snapshots.failedSave)}
  <Dialog
    isOpen
    title={t('unsavedRun.title')}
    description={text.format(message)}
    onClose={() => answer(false)}
  >
    <p>{hint ? text.format(hint) : t('unsavedRun.warning')}</p>
    {#snippet actions()}
      <Button onclick={() => answer(false)}>{t('action.cancel')}</Button>
      <Button kind="danger" onclick={() => answer(true)}>{t('unsavedRun.confirm')}</Button>
    {/snippet}
  </Dialog>
{/if}
