<script lang="ts">
  /** One card per Produce request, with the reason why each of its batches was closed. */

  import Check from '@lucide/svelte/icons/check';
  import Clock from '@lucide/svelte/icons/clock';
  import X from '@lucide/svelte/icons/x';
  import type { ProducerDiagramView } from '#core/lab-api/views/producer-diagram-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { useLayers } from '../figure-layers.ts';
  import { joinNames } from '../object-names.ts';
  import { formatAppendedRecord, formatBatchResult, getTone, isAboutContents } from './batch-labels.ts';

  interface Props {
    readonly view: ProducerDiagramView;
    readonly onSelect: (frame: number | null) => void;
  }

  const { view, onSelect }: Props = $props();
  const draws = useLayers();
  const text = useText();
  const ICONS = { pending: Clock, early: Clock, full: Check, failed: X };
  const NAMED_RECORDS_MAX = 3;
  const { batchSize } = $derived(view.accumulator);
  const isQuiet = $derived(isAboutContents(draws));
  const isSingle = $derived(view.requests.length === 1);
</script>

<div class="requests" class:quiet={isQuiet}>
  <div class="cards">
    {#each view.requests as { seq, correlationId, frame, nodeId, isRetry, batches } (correlationId)}
      {@const ms = Math.round(Math.max(...batches.map(({ closed }) => closed?.waitedMs ?? 0)))}
      {@const isLarge = isSingle && batches.length === 1}
      {@const broker = text.t('batches.broker', { nodeId })}
      <button
        type="button"
        class:large={isLarge}
        data-tone={batches[0] && getTone(batches[0], batchSize)}
        data-seq={seq}
        title="Produce {broker}"
        onclick={() => onSelect(frame)}
      >
        {#if isRetry || draws('times')}
          <span class="wait" class:stacked={isSingle} title={text.t('batches.waitHint')}>
            {text.t(isRetry ? 'batches.retry' : 'batches.wait')}
            {#if !isRetry}
              <strong>{text.t('batches.ms', { ms })}</strong>
            {/if}
            {#if isSingle}
              {broker}
            {/if}
          </span>
        {/if}
        <span class="batches">
          {#each batches.toSorted((a, b) => a.partition - b.partition) as batch}
            {@const Icon = ICONS[getTone(batch, batchSize)]}
            <span class="batch" data-tone={getTone(batch, batchSize)}>
              <strong class="reason" data-names={batch.closed?.reason === 'flush' ? 'flush()' : undefined}>
                <Icon size={isLarge && !isQuiet ? 18 : 13} aria-hidden="true" />
                P{batch.partition}: {batch.closed && text.t(`batches.reason.${batch.closed.reason}`)}
              </strong>
              {#if (isLarge || isQuiet) &&
                batch.records.length === batch.recordCount &&
                batch.recordCount <= NAMED_RECORDS_MAX}
                {#each batch.records as record}
                  <code data-names={joinNames(record)}>{formatAppendedRecord(record)}</code>
                {/each}
              {:else}
                <span>{text.t('batches.count', { count: batch.recordCount })}</span>
              {/if}
              <span class="size">
                {text.t('batches.bytes', { bytes: batch.sentBytes ?? batch.filledBytes })}
                {#if isLarge || batch.baseOffset === null}
                  · {formatBatchResult(text.t, batch)}
                {/if}
              </span>
            </span>
          {/each}
        </span>
      </button>
    {:else}
      <p class="none">{text.t('batches.noRequest')}</p>
    {/each}
  </div>
  {#if view.requestCount > view.requests.length}
    <p>
      {text.t('batches.byReason')}
      {view.reasons
        .map(({ reason, count }) => `${text.t(`batches.reason.${reason}`)} × ${count}`)
        .join(' · ')}
    </p>
  {/if}
</div>

<style>
  .requests {
    display: flex;
    flex-direction: column;
    gap: 2px;
    margin-top: 1rem;
    color: var(--text-2);
  }
  .cards {
    display: grid;
    flex: 1;
    gap: 3px;
    overflow-y: auto;
  }
  p {
    margin: 0;
  }
  .none {
    display: grid;
    place-content: center;
    border: 1px dashed var(--line-strong);
    border-radius: var(--r-3);
  }
  button {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 3px 10px;
    border: var(--edge) solid var(--tone);
    border-radius: var(--r-3);
    outline-offset: -3px;
    background: var(--tint);
    color: inherit;
    font: inherit;
    text-align: left;
    cursor: pointer;
  }
  /* Five rows must fit a slide. Fewer are stretched. */
  .quiet button {
    padding-block: 0;
    line-height: 1.2;
  }
  strong {
    color: var(--tone);
  }
  .wait {
    min-width: 5.5rem;
    white-space: nowrap;
  }
  .stacked {
    display: grid;
    margin-right: 12px;
    line-height: 1.15;
  }
  .stacked strong {
    font-size: var(--fs-headline);
  }
  .batches {
    flex: 1;
  }
  .batch {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 6px;
    line-height: 1.3;
  }
  .reason {
    display: flex;
    flex: auto;
    align-items: center;
    gap: 5px;
  }
  .large .reason {
    width: 100%;
    margin-bottom: 5px;
    font-size: var(--fs-lead);
  }
  .size {
    margin-left: auto;
  }
  code {
    max-width: 6rem;
    padding: 3px 5px;
    overflow: hidden;
    border: 1px solid var(--tone);
    border-radius: var(--r-1);
    background: var(--bg-2);
    color: var(--text-1);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  /* The records of a batch stand out instead of its request. */
  .quiet button {
    border: 1px solid var(--line-strong);
    background: none;
  }
  .quiet .reason {
    flex: none;
    order: 1;
    width: auto;
    margin: 0 0 0 6px;
    font-size: inherit;
    font-weight: var(--fw-normal);
  }
  .quiet .size {
    order: 2;
  }
  .quiet code {
    padding-block: 0;
    background: var(--tone);
    color: var(--status-on);
    font-weight: var(--fw-strong);
  }
  .quiet .large code {
    padding-block: 5px;
  }
</style>
