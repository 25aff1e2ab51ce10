<script lang="ts">
  /** The product logo and name. */
  import { GLYPH_SHAPES } from '../../drawings/glyphs/glyph-shapes.ts';

  interface Props {
    /** Height of the logo in pixels. */
    readonly size?: number;
    readonly name: string;
  }

  const { size = 20, name }: Props = $props();
</script>

<span class="wordmark">
  <svg viewBox="0 0 12 12" width={size} height={size} aria-hidden="true">
    {#each GLYPH_SHAPES.fenced as shape (shape.d)}
      <path
        d={shape.d}
        fill={shape.fill ? 'currentColor' : 'none'}
        stroke={shape.stroke ? 'currentColor' : 'none'}
        stroke-width={shape.width}
      />
    {/each}
  </svg>
  <span>{name}</span>
</span>

<style>
  .wordmark {
    display: inline-flex;
    align-items: center;
    gap: 9px;
    color: var(--text-1);
    font: var(--fw-strong) 0.9375rem / 1 var(--font-mono);
    letter-spacing: -0.01em;
  }
  svg {
    color: var(--brand);
  }
</style>
