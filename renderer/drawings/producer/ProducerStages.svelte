<script lang="ts">
  /** The producer diagram: below the partitioner, each partition has a column with its waiting batch and its sent batches. */

  import ArrowDown from '@lucide/svelte/icons/arrow-down';
  import type { Snippet } from 'svelte';
  import { isSamePartition, partitionName } from '#core/base/topic-partition.ts';
  import type { ProducerBatchView, ProducerDiagramView } from '#core/lab-api/views/producer-diagram-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { keyBy } from '../../ui/key-by.ts';
  import Omitted from '../../ui/Omitted.svelte';
  import { useLayers } from '../figure-layers.ts';
  import Label from '../labels/Label.svelte';
  import { Labels } from '../labels/labels.ts';
  import { joinNames } from '../object-names.ts';
  import AppendedRecord from './AppendedRecord.svelte';
  import BufferGauge from './BufferGauge.svelte';
  import { describeStickyCount } from './batch-labels.ts';
  import SentBatch from './SentBatch.svelte';
  import WaitingBatch from './WaitingBatch.svelte';

  interface Props {
    readonly view: ProducerDiagramView;
    readonly nowMs: number;
    readonly onSelectBatch: (batch: ProducerBatchView, recordIndex?: number) => void;
    /** Receives null for a request that has not completed. */
    readonly onSelectRequest: (frame: number | null) => void;
    /** Lists the batches that the diagram leaves out. */
    readonly onOpenOmitted?: () => void;
    /** The control that changes the settings. With it, the diagram lists them. */
    readonly configure?: Snippet;
  }

  const { view, nowMs, onSelectBatch, onSelectRequest, onOpenOmitted, configure }: Props = $props();
  const draws = useLayers();
  const { t } = useText();
  const rules = $derived(
    new Set(
      view.records.map(({ record }) => t(`batches.rule.${record.rule}`, { count: record.partitionCount })),
    ),
  );
  const topicLabels = $derived(
    new Labels(
      view.queues.map(({ topic }) => topic),
      'name',
    ),
  );
  const latest = $derived(view.records.at(-1));
  const { lingerMs, batchSize, compressionType } = $derived(view.accumulator);
</script>

