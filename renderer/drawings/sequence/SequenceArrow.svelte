<script lang="ts">
  /** A message between two lifelines. A lost, held or waiting message stops halfway, and a released one continues from there. */
  import Clock from '@lucide/svelte/icons/clock';
  import X from '@lucide/svelte/icons/x';
  import type { SequenceItem } from '#core/lab-api/views/sequence-views.ts';
  import WrappableText from '../../ui/WrappableText.svelte';
  import { useLayers } from '../figure-layers.ts';
  import Glyph from '../glyphs/Glyph.svelte';
  import type { SequenceLabel } from './sequence-labels.ts';

  interface Props {
    readonly item: SequenceItem;
    readonly label: SequenceLabel;
    readonly isLeftward: boolean;
  }

  const MAIN_APIS = ['Produce', 'EndTxn', 'WriteTxnMarkers', 'TxnOffsetCommit', 'OffsetCommit'];

  const { item, label, isLeftward }: Props = $props();
  const draws = useLayers();
  const delivery = $derived('delivery' in item ? item.delivery : 'delivered');
  const isLost = $derived(delivery === 'lost');
</script>

<span
  class={[
    'message',
    delivery,
    {
      leftward: isLeftward,
      response: item.kind === 'response' || item.kind === 'verified',
      main: 'api' in item ? MAIN_APIS.includes(item.api) : item.kind === 'marker',
      rejected: label.glyph !== undefined,
    },
  ]}
>
  <span class="title">
    {#if label.glyph}
      <Glyph name={label.glyph} />
    {/if}
    <WrappableText value={label.title} />
  </span>
  <span class="track">
    {#if delivery !== 'delivered'}
      {const Icon = $derived(isLost ? X : Clock)}
      <span class="line start"></span>
      <b class={['fault', { failed: isLost }]}
        ><Icon size={isLost ? 22 : 16} strokeWidth={3} aria-hidden="true" />{label.remark}</b
      >
    {/if}
    {#if !isLost && delivery !== 'held' && delivery !== 'waiting'}
      <span class="line end"></span>
    {/if}
  </span>
  {#if label.detail && draws('producerIds')}
    <span class="detail mono">{label.detail}</span>
  {/if}
</span>

<style>
  .message {
    display: flex;
    flex-direction: column;
    align-items: center;
    color: var(--text-3);
    font-size: var(--fs-dense);
  }
  .lost,
  .held,
  .waiting {
    width: min(100%, 19rem);
  }
  .leftward:is(.lost, .held) {
    align-self: end;
  }
  /* A step of a story can be about any request. */
  :global(.current) .message:not(.rejected),
  .main {
    color: var(--text-1);
    font-size: var(--title-size);
  }
  .rejected {
    color: var(--status-rejected);
    font-size: var(--fs-dense);
  }
  .title,
  .detail {
    margin: 0 6px;
    padding: 0 2px;
    background: var(--row-background);
  }
  .main .title,
  .rejected .title {
    font-weight: var(--fw-strong);
  }
  .response.lost:not(.rejected) .title {
    color: var(--text-3);
    font-weight: var(--fw-normal);
    text-decoration: line-through;
  }
  .detail {
    color: var(--text-2);
    font-size: var(--detail-size);
    white-space-collapse: preserve-breaks;
  }
  .track,
  .fault {
    display: flex;
    align-items: center;
    gap: 3px;
  }
  .track {
    align-self: stretch;
    min-height: 6px;
  }
  .leftward :is(.track, .fault) {
    flex-direction: row-reverse;
  }
  .line {
    position: relative;
    border-top: 1px solid;
  }
  .main .line {
    border-top-width: 2px;
  }
  .response .line {
    border-top-style: dashed;
  }
  .start {
    flex: 0 1 min(42%, 8rem);
  }
  .released .start {
    visibility: hidden;
  }
  .end {
    flex: 1 0 16px;
  }
  .end::after {
    content: "";
    position: absolute;
    top: -5.5px;
    right: 0;
    width: 9px;
    height: 9px;
    background: currentColor;
    clip-path: polygon(0 0, 100% 50%, 0 100%);
  }
  .leftward .end::after {
    left: 0;
    clip-path: polygon(100% 0, 0 50%, 100% 100%);
  }
  .fault {
    flex: none;
    background: var(--row-background);
    color: var(--status-open);
    font-size: var(--fs-read);
  }
  .failed {
    color: var(--result-fails);
  }
</style>
