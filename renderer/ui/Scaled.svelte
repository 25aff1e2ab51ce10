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
    /** Centres the content at its own height, which is at least `height`, and enlarges taller content less. */
    readonly followsContent?: boolean;
    readonly children: Snippet;
  }

  const { width, height, followsContent = false, children }: Props = $props();
  let outerWidth = $state(0);
  let outerHeight = $state(0);
  let contentHeight = $state(0);
  const findScale = (needed: number) => Math.max(1, Math.min(outerWidth / width, outerHeight / needed));
  const scale = $derived(findScale(followsContent ? Math.max(height, contentHeight) : height));
  /** The content's width. It ignores the measured height, because that height depends on this width. */
  const contentWidth = $derived(outerWidth / findScale(height));
  /** Content grows downwards while there is room, so that its upper parts stay in place. */
  const top = $derived(Math.min((outerHeight - height * scale) / 2, outerHeight - contentHeight * scale));
</script>

<div
  class={['outer', { scrolls: followsContent && contentHeight > outerHeight }]}
  bind:offsetWidth={outerWidth}
  bind:offsetHeight={outerHeight}
>
  <div
    class={['inner', { centred: followsContent }]}
    style:--scale={scale}
    style:--left="{Math.round((outerWidth - contentWidth * scale) / 2)}px"
    style:--top="{Math.max(0, Math.floor(top))}px"
    style:--content-width="{contentWidth}px"
    style:--content-height="{height}px"
    bind:offsetHeight={contentHeight}
  >
    {@render children()}
  </div>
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
  .centred {
    top: var(--top);
    left: var(--left);
    width: min(100%, var(--content-width));
    height: auto;
    min-height: min(100%, var(--content-height));
  }
  .scrolls {
    overflow: hidden auto;
  }
</style>
