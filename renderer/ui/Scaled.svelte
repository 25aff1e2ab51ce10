<script lang="ts">
  /**
   * Fills a flex parent and enlarges its content as far as the content keeps a minimum size. It uses a transform, because the
   * measurements inside an element with `zoom` differ between Chromium versions.
   */
  import type { Snippet } from 'svelte';

  interface Props {
    /** The size that the content needs, in CSS pixels before scaling. */
    readonly width: number;
    readonly height: number;
    readonly children: Snippet;
  }

  const { width, height, children }: Props = $props();
  let outerWidth = $state(0);
  let outerHeight = $state(0);
  const scale = $derived(Math.max(1, Math.min(outerWidth / width, outerHeight / height)));
</script>

<div class="outer" bind:clientWidth={outerWidth} bind:clientHeight={outerHeight}>
  <div class="inner" style:--scale={scale}>{@render children()}</div>
</div>

<style>
  .outer {
    position: relative;
    flex: 1;
    align-self: stretch;
    min-width: 0;
    min-height: 0;
  }
  .inner {
    position: absolute;
    display: flex;
    flex-direction: column;
    width: calc(100% / var(--scale));
    height: calc(100% / var(--scale));
    text-rendering: geometricPrecision;
    transform: scale(var(--scale));
    transform-origin: 0 0;
  }
</style>
