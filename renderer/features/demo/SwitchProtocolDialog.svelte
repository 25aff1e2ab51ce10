<script lang="ts">
  /** Confirms that switching the transaction protocol discards the current run of the demo. */
  import type { TransactionVersion } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Dialog from '../../ui/overlays/Dialog.svelte';

  const { version }: { readonly version: TransactionVersion } = $props();
  const labWindow = useLabWindow();
  const text = useText();

  function close(): void {
    labWindow.panels.protocolToConfirm = null;
  }

  function confirm(): void {
    void labWindow.restartDemo(version);
    close();
  }
</script>

<Dialog isOpen title={text.t('demo.switch.title', { version })} onClose={close}>
  <p>{text.t('demo.switch.body')}</p>
  {#snippet actions()}
    <Button onclick={close}>{text.t('action.cancel')}</Button>
    <Button kind="primary" onclick={confirm}>{text.t('demo.switch.confirm')}</Button>
  {/snippet}
</Dialog>
