<script lang="ts">
  /** A running or finished search: its result, the grid, the cause and the selected trial. */
  import Square from '@lucide/svelte/icons/square';
  import { isJudged, listCountedTrials } from '#core/lab-api/trial-attempts.ts';
  import { EXAMPLE_APPLICATION, type SearchView } from '#core/lab-api/verify-contract.ts';
  import type { TrialStatus } from '#core/lab-api/views/verify-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Panel from '../../ui/Panel.svelte';
  import Spinner from '../../ui/Spinner.svelte';
  import ApplicationOutput from './ApplicationOutput.svelte';
  import Findings from './Findings.svelte';
  import TrialGrid from './TrialGrid.svelte';
  import TrialPanel from './TrialPanel.svelte';
  import { toGridTrials } from './trial-labels.ts';
  import VerifyHeader from './VerifyHeader.svelte';
  import { useVerify } from './verify-store.svelte.ts';

  /** A line must not break at the hyphens of a command-line option. */
  const OPTION = /(--[a-z-]+)/;

  const { search, onSave }: { readonly search: SearchView; readonly onSave: () => void } = $props();
  const labWindow = useLabWindow();
  const verify = useVerify();
  const text = useText();
  const { t } = text;
  const { target, report, failure } = $derived(search);
  const grid = $derived(toGridTrials(verify.trials, t));
  const counted = $derived(listCountedTrials(verify.trials));
  const subject = $derived.by(() => {
    const { shape, command, inputs, outputs, guarantee } =
      typeof target === 'string'
        ? { ...EXAMPLE_APPLICATION, command: t(`verify.example.${target}`) }
        : target;
    const flow = t('verify.flow', { shape, inputs, outputs });
    return `${command} · ${flow} · ${t(`verify.guarantee.${guarantee}`)}`;
  });
  /** Whether the first sign of a violation is waiting for confirmation. The report's summary then describes it. */
  const isConfirming = $derived(
    report?.result === 'running' &&
      report.violations.length === 0 &&
      verify.trials.some(({ status, anomaly }) => status === 'running' && anomaly !== null),
  );
  const headline = $derived.by(() => {
    if (failure) return t('verify.headline.error');
    const violation = verify.violation ?? verify.violations[0];
    if (violation) return text.format(violation.headline);
    return t(`verify.headline.${isConfirming ? 'confirming' : (report?.result ?? 'running')}`);
  });
  const detail = $derived.by(() => {
    if (failure) return text.format(failure);
    if (report?.result === 'failed')
      return t('verify.failed', {
        failed: count('failed'),
        restarted: count('restarted'),
        total: counted.filter(isJudged).length,
      });
    if (report && (report.result !== 'running' || isConfirming)) return text.format(report.summary);
    if (grid.length === 0) return t('verify.cleanRuns');
    const total = counted.length;
    const done = total - count('pending', 'running', 'notTried');
    const progress = t('verify.progress', { done, total, failed: count('failed') });
    const remainingMs = count('pending', 'running') > 0 ? report?.remainingMs : null;
    return remainingMs ? `${progress} ${formatRemaining(remainingMs)}` : progress;
  });

  /** Rounds up, so that the estimate does not flicker. */
  function formatRemaining(ms: number): string {
    return ms > 90_000
      ? t('verify.remaining.minutes', { minutes: Math.ceil(ms / 60_000) })
      : t('verify.remaining.seconds', { seconds: Math.ceil(ms / 10_000) * 10 });
  }

  function count(...statuses: TrialStatus[]): number {
    return counted.filter(({ status }) => statuses.includes(status)).length;
  }

  function stop(): void {
    void labWindow.attempt(() => labWindow.session.call('verify.stop', null));
  }
</script>

{#snippet lastLines()}
  <Panel title={t('verify.lastLines')} isFilled>
    <ApplicationOutput
      lines={(report?.applicationOutput ?? []).map(({ instance, text }) => ({
        processId: `instance-${instance}`,
        text,
      }))}
    />
  </Panel>
{/snippet}

<VerifyHeader {subject} {headline} {detail}>
  {#if verify.isRunning}
    <Spinner />
    <Button icon={Square} title={t('verify.stop.hint')} isBusy={search.state === 'stopping'} onclick={stop}
      >{t('verify.stop')}</Button
    >
  {:else}
    <Button onclick={() => (verify.isEditing = true)}>{t('verify.edit')}</Button>
    <Button disabled={!report?.trials} isBusy={verify.saving.isRunning} onclick={onSave}
      >{t('verify.save')}</Button
    >
    <Button kind="primary" onclick={() => verify.start(target)}>{t('verify.again')}</Button>
  {/if}
</VerifyHeader>
{#if report && (grid.length > 0 || report.risks.length > 0 || verify.violations.length > 0)}
  <div class="columns">
    <div class="summary">
      {#if report.risks.length > 0}
        <Panel title={t('verify.risks')} isPadded>
          <ul class="risks prose">
            {#each report.risks as risk, i (i)}
              <li>
                {#each text.format(risk).split(OPTION) as part, j (j)}
                  <span class={{ option: OPTION.test(part) }}>{part}</span>
                {/each}
              </li>
            {/each}
          </ul>
        </Panel>
      {/if}
      {#if grid.length > 0}
        <Panel title={t('trials.title')} subtitle={t('trials.about')} isPadded>
          <TrialGrid
            trials={grid}
            selectedId={verify.trial?.id ?? null}
            onSelect={(id) => verify.selectTrial(id)}
          />
        </Panel>
      {/if}
      {#if report.applicationOutput.length > 0}
        <div class="output">{@render lastLines()}</div>
      {/if}
      <Findings {report} {search} />
    </div>
    <TrialPanel {grid} />
  </div>
{:else if report && report.applicationOutput.length > 0}
  {@render lastLines()}
{/if}

<style>
  .columns {
    display: grid;
    flex: 1;
    grid-template: minmax(0, 1fr) / minmax(0, 9fr) minmax(0, 11fr);
    gap: var(--gutter);
    min-height: 0;
  }
  .summary {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    grid-auto-rows: max-content;
    gap: var(--gutter);
    overflow-y: auto;
  }
  .risks {
    display: grid;
    gap: 6px;
    padding-left: 18px;
    list-style: disc;
    overflow-wrap: anywhere;
    user-select: text;
  }
  .option {
    white-space: nowrap;
  }
  .output {
    display: flex;
    flex-direction: column;
    height: 14rem;
  }
  @media (max-width: 939px) {
    .columns {
      flex: none;
      grid-template: auto 32rem / minmax(0, 1fr);
    }
  }
</style>
