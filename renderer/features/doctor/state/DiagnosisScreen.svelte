<script lang="ts">
  /** The findings for the selected source, followed by the checks that passed or could not run. */
  import RefreshCw from '@lucide/svelte/icons/refresh-cw';
  import type { Message } from '#core/base/message.ts';
  import type { FindingView } from '#core/lab-api/views/diagnosis-views.ts';
  import JobProgressBar from '../../../app/connection/JobProgressBar.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatFailure } from '../../../i18n/format-errors.ts';
  import { formatDateTime } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Chip from '../../../ui/Chip.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import Panel from '../../../ui/Panel.svelte';
  import ScreenHeader from '../../../ui/ScreenHeader.svelte';
  import AbortDialog from './AbortDialog.svelte';
  import { formatTitles, listPassedChecks } from './checks.ts';
  import { useDiagnosis } from './diagnosis-store.svelte.ts';
  import FindingGroup from './FindingGroup.svelte';

  const { source, session } = useLabWindow();
  const diagnosis = useDiagnosis();
  const text = useText();
  const { result, failure, job } = $derived(diagnosis);
  let abortTarget: FindingView['openTransaction'] = $state.raw();
  const passed = $derived(result ? listPassedChecks(result) : []);
  const isHealthy = $derived(result?.findings.length === 0);
  // File verification is off by default for a live cluster, so skipping it does not make the result partial.
  const isPartial = $derived(
    result?.skipped.some(({ codes }) => !result.isLive || !codes.includes('corrupt-file')),
  );
  const emptyTitle = $derived.by(() => {
    if (passed.length === 0) return 'findings.none.unchecked';
    return isPartial ? 'findings.none.partial' : 'findings.none';
  });
  const subtitle = $derived(
    result?.observedAtMs == null
      ? undefined
      : text.t(result.isLive ? 'findings.checkedAt' : 'findings.lastWrite', {
          time: formatDateTime(result.observedAtMs),
        }),
  );

  /** The banner above the screen already reports a connection failure in full. */
  function formatReason(reason: Message): string {
    const isInBanner = reason.text === session.lab?.remote?.failure?.localizable.message.text;
    return isInBanner ? text.t('findings.unreachable') : text.format(reason);
  }

  diagnosis.watch();
  // Close the abort dialog if the source changes to opened files, for example by drag and drop.
  $effect(() => {
    if (!source.isLive) abortTarget = undefined;
  });
</script>

<ScreenHeader title={text.t('findings.title')} {subtitle}>
  {#if result?.hasUnverifiedFiles}
    <Button onclick={() => void diagnosis.run({ verifiesFiles: true })}>{text.t('findings.verify')}</Button>
  {/if}
  <Button icon={RefreshCw} onclick={() => void diagnosis.run()}>{text.t('findings.run')}</Button>
</ScreenHeader>
{#if !diagnosis.isAutoRefresh}
  <JobProgressBar {job} label={text.t('findings.title')} />
{/if}
{#if failure}
  <ErrorBlock isBar {...formatFailure(failure, text)} />
{:else if result}
  <Panel title={text.t('findings.list')} count={result.findings.length} isFilled>
    {#each Map.groupBy(result.findings, ({ severity, title }) => `${severity} ${title.text}`) as [
      key,
      findings,
    ] (key)}
      <FindingGroup {key} {findings} onAbort={(finding) => (abortTarget = finding.openTransaction)} />
    {:else}
      <EmptyState
        title={text.t(emptyTitle)}
        text={passed.length > 0 ? text.t('findings.none.body') : undefined}
      />
    {/each}
    <dl>
      {#if passed.length > 0}
        <dt><Chip glyph="holds" label={text.t('findings.passed')} isFlat /></dt>
        <dd>
          <details open={isHealthy}>
            <summary>{text.t('findings.checkCount', { count: passed.length })}</summary>
            {formatTitles(passed, text)}
          </details>
        </dd>
      {/if}
      {#each result.skipped as { codes, reason }, i (i)}
        <dt><Chip glyph="notRun" label={text.t('findings.skipped')} isFlat /></dt>
        <dd>{formatTitles(codes, text)}: {formatReason(reason)}</dd>
      {/each}
      {#each result.unobservable as { reason }, i (i)}
        <dt><Chip glyph="notRun" label={text.t('findings.unobservable')} isFlat /></dt>
        <dd>{formatReason(reason)}</dd>
      {/each}
    </dl>
  </Panel>
{:else if job.wasCancelled}
  <EmptyState title={text.t('findings.cancelled')} />
{/if}
{#if abortTarget}
  <AbortDialog
    target={abortTarget}
    onClose={() => (abortTarget = undefined)}
    onAborted={() => void diagnosis.run()}
  />
{/if}

<style>
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 6px 12px;
    align-items: center;
    padding: 12px;
    color: var(--text-2);
  }
  summary {
    cursor: pointer;
  }
</style>
