<script lang="ts">
  /** One run from left to right: its producers, their log, and what read_committed received. Its parent is a size container. */

  import ArrowRight from '@lucide/svelte/icons/arrow-right';
  import { partitionName } from '#core/base/topic-partition.ts';
  import { formatRecordName } from '#core/format/record-content.ts';
  import { abbreviateNamePrefix } from '#core/lab-api/name-prefix.ts';
  import type { DeliveryView } from '#core/lab-api/views/delivery-views.ts';
  import type { LaneView } from '#core/lab-api/views/lab-views.ts';
  import { setOmittedLayers, useLayers } from '../../../drawings/figure-layers.ts';
  import Glyph from '../../../drawings/glyphs/Glyph.svelte';
  import { GLYPH_COLOURS } from '../../../drawings/glyphs/glyph-name.ts';
  import Label from '../../../drawings/labels/Label.svelte';
  import { COLUMNS, fitPartition, Labels } from '../../../drawings/labels/labels.ts';
  import LaneStack from '../../../drawings/lane/LaneStack.svelte';
  import type { LaneTarget } from '../../../drawings/lane/lane-scene.ts';
  import type { RecordTarget } from '../../../drawings/record-target.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Omitted from '../../../ui/Omitted.svelte';
  import { CELLS_BESIDE_CONSUMER_MAX } from './figure-size.ts';
  import ProducerCards from './ProducerCards.svelte';

  interface Props {
    readonly title: string | undefined;
    readonly view: DeliveryView;
    /** The cells that must fit, so that all rows share one scale. */
    readonly cellCount: number;
    readonly isSelected: (lane: LaneView, target: LaneTarget) => boolean;
    readonly onSelect: (target: RecordTarget) => void;
  }

  const EXAMPLES_MAX = 3;
  /** The room for an example's name, in monospace characters. */
  const NAME_COLUMNS = 18;

  const { title, view, cellCount, isSelected, onSelect }: Props = $props();
  const { t } = useText();
  const draws = useLayers();
  setOmittedLayers(() => ['producerIds']);
  const { producers, lane, omitted, received } = $derived(view);
  const isLong = $derived(cellCount > CELLS_BESIDE_CONSUMER_MAX);
  const names = $derived(new Labels((received ?? []).map(formatRecordName), 'content'));
  const repeats = $derived(received?.filter(({ isRepeat }) => isRepeat) ?? []);
  const tone = $derived(
    draws('outcome') && received?.length ? (repeats.length > 0 ? 'fails' : 'holds') : null,
  );
  const examples = $derived(
    repeats
      .slice(0, EXAMPLES_MAX)
      .map((record) => names.fit(formatRecordName(record), NAME_COLUMNS, COLUMNS)),
  );
</script>

{#snippet partition()}
  <span class="name partition">
    <Label text={abbreviateNamePrefix(partitionName(lane))} shorten={fitPartition} />
    <Omitted count={omitted.partitions} unit="partitions" />
  </span>
{/snippet}

<section class={[tone, { long: isLong }]} aria-label={title}>
  {#if title || tone || isLong}
    <p class="heading">
      <b>{title}</b>
      {#if isLong}
        {@render partition()}
      {/if}
      {#if tone}
        <b class="mark" style:color="var(--{GLYPH_COLOURS[tone]})">
          <Glyph name={tone} />
          {t('figure.delivery.repeated', { count: repeats.length, keys: examples.join(', ') })}
          <Omitted count={repeats.length - examples.length} />
        </b>
      {/if}
    </p>
  {/if}
  <ProducerCards {producers} omittedCount={omitted.producers} />
  <div class="log">
    {#if !isLong}
      {@render partition()}
    {/if}
    <LaneStack lanes={[lane]} size="card" {cellCount} {isSelected} {onSelect} />
  </div>
  <span class="arrow" aria-hidden="true"><ArrowRight size={12} /></span>
  <div class="box consumer">
    <p class="name">read_committed</p>
    <Omitted count={omitted.received} side="earlier" />
    {#if received?.length}
      <ol aria-label="read_committed">
        {#each received as { isRepeat, ...record }}
          <li class={{ repeat: isRepeat }}>
            <Label text={formatRecordName(record)} shorten={names.fit} />
            {isRepeat ? t('figure.delivery.repeat') : ''}
          </li>
        {/each}
      </ol>
    {:else if omitted.received === 0}
      <p>{t(received ? 'figure.delivery.nothing' : 'ui.notKnown')}</p>
    {/if}
    {#each lane.consumers.flatMap(({ blockingLso }) => blockingLso ?? []) as offset}
      <b class="waits">{t('lane.waitsAt', { offset })}</b>
    {/each}
  </div>
</section>

<style>
  section {
    display: grid;
    flex: none;
    grid-template-columns: minmax(14.8em, 22%) minmax(0, 1fr) 12px minmax(9.4em, 14%);
    row-gap: 3px;
    margin-block: auto;
    padding: 4px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-3);
    font-size: var(--fs-dense);
    line-height: 1.3;
  }
  :global([data-stage]) section {
    --fs-dense: 10.5px;
  }
  .fails {
    border-color: var(--result-fails);
  }
  .heading,
  .mark {
    display: flex;
    align-items: center;
    gap: 0 4px;
  }
  .heading {
    grid-column: 1 / -1;
    flex-wrap: wrap;
    justify-content: space-between;
    padding-inline: 5px;
    font-size: 1.35em;
  }
  .box {
    padding: 2px 4px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-2);
  }
  .waits {
    color: var(--status-open);
    font-size: 1.15em;
  }
  .log {
    padding: 3px 0 0 4px;
  }
  .name {
    color: var(--text-2);
    font-family: var(--font-mono);
  }
  .partition {
    display: flex;
    gap: 1ch;
    min-width: 0;
    margin: 0 auto -2px 10px;
    font-size: var(--fs-dense);
  }
  .arrow {
    place-self: center;
    color: var(--text-2);
  }
  ol {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 3px;
    margin-top: 4px;
  }
  ol li {
    display: grid;
    place-content: center;
    grid-template-columns: minmax(0, auto);
    padding-block: 1px;
    text-align: center;
    border: 1px solid var(--status-committed);
    border-radius: var(--r-1);
    background: var(--status-committed-tint);
    font-size: 1.1em;
    font-weight: var(--fw-strong);
  }
  ol .repeat {
    border-color: var(--result-fails);
    background: var(--status-aborted-tint);
    color: var(--result-fails);
  }
  @container (width > 560px) {
    .long {
      grid-template-columns: minmax(14.8em, 22%) minmax(0, 1fr);
    }
    .long > :global(.producers) {
      grid-row: span 2;
    }
    .long .log {
      margin-block: -3px;
      padding-top: 0;
    }
    .long .arrow {
      display: none;
    }
    .long :is(.consumer, ol, ol li) {
      display: flex;
      align-items: center;
      gap: 3px 4px;
    }
    .long .consumer {
      margin-left: 8px;
      background: var(--bg-1);
      white-space: nowrap;
    }
    .long ol {
      flex-wrap: wrap;
      margin: 0 0 0 4px;
    }
    .long ol li {
      max-width: 12em;
      padding: 0 6px;
    }
  }
  @container (max-width: 560px) {
    section {
      grid-template-columns: minmax(0, 1fr);
    }
    .arrow {
      rotate: 90deg;
    }
  }
</style>
