<script lang="ts">
  /** A status icon. It is hidden from screen readers, so it needs an adjacent label. */
  import { GLYPH_COLOURS, type GlyphName } from './glyph-name.ts';
  import { GLYPH_SHAPES } from './glyph-shapes.ts';

  interface Props {
    readonly name: GlyphName;
    /** Pixels: 9, 12, 14 or 24. */
    readonly size?: number;
    /** Uses the surrounding text colour instead of the glyph's default. */
    readonly isInherited?: boolean;
  }

  const { name, size = 12, isInherited = false }: Props = $props();

  const toSvgPaint = (role: 'ink' | 'cut' | undefined) =>
    role === 'ink' ? 'currentColor' : role === 'cut' ? 'var(--status-on)' : 'none';
</script>

<svg
  class="glyph"
  viewBox="0 0 12 12"
  width={size}
  height={size}
  aria-hidden="true"
  style:color={isInherited ? undefined : `var(--${GLYPH_COLOURS[name]})`}
>
  {#each GLYPH_SHAPES[name] as shape (shape.d)}
    <path
      d={shape.d}
      fill={toSvgPaint(shape.fill)}
      stroke={toSvgPaint(shape.stroke)}
      stroke-width={shape.width}
      stroke-dasharray={shape.dash}
      stroke-linecap={shape.dash ? 'butt' : 'round'}
      stroke-linejoin="round"
    />
  {/each}
</svg>

<style>
  .glyph {
    flex: none;
    vertical-align: -1px;
  }
</style>
