<script lang="ts">
  /** Paints marks on a viewport-sized canvas, translated by the scroll position. */
  import type { Mark } from './mark.ts';
  import { CanvasPalette, getThemeVersion, paintMarks } from './paint-marks.ts';

  interface Props {
    readonly marks: readonly Mark[];
    /** Visible size in pixels. */
    readonly width: number;
    readonly height: number;
    /** Horizontal scroll position in pixels. */
    readonly offsetX?: number;
  }

  const { marks, width, height, offsetX = 0 }: Props = $props();
  let canvas: HTMLCanvasElement | undefined = $state();

  $effect(() => {
    const context = canvas?.getContext('2d');
    if (!canvas || !context) return;
    getThemeVersion();
    const ratio = window.devicePixelRatio;
    canvas.width = Math.max(1, Math.round(width * ratio));
    canvas.height = Math.max(1, Math.round(height * ratio));
    context.setTransform(ratio, 0, 0, ratio, -offsetX * ratio, 0);
    paintMarks(context, marks, new CanvasPalette(canvas));
  });
</script>

<canvas bind:this={canvas} style:width="{width}px" style:height="{height}px" aria-hidden="true"></canvas>

<style>
  canvas {
    display: block;
  }
</style>
