<script lang="ts">
  /** Selects the contents of a snapshot archive and shows their sizes, the checks, and the export's progress. */
  import type { SnapshotArchivePart, SnapshotPlanView } from '#core/lab-api/views/snapshot-views.ts';
  import JobProgressBar from '../../../app/connection/JobProgressBar.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatFailureDetails } from '../../../i18n/format-errors.ts';
  import { formatBytes } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import MultiSelect from '../../../ui/controls/MultiSelect.svelte';
  import Switch from '../../../ui/controls/Switch.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import Panel from '../../../ui/Panel.svelte';
  import CheckList from '../CheckList.svelte';
  import TimeRangePicker from './TimeRangePicker.svelte';
  import { isTimeRangeInvalid } from './time-range.ts';

  const { snapshots, scenarios, logs, transactions, layout, source } = useLabWindow();
  const text = useText();
  const id = $props.id();
  const plan = $derived(snapshots.plan.value);
  const scenarioId = $derived(
    source.isBuiltIn ? scenarios.exportableRun?.scenario : source.view?.archive?.scenario?.id,
  );
  const exportedFile = $derived(snapshots.exportedFile);
  /** A selected topic stays listed after it is deleted, so that it can be deselected. */
  const topics = $derived([
    ...new Set([
      ...logs.partitions.value.filter(({ isInternal }) => !isInternal).map(({ topic }) => topic),
      ...snapshots.topics,
    ]),
  ]);
  const ids = $derived(transactions.list.value.map(({ transactionalId }) => transactionalId));

  const isRangeInvalid = $derived(isTimeRangeInvalid(snapshots));

  function describePart(
    part: SnapshotArchivePart,
    plan: SnapshotPlanView,
  ): { detail: string; bytes?: number } {
    if (part === 'logs') {
      const counts = { partitions: plan.partitions.length, files: plan.fileCount };
      return { detail: text.t('snapshots.part.logsDetail', counts), bytes: plan.logBytes };
    }
    if (part === 'scenario') {
      if (scenarioId === undefined) return { detail: text.t('snapshots.part.scenarioNone') };
      return { detail: scenarios.findScenarioText(text.language, scenarioId)?.title ?? scenarioId };
    }
    if (isRangeInvalid) return { detail: text.t('snapshots.span.invalidRange') };
    return part === 'frames'
      ? { detail: text.t('snapshots.part.framesDetail', { count: plan.frameCount }), bytes: plan.frameBytes }
      : { detail: text.t('snapshots.part.timelineDetail', { count: plan.timelineEvents }) };
  }

  const hasHistory = $derived(source.isBuiltIn || (source.view?.archive?.timeline.events ?? 0) > 0);
  const partIds = $derived.by((): readonly SnapshotArchivePart[] => {
    const hasScenario = source.isBuiltIn || scenarioId !== undefined;
    const isAvailable = { logs: true, frames: hasHistory, timeline: hasHistory, scenario: hasScenario };
    return (['logs', 'frames', 'timeline', 'scenario'] as const).filter((part) => isAvailable[part]);
  });
  const parts = $derived(plan === null ? [] : partIds.map((id) => ({ id, ...describePart(id, plan) })));
</script>

<Panel
  title={text.t('snapshots.contents')}
  subtitle={source.name ?? text.t(`source.kind.${source.kind}`)}
  isFilled
  known={snapshots.plan.known}
