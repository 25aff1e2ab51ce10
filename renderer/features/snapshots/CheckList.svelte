<script lang="ts">
  /** Lists the results of a snapshot archive's checks. */
  import type { SnapshotCheck } from '#core/lab-api/views/snapshot-views.ts';
  import Glyph from '../../drawings/glyphs/Glyph.svelte';
  import type { CheckOutcome } from '../../drawings/glyphs/glyph-name.ts';
  import { formatSnapshotCheck } from '../../i18n/format-errors.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';

  interface Props {
    readonly checks: readonly SnapshotCheck[];
  }

  const { checks }: Props = $props();
  const text = useText();
  const GLYPHS: { readonly [O in SnapshotCheck['outcome']]: CheckOutcome } = {
    good: 'holds',
    note: 'depends',
    bad: 'fails',
  };
</script>

<ul>
  {#each checks as { check, outcome, params, messages }, i (i)}
    <li>
      <Glyph name={GLYPHS[outcome]} size={12} />
      <span>{formatSnapshotCheck({ check, params, messages: messages ?? {} }, text)}</span>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    gap: 5px;
  }
  li {
    display: flex;
    gap: 8px;
    align-items: baseline;
    color: var(--text-2);
    line-height: var(--lh-base);
  }
  li :global(svg) {
    transform: translateY(1px);
  }
  span {
    min-width: 0;
    overflow-wrap: anywhere;
  }
</style>
