<script lang="ts">
  /** One cell of the segment map, above its offsets. */

  import Glyph from '../glyphs/Glyph.svelte';
  import { GLYPH_BACKGROUNDS, GLYPH_COLOURS } from '../glyphs/glyph-name.ts';
  import Label from '../labels/Label.svelte';
  import { COLUMNS } from '../labels/labels.ts';
  import type { RecordLabels } from '../labels/record-labels.ts';
  import { isMarker, type PlacedCell } from './segment-map-layout.ts';

  interface Props {
    readonly cell: PlacedCell;
    /** The labels of the map's records. */
    readonly labels: RecordLabels;
    readonly isSelected: boolean;
    /** Whether it is another batch of the selected transaction. */
    readonly isLinked: boolean;
    readonly onSelect: (() => void) | undefined;
  }

  const { cell, labels, isSelected, isLinked, onSelect }: Props = $props();
  const status = $derived(cell.kind === 'batch' ? cell.batch.verdict : undefined);
</script>

{#snippet line(text: string, method: 'fitName' | 'fitValue')}
  {const { record } = $derived(cell)}
  {#if record && text !== '' && (method === 'fitName' || record.value !== null)}
    <Label
      text={labels[method](record, Infinity, COLUMNS)}
      shorten={(_, width, style) => labels[method](record, width, style)}
    />
  {:else}
    <span class="truncate">{text}</span>
  {/if}
{/snippet}

<div class="cell" style:width="{cell.width}px" title={cell.name || undefined}>
  {#if cell.kind === 'gap' || cell.kind === 'deleted' || cell.kind === 'empty'}
    <span class={['box', cell.kind]}>{cell.detail}</span>
  {:else}
    <button
      type="button"
      class={['box', cell.kind, cell.kind === 'fold' && cell.abort, { marker: isMarker(cell) }]}
      style:--tone={status && `var(--${GLYPH_COLOURS[status]})`}
      style:--tint={status && `var(--${GLYPH_BACKGROUNDS[status]})`}
      aria-current={isSelected}
      aria-disabled={onSelect === undefined}
      onclick={onSelect}
    >
      {#if isMarker(cell)}
        <b>{cell.title}</b>
        <svg width="12" height="17" aria-hidden="true">
          <path d="M0 17V6l6-6l6 6v11z" fill="currentColor" />
        </svg>
      {:else}
        <b>
          {#if status && status !== 'plain'}
            <Glyph name={status} size={10} />
          {/if}
          {@render line(cell.title, 'fitName')}
        </b>
        <span class="detail">{@render line(cell.detail, 'fitValue')}</span>
      {/if}
      {#if cell.name !== cell.detail}
        <span class="sr-only">{cell.name}</span>
      {/if}
    </button>
  {/if}
  <span class={{ linked: isLinked || isSelected }}>{cell.offsets}</span>
</div>

<style>
  .cell {
    display: grid;
    flex: none;
    grid-template: 34px 17px / minmax(0, 1fr);
    align-items: center;
    padding-inline: 1.5px;
    color: var(--text-2);
    text-align: center;
  }
  .box {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: center;
    height: 100%;
    padding: 0 2px;
    border: 1px solid var(--tone, var(--line-strong));
    border-radius: var(--r-1);
    background: var(--tint);
    text-rendering: inherit;
  }
  [aria-disabled="true"] {
    cursor: default;
  }
  .detail {
    display: flex;
    justify-content: center;
  }
  b {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 3px;
    color: var(--text-1);
  }
  .marker,
  .empty {
    justify-items: center;
    border-color: transparent;
    background: none;
  }
  .marker,
  .marker b,
  .corruption {
    color: var(--tone);
  }
  .fold {
    --tint: var(--bg-3);
  }
  .certain b {
    color: var(--status-aborted);
  }
  .corruption {
    --tone: var(--status-aborted);
  }
  .deleted,
  .gap,
  .corruption {
    border-style: dashed;
    white-space: normal;
  }
  button:hover {
    border-color: var(--accent);
  }
  button[aria-current="true"] {
    border-color: var(--accent);
    box-shadow: 0 0 0 1px var(--accent);
  }
  .linked {
    color: var(--accent);
    font-weight: var(--fw-strong);
  }
</style>
