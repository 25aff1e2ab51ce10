<script lang="ts">
  /** The 8 px icon and name of a transaction coordinator state. */
  import { getStateStyle } from './state-style.ts';

  interface Props {
    /** Kafka's state name, such as `Ongoing` or `PrepareCommit`. */
    readonly state: string;
  }

  const { state }: Props = $props();
  const stateStyle = $derived(getStateStyle(state));
</script>

<span class="state">
  <svg viewBox="0 0 8 8" width="8" height="8" aria-hidden="true" style:color="var(--{stateStyle.colour})">
    {#if stateStyle.shape === 'ring'}
      <circle cx="4" cy="4" r="3.25" class="line" />
    {:else if stateStyle.shape === 'dashed'}
      <rect x=".75" y=".75" width="6.5" height="6.5" rx="1.5" class="line" stroke-dasharray="1.8 1.4" />
    {:else if stateStyle.shape === 'outlined' || stateStyle.shape === 'dotted'}
      <rect x=".75" y=".75" width="6.5" height="6.5" rx="1.5" class="line" />
      {#if stateStyle.shape === 'dotted'}
        <circle cx="4" cy="4" r="1.1" fill="currentColor" />
      {/if}
    {:else if stateStyle.shape === 'filled'}
      <rect width="8" height="8" rx="2" fill="currentColor" />
    {:else if stateStyle.shape === 'slashed'}
      <path d="M2 0h3.6L0 5.6V2a2 2 0 0 1 2-2zM8 2.4V6a2 2 0 0 1-2 2H2.400z" fill="currentColor" />
    {:else}
      <path d="M0 3h8v2H0z" fill="currentColor" />
    {/if}
  </svg>
  <span>{state}</span>
</span>

<style>
  .state {
    display: inline-flex;
    align-items: center;
    gap: 5px;
    white-space: nowrap;
  }
  svg {
    flex: none;
  }
  .line {
    fill: none;
    stroke: currentColor;
    stroke-width: 1.5;
  }
</style>
