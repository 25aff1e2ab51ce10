<script lang="ts">
  /** A legend of the status glyphs that occur in some partitions. */
  import type { LaneView } from '#core/lab-api/views/lab-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Glyph from './Glyph.svelte';

  interface Props {
    readonly lanes: readonly (Pick<LaneView, 'batches' | 'duplicates'> &
      Partial<Pick<LaneView, 'rejectedWrites'>>)[];
  }

  const ORDER = [
    'duplicate',
    'open',
    'committed',
    'aborted',
    'marker-commit',
    'marker-abort',
    'rejected',
  ] as const;
  const { lanes }: Props = $props();
  const text = useText();
  const shown = $derived(
    new Set(
      lanes.flatMap(({ batches, duplicates, rejectedWrites = [] }) => [
        ...batches.map(({ baseOffset, verdict }) => (duplicates?.[baseOffset] ? 'duplicate' : verdict)),
        ...rejectedWrites.map(() => 'rejected'),
      ]),
    ),
  );
</script>

<ul>
  {#each ORDER.filter((glyph) => shown.has(glyph)) as item (item)}
    <li><Glyph name={item} size={12} />{text.t(`glyph.${item}`)}</li>
  {/each}
</ul>

<style>
  ul {
    display: flex;
    gap: 12px;
    overflow: hidden;
    color: var(--text-2);
    font-size: var(--fs-micro);
  }
  li {
    display: flex;
    align-items: center;
    gap: 5px;
    white-space: nowrap;
  }
</style>
