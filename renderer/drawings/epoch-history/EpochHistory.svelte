<script lang="ts">
  /** The epochs of a producer ID, newest first, with the cause of each bump and the processes that hold each epoch. */

  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { EpochHistoryEntry } from '#core/lab-api/views/lab-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Omitted from '../../ui/Omitted.svelte';
  import { formatFencing } from '../fencing-label.ts';
  import { type EpochHolder, isFencingBump, layoutEpochHistory } from './epoch-history-layout.ts';

  interface Props {
    /** Oldest first. */
    readonly entries: readonly EpochHistoryEntry[];
    readonly isSelected?: (entry: EpochHistoryEntry) => boolean;
    readonly onOpen: (entry: EpochHistoryEntry) => void;
  }

  const { entries, isSelected = () => false, onOpen }: Props = $props();
  const text = useText();
  let isExpanded = $state(false);
  const rows = $derived(layoutEpochHistory(entries, isExpanded));
  /** Epochs start at 0, but the history has only the latest ones that were recorded. */
  const earlierCount = $derived(entries[0]?.epoch ?? 0);

  function formatCause(entry: EpochHistoryEntry): string {
    const { fencing } = entry;
    if (fencing?.cause === 'newInstance') {
      return fencing.by === fencing.fenced
        ? text.t('epochHistory.sameName', { process: toProcessLabel(fencing.fenced) })
        : formatFencing(text.t, fencing);
    }
    return text.t(`epochHistory.${entry.cause}`, {
      process: toProcessLabel(entry.processId) ?? text.t('epochHistory.unknownClient'),
    });
  }

  function formatAccessibleName(entry: EpochHistoryEntry): string {
    return text.t('epochHistory.entryName', {
      epoch: entry.epoch,
      cause: formatCause(entry),
      holders: entry.holders.map(toProcessLabel).join(', '),
      count: entry.holders.length,
    });
  }
</script>

{#snippet holderList(holders: readonly EpochHolder[])}
  {#each holders as holder}
    <span class={['holder', { stale: holder.isStale }]}>{toProcessLabel(holder.processId)}</span>
  {/each}
{/snippet}

<ol class="epoch-history" aria-label={text.t('epochHistory.name')}>
  {#each rows as row (row.key)}
    <li>
      {#if row.kind === 'epochEntry'}
        {const classes = $derived([
          'row',
          { top: row.isCurrent, fencing: isFencingBump(row.entry), selected: isSelected(row.entry) },
        ])}
        <button
          type="button"
          class={classes}
          aria-label={formatAccessibleName(row.entry)}
          onclick={() => onOpen(row.entry)}
        >
          <span class="step"><span class="tick"></span><b>{row.entry.epoch}</b></span>
          <span class="cause truncate" title={formatCause(row.entry)}>{formatCause(row.entry)}</span>
          {@render holderList(row.holders)}
        </button>
      {:else if row.kind === 'fold'}
        <div class="row fold">
          <span class="step"></span>
          <Omitted count={row.count} onOpen={() => (isExpanded = true)} />
        </div>
      {:else}
        <div class="row fold">
          <span class="step"></span>
          <span class="cause truncate">
            {text.t('epochHistory.earlierProducerId', { producerId: row.producerId, count: row.count })}
          </span>
          {@render holderList(row.holders)}
        </div>
      {/if}
    </li>
  {/each}
  {#if earlierCount > 0}
    <li class="row"><span class="step"></span><Omitted count={earlierCount} side="earlier" /></li>
  {/if}
</ol>

<style>
  .epoch-history {
    position: relative;
    width: 100%;
    padding: 4px 0;
  }
  .epoch-history::before,
  .epoch-history::after {
    position: absolute;
    top: 2px;
    bottom: 2px;
    left: 10.5px;
    width: 3px;
    border-radius: 2px;
    background: var(--brand-dim);
    content: "";
  }
  .epoch-history::after {
    left: 42.5px;
  }
  .row {
    position: relative;
    z-index: 1;
    display: flex;
    align-items: center;
    gap: 3px;
    width: 100%;
    height: 26px;
    padding: 0 3px 0 12px;
    border-radius: var(--r-1);
    color: var(--text-2);
    font-size: 0.72rem;
    text-align: left;
  }
  .step {
    position: relative;
    display: grid;
    flex: none;
    place-items: center;
    width: 32px;
    height: 100%;
    margin-right: 9px;
  }
  .tick {
    position: absolute;
    right: 0;
    left: 0;
    height: 2.6px;
    background: var(--brand-dim);
  }
  b {
    position: relative;
    display: grid;
    place-items: center;
    min-width: 18px;
    height: 16px;
    padding: 0 3px 1px;
    border: 1.3px solid var(--brand-dim);
    border-radius: 3px;
    background: var(--bg-2);
    color: var(--text-1);
    font: var(--fw-strong) 11px / 1 var(--font-mono);
  }
  .top .tick {
    height: 4px;
    background: var(--brand);
  }
  .top b {
    border-color: var(--brand);
    background: var(--brand);
    color: var(--brand-text);
  }
  .fencing {
    color: var(--status-rejected);
  }
  .fencing .tick {
    background: var(--status-rejected);
  }
  .fencing b {
    border-color: var(--status-rejected);
    background: var(--bg-2);
    color: var(--status-rejected);
  }
  .fold {
    color: var(--text-3);
  }
  .selected {
    background: var(--accent-tint);
    box-shadow: inset 2px 0 0 var(--accent);
  }
  .cause {
    flex: 1;
  }
  button.row:hover .cause {
    text-decoration: underline;
    text-underline-offset: 2px;
  }
  .holder {
    display: grid;
    flex: none;
    place-items: center;
    min-width: 19px;
    height: 19px;
    padding: 0 2px;
    border-radius: 10px;
    background: var(--text-1);
    color: var(--bg-1);
    font: var(--fw-strong) 11px / 1 var(--font-mono);
  }
  .stale {
    border: 1.6px dashed var(--status-rejected);
    background: var(--bg-2);
    color: var(--status-rejected);
  }
</style>
