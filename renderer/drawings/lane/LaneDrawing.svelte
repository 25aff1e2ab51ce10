<script lang="ts">
  /** Renders the visible part of a lane as SVG, or on a viewport-sized canvas above 400 marks. */

  import { keyBy } from '../../ui/key-by.ts';
  import { imageCapture } from '../marks/image-capture.svelte.ts';
  import MarkCanvas from '../marks/MarkCanvas.svelte';
  import Marks from '../marks/Marks.svelte';
  import { SVG_MARKS_MAX } from '../marks/mark.ts';
  import type { LaneAnimator } from './lane-animator.ts';
  import { flattenMarks, type VisiblePart } from './lane-scene.ts';

  interface Props {
    readonly visiblePart: VisiblePart;
    readonly animator: LaneAnimator;
    /** Whether records are arriving too fast to animate. */
    readonly isBurst: boolean;
    /** Whether a new marker is animating in, which delays the transitions of flags and transaction spans. */
    readonly hasNewMarker: boolean;
    /** Visible width of the track in pixels. */
    readonly width: number;
    readonly scrollLeft: number;
  }

  const { visiblePart, animator, isBurst, hasNewMarker, width, scrollLeft }: Props = $props();
  const scene = $derived(visiblePart.scene);
</script>

{#if visiblePart.markCount > SVG_MARKS_MAX && !imageCapture.isActive}
  <div class="painted" style:width="{width}px">
    <MarkCanvas marks={flattenMarks(visiblePart)} {width} height={scene.height} offsetX={scrollLeft} />
  </div>
{:else}
  <svg
    class={{ settling: hasNewMarker, animated: !isBurst, scrolls: scene.trackWidth > width + 1 }}
    width={scene.trackWidth}
    height={scene.height}
    aria-hidden="true"
  >
    <Marks marks={scene.background} />
    {#each keyBy(visiblePart.spans, (group) => group.key) as [key, group] (key)}
      <g><Marks marks={group.marks} /></g>
    {/each}
    {#each keyBy(visiblePart.blocks, (block) => block.key) as [key, block] (key)}
      <g
        {@attach animator.getAttachment(
          block.kind === 'marker' ? 'marker' : 'append',
          block.batch.baseOffset,
        )}
      >
        <Marks marks={block.marks} />
      </g>
    {/each}
    {#each keyBy(visiblePart.rows, (group) => group.key) as [key, group] (key)}
      <g><Marks marks={group.marks} /></g>
    {/each}
    {#each scene.flags as flag (`${flag.key} ${scene.cellWidth}`)}
      <g class="flag" style:transform="translateX({flag.x}px)"><Marks marks={flag.marks} /></g>
    {/each}
    {#each keyBy(scene.rejections, (group) => group.key) as [key, group] (key)}
      <g {@attach animator.getAttachment('reject', 0)}>
        <Marks marks={group.marks} />
      </g>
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
  .settling {
    --settle: var(--ms-3);
  }
  /* A running transition repaints the lane in every frame. */
  .animated .flag {
    transition: transform var(--ms-2) var(--ease-out) var(--settle, 0ms);
  }
  .animated :global(:is(path, rect, line)) {
    transition:
      fill var(--ms-2) var(--settle, 0ms),
      stroke var(--ms-2) var(--settle, 0ms);
  }
</style>
