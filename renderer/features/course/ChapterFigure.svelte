<script lang="ts">
  /** A sketch of a chapter's problem. It illustrates the introduction and shows no recorded data. */

  import type { ChapterId } from '#core/lab-api/course-outline.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';

  const { chapter }: { readonly chapter: ChapterId } = $props();
  const { t } = useText();

  /** Every sender is joined to every receiver. `marks` has a label for each of those arrows. */
  const { from, to, marks } = $derived.by(() => {
    const [producer, broker] = [t('sketch.producer'), t('sketch.broker')];
    const partitions = [0, 1, 2].map((n) => t('sketch.partition', { n }));
    return {
      partitioning: { from: [producer], to: partitions, marks: ['?', '?', '?'] },
      batching: { from: [1, 2, 3].map((n) => t('sketch.record', { n })), to: [t('sketch.batch')], marks: [] },
      delivery: { from: [producer], to: [broker], marks: ['?'] },
      transactions: { from: [producer], to: partitions.slice(0, 2), marks: ['', '?'] },
      fencing: { from: [t('sketch.old'), t('sketch.new')], to: [broker], marks: ['?'] },
      storage: { from: partitions.slice(0, 1), to: ['.log', '.index', '.txnindex'], marks: [] },
      replication: { from: [`${broker} 1`], to: [`${broker} 2`, `${broker} 3`], marks: ['?', '?'] },
      applications: { from: [t('sketch.application')], to: [t('sketch.database'), broker], marks: ['', '?'] },
    }[chapter];
  });
  const getY = (index: number, { length }: readonly string[]) => 66 + (index - (length - 1) / 2) * 46;
</script>

{#snippet boxes(labels: readonly string[], x: number)}
  {#each labels as label, index (label)}
    <rect {x} y={getY(index, labels) - 17} width="106" height="34" rx="5" />
    <text x={x + 53} y={getY(index, labels)}>{label}</text>
  {/each}
{/snippet}

<svg width="320" height="132" viewBox="0 0 320 132" aria-hidden="true">
  {#each from as sender, i (sender)}
    {#each to as receiver, j (receiver)}
      {const start = $derived(getY(i, from))}
      {const end = $derived(getY(j, to))}
      <path d="M107 {start}C150 {start} 160 {end} 211 {end}m-7 -4l7 4l-7 4" />
      <text class="mark" x="156" y={(start + end) / 2}>{marks[i + j] ?? ''}</text>
    {/each}
  {/each}
  {@render boxes(from, 1)}
  {@render boxes(to, 213)}
</svg>

<style>
  svg {
    max-width: 100%;
  }
  rect {
    fill: var(--bg-3);
    stroke: var(--line-strong);
  }
  path {
    fill: none;
    stroke: var(--text-2);
    stroke-width: 1.5;
  }
  text {
    fill: var(--text-1);
    font-weight: var(--fw-strong);
    text-anchor: middle;
    dominant-baseline: central;
  }
  .mark {
    fill: var(--accent);
    stroke: var(--bg-2);
    stroke-width: 10;
    font-size: var(--fs-title);
    paint-order: stroke;
  }
</style>
