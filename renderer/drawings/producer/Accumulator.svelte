<script lang="ts">
  /** Each partition's newest batch, to scale against batch.size, above the buffer.memory gauge. */

  import ArrowDown from '@lucide/svelte/icons/arrow-down';
  import type { ProducerBatchView, ProducerDiagramView } from '#core/lab-api/views/producer-diagram-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { keyBy } from '../../ui/key-by.ts';
  import { useLayers } from '../figure-layers.ts';
  import { joinNames } from '../object-names.ts';
  import BufferGauge from './BufferGauge.svelte';
  import {
    formatAppendedRecord,
    formatBatchResult,
    formatFill,
    getTone,
    holdsMemory,
    isAboutContents,
  } from './batch-labels.ts';
  import LingerClock from './LingerClock.svelte';
  import { type ColumnLayout, getScaleBytes, stackRecords } from './producer-layout.ts';

  interface Props {
    readonly view: ProducerDiagramView;
    readonly layout: ColumnLayout;
    readonly nowMs: number;
    readonly onSelect: (batch: ProducerBatchView) => void;
  }

  const { view, layout, nowMs, onSelect }: Props = $props();
  const draws = useLayers();
  const text = useText();
  const LABELLED_BAR_WIDTH_MIN_PX = 70;
  const WIDE_BAR_WIDTH_MIN_PX = 130;
  const { batchSize, lingerMs } = $derived(view.accumulator);
  const isSolid = $derived(isAboutContents(draws));
  const scaleBytes = $derived(getScaleBytes(view));
  const isNarrow = $derived(layout.barWidth < LABELLED_BAR_WIDTH_MIN_PX);
  const isWide = $derived(layout.barWidth >= WIDE_BAR_WIDTH_MIN_PX);
  /** The position of each batch's latest request and latest record, and of each record, by their numbers. */
  const sendSeqs = $derived(
    new Map(view.requests.flatMap(({ seq, batches }) => batches.map(({ batch }) => [batch, seq]))),
  );
  const fillSeqs = $derived(new Map(view.records.map(({ seq, batch }) => [batch.batch, seq])));
  const recordSeqs = $derived(new Map(view.records.map(({ seq, record }) => [record.record, seq])));
  let height = $state(0);
  let focusedPartition = $state<number>();
  const clockPartition = $derived(focusedPartition ?? view.records.at(-1)?.record.partition);
</script>