>
  <div class={['form', { compact: layout.density === 'compact' }]}>
    <div class="choices">
      <MultiSelect
        label={text.t('snapshots.topics')}
        emptyLabel={snapshots.transactionalIds.length === 0
          ? text.t('snapshots.everyTopic')
          : text.t('snapshots.topicsOfIds')}
        names={topics}
        selectedNames={snapshots.topics}
        onChoose={(names) => snapshots.chooseTopics(names)}
      />
      <MultiSelect
        label={text.t('snapshots.ids')}
        emptyLabel={text.t('snapshots.anyId')}
        names={ids}
        selectedNames={snapshots.transactionalIds}
        onChoose={(names) => snapshots.chooseTransactionalIds(names)}
      />
      {#if hasHistory}
        <TimeRangePicker />
      {/if}
    </div>
    <ul class="parts">
      {#each parts as part (part.id)}
        {@const isIncluded = snapshots.parts.includes(part.id)}
        {@const size = part.bytes === undefined || part.bytes < 0 ? '' : formatBytes(part.bytes)}
        <li>
          <label class={{ out: !isIncluded }} for="{id}-{part.id}">
            {#if parts.length > 1}
              <Switch id="{id}-{part.id}" isOn={isIncluded} onToggle={() => snapshots.togglePart(part.id)} />
            {/if}
            <span class="part">
              <b>{text.t(`snapshots.part.${part.id}`)}</b>
              <span class="detail">{part.detail}</span>
            </span>
            <span class="mono">{isIncluded ? size : text.t('snapshots.excluded')}</span>
          </label>
        </li>
      {/each}
    </ul>
    {#if snapshots.topics.length + snapshots.transactionalIds.length > 0}
      <p class="detail unfiltered">{text.t('snapshots.unfiltered')}</p>
    {/if}
  </div>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (must be focusable for keyboard scrolling) -->
  <!-- biome-ignore lint/a11y/noNoninteractiveTabindex: must be focusable for keyboard scrolling -->
  <section class="checks" aria-label={text.t('snapshots.checks')} tabindex="0">
    {#if snapshots.exportJob.isRunning}
      <JobProgressBar job={snapshots.exportJob} label={text.t('snapshots.export')} />
    {:else if snapshots.exportJob.failure}
      <ErrorBlock
        isBar
        title={text.t('snapshots.notWritten')}
        {...formatFailureDetails(snapshots.exportJob.failure, text)}
        onClose={() => snapshots.exportJob.clearResult()}
      />
    {:else if snapshots.exportJob.wasCancelled}
      <p role="status">{text.t('snapshots.cancelled')}</p>
    {/if}
    {#if exportedFile && !snapshots.exportJob.isRunning}
      <div class="written" role="status">
        <b
          >{text.t('snapshots.written', {
            name: exportedFile.name,
            size: formatBytes(exportedFile.sizeBytes),
          })}</b
        >
        <span>
          {exportedFile.path === null
            ? text.t('snapshots.downloaded')
            : text.t('snapshots.writtenTo', { path: exportedFile.path })}
        </span>
      </div>
      {#if exportedFile.checks.length > 0}
        <h3>{text.t('snapshots.verified')}</h3>
        <CheckList checks={exportedFile.checks} />
      {/if}
    {:else if plan && plan.checks.length > 0}
      <h3>{text.t('snapshots.checks')}</h3>
      <CheckList checks={plan.checks} />
    {/if}
  </section>
</Panel>

<style>
  /* The options scroll when space is short, so that the checks and progress stay visible. */
  .form {
    flex: 1 1 auto;
    min-height: 120px;
    overflow: auto;
  }
  .choices {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
    gap: 10px 12px;
    padding: 12px;
  }
  .unfiltered {
    padding: 4px 12px 8px;
  }
  .parts {
    padding: 0 12px;
  }
  label {
    display: flex;
    gap: 12px;
    align-items: center;
    padding: 7px 0;
    border-top: 1px solid var(--line);
    cursor: pointer;
  }
  .part {
    display: grid;
    flex: 1;
    min-width: 0;
  }
  b {
    font-weight: var(--fw-medium);
  }
  .detail {
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  .mono {
    color: var(--text-2);
  }
  /* A long list of checks scrolls instead of displacing the options. */
  .checks {
    display: grid;
    flex: 1 20 auto;
    align-content: start;
    gap: 8px;
    min-height: 96px;
    max-height: 60%;
    overflow: auto;
    margin-top: 6px;
    padding: 12px;
    border-top: 1px solid var(--line);
    background: var(--bg-1);
  }
  h3 {
    color: var(--text-3);
    font-size: var(--fs-dense);
    font-weight: var(--fw-medium);
  }
  .written {
    display: grid;
    gap: 2px;
  }
  .written span,
  p {
    color: var(--text-2);
    overflow-wrap: anywhere;
  }
  .out b,
  .out .detail {
    color: var(--text-3);
  }
  .compact .choices {
    grid-template-columns: minmax(0, 1fr) minmax(0, 1.1fr) minmax(0, 1.2fr);
    padding: 8px 12px;
  }
  .compact label {
    padding: 4px 0;
  }
  .compact .part {
    display: block;
  }
  .compact b {
    margin-right: 6px;
  }
</style>
