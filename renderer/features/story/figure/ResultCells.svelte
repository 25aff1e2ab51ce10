<script lang="ts">
  /** The records and markers of one row of a result. */
  import type { ResultCell } from '#core/lab-api/experiment/result-figure.ts';
  import Glyph from '../../../drawings/glyphs/Glyph.svelte';
  import Label from '../../../drawings/labels/Label.svelte';
  import type { FitLabel } from '../../../drawings/labels/labels.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Omitted from '../../../ui/Omitted.svelte';

  interface Props {
    readonly name: string;
    readonly cells: readonly ResultCell[];
    readonly earlierCount?: number;
    readonly laterCount: number;
    /** Shortens a record's label among those of the whole figure. */
    readonly fitLabel: FitLabel;
    readonly wraps?: boolean;
  }

  const { name, cells, earlierCount = 0, laterCount, fitLabel, wraps = false }: Props = $props();
  const { t } = useText();
</script>

<div class={['cells', { wraps }]}>
  <Omitted count={earlierCount} side="earlier" />
  <ol aria-label={name}>
    {#each cells as { label, status, mark }}
      <li class={[status, mark && (mark === 'waiting' || mark === 'notReceived' ? 'waiting' : 'fault')]}>
        {#if status === 'marker-commit' || status === 'marker-abort'}
          {status === 'marker-commit' ? 'COMMIT' : 'ABORT'}
        {:else}
          {#if status === 'aborted' || status === 'open'}
            <Glyph name={status} size={10} />
          {/if}
          <span class="label"><Label text={label} shorten={fitLabel} /></span>
        {/if}
        {#if mark}
          <span class="mark">{t(`figure.result.${mark}`)}</span>
        {/if}
      </li>
    {/each}
  </ol>
  {#if cells.length + earlierCount + laterCount === 0}
    {t('figure.delivery.nothing')}
  {/if}
  <Omitted count={laterCount} side="later" />
</div>

<style>
  .cells,
  ol,
  li {
    display: flex;
    align-items: center;
    gap: 3px 4px;
    white-space: nowrap;
  }
  .wraps,
  .wraps ol {
    flex-wrap: wrap;
  }
  ol {
    min-width: 0;
  }
  li {
    min-width: 0;
    padding: 2px 5px;
    border: 1px solid var(--status-committed);
    border-radius: var(--r-1);
    background: var(--status-committed-tint);
    font-weight: var(--fw-strong);
  }
  .label {
    display: grid;
    grid-template-columns: minmax(0, auto);
    max-width: 22ch;
    font-family: var(--font-mono);
  }
  li.plain {
    border-color: var(--status-plain);
    background: var(--status-plain-tint);
  }
  li.open,
  li.waiting {
    border-color: var(--status-open);
    background: var(--status-open-tint);
  }
  li.aborted,
  li.fault {
    border-color: var(--result-fails);
    background: var(--status-aborted-tint);
  }
  li.absent {
    border-style: dashed;
  }
  .mark {
    color: var(--result-fails);
  }
  .waiting .mark {
    color: var(--status-open);
  }
  .marker-commit:not(.fault),
  .marker-abort:not(.fault) {
    flex: none;
    padding: 0 3px;
    border: 0;
    background: var(--status-committed);
    color: var(--bg-2);
  }
  .marker-abort:not(.fault) {
    background: var(--status-aborted);
  }
  @container (max-width: 640px) {
    .cells,
    ol {
      flex-wrap: wrap;
    }
  }
</style>
