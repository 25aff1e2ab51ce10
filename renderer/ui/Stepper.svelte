<script lang="ts">
  /** Step navigation for the demo. A button's name starts with its number, unlike the demo's main button, which has the same label. */
  import { useText } from '../i18n/use-text.svelte.ts';

  interface Props {
    /** Accessible name of the navigation. */
    readonly name: string;
    readonly steps: readonly string[];
    /** The number of steps to leave room for, if more can follow. */
    readonly slotCount?: number;
    /** Current step, from 1. 0 means not started; a value above the step count means finished. */
    readonly current: number;
    readonly onStep: (step: number) => void;
    /** Highest enabled step. */
    readonly reachable: number;
  }

  const { name, steps, slotCount = 0, current, onStep, reachable }: Props = $props();
  const text = useText();
  let width = $state(0);
  const slots = $derived(Math.max(slotCount, steps.length));
  const getCentreX = (step: number) => (width * (step - 0.5)) / slots;
  const completedWidthPx = $derived(current > steps.length ? width : current > 0 ? getCentreX(current) : 0);
</script>

<nav aria-label={name} bind:clientWidth={width}>
  <svg {width} height="27" aria-hidden="true">
    {#each [10, 17] as y (y)}
      <line class="ahead" x1={completedWidthPx > 0 ? completedWidthPx + 9 : 0} x2={width} y1={y} y2={y} />
      <line class="done" x1="0" x2={completedWidthPx} y1={y} y2={y} />
    {/each}
  </svg>
  <ol style:width="{(100 * steps.length) / slots}%">
    {#each steps as label, index (index)}
      {const step = $derived(index + 1)}
      {const isCurrent = $derived(step === current)}
      {const isDone = $derived(step < current)}
      {const transform = $derived(step > 9 && !isDone ? 'scale(1.5 1)' : undefined)}
      <li>
        <button
          type="button"
          class={{ current: isCurrent, done: isDone }}
          aria-current={isCurrent ? 'step' : undefined}
          disabled={step > reachable}
          onclick={() => onStep(step)}
        >
          <svg width="22" height="26" viewBox="-11 0 22 26" aria-hidden="true">
            {#if isDone || isCurrent}
              <path class="marker" d="M-7 25V8l7-8 7 8v17z" {transform} />
            {:else}
              <path class="outline" d="M-5.5 24.5v-16l5.5-6.5 5.5 6.5v16z" {transform} />
            {/if}
            {#if isDone}
              <path class="check" d="M-3 15l2.2 2.4 3.8-5" />
            {:else}
              <text y="18.5">{step}</text>
            {/if}
          </svg>
          <span class="sr-only">{text.t('stepper.step', { step, count: steps.length })}:</span>
          <span>{label}</span>
        </button>
      </li>
    {/each}
  </ol>
</nav>

<style>
  nav {
    position: relative;
    height: 42px;
  }
  nav > svg {
    position: absolute;
    top: 0;
    left: 0;
  }
  line.done {
    stroke: var(--brand);
    stroke-width: 2;
  }
  .ahead {
    stroke: var(--line-strong);
    stroke-width: 1.3;
    stroke-dasharray: 3 5;
  }
  ol {
    position: relative;
    display: flex;
    height: 100%;
  }
  li {
    display: flex;
    flex: 1 1 0;
    min-width: 0;
    justify-content: center;
  }
  button {
    position: relative;
    display: flex;
    flex: 1;
    flex-direction: column;
    align-items: center;
    gap: 0;
    min-width: 0;
    padding: 0;
    color: var(--text-3);
    font-size: var(--fs-dense);
    line-height: 16px;
    white-space: nowrap;
  }
  button svg {
    flex: none;
  }
  button.done {
    color: var(--text-2);
  }
  button.current {
    color: var(--text-1);
    font-weight: var(--fw-strong);
  }
  button:hover:not(:disabled) {
    color: var(--text-1);
  }
  button:disabled {
    cursor: default;
  }
  .marker {
    fill: var(--brand);
  }
  .outline {
    fill: var(--bg-1);
    stroke: var(--line-strong);
    stroke-width: 1.4;
    vector-effect: non-scaling-stroke;
  }
  .check {
    fill: none;
    stroke: var(--brand-text);
    stroke-width: 1.7;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  text {
    fill: var(--text-3);
    font: var(--fw-strong) 10.5px var(--font-mono);
    text-anchor: middle;
  }
  .current text {
    fill: var(--brand-text);
  }
</style>
