<script lang="ts">
  /** Renders marks as SVG, or on a canvas if there are too many. */
  import { imageCapture } from './image-capture.svelte.ts';
  import MarkCanvas from './MarkCanvas.svelte';
  import Marks from './Marks.svelte';
  import { type Mark, SVG_MARKS_MAX } from './mark.ts';

  const { marks, width, height }: { marks: readonly Mark[]; width: number; height: number } = $props();
</script>

{#if marks.length > SVG_MARKS_MAX && !imageCapture.isActive}
  <MarkCanvas {marks} {width} {height} />
{:else}
  <svg {width} {height} style:display="block" aria-hidden="true">
    <Marks {marks} />
  </svg>
{/if}
