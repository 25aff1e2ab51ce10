<script lang="ts">
  /** Confirms a restart of the lab with the other number of brokers. */
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Dialog from '../../ui/overlays/Dialog.svelte';

  interface Props {
    /** Replaces the plain restart. Resolves with whether the lab restarts. */
    readonly onRestart?: () => Promise<boolean>;
    readonly onClose: () => void;
  }

  const { onRestart, onClose }: Props = $props();
  const labWindow = useLabWindow();
  const { session, cursor } = labWindow;
  const { t } = useText();
  const brokerCount = session.brokerCount === 1 ? 3 : 1;
  let isSwitching = $state(false);

  async function restart(): Promise<void> {
    isSwitching = true;
    // On success the lab notifies every window, and each reloads.
    isSwitching = await (onRestart?.() ??
      labWindow.attempt(() =>
        labWindow.snapshots.restartLab((options) =>
          session.call('lab.setBrokerCount', { brokerCount, ...options }),
        ),
      ));
  }
</script>

<Dialog
  isOpen
  {onClose}
  title={t('brokerCount.title', { count: brokerCount })}
  description={t('brokerCount.help')}
>
  <p>{t('brokerCount.warning')}</p>
  <p>{t('brokerCount.kept', { count: session.brokerCount })}</p>
  <p style:overflow-wrap="anywhere">
    {t('brokerCount.folder', { count: brokerCount, directory: session.lab?.siblingDirectory ?? '' })}
  </p>
  {#snippet actions()}
    <Button disabled={isSwitching} onclick={onClose}>{t('action.cancel')}</Button>
    <Button kind="primary" isBusy={isSwitching} disabled={cursor.isPast} onclick={() => void restart()}
      >{t('brokerCount.confirm')}</Button
    >
  {/snippet}
</Dialog>
