<script lang="ts">
  /** Exports the selected source as a log snapshot or a web page. The export continues if the dialog is closed. */
  import { EXPORT_FORMATS } from '#core/lab-api/views/snapshot-views.ts';
  import { STORY_LIMITS } from '#core/lab-api/views/story-limits.ts';
  import { desktop } from '../../../app/connection/desktop.ts';
  import JobProgressBar from '../../../app/connection/JobProgressBar.svelte';
  import { combineKnown, loadViews } from '../../../app/connection/live-view.svelte.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatFailureDetails } from '../../../i18n/format-errors.ts';
  import { formatBytes } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Switch from '../../../ui/controls/Switch.svelte';
  import TextArea from '../../../ui/controls/TextArea.svelte';
  import TextField from '../../../ui/controls/TextField.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import Dialog from '../../../ui/overlays/Dialog.svelte';
  import { findRunTitle, formatSourceName } from '../../sources/source-choices.ts';
  import CheckList from '../CheckList.svelte';
  import { formatRunName } from '../format-run.ts';
  import NoteList from '../notes/NoteList.svelte';
  import { showSaveResult } from '../show-save-result.ts';
  import ExportedNames from './ExportedNames.svelte';
  import ExportSelection from './ExportSelection.svelte';
  import { toFileName } from './file-name.ts';
  import TopicList from './TopicList.svelte';
  import { isTimeRangeInvalid } from './time-range.ts';

  /** The checks that report missing logs, steps or notes. The others are shown on request. */
  const OMISSIONS = [
    'logOmitted',
    'topicTooLarge',
    'topicUnreadable',
    'partitionsOmitted',
    'foldersOmitted',
    'notesOmitted',
    'questionsOmitted',
    'timelineForgotten',
    'deletedRecordsOmitted',
    'deletedRequestsOmitted',
  ];
  /** The checks that report unselected names in the internal topics, which a web page does not have. */
  const INEXACT_LOGS = ['selectedByName', 'internalTopicsUnfiltered'];

  const labWindow = useLabWindow();
  const { snapshots, source, cursor, opener, panels, toasts } = labWindow;
  const { draft, exportJob: job } = snapshots;
  const text = useText();
  const { t } = text;
  const id = $props.id();
  const { format, exportedFile, ticked } = $derived(snapshots);
  const plan = $derived(snapshots.plan.value);
  const defaultTitle = $derived(
    plan ? formatRunName({ ...plan.name, title: snapshots.recipeText.title }, t) : '',
  );
  const checks = $derived(exportedFile?.checks ?? plan?.checks ?? []);
  const omissions = $derived(
    checks.filter(
      ({ check, outcome }) =>
        outcome === 'bad' ||
        OMISSIONS.includes(check) ||
        (format === 'fence' && INEXACT_LOGS.includes(check)),
    ),
  );
  const lacksEarlierSteps = $derived(
    source.capabilities.hasBrokerControl &&
      !snapshots.recipe &&
      opener.savedRuns.value?.runs.some(
        ({ name }) => name.ending !== null || snapshots.selection?.run !== 'demo',
      ),
  );
  const hasUnsent = $derived(plan ? plan.unsentRecordCount + plan.unsentPatternCount > 0 : false);
  const lacksUnsent = $derived(!snapshots.hasUnsentRecords && !snapshots.isRedacted);
  const canExport = $derived(
    snapshots.isExportable &&
      !(plan?.needsUnsentRecords && lacksUnsent) &&
      (snapshots.topics.known === null || snapshots.selection !== null) &&
      snapshots.includedParts.length > 0 &&
      !isTimeRangeInvalid(snapshots),
  );
  let isSaving = false;
  /** The title of a saved run is also its name, which must not change unless the user saves. */
  let pendingTitle: string | undefined = $state();

  function setTitle(title: string): void {
    if (findRunTitle(labWindow, source.view?.filePath, t) === undefined) draft.setText('title', title);
    else pendingTitle = title;
  }

  async function save(): Promise<void> {
    if (!canExport || isSaving) return;
    isSaving = true;
    if (pendingTitle !== undefined) draft.setText('title', pendingTitle);
    await labWindow.attempt(async () => {
      // The default title must describe the latest ticks.
      await loadViews(snapshots.plan);
      const title = draft.text.title.trim() || defaultTitle;
      const topics = snapshots.selection?.topics ?? [];
      const fallback =
        topics.length === 0 ? (source.name ?? 'sandbox') : topics.length === 1 ? String(topics) : '';
      const name = toFileName(
        [title, fallback.replace(/\.fence$/i, '')],
        snapshots.isRedacted ? `redacted.${format}` : format,
      );
      const written = await snapshots.export(name, title);
      if (!snapshots.isDialogOpen) showSaveResult({ job, written, name }, toasts, text);
    });
    isSaving = false;
  }

  function close(): void {
    pendingTitle = undefined;
    draft.finishEditing();
    snapshots.clearNames();
    snapshots.isDialogOpen = false;
  }

  function onSubmit(event: SubmitEvent): void {
    event.preventDefault();
    // Enter in the filter would otherwise save the topics that it hides.
    if (document.activeElement?.matches('[type="search"]')) return;
    // The form is inert while the file is written, and would lose the focus.
    event.submitter?.focus();
    if (exportedFile) close();
    else void save();
  }

  function showSavedRuns(): void {
    close();
    panels.isSourceMenuOpen = true;
  }
