<script lang="ts">
  /** The Snapshots area: exports and opens log snapshots. */
  import Download from '@lucide/svelte/icons/download';
  import Upload from '@lucide/svelte/icons/upload';
  import { onMount } from 'svelte';
  import JobProgressBar from '../../app/connection/JobProgressBar.svelte';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { formatFailure } from '../../i18n/format-errors.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import ErrorBlock from '../../ui/ErrorBlock.svelte';
  import Panel from '../../ui/Panel.svelte';
  import ScreenHeader from '../../ui/ScreenHeader.svelte';
  import ExportPanel from './export/ExportPanel.svelte';
  import { isTimeRangeInvalid } from './export/time-range.ts';

  const labWindow = useLabWindow();
  const { snapshots, opener, layout, scenarios } = labWindow;
  const text = useText();
  const { whyUnavailable } = $derived(snapshots);

  onMount(() => {
    const { kind, openedId: archiveId } = labWindow.source;
    if (kind === 'snapshot' && archiveId) labWindow.selection.selectDefault({ kind: 'archive', archiveId });
    void snapshots.plan.reload();
  });
</script>

<ScreenHeader
  title={text.t('area.snapshots')}
  subtitle={layout.density === 'compact' ? undefined : text.t('snapshots.subtitle')}
>
  <Button icon={Upload} isBusy={snapshots.opening.isRunning} onclick={() => opener.chooseSnapshot()}>
    {text.t('snapshots.openSnapshot')}
  </Button>
  <Button
    kind="primary"
    icon={Download}
    isBusy={snapshots.exportJob.isRunning}
    disabled={whyUnavailable !== null || snapshots.parts.length === 0 || isTimeRangeInvalid(snapshots)}
    onclick={() => void labWindow.attempt(() => snapshots.export('snapshot.fence', scenarios.exportableRun))}
  >
    {text.t('snapshots.export')}
  </Button>
</ScreenHeader>
<JobProgressBar job={snapshots.opening} label={text.t('snapshots.openSnapshot')} />
{#if snapshots.opening.failure}
  <ErrorBlock
    isBar
    {...formatFailure(snapshots.opening.failure, text)}
    onClose={() => snapshots.opening.clearResult()}
  />
{/if}
<div class="content">
  {#if whyUnavailable !== null}
    <Panel title={text.t('snapshots.contents')} isFilled>
      <EmptyState title={text.t(whyUnavailable)} />
    </Panel>
  {:else}
    <ExportPanel />
  {/if}
</div>

<style>
  .content {
    display: grid;
    flex: 1;
    grid-template-rows: minmax(0, 1fr);
    grid-template-columns: minmax(0, 1fr);
    min-height: 0;
  }
</style>