<div class="accumulator" class:solid={isSolid} style:padding-bottom={draws('buffer') ? undefined : '1.5rem'}>
  <div class="queues" bind:clientHeight={height} style:--limit="{(batchSize / scaleBytes) * 100}%">
    <div class="limit" data-names="batch.size"></div>
    <code>batch.size<br>{text.t('batches.bytes', { bytes: batchSize })}</code>
    {#each layout.columns as { partition, batch, waitingCount, x, clockX } (partition)}
      <div
        class="column"
        data-tone={batch && getTone(batch, batchSize)}
        style:left="{x}px"
        style:width="{layout.barWidth}px"
      >
        <div class="name" title="{view.topic}-{partition}">
          <strong>P{partition}</strong>
          {#if waitingCount > 0}
            {@const waiting = text.t('batches.waiting', { count: waitingCount })}
            <span title={waiting}>{isWide ? waiting : `+${waitingCount}`}</span>
          {/if}
        </div>
        {#if batch}
          {@const bytes = batch.sentBytes ?? batch.filledBytes}
          {@const filledHeight = Math.min(1, bytes / scaleBytes) * height}
          {@const count = text.t('batches.count', { count: batch.recordCount })}
          {@const blocks = isNarrow ? [] : stackRecords(batch, filledHeight)}
          <button
            type="button"
            class={['bar', { freed: !isSolid && !holdsMemory(batch) }]}
            data-names="P{partition}"
            title="P{partition}, {count}, {text.t('batches.bytes', {
              bytes,
            })}, {formatBatchResult(text.t, batch)}"
            onclick={() => onSelect(batch)}
            onfocus={() => (focusedPartition = partition)}
            onblur={() => (focusedPartition = undefined)}
          >
            {#each keyBy(blocks, (block) => block.record?.record ?? 0) as [key, block] (key)}
              <span
                class="block"
                class:header={!block.record}
                data-seq={block.record && recordSeqs.get(block.record.record)}
                data-towards="up"
                data-names={joinNames(block.record)}
                style:height="{block.height}px"
                ><span
                  >{block.record ? formatAppendedRecord(block.record) : text.t('batches.header')}</span
                ></span
              >
            {:else}
              <span
                class="block"
                data-seq={fillSeqs.get(batch.batch)}
                data-towards="up"
                style:height="{filledHeight}px"
              ></span>
              <span
                class="count"
                data-seq={fillSeqs.get(batch.batch)}
                style:bottom="{filledHeight < height / 3 ? filledHeight + 4 : 4}px"
              >
                {isNarrow ? `×${batch.recordCount}` : count}
              </span>
            {/each}
            {#if isSolid && bytes < batch.filledBytes}
              <span
                class="saved"
                data-seq={sendSeqs.get(batch.batch)}
                style:height="{Math.min(1, batch.filledBytes / scaleBytes) * height - filledHeight}px"
                >{text.t('batches.saved')}</span
              >
            {/if}
          </button>
          {@const fill = formatFill(text.t, batch, batchSize, isNarrow)}
          <div class="fill" data-seq={sendSeqs.get(batch.batch) ?? fillSeqs.get(batch.batch)}>
            {holdsMemory(batch) || !isWide
              ? fill
              : text.t(isSolid ? 'batches.sent' : 'batches.freed', { fill })}
          </div>
        {:else}
          <div class="bar none">{isNarrow ? '' : text.t('batches.none')}</div>
        {/if}
      </div>
      {#if batch && draws('linger') && (layout.hasOwnClocks || partition === clockPartition)}
        <div class="column" data-tone={getTone(batch, batchSize)} style:left="{clockX}px">
          <LingerClock {batch} {lingerMs} {nowMs} isShared={!layout.hasOwnClocks} />
        </div>
      {/if}
    {/each}
    {#if view.partitionCount > view.queues.length}
      {@const count = view.partitionCount - view.queues.length}
      <div class="column" style:left="{layout.overflowX}px">
        <div class="name" title={text.t('batches.morePartitions', { count })}>+{count}</div>
      </div>
    {/if}
  </div>
  {#if draws('buffer')}
    <BufferGauge {view} {nowMs} />
  {/if}
  {#each layout.columns as { partition, batch, x } (partition)}
    {#if batch && sendSeqs.has(batch.batch)}
      <div
        class="sent"
        data-seq={sendSeqs.get(batch.batch)}
        data-tone={getTone(batch, batchSize)}
        style:left="{x}px"
      >
        <ArrowDown size={18} aria-hidden="true" />
      </div>
    {/if}
  {/each}
</div>

<style>
  .accumulator {
    position: relative;
    display: flex;
    flex-direction: column;
    border-radius: var(--r-3);
    background: var(--bg-well);
    box-shadow: inset 0 0 0 1px var(--line);
  }
  .queues {
    position: relative;
    flex: 1;
    margin: 1.6rem 0 1.2rem;
  }
  .limit {
    position: absolute;
    inset: auto 8px var(--limit) -6px;
    border-top: 1px dashed var(--line-control);
  }
  code {
    position: absolute;
    bottom: var(--limit);
    left: calc(-5rem - 6px);
    translate: 0 50%;
    color: var(--text-3);
    font-size: var(--fs-micro);
  }
  .column {
    position: absolute;
    display: flex;
    justify-content: center;
    height: 100%;
    color: var(--tone);
    translate: -50%;
  }
  .name,
  .fill,
  .sent,
  .count {
    position: absolute;
    white-space: nowrap;
  }
  .name {
    bottom: 100%;
    color: var(--text-2);
  }
  .name strong {
    color: var(--text-1);
    font-family: var(--font-mono);
    font-size: var(--fs-read);
  }
  .fill {
    top: calc(100% + 3px);
    font-weight: var(--fw-medium);
  }
  .sent {
    top: 100%;
    translate: -50%;
    color: var(--tone);
  }
  .bar {
    position: absolute;
    bottom: -2px;
    display: flex;
    flex-direction: column-reverse;
    align-items: center;
    width: 100%;
    height: calc(var(--limit) + 2px);
    padding: 0 2px;
    border: 2px solid var(--tone);
    border-top: 0;
    border-radius: 0;
    background: var(--bg-2);
    color: var(--text-1);
    font: inherit;
    cursor: pointer;
  }
  .none {
    justify-content: center;
    border: 1px dashed var(--line-strong);
    border-top: 0;
    background: none;
    color: var(--text-3);
    cursor: auto;
  }
  .block {
    display: grid;
    flex: none;
    align-content: center;
    width: 100%;
    min-height: 3px;
    border: 1px solid var(--tone);
    border-radius: var(--r-1);
    background: var(--tint);
    font-family: var(--font-mono);
    font-weight: var(--fw-medium);
    line-height: 1.2;
    transition: height var(--ms-2) var(--ease-out);
  }
  /* Only the outline of a completed batch remains, so that its size can still be compared with batch.size. */
  .freed,
  .freed .block {
    border-color: var(--line-control);
    border-style: none dashed dashed;
    border-width: 1px;
    background: none;
    color: var(--text-3);
  }
  .freed {
    padding: 0;
  }
  /* A block has its own sides, because a large record extends above the bar. They cover those of the bar. */
  .freed .block {
    width: calc(100% + 2px);
    background: var(--bg-well);
    border-style: dashed dashed none;
    border-radius: 0;
  }
  .solid .block:not(.header) {
    border-color: var(--bg-2);
    background: var(--tone);
    color: var(--status-on);
    font-weight: var(--fw-strong);
  }
  .solid .count {
    padding: 0 4px;
    border-radius: var(--r-1);
    background: var(--bg-2);
  }
  .solid .fill {
    font-size: var(--fs-lead);
    font-weight: var(--fw-strong);
  }
  .saved {
    display: grid;
    flex: none;
    place-content: center;
    width: 100%;
    border: 1px dashed var(--line-control);
    border-bottom: 0;
    color: var(--text-2);
  }
  .header {
    border-style: dotted;
    color: var(--text-2);
    font: inherit;
  }
  .block span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