</script>

<Dialog
  bind:isOpen={snapshots.isDialogOpen}
  title={t('export.title', { source: formatSourceName(labWindow, t) })}
  width={580}
  initialFocus="input[type='text']"
  onClose={close}
>
  {#if snapshots.isExportable}
    <form {id} inert={job.isRunning} onsubmit={onSubmit} oninput={() => (snapshots.exportedFile = null)}>
      <div class="formats" role="radiogroup" aria-label={t('export.format')}>
        {#each EXPORT_FORMATS as value (value)}
          <label>
            <input
              type="radio"
              name="format"
              checked={format === value}
              onchange={() => snapshots.chooseFormat(value)}
            >
            <b>{t(`export.format.${value}`)}</b>
            <p>{t(`export.format.${value}.hint`, { hasHistory: String(snapshots.hasHistory) })}</p>
          </label>
        {/each}
      </div>
      <KnownContent known={combineKnown(...draft.views)}>
        <TextField
          label={t('export.storyTitle')}
          value={pendingTitle ?? draft.text.title}
          placeholder={defaultTitle}
          maxLength={STORY_LIMITS.title}
          onInput={setTitle}
        />
      </KnownContent>
      {#if !snapshots.isSelectionShown && snapshots.description.trim() !== ''}
        <p class="description"><b>{t('export.description')}:</b> {snapshots.description}</p>
      {/if}
      <TopicList />
      {#if plan && !snapshots.isRedacted}
        {const isCounted = $derived(hasUnsent && format === 'fence')}
        {#if plan.needsUnsentRecords}
          <b>{t('export.unsentRecords.needed')}</b>
        {/if}
        {#if isCounted || plan.needsUnsentRecords || (hasUnsent && plan.questionCount > 0)}
          <label>
            <input type="checkbox" bind:checked={snapshots.hasUnsentRecords}>
            {isCounted
              ? t('export.unsentRecords', {
                  isNeeded: String(plan.needsUnsentRecords),
                  records: plan.unsentRecordCount,
                  patterns: plan.unsentPatternCount,
                })
              : t('export.unsentRecords.shown')}
          </label>
        {/if}
      {/if}
      {#if plan && format === 'fence' && plan.experiment !== 'empty' && plan.experiment !== 'remote'}
        {const isIncluded = $derived(plan.experiment === 'whole' || plan.experiment === 'partial')}
        <p class="contents">
          {t('export.experiment', {
            state: isIncluded && snapshots.isRedacted ? 'redacted' : plan.experiment,
          })}
          {plan.sentRecordCount > 0 && !snapshots.isRedacted
            ? t('export.sentRecords', { count: plan.sentRecordCount })
            : ''}
        </p>
      {/if}
      {#if plan?.questionCount && !exportedFile}
        <p class="contents">
          {t('export.questions', { count: plan.questionCount, isRedacted: String(snapshots.isRedacted) })}
          {hasUnsent && lacksUnsent ? t('export.questions.unsent') : ''}
        </p>
      {/if}
      {#if cursor.isPast}
        <b>{t(source.isLive ? 'export.rewound' : 'export.wholeRun')}</b>
      {/if}
      {#if plan?.stepCount === STORY_LIMITS.steps}
        <b>{t('export.stepLimit', { count: STORY_LIMITS.steps })}</b>
      {/if}
      {#if lacksEarlierSteps}
        <p>
          {t('export.earlierSteps')}
          <button type="button" class="link" onclick={showSavedRuns}>{t('export.showSavedRuns')}</button>
        </p>
      {/if}
      <div>
        <label class="switch" for="{id}-redact">
          <Switch id="{id}-redact" isOn={snapshots.isRedacted} onToggle={() => snapshots.toggleRedaction()} />
          {t('export.redact')}
        </label>
        {#if snapshots.isRedacted}
          <p>{t('snapshots.check.redacted')}</p>
        {/if}
      </div>
      <details bind:open={snapshots.isSelectionShown}>
        <summary>{t('export.more')}</summary>
        {#if snapshots.isSelectionShown}
          <div class="more">
            <KnownContent known={combineKnown(...draft.views)}>
              <TextArea
                label={t('export.description')}
                value={draft.text.description}
                placeholder={snapshots.defaultDescription}
                rows={2}
                maxLength={STORY_LIMITS.text}
                onInput={(description) => draft.setText('description', description)}
              />
              <NoteList />
            </KnownContent>
            <ExportSelection />
            <b>{t(`export.names.${format}`)}</b>
            <ExportedNames />
            <b>{t(exportedFile ? 'snapshots.verified' : 'snapshots.checks')}</b>
          </div>
        {/if}
      </details>
      {#if snapshots.isSelectionShown || omissions.length > 0}
        <CheckList checks={snapshots.isSelectionShown ? checks : omissions} />
      {/if}
    </form>
  {:else}
    <EmptyState title={t('source.cannotExport')} />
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
      {:else if snapshots.isExportable && snapshots.topics.isLoaded}
        <span role="status">
          {t(snapshots.selection ? 'export.summary' : 'export.nothingTicked', {
            count: ticked.size,
            total: snapshots.topics.value.length,
            steps: plan?.stepCount ?? -1,
            notes: plan ? snapshots.includedNotes.length : 0,
            omitted: plan ? draft.text.notes.length - snapshots.includedNotes.length : 0,
            hasDescription: String(
              (draft.text.description || snapshots.recipeText.description).trim() !== '',
            ),
          })}
        </span>
      {/if}
    </div>
    {#if exportedFile?.path}
      {const path = $derived(exportedFile.path)}
      <Button onclick={() => desktop?.showInFolder(path)}>{t('snapshots.showInFolder')}</Button>
    {/if}
    <Button kind="primary" type="submit" form={id} isBusy={job.isRunning} disabled={!canExport}>
      {t(exportedFile ? 'notes.done' : 'export.save')}
    </Button>
  {/snippet}
</Dialog>

<style>
  form,
  .more {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 12px;
    accent-color: var(--accent);
  }
  input {
    margin: 0 4px 0 0;
    vertical-align: -1px;
  }
  .formats {
    display: flex;
    gap: 12px;
  }
  .formats label {
    flex: 1;
    padding: 10px 12px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-3);
    cursor: pointer;
  }
  .formats label:has(:checked) {
    border-color: var(--accent);
    background: var(--accent-tint);
  }
  .switch {
    display: flex;
    gap: 8px;
    align-items: center;
    cursor: pointer;
  }
  p {
    margin-top: 4px;
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  .contents,
  .description {
    margin: 0;
  }
  .description {
    white-space: pre-wrap;
    overflow-wrap: anywhere;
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
