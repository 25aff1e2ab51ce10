<script lang="ts">
  /** Lists the latest periods in which requests were only counted, so that the list is not mistaken for complete. */
  import type { GapView } from '#core/lab-api/views/sequence-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import Glyph from '../../drawings/glyphs/Glyph.svelte';
  import { formatRelativeTime } from '../../i18n/format-units.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Omitted from '../../ui/Omitted.svelte';

  const SHOWN_GAPS_MAX = 3;

  const { gaps }: { readonly gaps: readonly GapView[] } = $props();
  const { t } = useText();
  const labWindow = useLabWindow();
  const formatTime = (atMs: number) => formatRelativeTime(atMs, labWindow.runStartMs);
</script>

{#if gaps.length > 0}
  <div class="gaps" role="note">
    {#each gaps.slice(0, SHOWN_GAPS_MAX) as { clientId, requestCount, fromMs, toMs }}
      <div class="truncate">
        <Glyph name="inconclusive" />
        <b>{t('requests.gap', { count: requestCount, client: clientId ?? '–' })}</b>
        <span class="mono faint"
          >{t('requests.gap.period', { from: formatTime(fromMs), to: formatTime(toMs) })}</span
        >
      </div>
    {/each}
    <Omitted count={gaps.length - SHOWN_GAPS_MAX} side="earlier" />
    <div>{t('requests.gap.reason')}</div>
  </div>
{/if}

<style>
  .gaps {
    flex: none;
    padding: 6px var(--pad-panel);
    border: 1px dashed var(--line);
    border-radius: var(--r-1);
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  b {
    color: var(--text-1);
  }
</style>
