<script lang="ts">
  /** Renders marks as SVG elements. */
  import Glyph from '../glyphs/Glyph.svelte';
  import type { Mark, Paint } from './mark.ts';
  import { measureText } from './text-width.ts';

  interface Props {
    readonly marks: readonly Mark[];
  }

  const { marks }: Props = $props();

  function toSvgPaint(value: Paint | undefined): string {
    return value === undefined ? 'none' : `var(--${value})`;
  }

  /** Returns the width of monospace ASCII text, which is exact. WebKit on Linux would round each advance up and overflow the layout. */
  function findTextLength(mark: Extract<Mark, { kind: 'text' }>): number | undefined {
    return mark.font !== 'ui' && /^[ -~]+$/.test(mark.text) ? measureText(mark.text, mark) : undefined;
  }
</script>

{#each marks as mark, index (index)}
  {#if mark.kind === 'path'}
    <path
      d={mark.d}
      fill={toSvgPaint(mark.fill)}
      stroke={toSvgPaint(mark.stroke)}
      stroke-width={mark.width}
      stroke-dasharray={mark.dash}
      stroke-linejoin="round"
      stroke-linecap={mark.hasRoundCaps ? 'round' : undefined}
      opacity={mark.opacity}
    />
  {:else if mark.kind === 'line'}
    <line
      x1={mark.x1}
      y1={mark.y1}
      x2={mark.x2}
      y2={mark.y2}
      stroke={toSvgPaint(mark.stroke)}
      stroke-width={mark.width}
      stroke-dasharray={mark.dash}
      stroke-linecap={mark.hasRoundCaps ? 'round' : undefined}
      opacity={mark.opacity}
    />
  {:else if mark.kind === 'rect'}
    <rect
      x={mark.x}
      y={mark.y}
      width={mark.w}
      height={mark.h}
      rx={mark.radius}
      fill={toSvgPaint(mark.fill)}
      stroke={toSvgPaint(mark.stroke)}
      stroke-width={mark.width}
      stroke-dasharray={mark.dash}
      opacity={mark.opacity}
    />
  {:else if mark.kind === 'text'}
    <text
      class={{ ui: mark.font === 'ui' }}
      x={mark.x}
      y={mark.y}
      font-size={mark.size}
      font-weight={mark.weight}
      fill={toSvgPaint(mark.fill)}
      text-anchor={mark.anchor}
      textLength={findTextLength(mark)}
    >
      {mark.text}
    </text>
  {:else}
    <g transform="translate({mark.x} {mark.y})"><Glyph name={mark.name} size={mark.size} /></g>
  {/if}
{/each}

<style>
  text {
    white-space: pre;
    text-rendering: geometricPrecision;
  }
  g > :global(svg) {
    overflow: visible;
  }
</style>
