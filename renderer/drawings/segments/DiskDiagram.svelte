<script lang="ts">
  /** A lesson's segment map, with the log before a cleanup, or an opened file and a client's request. */
  import { partitionName } from '#core/base/topic-partition.ts';
  import type { DiskFigure, SegmentedLog } from '#core/lab-api/views/disk-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import type { RecordTarget } from '../record-target.ts';
  import ReceivedRecords from '../system/ReceivedRecords.svelte';
  import FileFields from './FileFields.svelte';
  import SegmentMap from './SegmentMap.svelte';
  import { shortenFileName } from './segment-labels.ts';

  interface Props {
    readonly disk: DiskFigure;
    /** Draws only the map, to leave room for another run's. */
    readonly isCompared: boolean;
    readonly onSelect: (target: RecordTarget) => void;
  }

  const { disk, isCompared, onSelect }: Props = $props();
  const { t } = useText();
  const { topic, partition, log, cleanup, file, fetch, retry } = $derived(disk);
  const markedOffset = $derived(file?.batchOffset ?? (fetch?.offset || undefined));
  let focusOffset = $derived(markedOffset ?? (cleanup?.before ?? log).spans[0]?.lastOffset ?? 0);

  function select(offset: number): void {
    onSelect({ kind: 'batch', topic, partition, baseOffset: offset, offset });
  }

  /** Returns the records from the fetch offset that the consumer did or did not return. */
  function listFetched(isReturned: boolean) {
    return log.batches
      .filter(
        ({ baseOffset, verdict }) => baseOffset >= (fetch?.offset ?? 0) && !verdict.startsWith('marker'),
      )
      .filter(({ baseOffset }) => fetch?.returned.includes(baseOffset) === isReturned)
      .flatMap(({ records, verdict }) => records.map((record) => ({ ...record, status: verdict })));
  }
</script>

<!-- A batch's details describe the log after a cleanup, so the earlier log has none. -->
{#snippet map(shown: SegmentedLog)}
  <SegmentMap
    partition={partitionName(disk)}
    log={shown}
    {focusOffset}
    selectedOffset={markedOffset}
    openFile={file?.name}
    onSelect={shown === log ? select : undefined}
    onReveal={(offset) => (focusOffset = offset)}
  />
{/snippet}

<div class="disk">
  {#if cleanup && !isCompared}
    <b>{partitionName(disk)} · {t('disk.before', { policy: cleanup.policy })}</b>
    {@render map(cleanup.before)}
    <b>{t('disk.after', { policy: cleanup.policy })}</b>
  {:else if !isCompared && !file && !fetch}
    <b>{partitionName(disk)}</b>
  {/if}
  {@render map(log)}
  {#if !isCompared}
    <div class="details">
      {#if file}
        <div class="card file">
          <p>
            <b>{shortenFileName(file.name)}</b>
            {file.batchOffset === undefined ? '' : t('disk.batchAt', { offset: file.batchOffset })}
          </p>
          <FileFields {file} />
        </div>
      {/if}
      {#if fetch}
        <div class="card">
          <p><b>{t('disk.consumer')}</b> read_committed</p>
          <p>{t('disk.fetch', { offset: fetch.offset })}</p>
          {#each fetch.aborted as entry}
            <p class="result">{t('disk.aborted', entry)}</p>
          {/each}
          {#each [true, false] as isReturned}
            {const records = $derived(listFetched(isReturned))}
            {#if records.length > 0}
              <div class="records">
                {t(isReturned ? 'disk.returns' : 'lane.skips')}
                <ReceivedRecords {records} />
              </div>
            {/if}
          {/each}
        </div>
      {:else if retry}
        <div class="card">
          <p><b>{t('disk.restarted')}</b></p>
          <p>{t('disk.retry', { ...retry, epoch: retry.epoch ?? 'unknown' })}</p>
          <p class="result">{t('disk.response', { offset: retry.offset })}</p>
        </div>
      {/if}
    </div>
  {/if}
</div>

<style>
  .disk {
    --fs-dense: 12px;
    display: flex;
    flex-direction: column;
    gap: 8px;
    font-size: 12px;
  }
  .details {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
  }
  .card {
    display: flex;
    flex: 1 1 280px;
    flex-direction: column;
    gap: 5px;
    min-width: 0;
    padding: 6px 10px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-3);
  }
  .file {
    flex: 0 1 500px;
    border-color: var(--accent);
  }
  p b {
    margin-right: 8px;
  }
  .file b,
  .result {
    color: var(--accent);
    font-weight: var(--fw-strong);
  }
  .records {
    display: grid;
    grid-template-columns: 4em minmax(0, 1fr);
    align-items: center;
  }
</style>
