<script lang="ts">
  /** A batch that has left the buffer: its records, its result, why it left and its size. */

  import type { ProducerBatchView, ProducerDiagramView } from '#core/lab-api/views/producer-diagram-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Omitted from '../../ui/Omitted.svelte';
  import { useLayers } from '../figure-layers.ts';
  import Glyph from '../glyphs/Glyph.svelte';
  import { joinNames } from '../object-names.ts';
  import AppendedRecord from './AppendedRecord.svelte';
  import { compareSize, formatBatchResult, formatWait, getTone } from './batch-labels.ts';

  interface Props {
    readonly view: ProducerDiagramView;
    readonly batch: ProducerBatchView;
    /** Only a partition's latest batch has its size drawn. */
    readonly isLatest: boolean;
    readonly onSelectRecord: (recordIndex: number) => void;
    readonly onSelectRequest: () => void;
  }

  const { view, batch, isLatest, onSelectRecord, onSelectRequest }: Props = $props();
  const draws = useLayers();
  const { t } = useText();
  const { records, closed, state } = $derived(batch);
  const { bytes, baseBytes, label } = $derived(compareSize(t, batch, view.accumulator));
  const toWidth = (part: number) => `${(part / Math.max(1, bytes, baseBytes)) * 100}%`;
</script>

<li class={{ latest: isLatest }} data-tone={getTone(batch)} data-seq={batch.seq}>
  <div class="records">
    {#each records as record}
      {const delayMs = $derived(record.monotonicMs - (records[0] ?? record).monotonicMs)}
      <button
        type="button"
        class="record"
        data-names={joinNames(record)}
        onclick={() => onSelectRecord(record.recordIndex)}
      >
        <code class="truncate"><AppendedRecord {record} {view} /></code>
        {#if draws('times') && view.queues.length === 1 && delayMs >= 1}
          <span title={t('batches.timeHint')}>+{formatWait(t, delayMs)}</span>
        {/if}
      </button>
    {/each}
    <Omitted
      count={batch.recordCount - records.length}
      side="later"
      onOpen={() => onSelectRecord(records.length)}
    />
    {#if state !== 'acknowledged'}
      <b class="result">{formatBatchResult(t, batch)}</b>
    {:else if isLatest}
      <b class="result acknowledged" title={formatBatchResult(t, batch)}
        ><Glyph name="holds" size={11} /> {t('batches.state.acknowledged')}</b
      >
    {/if}
  </div>
  {#if closed && batch.sendCount > 0}
    {const reason = $derived(t(`batches.reason.${closed.reason}`))}
    <button
      type="button"
      class="reason"
      data-names={closed.reason === 'flush' ? 'flush()' : undefined}
      title={t('batches.waitHint')}
      onclick={onSelectRequest}
    >
      {draws('times') ? t('batches.leftAfter', { wait: formatWait(t, closed.waitedMs), reason }) : reason}
      {#if batch.sendCount > 1}
        · {t('batches.sendCount', { count: batch.sendCount })}
      {/if}
    </button>
  {:else}
    {t('batches.state.lost')}
  {/if}
  <p class="size" title={label}>
    {#if isLatest}
      <span class="bar"
        ><span class="used" style:width={toWidth(bytes)}></span
        ><span class="base" style:width={toWidth(baseBytes)}></span></span
      >
      <b>{label}</b>
    {:else}
      {t('batches.bytes', { bytes })}
    {/if}
  </p>
</li>

<style>
  li,
  .records,
  .size {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px 8px;
    min-width: 0;
  }
  li {
    padding: calc(var(--gap) - 2px) 8px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-3);
    overflow-wrap: anywhere;
  }
  li[data-tone] {
    border-color: var(--tone);
  }
  .latest {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    row-gap: calc(var(--gap) - 2px);
    padding-block: var(--gap);
  }
  .records {
    column-gap: 4px;
  }
  button {
    min-height: 24px;
    padding: 0;
    text-align: left;
  }
  .record {
    display: flex;
    align-items: center;
    gap: 0.24em;
    min-width: 0;
    white-space: nowrap;
    padding-inline: 6px;
    border: 1px solid var(--tone);
    border-radius: var(--r-1);
    background: var(--tint);
  }
  .latest .reason {
    color: var(--text-1);
  }
  .reason:hover {
    text-decoration: underline;
  }
  code,
  b {
    color: var(--text-1);
    font-weight: var(--fw-strong);
  }
  .result {
    display: flex;
    align-items: center;
    gap: 4px;
    margin-left: auto;
    color: var(--tone);
  }
  .acknowledged {
    color: var(--status-committed);
  }
  .size {
    margin-left: auto;
  }
  .latest .size {
    margin: 0;
  }
  /* Equally long bars can be compared between figures. */
  .size b {
    flex: 0 1 14.5em;
    text-align: right;
  }
  .bar {
    position: relative;
    flex: 1 1 5rem;
    height: var(--bar, 1.1em);
  }
  .bar span {
    position: absolute;
    inset-block: 0;
    min-width: 2px;
    border-radius: 2px;
  }
  .bar .used {
    inset-block: 22%;
    background: var(--tone);
  }
  .base {
    border: 1px dashed var(--text-2);
  }
</style>
