<script lang="ts">
  /** Epochs of a producer id as rungs, lowest at the bottom, with the cause of each and who stands on it. */
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { EpochRung } from '#core/lab-api/views.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import { ladderRows, rungHeight, type Standing } from './ladder-layout.ts';

  interface Props {
    /** Oldest first. */
    readonly rungs: readonly EpochRung[];
    /** Outlines of rungs to come, so that the ladder does not jump in a demo. */
    readonly rungsAtLeast?: number;
    /** Height the ladder may take, in pixels; rungs are at most 30 high. */
    readonly height?: number | undefined;
    readonly isSelected?: (rung: EpochRung) => boolean;
    readonly onOpen?: ((rung: EpochRung) => void) | undefined;
  }

  const { rungs, rungsAtLeast = 1, height, isSelected = () => false, onOpen }: Props = $props();
  const text = useText();
  const rows = $derived(ladderRows(rungs, rungsAtLeast));
  const rowHeight = $derived(height === undefined ? 26 : rungHeight(rows.length, height));

  function causeOf(rung: EpochRung): string {
    return text.t(`ladder.${rung.cause}`, {
      process: toProcessLabel(rung.process) ?? text.t('ladder.someone'),
    });
  }

  function nameOf(rung: EpochRung): string {
    const standing = rung.standing.map(toProcessLabel).join(', ') || 'none';
    return text.t('ladder.rungName', { epoch: rung.epoch, cause: causeOf(rung), standing });
  }

  const isFence = (rung: EpochRung) => rung.cause === 'fence' || rung.cause === 'timeout';
</script>

{#snippet people(standing: readonly Standing[])}
  {#each standing as one (one.process)}
    <span class={['person', { stale: one.isStale }]}>{toProcessLabel(one.process)}</span>
  {/each}
{/snippet}

{#snippet inside(rung: EpochRung, standing: readonly Standing[])}
  <span class="step"><span class="rung"></span><b>{rung.epoch}</b></span>
  <span class="cause" title={causeOf(rung)}>{causeOf(rung)}</span>
  {@render people(standing)}
{/snippet}

<ol class="ladder" aria-label={text.t('ladder.name')} style:--row="{rowHeight}px">
  {#each rows as row (row.key)}
    <li>
      {#if row.kind === 'rung'}
        {@const look = ['row', { top: row.isTop, fence: isFence(row.rung), selected: isSelected(row.rung) }]}
        {#if onOpen}
          <button type="button" class={look} aria-label={nameOf(row.rung)} onclick={() => onOpen(row.rung)}>
            {@render inside(row.rung, row.standing)}
          </button>
        {:else}
          <div class={look}>{@render inside(row.rung, row.standing)}</div>
        {/if}
      {:else if row.kind === 'toCome'}
        <div class="row coming" aria-hidden="true">
          <span class="step"><span class="rung"></span></span>
        </div>
      {:else if row.kind === 'fold'}
        <div class="row fold">
          <span class="step"></span><span class="cause">{text.t('ladder.folded', { count: row.count })}</span>
        </div>
      {:else}
        <div class="row fold">
          <span class="step"></span>
          <span class="cause">
            {text.t('ladder.earlierProducerId', { producerId: row.producerId, count: row.count })}
          </span>
          {@render people(row.standing)}
        </div>
      {/if}
    </li>
  {/each}
</ol>

<style>
  .ladder {
    position: relative;
    width: 100%;
    padding: 4px 0;
  }
  .ladder::before,
  .ladder::after {
    position: absolute;
    top: 2px;
    bottom: 2px;
    left: 10.5px;
    width: 3px;
    border-radius: 2px;
    background: var(--post-dim);
    content: "";
  }
  .ladder::after {
    left: 42.5px;
  }
  .row {
    position: relative;
    z-index: 1;
    display: flex;
    align-items: center;
    gap: 3px;
    width: 100%;
    height: var(--row);
    padding: 0 3px 0 12px;
    border: 0;
    border-radius: var(--r-1);
    background: none;
    color: var(--text-2);
    font-size: 0.72rem;
    text-align: left;
  }
  button.row {
    cursor: pointer;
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
  .rung {
    position: absolute;
    right: 0;
    left: 0;
    height: 2.6px;
    background: var(--post-dim);
  }
  b {
    position: relative;
    display: grid;
    place-items: center;
    min-width: 18px;
    height: 16px;
    padding: 0 3px 1px;
    border: 1.3px solid var(--post-dim);
    border-radius: 3px;
    background: var(--bg-2);
    color: var(--text-1);
    font: var(--fw-strong) 11px / 1 var(--font-mono);
  }
  .top .rung {
    height: 4px;
    background: var(--post);
  }
  .top b {
    border-color: var(--post);
    background: var(--post);
    color: var(--post-ink);
  }
  .fence {
    color: var(--v-refused);
  }
  .fence .rung {
    background: var(--v-refused);
  }
  .fence b {
    border-color: var(--v-refused);
    background: var(--bg-2);
    color: var(--v-refused);
  }
  .coming .rung {
    height: 0;
    border-top: 1.5px dashed var(--line-strong);
    background: none;
  }
  .fold {
    color: var(--text-3);
  }
  .selected {
    background: var(--chalk-wash);
    box-shadow: inset 2px 0 0 var(--chalk);
  }
  .cause {
    flex: 1;
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  button.row:hover .cause {
    text-decoration: underline;
    text-underline-offset: 2px;
  }
  .person {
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
    border: 1.6px dashed var(--v-refused);
    background: var(--bg-2);
    color: var(--v-refused);
  }
</style>
