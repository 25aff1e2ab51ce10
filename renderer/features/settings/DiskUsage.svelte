<script lang="ts">
  /** The lab's size on disk, measured whenever this is mounted. Shows nothing for a remote cluster. */
  import type { DiskUsageView } from '#core/lab-api/views/lab-views.ts';
  import { LiveView } from '../../app/connection/live-view.svelte.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { formatBytes } from '../../i18n/format-units.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';

  const { session } = useLabWindow();
  const { t } = useText();
  const usage = new LiveView<DiskUsageView | null>(null, () => session.call('lab.diskUsage', null));
</script>

{#if usage.value}
  {const { totalBytes, savedRunBytes, otherClusterBytes } = $derived(usage.value)}
  <p>
    {t('diskUsage.total', { size: formatBytes(totalBytes) })}
    {savedRunBytes > 0 ? t('diskUsage.savedRuns', { size: formatBytes(savedRunBytes) }) : ''}
    {otherClusterBytes > 0 ? t('diskUsage.otherCluster', { size: formatBytes(otherClusterBytes) }) : ''}
  </p>
{:else if usage.known === null && !session.isRemote}
  <p>{t('diskUsage.measuring')}</p>
{/if}

<style>
  p {
    margin-top: 4px;
    color: var(--text-2);
  }
</style>
