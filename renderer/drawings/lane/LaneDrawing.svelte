<script lang="ts">
  /** Renders the visible part of a lane as SVG, or on a viewport-sized canvas above 400 marks. */

  import { keyBy } from '../../ui/key-by.ts';
  import { imageCapture } from '../marks/image-capture.svelte.ts';
  import MarkCanvas from '../marks/MarkCanvas.svelte';
  import Marks from '../marks/Marks.svelte';
  import { SVG_MARKS_MAX } from '../marks/mark.ts';
  import { flattenMarks, type VisiblePart } from './lane-scene.ts';

  interface Props {
    readonly visiblePart: VisiblePart;
    /** Visible width of the track in pixels. */
    readonly width: number;
    readonly scrollLeft: number;
  }

  const { visiblePart, width, scrollLeft }: Props = $props();
  const scene = $derived(visiblePart.scene);
</script>

{#if visiblePart.markCount > SVG_MARKS_MAX && !imageCapture.isActive}
  <div class="painted" style:width="{width}px">
    <MarkCanvas marks={flattenMarks(visiblePart)} {width} height={scene.height} offsetX={scrollLeft} />
  </div>
{:else}
  <svg
    class={{ scrolls: scene.trackWidth > width + 1 }}
    width={scene.trackWidth}
    height={scene.height}
    aria-hidden="true"
  >
    <Marks marks={scene.background} />
    {#each keyBy(visiblePart.spans, (group) => group.key) as [key, group] (key)}
      <g><Marks marks={group.marks} /></g>
    {/each}
    {#each keyBy(visiblePart.blocks, (block) => block.key) as [key, block] (key)}
      <g><Marks marks={block.marks} /></g>
    {/each}
    {#each keyBy(visiblePart.rows, (group) => group.key) as [key, group] (key)}
      <g><Marks marks={group.marks} /></g>
    {/each}
    {#each scene.flags as flag (flag.key)}
      <g class="flag" style:transform="translateX({flag.x}px)"><Marks marks={flag.marks} /></g>
    {/each}
    {#each keyBy(scene.rejections, (group) => group.key) as [key, group] (key)}
      <g class="rejection"><Marks marks={group.marks} /></g>
    {/each}
    <Marks marks={scene.incoming} />
  </svg>
{/if}

<style>
  svg {
    display: block;
    overflow: visible;
  }
  .scrolls {
    overflow: hidden;
  }
  .painted {
    position: sticky;
    left: 0;
  }
  /* In a card, the write has already travelled along its connector. */
  :global(.lanes:not(.card)) .rejection {
    animation: rebound var(--ms-4) var(--ease-inout);
  }
  @keyframes rebound {
    0% {
      translate: 90px;
    }
    45% {
      translate: -10px;
    }
  }
</style>
