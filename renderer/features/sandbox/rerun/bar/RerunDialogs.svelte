<script lang="ts">
  /** The confirmation before an experiment that the lab plays is stopped. */
  import { useText } from '../../../../i18n/use-text.svelte.ts';
  import Button from '../../../../ui/controls/Button.svelte';
  import Dialog from '../../../../ui/overlays/Dialog.svelte';
  import { useRerun } from './rerun-store.svelte.ts';

  const rerun = useRerun();
  const { t } = useText();
</script>

{#if rerun.answerStop}
  {const answer = $derived(rerun.answerStop)}
  <Dialog isOpen title={t('rerun.stop.title')} onClose={() => answer(false)}>
    <p>{t('rerun.stop.body', { number: rerun.view?.next?.number ?? 0 })}</p>
    {#snippet actions()}
      <Button onclick={() => answer(false)}>{t('rerun.stop.cancel')}</Button>
      <Button kind="primary" onclick={() => answer(true)}>{t('rerun.stop')}</Button>
    {/snippet}
  </Dialog>
{/if}
