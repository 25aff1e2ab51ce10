<script lang="ts">
  /** The reserved part of buffer.memory, and a `send()` that waits for it. */
  import type { ProducerDiagramView } from '#core/lab-api/views/producer-diagram-views.ts';
  import { formatBytes } from '../../i18n/format-units.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { formatBlockedSend } from './batch-labels.ts';
  import { listBufferCells } from './producer-layout.ts';

  const { view, nowMs }: { readonly view: ProducerDiagramView; readonly nowMs: number } = $props();
  const text = useText();
  const { accumulator, blockedSend } = $derived(view);
</script>

<div class="buffer" data-tone={blockedSend && (blockedSend.hasFailed ? 'failed' : 'open')}>
  {#if blockedSend}
    <strong>{formatBlockedSend(text.t, view, nowMs)}</strong>
  {/if}
  <code class="gauge" title={text.t('batches.bufferHint')}>
    buffer.memory
    <span class="cells">
      {#each listBufferCells(accumulator) as used, cell (cell)}
        <span style:--used="{Math.ceil(used * 100)}%"></span>
      {/each}
    </span>
    {formatBytes(accumulator.reservedBytes)} / {formatBytes(accumulator.bufferMemory)}
  </code>
</div>

<style>
  .buffer {
    display: flex;
    flex-wrap: wrap;
    gap: 0 16px;
    justify-content: end;
    margin-left: auto;
    color: var(--tone);
  }
  .gauge {
    display: flex;
    align-items: center;
    gap: 8px;
    font-size: var(--fs-micro);
  }
  .cells {
    display: flex;
    gap: 2px;
    width: 9rem;
    height: 11px;
  }
  .cells span {
    flex: 1;
    border: 1px solid var(--line-control);
    border-radius: 2px;
    background: linear-gradient(to right, var(--tone) var(--used), var(--bg-2) 0);
  }
</style>
