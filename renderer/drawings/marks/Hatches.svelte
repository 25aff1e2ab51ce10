<script lang="ts">
  /** The hatch patterns of one SVG; ids are prefixed, since ids are global to the page. */
  import { HATCHES } from './mark.ts';

  interface Props {
    readonly hatchId: string;
  }

  const { hatchId }: Props = $props();
</script>

<defs>
  {#each Object.entries(HATCHES) as [name, hatch] (name)}
    <pattern
      id="{hatchId}-{name}"
      width={hatch.spacing}
      height={hatch.spacing}
      patternUnits="userSpaceOnUse"
      patternTransform="rotate({hatch.angle})"
    >
      <line
        x1="0"
        x2="0"
        y1="0"
        y2={hatch.spacing}
        stroke="var(--{hatch.colour})"
        stroke-width={hatch.width}
        opacity={hatch.opacity}
      />
    </pattern>
  {/each}
</defs>
