<script lang="ts">
  /** Exports the selected source as a log snapshot or a web page. The export continues if the dialog is closed. */
  import Download from '@lucide/svelte/icons/download';
  import { STORY_LIMITS } from '#core/lab-api/views/story-views.ts';
  import { desktop } from '../../../app/connection/desktop.ts';
  import JobProgressBar from '../../../app/connection/JobProgressBar.svelte';
  import { combineKnown } from '../../../app/connection/live-view.svelte.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatFailureDetails } from '../../../i18n/format-errors.ts';
  import { formatBytes } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import SegmentedControl from '../../../ui/controls/SegmentedControl.svelte';
  import Switch from '../../../ui/controls/Switch.svelte';
  import TextArea from '../../../ui/controls/TextArea.svelte';
  import TextField from '../../../ui/controls/TextField.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import Dialog from '../../../ui/overlays/Dialog.svelte';
  import { listSavedRuns } from '../../sources/source-choices.ts';
  import NoteList from '../notes/NoteList.svelte';
  import { showSaveResult } from '../show-save-result.ts';
  import ExportPreview from './ExportPreview.svelte';
  import ExportSelection from './ExportSelection.svelte';
  import { toFileName } from './file-name.ts';
  import SavedRunMenu from './SavedRunMenu.svelte';
  import { isTimeRangeInvalid } from './time-range.ts';

  const labWindow = useLabWindow();
  const { snapshots, source, demo, toasts } = labWindow;
  const { draft, exportJob: job } = snapshots;
  const text = useText();
  const { t } = text;
  const id = $props.id();
  const { format, exportedFile, whyUnavailable } = $derived(snapshots);
  const subject = $derived(snapshots.run ?? snapshots.plan.value?.subject);
  const runs = $derived([...(demo.hasStarted ? (['demo'] as const) : []), 'sandbox', 'all'] as const);
  const defaultName = $derived(
    source.name?.replace(/\.fence$/i, '') ?? (subject === 'demo' ? 'fencing-demo' : (subject ?? 'sandbox')),
  );
  const name = $derived(
    toFileName([draft.text.title, defaultName], snapshots.isRedacted ? `redacted.${format}` : format),
  );
  const hasOnlyEarlierSteps = $derived(
    source.isLive &&
      !whyUnavailable &&
      snapshots.plan.value?.stepCount === 0 &&
      listSavedRuns(labWindow, t).length > 0,
  );
  const canExport = $derived(
    whyUnavailable === null && snapshots.includedParts.length > 0 && !isTimeRangeInvalid(snapshots),
  );

  async function save(): Promise<void> {
    const fileName = name;
    const written = await snapshots.export(fileName);
    if (!snapshots.isDialogOpen) showSaveResult({ job, written, name: fileName }, toasts, text);
  }
</script>

<Dialog
  bind:isOpen={snapshots.isDialogOpen}
  title={t('export.title', { source: source.name ?? t(`source.kind.${source.kind}`) })}
  width={880}
  initialFocus="input[type='text']"
  onClose={() => {
    draft.finishEditing();
    snapshots.clearNames();
  }}
>
  {#if whyUnavailable !== null}
    <EmptyState title={t(whyUnavailable)} />
  {:else}
    <div class="columns">
      <div class="form" inert={job.isRunning}>
        <div>
          <div class="row">
            <SegmentedControl
              label={t('export.format')}
              options={(['fence', 'html'] as const).map((value) => ({
                value,
                label: t(`export.format.${value}`),
              }))}
              value={format}
              onChange={(value) => snapshots.chooseFormat(value)}
            />
            {#if source.capabilities.hasBrokerControl}
              <SegmentedControl
                label={t('export.run')}
                options={runs.map((value) => ({
                  value,
                  label: t(`export.run.${value}`),
                }))}
                value={snapshots.run ?? 'all'}
                onChange={(value) => snapshots.chooseRun(value === 'all' ? undefined : value)}
              />
            {/if}
          </div>
          <p>{t(`export.format.${format}.hint`)}</p>
        </div>
        <KnownContent known={combineKnown(...draft.views)}>
          <TextField
            label={t('export.storyTitle')}
            value={draft.text.title}
            maxLength={STORY_LIMITS.title}
            hint={t('export.fileName', { name })}
            onInput={(title) => draft.update({ title })}
          />
          <TextArea
            label={t('export.description')}
            value={draft.text.description}
            rows={2}
            maxLength={STORY_LIMITS.text}
            onInput={(description) => draft.update({ description })}
          />
          <NoteList />
        </KnownContent>
        <div>
          <label for={id}>
            <Switch {id} isOn={snapshots.isRedacted} onToggle={() => snapshots.toggleRedaction()} />
            {t('export.redact')}
          </label>
          <p>{t(snapshots.isRedacted ? 'snapshots.check.redacted' : 'export.notRedacted')}</p>
        </div>
        <details bind:open={snapshots.isSelectionShown}>
          <summary>{t('export.more')}</summary>
          <ExportSelection />
        </details>
      </div>
      <ExportPreview />
    </div>
  {/if}
  {#snippet actions()}
    <div class="result">
      {#if job.isRunning}
        <JobProgressBar {job} label={t('export.action')} />
      {:else if job.failure}
        <ErrorBlock isBar title={t('snapshots.notWritten')} {...formatFailureDetails(job.failure, text)} />
      {:else if job.wasCancelled}
        <p role="status">{t('snapshots.cancelled')}</p>
      {:else if exportedFile}
        <div role="status">
          <b
            >{t('snapshots.written', {
              name: exportedFile.name,
              size: formatBytes(exportedFile.sizeBytes),
            })}</b
          >
          <p>
            {exportedFile.path === null
              ? t('snapshots.downloaded')
              : t('snapshots.writtenTo', { path: exportedFile.path })}
          </p>
        </div>
      {:else if hasOnlyEarlierSteps}
        <p>{t('savedRun.onlyLogs')}</p>
      {/if}
    </div>
    {#if exportedFile?.path}
      {@const { path } = exportedFile}
      <Button onclick={() => desktop?.showInFolder(path)}>{t('snapshots.showInFolder')}</Button>
    {/if}
    {#if !job.isRunning}
      <SavedRunMenu />
    {/if}
    <Button
      kind="primary"
      icon={Download}
      isBusy={job.isRunning}
      disabled={!canExport}
      onclick={() => void labWindow.attempt(save)}
    >
      {t('export.save')}
    </Button>
  {/snippet}
</Dialog>

<style>
  .columns {
    display: grid;
    grid-template-columns: minmax(0, 4fr) minmax(0, 3fr);
    gap: 16px;
  }
  .form {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: 12px;
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 8px;
  }
  label {
    display: flex;
    gap: 8px;
    align-items: center;
    font-weight: var(--fw-medium);
    cursor: pointer;
  }
  p {
    margin-top: 4px;
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  summary {
    padding: 3px 0;
    cursor: pointer;
  }
  .result {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
</style>
