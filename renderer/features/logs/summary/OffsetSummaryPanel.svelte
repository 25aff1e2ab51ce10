<script lang="ts">
  /**
   * A partition's offset summary: counts by kind, offset gaps, the transaction that holds back the LSO, and producers.
   */
  import { getAbortSignal } from 'svelte';
  import { getKnownValue, type Known } from '#core/base/known.ts';
  import type { PartitionView } from '#core/inspect/views/log-views.ts';
  import type { OffsetGaps } from '#core/inspect/views/summary-views.ts';
  import { toKnown } from '../../../app/connection/live-view.svelte.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatBytes } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import Omitted from '../../../ui/Omitted.svelte';
  import Progress from '../../../ui/Progress.svelte';
  import LsoExplanation from './LsoExplanation.svelte';
  import OffsetGapTable from './OffsetGapTable.svelte';
  import OffsetSummaryBar from './OffsetSummaryBar.svelte';
  import ProducerTable from './ProducerTable.svelte';

  interface Props {
    readonly partition: PartitionView;
  }

  const { partition }: Props = $props();
  const labWindow = useLabWindow();
  const { offsetSummary } = labWindow;
  const text = useText();
  const result = $derived(offsetSummary.getSummary(partition));
  const failure = $derived(offsetSummary.failure?.localizable ?? null);
  const fraction = $derived(
    offsetSummary.totalBytes > 0 ? offsetSummary.doneBytes / offsetSummary.totalBytes : null,
  );
  let pastGaps: Known<OffsetGaps> | null = $state.raw(null);
  $effect(() => {
    if (labWindow.cursor.shown === null) return;
    const signal = getAbortSignal();
    pastGaps = null;
    void Promise.allSettled([offsetSummary.findGaps(partition, signal)]).then(([found]) => {
      if (!signal.aborted) pastGaps = toKnown(found);
    });
  });
</script>

{#snippet gapList({ gaps, omittedCount }: OffsetGaps)}
  <section class="fill-column" aria-label={text.t('offsetSummary.gaps')}>
    <h3>{text.t('offsetSummary.gaps')}</h3>
    <OffsetGapTable {gaps} {partition} />
    {#if omittedCount > 0}
      <p class="omitted"><Omitted count={omittedCount} /></p>
    {/if}
  </section>
{/snippet}

{#if labWindow.cursor.shown !== null}
  <p class="top">{text.t('offsetSummary.past')}</p>
  <KnownContent known={pastGaps}>
    {const found = $derived(getKnownValue(pastGaps))}
    {#if found}
      {@render gapList(found)}
    {/if}
  </KnownContent>
{:else if offsetSummary.isRunning(partition)}
  <div class="running" role="status">
    <p>
      {offsetSummary.totalBytes > 0
        ? text.t('offsetSummary.reading', {
            done: formatBytes(offsetSummary.doneBytes),
            total: formatBytes(offsetSummary.totalBytes),
          })
        : text.t('offsetSummary.starting')}
    </p>
    <Progress label={text.t('offsetSummary.title')} value={fraction} />
    <Button size="small" onclick={() => offsetSummary.cancel()}>
      {text.t('action.cancel')}
    </Button>
  </div>
{:else if result === null}
  {#if failure !== null}
    <ErrorBlock
      title={text.t('offsetSummary.failed')}
      errorDetail={text.format(failure.message)}
      text={failure.hint === null ? undefined : text.format(failure.hint)}
    >
      {#snippet actions()}
        <Button onclick={() => void offsetSummary.scan(partition)}>{text.t('offsetSummary.again')}</Button>
      {/snippet}
    </ErrorBlock>
  {:else}
    <EmptyState
      title={text.t('offsetSummary.title')}
      text={offsetSummary.wasCancelled ? text.t('offsetSummary.cancelled') : text.t('offsetSummary.body')}
      action={{ label: text.t('offsetSummary.start'), onSelect: () => void offsetSummary.scan(partition) }}
    />
  {/if}
{:else}
  {const summary = $derived(result.partition)}
  <div class="summary">
    <div class="top">
      <OffsetSummaryBar {summary} />
      <div class="again">
        <span>
          {text.t('offsetSummary.took', {
            bytes: formatBytes(result.view.bytesRead),
            seconds: (result.view.tookMs / 1000).toFixed(2),
          })}
        </span>
        <Button size="small" kind="quiet" onclick={() => void offsetSummary.scan(partition)}>
          {text.t('offsetSummary.again')}
        </Button>
      </div>
    </div>
    <LsoExplanation {summary} {partition} />
    <div class="lists">
      {@render gapList({ gaps: summary.holes, omittedCount: summary.holesLeftOut })}
      <section class="fill-column" aria-label={text.t('offsetSummary.producers')}>
        <h3>
          {text.t('offsetSummary.producers')} <span class="faint">{text.t('offsetSummary.batchFormat')}</span>
        </h3>
        <ProducerTable producers={summary.producers} {partition} />
        {#if summary.producersLeftOut > 0}
          <p class="omitted">
            <Omitted count={summary.producersLeftOut} />
          </p>
        {/if}
      </section>
    </div>
  </div>
{/if}

<style>
  .running {
    display: grid;
    gap: 12px;
    place-items: center;
    padding: 32px 12px;
    color: var(--text-2);
  }
  .summary {
    display: flex;
    flex-direction: column;
    height: 100%;
    min-height: 0;
  }
  .top {
    flex: none;
    padding: 12px 12px 8px;
  }
  .again {
    display: flex;
    gap: 8px;
    align-items: center;
    justify-content: flex-end;
    margin-top: -22px;
    color: var(--text-3);
    font-size: var(--fs-dense);
  }
  .lists {
    display: grid;
    flex: 1;
    grid-template-rows: repeat(2, minmax(140px, 1fr));
    grid-template-columns: minmax(0, 1fr);
    overflow-y: auto;
    min-height: 0;
    border-top: 1px solid var(--line);
  }
  .faint {
    margin-left: 6px;
    font-size: var(--fs-micro);
  }
  section + section {
    border-top: 1px solid var(--line);
  }
  h3 {
    flex: none;
    padding: 6px 12px;
    color: var(--text-3);
    font-size: var(--fs-dense);
    font-weight: var(--fw-medium);
  }
  .omitted {
    padding: 4px 12px;
  }
</style>
