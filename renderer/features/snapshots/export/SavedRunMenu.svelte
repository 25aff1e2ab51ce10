<script lang="ts">
  /** Switches the Export dialog from the lab, or from one of its saved runs, to another saved run. */
  import History from '@lucide/svelte/icons/history';
  import type { SavedRunView } from '#core/lab-api/views/snapshot-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Popover from '../../../ui/overlays/Popover.svelte';
  import { listSavedRuns } from '../../sources/source-choices.ts';

  const labWindow = useLabWindow();
  const { snapshots, source, opener } = labWindow;
  const { t } = useText();
  const all = $derived(listSavedRuns(labWindow, t));
  const others = $derived(all.filter(({ path }) => path !== source.view?.filePath));

  async function choose(saved: SavedRunView): Promise<void> {
    snapshots.isDialogOpen = false;
    if (await opener.showSavedRun(saved)) await labWindow.openExport();
  }
</script>

{#if others.length > 0 && (source.isLive || others.length < all.length)}
  <Popover label={t('savedRun.export')} align="end">
    {#snippet trigger(props)}
      <Button {...props} icon={History}>{t('savedRun.export')}</Button>
    {/snippet}
    {#each others as saved (saved.path)}
      <div>
        <Button kind="quiet" title={saved.name} onclick={() => void choose(saved)}>{saved.title}</Button>
      </div>
    {/each}
  </Popover>
{/if}
