<script lang="ts">
  /** A compact list of `__transaction_state` records. */
  import type { TransactionRecordView } from '#core/inspect/views/record-views.ts';
  import StateGlyph from '../../../drawings/glyphs/StateGlyph.svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';

  interface Props {
    readonly records: readonly TransactionRecordView[];
  }

  const { records }: Props = $props();
  const text = useText();
</script>

<ol>
  {#each records as { offset, value } (offset)}
    <li>
      <span class="mono faint">{offset}</span>
      {#if value}
        <StateGlyph state={value.state} />
        <span class="mono">e{value.producerEpoch}</span>
        <span class="mono faint">
          {value.partitions.length > 0
            ? text.t('inspector.partitionsShort', { count: value.partitions.length })
            : '–'}
        </span>
      {:else}
        <span>{text.t('transactions.tombstone')}</span>
      {/if}
    </li>
  {/each}
</ol>

<style>
  li {
    display: grid;
    grid-template-columns: 24px 120px 28px minmax(0, 1fr);
    gap: 6px;
    align-items: center;
    color: var(--text-2);
    font-size: var(--fs-dense);
    line-height: 1.75;
    white-space: nowrap;
  }
</style>
