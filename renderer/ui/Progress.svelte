<script lang="ts">
  /** A progress bar of 14 segments. */
  import { useText } from '../i18n/use-text.svelte.ts';

  interface Props {
    readonly label: string;
    /** Progress from 0 to 1, or null if indeterminate. */
    readonly value: number | null;
  }

  const { label, value }: Props = $props();
  const SEGMENT_COUNT = 14;
  const text = useText();
  const filled = $derived(Math.round((value ?? 0) * SEGMENT_COUNT));
  const percent = $derived(value === null ? undefined : Math.round(value * 100));
  const isIndeterminate = $derived(value === null);
</script>

<div
  class={['progress', { unknown: isIndeterminate }]}
  role="progressbar"
  aria-label={label}
  aria-valuemin="0"
  aria-valuemax="100"
  aria-valuenow={percent}
>
  <span class="bar">
    {#each Array.from({ length: SEGMENT_COUNT }, (_, index) => index) as index (index)}
      <i class={{ on: isIndeterminate ? index < 3 : index < filled }}></i>
    {/each}
  </span>
  {#if percent !== undefined}
    <span class="number">{text.t('ui.percent', { n: percent })}</span>
  {/if}
</div>

<style>
  .progress {
    display: inline-flex;
    align-items: center;
    gap: 10px;
  }
  .bar {
    display: flex;
    gap: 5px;
    align-items: flex-end;
    overflow: hidden;
    background:
      linear-gradient(var(--line-strong), var(--line-strong)) 0 9px / 100% 2px no-repeat,
      linear-gradient(var(--line-strong), var(--line-strong)) 0 16px / 100% 2px no-repeat;
  }
  i {
    width: 11px;
    height: 24px;
    background: var(--bg-4);
    clip-path: polygon(50% 0, 100% 28%, 100% 100%, 0 100%, 0 28%);
  }
  .on {
    position: relative;
    z-index: 1;
    background: var(--brand);
  }
  .number {
    display: none;
    color: var(--text-2);
    font: var(--fs-dense) var(--font-mono);
  }
  @media (prefers-reduced-motion: reduce) {
    .number {
      display: inline;
    }
  }
  @media (prefers-reduced-motion: no-preference) {
    .unknown .on {
      animation: walk 2.4s var(--ease-inout) infinite alternate;
    }
  }
  @keyframes walk {
    to {
      translate: 176px;
    }
  }
</style>
