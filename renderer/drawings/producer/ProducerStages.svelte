<script lang="ts">
  /** The stages of the producer diagram: records, partitioner, batches and Produce requests. */

  import { formatContent } from '#core/format/record-content.ts';
  import type { ProducerBatchView, ProducerDiagramView } from '#core/lab-api/views/producer-diagram-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { useLayers } from '../figure-layers.ts';
  import { joinNames } from '../object-names.ts';
  import { stripPadding } from '../record-facts.ts';
  import Accumulator from './Accumulator.svelte';
  import { getScaleBytes, layOutColumns } from './producer-layout.ts';
  import SentRequests from './SentRequests.svelte';

  interface Props {
    readonly view: ProducerDiagramView;
    readonly nowMs: number;
    readonly onSelectBatch: (batch: ProducerBatchView, recordIndex?: number) => void;
    /** Receives null for a request that has not completed. */
    readonly onSelectRequest: (frame: number | null) => void;
  }

  const { view, nowMs, onSelectBatch, onSelectRequest }: Props = $props();
  const draws = useLayers();
  const text = useText();
  /** A single request can have more batches than this, and then scrolls. */
  const LINES_MAX = 5;
  let width = $state(500);
  let arrowHeight = $state(30);
  const rules = $derived([...new Set(view.records.map(({ record }) => record.rule))]);
  const layout = $derived(layOutColumns(view, width));
  const { appendedRecords } = $derived(view.accumulator);
  /** Whether the label of batch.size needs the lower half of the margin. */
  const isLimitLow = $derived(view.accumulator.batchSize < getScaleBytes(view) / 2);
  const lineCount = $derived(Math.min(LINES_MAX, view.requests.flatMap(({ batches }) => batches).length));
  const firstMs = $derived(
    Math.min(...view.records.map(({ record, batch }) => (batch.records[0] ?? record).monotonicMs)),
  );
</script>

<div class="stages" style:--requests="{Math.max(6.75, 1 + lineCount * 1.9)}rem">
  <div class="stage">
    <strong>{text.t('batches.records')}</strong>
    {#if appendedRecords > view.records.length}
      {text.t('batches.lastOf', { count: view.records.length, total: appendedRecords })}
    {/if}
    {#if view.records.length > 0}
      <code>{view.records.some(({ record }) => record.key !== null) ? 'key, value' : 'key=null'}</code>
    {/if}
  </div>
  <div class="records" class:timed={draws('times')} bind:clientWidth={width}>
    {#each view.records as { seq, record, batch }}
      <div class="record" data-seq={seq}>
        {#if draws('times')}
          <span title={text.t('batches.timeHint')}
            >{text.t('batches.ms', { ms: Math.round(record.monotonicMs - firstMs) })}</span
          >
        {/if}
        <button
          type="button"
          data-names={joinNames(record)}
          title="key={formatContent(record.key)} value={formatContent(
            stripPadding(record.value),
          )} → P{record.partition}"
          onclick={() => onSelectBatch(batch, record.recordIndex)}
        >
          {#if record.key !== null}
            <span>{formatContent(record.key)}</span>
          {/if}
          <span>{formatContent(stripPadding(record.value))}</span>
        </button>
      </div>
    {/each}
  </div>

  {#if draws('partitioner')}
    <div class="stage"><strong>{text.t('batches.partitioner')}</strong></div>
    <div class="partitioner">
      {#each rules as rule (rule)}
        <span>{text.t(`batches.rule.${rule}`, { count: view.partitionCount })}</span>
      {:else}
        {text.t('batches.noRule')}
      {/each}
    </div>
  {:else}
    <div style:grid-column="1 / -1"></div>
  {/if}
  <div class="arrows" bind:clientHeight={arrowHeight}>
    <svg aria-hidden="true">
      {#each layout.arrows as { seq, fromX, toX, isSent }}
        <g class:sent={isSent} data-seq={seq}>
          <path
            d="M{fromX} 0C{fromX} {arrowHeight * 0.7} {toX} {arrowHeight * 0.2} {toX} {arrowHeight}"
            fill="none"
          />
          <path d="M{toX - 3} {arrowHeight - 1}h6l-3 5z" />
        </g>
      {/each}
    </svg>
  </div>

  <div class="stage batches" class:raised={isLimitLow}>
    <strong>{text.t('batches.batches')}</strong>{text.t('batches.inMemory')}
  </div>
  <Accumulator {view} {layout} {nowMs} onSelect={onSelectBatch} />

  <div class="stage">
    <strong>{text.t('batches.requests')}</strong>
    {#if view.requestCount > view.requests.length}
      {text.t('batches.lastOf', { count: view.requests.length, total: view.requestCount })}
    {/if}
    <code>Produce</code>
  </div>
  <SentRequests {view} onSelect={onSelectRequest} />
</div>

<style>
  .stages {
    display: grid;
    flex: 1;
    grid-template: auto auto minmax(24px, 1fr) minmax(9rem, 5fr) minmax(5rem, var(--requests)) / 5.4rem minmax(
        420px,
        1fr
      );
    min-height: 0;
    padding: 4px var(--pad-panel) 8px;
    overflow: auto;
    font-size: var(--fs-dense);
    --tone: var(--text-2);
    --tint: var(--bg-3);
  }
  .stages :global([data-tone="full"]) {
    --tone: var(--status-committed);
    --tint: var(--status-committed-tint);
  }
  .stages :global([data-tone="early"]) {
    --tone: var(--status-open);
    --tint: var(--status-open-tint);
  }
  .stages :global([data-tone="failed"]) {
    --tone: var(--status-aborted);
    --tint: var(--status-aborted-tint);
  }
  .stage {
    display: grid;
    align-content: center;
    color: var(--text-3);
    font-size: var(--fs-micro);
  }
  .stage strong {
    color: var(--text-1);
    font-size: var(--fs-base);
  }
  .batches {
    align-content: end;
    padding-bottom: 2rem;
  }
  .raised {
    align-content: start;
  }
  .records {
    display: grid;
    grid-template-columns: repeat(5, minmax(0, 1fr));
    min-height: 2.75rem;
  }
  .timed {
    min-height: 3.75rem;
  }
  .record {
    display: flex;
    flex-direction: column;
    align-items: center;
    padding: 0 4px;
    color: var(--text-3);
    font-family: var(--font-mono);
  }
  .record::after {
    flex: 1;
    border-left: var(--edge) solid var(--line-control);
    content: "";
  }
  button {
    width: min(100%, 10rem);
    height: 2.1rem;
    padding: 0 3px;
    border: 1px solid var(--line-control);
    border-radius: var(--r-1);
    background: var(--bg-3);
    color: var(--text-1);
    font: inherit;
    line-height: 1.2;
    cursor: pointer;
  }
  button span {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  button span:first-child {
    font-weight: var(--fw-strong);
  }
  .partitioner {
    display: grid;
    padding: 5px;
    border-radius: var(--r-2);
    background: var(--bg-4);
    font-size: var(--fs-read);
    font-weight: var(--fw-medium);
    text-align: center;
  }
  .arrows {
    position: relative;
    z-index: 1;
    grid-column: 2;
  }
  svg {
    position: absolute;
    width: 100%;
    height: 100%;
    overflow: visible;
    fill: var(--line-control);
    stroke: var(--line-control);
    stroke-width: var(--edge);
  }
  .sent {
    fill: var(--text-1);
    stroke: var(--text-1);
  }
</style>
