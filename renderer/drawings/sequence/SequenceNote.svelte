<script lang="ts">
  /** An event on one lifeline or across all of them. The leader's notes include its producer state afterwards. */

  import type { ProducerStateRow, SequenceItem } from '#core/lab-api/views/sequence-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Omitted from '../../ui/Omitted.svelte';
  import WrappableText from '../../ui/WrappableText.svelte';
  import { useLayers } from '../figure-layers.ts';
  import Glyph from '../glyphs/Glyph.svelte';
  import { GLYPH_COLOURS } from '../glyphs/glyph-name.ts';
  import type { SequenceLabel } from './sequence-labels.ts';
  import { isBand } from './sequence-layout.ts';

  interface Props {
    readonly item: SequenceItem;
    readonly label: SequenceLabel;
  }

  const { item, label }: Props = $props();
  const draws = useLayers();
  const text = useText();

  // Highlight the row only if the duplicate matches the producer's latest batch. The broker deduplicates against the
  // last five batches, but the row shows only the latest sequence number.
  const isMatch = (row: ProducerStateRow) =>
    item.kind === 'deduplicated' &&
    !item.hasReusedSequence &&
    row === item.producers[0] &&
    row.lastSequence === item.lastSequence;
</script>

<span
  class={[
    'note',
    {
      client: 'client' in item,
      leader: 'producers' in item,
      band: isBand(item),
      outside: item.kind === 'rowsRead' || item.kind === 'database',
    },
  ]}
  style:--tone={label.glyph && `var(--${GLYPH_COLOURS[label.isFailure ? 'fails' : label.glyph]})`}
>
  <b class="title">
    {#if label.glyph}
      <Glyph name={label.glyph} size={14} isInherited />
    {/if}
    <span
      ><WrappableText value={label.title} />
      <span class="detail">{'topic' in item || item.kind === 'process' ? label.detail : ''}</span></span
    >
  </b>
  {#if label.remark}
    <span class={{ link: item.kind === 'fold' }}>{label.remark}</span>
  {/if}
  {#if item.kind === 'state'}
    <span class="detail">{label.detail}</span>
  {/if}
  {#if draws('producerIds') && 'producers' in item && item.producers.length > 0}
    <span class="state">
      <span class="heading" title={text.t('term.pid')}>PID</span>
      <span class="heading" title={text.t('term.epoch')}>{text.t('sequence.epoch')}</span>
      <span class="heading">{text.t('sequence.lastSequence')}</span>
      {#each item.producers as row}
        <b class="mono">{row.producerId}</b>
        <b class="mono">{row.producerEpoch}</b>
        {#if isMatch(row)}
          <b class="mono match">{text.t('sequence.match', { sequence: row.lastSequence })}</b>
        {:else}
          <b class="mono">{row.lastSequence < 0 ? text.t('sequence.none') : row.lastSequence}</b>
        {/if}
      {/each}
      {#if item.omittedProducers > 0}
        <span class="wide"><Omitted count={item.omittedProducers} /></span>
      {/if}
    </span>
  {/if}
</span>

<style>
  .note {
    display: flex;
    flex-direction: column;
    align-items: start;
    padding: 6px 0 0 12px;
    color: var(--text-2);
    font-size: var(--fs-dense);
    text-align: left;
  }
  .note > * {
    background: var(--row-background);
  }
  .client {
    margin-left: -7px;
    padding: 4px 0;
  }
  .leader {
    flex: 1;
    padding-top: 2px;
  }
  .leader::before {
    content: "";
    position: absolute;
    inset: 1rem auto 3px -3px;
    width: 7px;
    border-radius: var(--r-1);
    background: var(--tone, var(--line-control));
  }
  .band {
    --row-background: none;
    flex-flow: row wrap;
    align-items: center;
    gap: 0 12px;
    padding: 4px 10px;
    border: 1px solid var(--tone, var(--line-strong));
    border-radius: var(--r-1);
    background: var(--bg-well);
  }
  .outside {
    border-style: dashed;
  }
  .title {
    display: flex;
    align-items: center;
    gap: 6px;
    color: var(--tone, var(--text-1));
    font-size: var(--title-size);
  }
  .detail,
  .heading {
    color: var(--text-3);
    font-size: var(--fs-micro);
    font-weight: var(--fw-normal);
  }
  .detail {
    display: inline-block;
  }
  .state {
    display: grid;
    grid-template-columns: repeat(3, auto);
    margin-top: 3px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-2);
    overflow-wrap: normal;
  }
  .state > * {
    padding: 2px 6px;
  }
  .state b {
    color: var(--text-1);
  }
  .heading {
    border-bottom: 1px solid var(--line-strong);
  }
  .wide {
    grid-column: 1 / -1;
  }
  .state .match {
    background: var(--status-committed-tint);
    color: var(--result-holds);
  }
  /* A stage has no room for a table without rows. */
  :global([data-stage]) .state:not(:has(b)) {
    display: none;
  }
</style>
