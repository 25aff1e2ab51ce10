<script lang="ts">
  /** A batch in the buffer, to scale against batch.size, and the rest of its linger.ms. */

  import type { ProducerBatchView, ProducerDiagramView } from '#core/lab-api/views/producer-diagram-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Omitted from '../../ui/Omitted.svelte';
  import { useLayers } from '../figure-layers.ts';
  import { joinNames } from '../object-names.ts';
  import AppendedRecord from './AppendedRecord.svelte';
  import { compareSize, formatWait, getTone } from './batch-labels.ts';
  import { stackRecords } from './producer-layout.ts';

  interface Props {
    readonly view: ProducerDiagramView;
    readonly batch: ProducerBatchView;
    readonly nowMs: number;
  }

  /** At a smaller share of the height, the label of batch.size would cover the timer. */
  const LABELLED_LIMIT_MIN = 0.8;

  const { view, batch, nowMs }: Props = $props();
  const draws = useLayers();
  const { t } = useText();
  let height = $state(0);
  const { batchSize, lingerMs } = $derived(view.accumulator);
  const scaleBytes = $derived(Math.max(1, batchSize, batch.filledBytes));
  const filledHeight = $derived((batch.filledBytes / scaleBytes) * height);
  const remainingMs = $derived(lingerMs - Math.max(0, nowMs - batch.createdAtMs));
  const recordSeqs = $derived(new Map(view.records.map(({ seq, record }) => [record.record, seq])));
</script>

<div class="batch" data-tone={getTone(batch)}>
  <div class="scale" bind:clientHeight={height}>
    <div class="stack">
      {#each stackRecords(batch, filledHeight) as { record, height: blockHeight }}
        <div
          class={['block', { header: !record }]}
          data-seq={record && recordSeqs.get(record.record)}
          data-towards="up"
          data-names={joinNames(record)}
          style:height="{blockHeight}px"
        >
          {#if record}
            <code class="truncate"><AppendedRecord {record} {view} /></code>
          {:else}
            {t('batches.header')}
          {/if}
        </div>
      {:else}
        <div class="block" style:height="{filledHeight}px"></div>
        <p class="names" style:bottom="{filledHeight < height / 4 ? filledHeight : 0}px">
          {#each batch.records as record}
            <code class="truncate" data-names={joinNames(record)}><AppendedRecord {record} {view} /></code>
          {/each}
          <Omitted count={batch.recordCount - batch.records.length} side="later" />
        </p>
      {/each}
    </div>
    <div
      class="limit"
      data-names="batch.size"
      title="batch.size"
      style:height="{(batchSize / scaleBytes) * 100}%"
    >
      {#if batchSize > LABELLED_LIMIT_MIN * scaleBytes}
        <span>batch.size<br>{t('batches.bytes', { bytes: batchSize })}</span>
      {/if}
    </div>
  </div>
  <div class="facts">
    <p>{compareSize(t, batch, view.accumulator).label}</p>
    {#if batch.state !== 'open' || remainingMs <= 0}
      <b>{t(`batches.state.${batch.state === 'open' ? 'closed' : batch.state}`)}</b>
    {:else if draws('linger')}
      <p role="timer" data-names="linger.ms">{t('batches.leavesIn')} <b>{formatWait(t, remainingMs)}</b></p>
    {/if}
  </div>
</div>

<style>
  .batch {
    display: grid;
    flex: 1;
    grid-template: minmax(3.5rem, 1fr) auto / minmax(0, 11rem);
    justify-content: center;
    gap: 2px 12px;
  }
  .scale {
    position: relative;
    margin-bottom: 2px;
  }
  .stack {
    position: absolute;
    inset: 0 3px;
    display: flex;
    flex-direction: column-reverse;
  }
  .limit {
    position: absolute;
    inset: auto 0 -2px;
    box-sizing: content-box;
    border: 2px solid var(--tone);
    border-top: 1px dashed var(--line-control);
  }
  .limit span {
    position: absolute;
    top: 0;
    left: calc(100% + 14px);
    display: none;
    white-space: nowrap;
    translate: 0 -50%;
  }
  .block {
    display: grid;
    flex: none;
    place-content: center;
    min-height: 3px;
    border: 1px solid var(--tone);
    border-radius: var(--r-1);
    background: var(--tint);
    line-height: 1.15;
  }
  .header {
    border-style: dotted;
  }
  .names {
    position: absolute;
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 0 8px;
    width: 100%;
    padding: 2px;
  }
  code,
  b {
    color: var(--text-1);
    font-weight: var(--fw-strong);
  }
  .facts {
    align-self: end;
    text-align: center;
  }
  @container (width > 19rem) {
    .batch {
      grid-template: minmax(4rem, 1fr) / 1fr 11rem minmax(7rem, 1fr);
    }
    .limit span {
      display: block;
    }
    .scale {
      grid-column: 2;
    }
    .facts {
      display: grid;
      gap: 6px;
      text-align: left;
    }
    b {
      display: block;
      font-size: var(--fs-title);
    }
  }
</style>
