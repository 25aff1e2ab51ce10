<script lang="ts">
  /** A timer that compares the age of an open batch with linger.ms. It stops when the batch closes, which can be after linger.ms if the sender is busy. */
  import type { ProducerBatchView } from '#core/lab-api/views/producer-diagram-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';

  interface Props {
    readonly batch: ProducerBatchView;
    readonly lingerMs: number;
    readonly nowMs: number;
    /** True if the timer is not drawn next to its batch, and must therefore name the partition. */
    readonly isShared: boolean;
  }

  const RADIUS = 26;
  const CIRCUMFERENCE = 2 * Math.PI * RADIUS;

  const { batch, lingerMs, nowMs, isShared }: Props = $props();
  const text = useText();
  const isRunning = $derived(batch.state === 'open');
  const waitedMs = $derived(isRunning ? Math.max(0, nowMs - batch.createdAtMs) : batch.closed?.waitedMs);
  const shownMs = $derived(Math.round(waitedMs ?? 0));
  const elapsed = $derived(lingerMs === 0 ? 1 : shownMs / lingerMs);
</script>

<div class="clock" role="timer">
  {isShared ? `P${batch.partition} ` : ''}linger.ms
  <div class="dial">
    <svg viewBox="-28 -28 56 56" aria-hidden="true">
      <circle r={RADIUS} />
      <circle
        class="elapsed"
        r={RADIUS}
        transform="rotate(-90)"
        stroke-dasharray="{elapsed * CIRCUMFERENCE} {CIRCUMFERENCE}"
      />
    </svg>
    <strong>{waitedMs === undefined ? '–' : shownMs}</strong>/{lingerMs}
  </div>
  <strong>{text.t(`batches.state.${isRunning && shownMs >= lingerMs ? 'closed' : batch.state}`)}</strong>
</div>

<style>
  .clock {
    display: grid;
    align-self: end;
    justify-items: center;
    gap: 1px;
    width: max-content;
    max-width: 70px;
    margin-bottom: -0.2rem;
    background: var(--bg-well);
    color: var(--text-3);
    font-size: var(--fs-micro);
    text-align: center;
  }
  .dial {
    position: relative;
    display: grid;
    place-content: center;
    width: 3.5rem;
    height: 3.5rem;
    border-radius: 50%;
    background: var(--bg-2);
    font-variant-numeric: tabular-nums;
    line-height: 1.1;
  }
  svg {
    position: absolute;
    inset: 0;
    fill: none;
    stroke: var(--bg-4);
    stroke-width: 4;
  }
  .elapsed {
    stroke: var(--tone);
  }
  strong {
    color: var(--tone);
    font-size: var(--fs-dense);
  }
</style>