{#snippet omitted(label: string, count: number, side: 'earlier' | 'more', remark = '')}
  {#if count > 0}
    <p>{label}: <Omitted {count} {side} onOpen={onOpenOmitted} /> {remark}</p>
  {/if}
{/snippet}

<div
  class={['stages', { roomy: configure, single: !configure && view.queues.length === 1 }]}
  style:--columns={view.queues.length}
>
  {#if configure}
    <div class="line settings">
      <code class="space">
        linger.ms {lingerMs} · batch.size {batchSize}
        {compressionType && `· compression.type ${compressionType}`}
      </code>
      {@render configure()}
    </div>
  {/if}
  {#if draws('partitioner')}
    <b class="stage" style:grid-row="partitioner">{t('batches.partitioner')}</b>
    <div class="partitioner">
      {#each rules as rule (rule)}
        <span>{rule}</span>
      {:else}
        {t('batches.noRule')}
      {/each}
      {#if latest?.record.rule === 'stickyBytes' && view.partitionCount > 1}
        <span class="count">{describeStickyCount(t, view)}</span>
      {/if}
    </div>
  {/if}
  <b class="stage" style:grid-row="buffer">{t('buffer.name')}</b>
  <b class="stage" style:grid-row="sent">{t('batches.sent')}</b>
  {#each view.queues as queue, index (partitionName(queue))}
    {const { waiting, queuedRecords, sent, earlier } = $derived(queue)}
    {const name = $derived(partitionName(queue))}
    {const arriving = $derived(latest && isSamePartition(latest.record, queue) ? latest : undefined)}
    <div class="column" data-partition={name} style:--column={index + 2}>
      {#if draws('partitioner')}
        <p class="arrow" data-seq={arriving?.seq}>
          {#if arriving}
            <ArrowDown size={20} aria-hidden="true" />
            <code class="truncate"><AppendedRecord record={arriving.record} {view} /></code>
          {/if}
        </p>
      {/if}
      <div class="buffer" data-names={joinNames(name)}>
        <b><Label text={name} shorten={topicLabels.fitPartition} /></b>
        {@render omitted(t('batches.records'), queuedRecords, 'earlier')}
        {#if waiting}
          <WaitingBatch {view} batch={waiting} {nowMs} />
        {:else}
          <p class="none">{t('batches.none')}</p>
        {/if}
      </div>
      <p class="arrow" style:grid-row="leaving">
        {#if sent.length > 0}
          <ArrowDown size={20} aria-hidden="true" />
        {/if}
      </p>
      <div class="sent">
        {@render omitted(
          t('batches.records'),
          earlier.records,
          'earlier',
          earlier.unacknowledged > 0 ? t('batches.unacknowledged', { count: earlier.unacknowledged }) : '',
        )}
        <ul>
          {#each keyBy(sent, ({ batch }) => batch) as [key, batch] (key)}
            <SentBatch
              {view}
              {batch}
              isLatest={batch === sent.at(-1)}
              onSelectRecord={(recordIndex) => onSelectBatch(batch, recordIndex)}
              onSelectRequest={() => onSelectRequest(batch.frame)}
            />
          {:else}
            <li class="none unsent">{t('batches.noRequest')}</li>
          {/each}
        </ul>
      </div>
    </div>
  {/each}
  <div class="line" style:grid-row="rest">
    {@render omitted(t('batches.partitions'), view.otherPartitions, 'more')}
    {@render omitted(
      t('batches.records'),
      view.otherRecords,
      'more',
      view.isPartial ? t('batches.partial') : '',
    )}
    {#if draws('buffer') && (configure || view.blockedSend)}
      <BufferGauge {view} {nowMs} />
    {/if}
  </div>
</div>

<style>
  .stages {
    display: grid;
    flex: 1;
    grid-template-rows:
      [settings] max-content [partitioner] max-content [arriving] max-content [buffer] var(--buffer)
      [leaving] max-content [sent] var(--sent) [rest] max-content;
    grid-template-columns: max-content repeat(var(--columns), minmax(6rem, 1fr));
    column-gap: calc(var(--gap) + 4px);
    min-height: 0;
    padding: var(--gap) var(--pad-panel);
    overflow: auto;
    color: var(--text-2);
    font-size: var(--fs-base);
    line-height: 1.25;
    --buffer: minmax(min-content, 1fr);
    --sent: max-content;
    --gap: 3px;
    --tone: var(--text-2);
    --tint: var(--bg-4);
  }
  /* The buffer keeps its height while batches are sent. */
  .roomy {
    --buffer: minmax(min-content, 11rem);
    --sent: minmax(max-content, 1fr);
    --gap: 6px;
  }
  .single {
    --sent: minmax(max-content, 0.8fr);
    --bar: 2em;
  }
  /* One partition leaves room for larger text. A slide is enlarged as a whole. */
  .single:not(:global([data-stage]) *) {
    padding-inline: max(var(--pad-panel), 50% - 26rem);
    font-size: var(--fs-lead);
    --gap: 7px;
  }
  .stages :global([data-tone="open"]) {
    --tone: var(--status-open);
    --tint: var(--status-open-tint);
  }
  .stages :global([data-tone="failed"]) {
    --tone: var(--status-aborted);
    --tint: var(--status-aborted-tint);
  }
  b {
    color: var(--text-1);
  }
  .line {
    display: flex;
    flex-wrap: wrap;
    grid-column: 1 / -1;
    align-items: center;
    gap: 0 16px;
  }
  .settings {
    margin-bottom: var(--gap);
  }
  .stage {
    grid-column: 1;
    padding-top: var(--gap);
  }
  .partitioner {
    display: grid;
    grid-area: partitioner / 2 / auto / -1;
    padding: var(--gap);
    border-radius: var(--r-2);
    background: var(--bg-4);
    color: var(--text-1);
    font-weight: var(--fw-strong);
    text-align: center;
  }
  .count {
    font-weight: normal;
  }
  .column {
    display: contents;
  }
  .column > * {
    grid-column: var(--column);
    min-width: 0;
  }
  .arrow {
    display: flex;
    grid-row: arriving;
    align-items: center;
    justify-content: center;
    height: 20px;
  }
  .buffer {
    display: flex;
    flex-direction: column;
    grid-row: buffer;
    gap: 2px;
    padding: var(--gap) calc(var(--gap) + 2px);
    border: 1px solid var(--line);
    border-radius: var(--r-3);
    background: var(--bg-well);
    container-type: inline-size;
  }
  .sent {
    grid-row: sent;
  }
  .sent,
  ul {
    display: flex;
    flex-direction: column;
    gap: var(--gap);
  }
  .none {
    margin-block: auto;
    text-align: center;
  }
  .unsent {
    padding: var(--gap);
    border: 1px dashed var(--line-strong);
    border-radius: var(--r-3);
  }
  /* A phone has room for one partition at a time. */
  @media (max-width: 520px) {
    .stages {
      display: block;
      flex: none;
    }
    .buffer:not(:has(.none)) {
      min-height: 8.5rem;
    }
    .stage {
      display: none;
    }
  }
</style>
