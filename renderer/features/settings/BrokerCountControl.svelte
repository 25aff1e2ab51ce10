<script lang="ts">
  /** Switches between one and three brokers after the user confirms it. */
  import { BROKER_COUNTS, type BrokerCount, parseBrokerCount } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import SegmentedControl from '../../ui/controls/SegmentedControl.svelte';
  import Dialog from '../../ui/overlays/Dialog.svelte';

  const labWindow = useLabWindow();
  const { session } = labWindow;
  const { t } = useText();
  const current = $derived(session.brokerCount);
  let brokerCount: BrokerCount = $state(1);
  let isConfirming = $state(false);
  let isSwitching = $state(false);

  function choose(value: string): void {
    brokerCount = parseBrokerCount(value) ?? 1;
    isConfirming = brokerCount !== current;
  }

  async function restart(): Promise<void> {
    isSwitching = true;
    // On success the lab notifies every window, and each reloads.
    isSwitching = await labWindow.attempt(() => session.call('lab.setBrokerCount', { brokerCount }));
  }
</script>

<SegmentedControl
  label={t('brokerCount.name')}
  options={BROKER_COUNTS.map((count) => ({
    value: String(count),
    label: t('brokerCount.option', { count }),
  }))}
  value={String(current)}
  disabled={labWindow.cursor.isPast}
  onChange={choose}
/>
{#if isConfirming}
  <Dialog
    bind:isOpen={isConfirming}
    title={t('brokerCount.title', { count: brokerCount })}
    description={t('brokerCount.warning')}
  >
    <p>{t('brokerCount.kept', { count: current })}</p>
    {#snippet actions()}
      <Button disabled={isSwitching} onclick={() => (isConfirming = false)}>{t('action.cancel')}</Button>
      <Button kind="primary" isBusy={isSwitching} onclick={() => void restart()}
        >{t('brokerCount.confirm')}</Button
      >
    {/snippet}
  </Dialog>
{/if}
