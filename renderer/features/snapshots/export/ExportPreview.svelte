<script lang="ts">
  /** What an export will include, and its checks. After the export, the saved file and the checks of that file. */
  import { joinFirst } from '#core/base/join-first.ts';
  import type { SnapshotArchivePart, SnapshotPlanView } from '#core/lab-api/views/snapshot-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatBytes } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import KeyValueList from '../../../ui/KeyValueList.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import { createMonoRow, type KeyValueRow } from '../../../ui/key-value-row.ts';
  import CheckList from '../CheckList.svelte';
  import ExportedNames from './ExportedNames.svelte';
  import { isTimeRangeInvalid } from './time-range.ts';

  const LISTED_TOPICS_MAX = 6;

  const { snapshots } = useLabWindow();
  const { t } = useText();
  const plan = $derived(snapshots.plan.value);
  const own = $derived(plan?.partitions.filter(({ isInternal }) => !isInternal) ?? []);
  const topics = $derived([...new Set(own.map(({ topic }) => topic))]);
  const checks = $derived(snapshots.exportedFile?.checks ?? plan?.checks ?? []);
  const isRewritten = $derived(plan?.checks.some(({ check }) => check === 'internalTopicsRewritten'));

  function toPartRow(part: SnapshotArchivePart, detail: string, bytes = -1): KeyValueRow {
    const label = t(`snapshots.part.${part}`);
    if (!snapshots.includedParts.includes(part)) return { label, value: t('snapshots.excluded') };
    if (part !== 'logs' && isTimeRangeInvalid(snapshots))
      return { label, value: t('snapshots.span.invalidRange') };
    return { label, value: bytes < 0 ? detail : `${detail}, ${formatBytes(bytes)}` };
  }

  function listRows({
    partitions,
    logBytes,
    timelineEvents,
    frameCount,
    frameBytes,
    stepCount,
  }: SnapshotPlanView) {
    const records = own.reduce((sum, each) => sum + Math.max(0, each.logEndOffset - each.logStartOffset), 0);
    const { hasHistory, includedParts, format } = snapshots;
    return [
      topics.length === 0
        ? { label: t('snapshots.topics'), value: t('word.none') }
        : createMonoRow(t('snapshots.topics'), joinFirst(topics, LISTED_TOPICS_MAX)),
      includedParts.includes('logs') && {
        label: t('export.records'),
        value: t('export.recordCount', { count: records }),
      },
      toPartRow(
        'logs',
        t(isRewritten ? 'snapshots.part.logsDetailMax' : 'snapshots.part.logsDetail', {
          partitions: partitions.length,
        }),
        logBytes,
      ),
      hasHistory && toPartRow('timeline', t('snapshots.part.timelineDetail', { count: timelineEvents })),
      hasHistory &&
        format === 'fence' &&
        toPartRow('frames', t('snapshots.part.framesDetail', { count: frameCount }), frameBytes),
      hasHistory && {
        label: t('export.steps'),
        value: t('export.stepCount', { count: stepCount }),
      },
    ];
  }
</script>

<section aria-label={t('export.preview')}>
  <h3>{t('export.preview')}</h3>
  <KnownContent known={snapshots.plan.known}>
    {#if plan !== null}
      <KeyValueList rows={listRows(plan)} />
    {/if}
  </KnownContent>
  <h3>{t(`export.names.${snapshots.format}`)}</h3>
  <ExportedNames listedTopics={topics.slice(0, LISTED_TOPICS_MAX)} />
  {#if checks.length > 0}
    <h3>{t(snapshots.exportedFile ? 'snapshots.verified' : 'snapshots.checks')}</h3>
    <CheckList {checks} />
  {/if}
</section>

<style>
  section {
    display: grid;
    align-content: start;
    gap: 10px;
    padding: 12px;
    border-radius: var(--r-2);
    background: var(--bg-1);
  }
  h3 {
    font-size: inherit;
    font-weight: var(--fw-medium);
  }
</style>
