<script lang="ts">
  /** The Snapshots area: exports, opens and compares log snapshots. */
  import Download from '@lucide/svelte/icons/download';
  import Upload from '@lucide/svelte/icons/upload';
  import { untrack } from 'svelte';
  import { desktop } from '../../app/connection/desktop.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Panel from '../../ui/Panel.svelte';
  import ScreenHeader from '../../ui/ScreenHeader.svelte';
  import ComparePanel from './compare/ComparePanel.svelte';
  import ExportPanel from './export/ExportPanel.svelte';
  import { isTimeRangeInvalid } from './export/time-range.ts';
  import OpenedPanel from './OpenedPanel.svelte';

  const labWindow = useLabWindow();
  const { snapshots, opener, layout, scenarios, session } = labWindow;
  const text = useText();
  let picker: HTMLInputElement | undefined = $state();
  const isDiskFull = $derived(
    snapshots.plan.value?.checks.some(({ check }) => check === 'roomMissing') ?? false,
  );
  const isBrokerDown = $derived(session.lab?.broker.state !== 'running');

  $effect(() => {
    if (!isBrokerDown) untrack(() => void snapshots.plan.reload());
  });

  function openArchive(): void {
    if (desktop === undefined) picker?.click();
    else void opener.choose('file');
  }

  async function onFilesPicked(event: Event & { currentTarget: HTMLInputElement }): Promise<void> {
    const files = [...(event.currentTarget.files ?? [])];
    event.currentTarget.value = '';
    await opener.drop(files);
  }
</script>

<ScreenHeader
  title={text.t('area.snapshots')}
  subtitle={layout.density === 'compact' ? undefined : text.t('snapshots.subtitle')}
>
  <input
    bind:this={picker}
    type="file"
    accept=".fence"
    hidden
    onchange={(event) => void onFilesPicked(event)}
  >
  <Button icon={Upload} isBusy={snapshots.opening.isRunning} onclick={openArchive}>
    {text.t('snapshots.openSnapshot')}
  </Button>
  <Button
    kind="primary"
    icon={Download}
    isBusy={snapshots.writing.isRunning}
    disabled={isBrokerDown || isDiskFull || snapshots.parts.length === 0 || isTimeRangeInvalid(snapshots)}
    onclick={() => void labWindow.attempt(() => snapshots.export('snapshot.fence', scenarios.exportableRun))}
  >
    {text.t('snapshots.export')}
  </Button>
</ScreenHeader>
<div class="panels">
  {#if isBrokerDown}
    <Panel title={text.t('snapshots.contents')} isFilled>
      <EmptyState title={text.t('snapshots.brokerDown')} />
    </Panel>
  {:else}
    <ExportPanel />
  {/if}
  <ComparePanel />
</div>
<OpenedPanel />

<style>
  .panels {
    display: grid;
    flex: 1;
    grid-template-rows: minmax(0, 1fr);
    grid-template-columns: minmax(0, 5fr) minmax(0, 6fr);
    gap: var(--gutter);
    min-height: 0;
  }
</style>
