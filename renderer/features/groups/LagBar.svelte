<script lang="ts">
  /** A partition's lag as a stacked bar with labelled counts, or the reason why there is none. */
  import { LAG_KINDS, type LagKind, type PartitionLagView } from '#core/lab-api/views/group-views.ts';
  import { GLYPH_COLOURS, type GlyphName } from '../../drawings/glyphs/glyph-name.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Chip from '../../ui/Chip.svelte';

  const GLYPHS: Record<LagKind, GlyphName> = {
    records: 'plain',
    markers: 'marker-commit',
    aborted: 'aborted',
    open: 'open',
    removed: 'gap',
    uncounted: 'notRun',
  };
  const { partition }: { readonly partition: PartitionLagView } = $props();
  const { t } = useText();
  const { committedOffset, lag, counts } = $derived(partition);
</script>

{#if committedOffset === null}
  <span class="faint">{t('groups.notCommitted')}</span>
{:else if lag !== null && lag <= 0}
  <span class="faint">{t(lag === 0 ? 'groups.caughtUp' : 'groups.beyondEnd')}</span>
{:else if counts === null}
  <span class="faint">{t('groups.unavailable')}</span>
{:else}
  {const kinds = $derived(LAG_KINDS.filter((kind) => counts[kind] > 0))}
  <div class="lag">
    <div class="bar" aria-hidden="true">
      {#each kinds as kind (kind)}
        <i style:flex-grow={counts[kind]} style:background="var(--{GLYPH_COLOURS[GLYPHS[kind]]})"></i>
      {/each}
    </div>
    {#each kinds as kind (kind)}
      <Chip glyph={GLYPHS[kind]} label={t(`groups.lag.${kind}`, { count: counts[kind] })} isFlat />
    {/each}
  </div>
{/if}

<style>
  .lag {
    display: flex;
    gap: 12px;
    align-items: center;
  }
  .bar {
    display: flex;
    flex: 0 1 160px;
    gap: 1px;
    min-width: 40px;
    height: 12px;
    overflow: hidden;
    border-radius: var(--r-1);
  }
  i {
    min-width: 2px;
  }
</style>
