<script lang="ts">
  /** Lists the effects of writing to a remote cluster and requires confirmation. */
  import { SHARED_NAME_PREFIX } from '#core/lab-api/name-prefix.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Dialog from '../../../ui/overlays/Dialog.svelte';

  const labWindow = useLabWindow();
  const { panels, session } = labWindow;
  const { t } = useText();

  async function enable(): Promise<void> {
    await session.call('remote.setWritable', { isWritable: true });
    await session.describe();
    panels.isEnablingWrites = false;
  }
</script>

{#if panels.isEnablingWrites}
  <Dialog bind:isOpen={panels.isEnablingWrites} title={t('writes.title')} width={560}>
    <p class="mono">{session.lab?.remote?.bootstrap}</p>
    <ul>
      <li>{t('writes.creates', { prefix: session.lab?.namePrefix || SHARED_NAME_PREFIX })}</li>
      <li>{t('writes.deletes')}</li>
      <li>{t('writes.warns')}</li>
    </ul>
    {#snippet actions()}
      <Button onclick={() => (panels.isEnablingWrites = false)}>{t('action.cancel')}</Button>
      <Button kind="danger" onclick={() => void labWindow.attempt(enable)}>{t('writes.confirm')}</Button>
    {/snippet}
  </Dialog>
{/if}

<style>
  p {
    overflow-wrap: anywhere;
  }
  ul {
    display: grid;
    gap: 8px;
    padding: 12px 0 0 18px;
    list-style: disc;
  }
</style>
