<script lang="ts">
  /** One run from left to right: its producers, their log, and what read_committed received. Its parent is a size container. */

  import ArrowRight from '@lucide/svelte/icons/arrow-right';
  import { partitionName } from '#core/base/topic-partition.ts';
  import { formatRecordName } from '#core/format/record-content.ts';
  import { abbreviateNamePrefix } from '#core/lab-api/name-prefix.ts';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { DeliveryVerdict, DeliveryView } from '#core/lab-api/views/delivery-views.ts';
  import type { LaneView } from '#core/lab-api/views/lab-views.ts';
  import { setOmittedLayers, useLayers } from '../../../drawings/figure-layers.ts';
  import Glyph from '../../../drawings/glyphs/Glyph.svelte';
  import { GLYPH_COLOURS } from '../../../drawings/glyphs/glyph-name.ts';
  import Label from '../../../drawings/labels/Label.svelte';
  import { COLUMNS, fitPartition, Labels } from '../../../drawings/labels/labels.ts';
  import LaneStack from '../../../drawings/lane/LaneStack.svelte';
  import type { LaneTarget } from '../../../drawings/lane/lane-scene.ts';
  import { measureText } from '../../../drawings/marks/text-width.ts';
  import type { RecordTarget } from '../../../drawings/record-target.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Omitted from '../../../ui/Omitted.svelte';
  import { CELLS_BESIDE_CONSUMER_MAX, WIDE_CELLS_MIN } from './figure-size.ts';

  interface Props {
    readonly title: string | undefined;
    readonly view: DeliveryView;
    /** The cells that must fit, so that all rows share one scale. */
    readonly cellCount: number;
    readonly isSelected: (lane: LaneView, target: LaneTarget) => boolean;
    readonly onSelect: (target: RecordTarget) => void;
  }

  type DeliveryRecord = DeliveryVerdict['examples'][number];

  const EXAMPLES_MAX = 3;
  /** The room for an example's name, a received record, all examples and a line of received records, in monospace characters. */
  const NAME_COLUMNS = 18;
  const CHIP_COLUMNS = 32;
  const EXAMPLES_COLUMNS = 26;
  const LINE_COLUMNS = { narrow: 64, wide: 70, waiting: 20 };

  const { title, view, cellCount, isSelected, onSelect }: Props = $props();
  const { t } = useText();
  const draws = useLayers();
  setOmittedLayers(() => ['producerIds']);
  const { producers, lane, omitted, result } = $derived(view);
  const ids = $derived(
    new Labels(
      producers.map((each) => abbreviateNamePrefix(each.transactionalId ?? '')),
      'name',
    ),
  );
  const isLong = $derived(result !== undefined || cellCount > CELLS_BESIDE_CONSUMER_MAX);
  const verdict = $derived(draws('outcome') ? view.verdict : null);
  const tone = $derived(
    verdict && (verdict.kind === 'received' ? 'plain' : verdict.count > 0 ? 'fails' : 'holds'),
  );
  const names = $derived(
    new Labels([...(view.received ?? []), ...(verdict?.examples ?? [])].map(formatRecordName), 'content'),
  );
  const received = $derived(result && view.received ? fitReceived(view.received) : view.received);
  const examples = $derived.by(() => {
    const labels = verdict?.examples.slice(0, EXAMPLES_MAX).map(formatShortName) ?? [];
    const fits = (count: number) => measureText(labels.slice(0, count).join(), COLUMNS) <= EXAMPLES_COLUMNS;
    return labels.filter((_, index) => !result || index === 0 || fits(index + 1));
  });

  function formatShortName(record: DeliveryRecord): string {
    return names.fit(formatRecordName(record), NAME_COLUMNS, COLUMNS);
  }

  /** Returns the last records that fit on one line. */
  function fitReceived(records: NonNullable<DeliveryView['received']>) {
    let columns = cellCount > WIDE_CELLS_MIN ? LINE_COLUMNS.wide : LINE_COLUMNS.narrow;
    if (lane.consumers.length > 0) columns -= LINE_COLUMNS.waiting;
    const fitting = records.toReversed().filter(({ isRepeat, ...record }) => {
      columns -= Math.min(CHIP_COLUMNS, measureText(formatRecordName(record), COLUMNS)) + (isRepeat ? 8 : 3);
      return columns >= 0;
    });
    return fitting.toReversed();
  }
</script>

{#snippet partition()}
  <span class="name partition">
    <Label text={abbreviateNamePrefix(partitionName(lane))} shorten={fitPartition} />
    {#if result?.otherCount}
      <span class="others">{t('figure.delivery.others', { count: result.otherCount })}</span>
    {:else}
      <Omitted count={omitted.partitions} unit="partitions" />
    {/if}
  </span>
{/snippet}

<section class={[tone, { long: isLong, result }]} aria-label={title}>
  {#if title || verdict || isLong}
    <p class="spread heading">
      <b>{title}</b>
      {#if isLong}
        {@render partition()}
      {/if}
      {#if verdict && tone}
        <b class="mark" style:color={tone === 'plain' ? undefined : `var(--${GLYPH_COLOURS[tone]})`}>
          {#if tone !== 'plain'}
            <Glyph name={tone} />
          {/if}
          {t(`figure.delivery.verdict.${verdict.kind}`, {
            count: verdict.count,
            keys:
              examples.join(', ') ||
              t('figure.delivery.records', {
                count: verdict.count,
                isLowerBound: String(verdict.isLowerBound),
              }),
          })}
          {#if examples.length > 0}
            <Omitted
              count={verdict.count - examples.length}
              unit={verdict.isLowerBound ? 'atLeast' : undefined}
            />
          {/if}
        </b>
      {/if}
    </p>
  {/if}
  <ul class="producers">
    {#if omitted.producers > 0}
      <li>
        <Omitted count={omitted.producers} side={result ? 'more' : 'earlier'} unit={result && 'producers'} />
      </li>
    {/if}
    {#each producers as { id, transactionalId, epoch, writes, isKilled, outcome }}
      {const glyph = $derived(outcome === 'writeRejected' ? 'fenced' : (outcome ?? 'plain'))}
      <li
        class={['box', glyph, { killed: isKilled }]}
        data-names={toProcessLabel(id)}
        data-colour={GLYPH_COLOURS[glyph]}
      >
        <p class="spread">
          <b>{t('figure.producerName', { id: toProcessLabel(id) })}</b>
          {#if transactionalId !== null}
            <b>{t('process.epoch', { epoch: epoch ?? t('process.noValue') })}</b>
          {:else if writes}
            <b>acks={writes.acks < 0 ? 'all' : writes.acks}</b>
          {/if}
        </p>
        {#if transactionalId !== null}
          <p class="id" title="transactional.id: {transactionalId}">
            ID <Label text={abbreviateNamePrefix(transactionalId)} shorten={ids.fit} />
          </p>
        {:else if writes}
          <p>{t(writes.isIdempotent ? 'figure.delivery.idempotent' : 'figure.delivery.notIdempotent')}</p>
        {/if}
        {#if outcome}
          {const label = $derived(t(`figure.delivery.${outcome}`))}
          <b class="mark" style:color="var(--{GLYPH_COLOURS[glyph]})">
            <Glyph name={isKilled ? 'dead' : glyph} size={10} />
            {isKilled ? t('figure.delivery.killed', { outcome: label }) : label}
          </b>
        {/if}
      </li>
    {/each}
  </ul>
  <div class="log">
    {#if !isLong}
      {@render partition()}
    {/if}
    <LaneStack lanes={[lane]} size="card" {cellCount} {isSelected} {onSelect} />
  </div>
  <span class="arrow" aria-hidden="true"><ArrowRight size={12} /></span>
  <div class="box consumer">
    <p class="name">read_committed</p>
    <Omitted
      count={omitted.received + (view.received?.length ?? 0) - (received?.length ?? 0)}
      side="earlier"
    />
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
  .spread,
  .mark,
  .id {
    display: flex;
    align-items: center;
    gap: 0 4px;
  }
  .spread {
    flex-wrap: wrap;
    justify-content: space-between;
    font-size: 1.15em;
  }
  .id {
    white-space: nowrap;
  }
  .heading {
    grid-column: 1 / -1;
    padding-inline: 5px;
    font-size: 1.35em;
  }
  .producers {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 4px;
  }
  .box {
    padding: 2px 4px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-2);
  }
  .fenced {
    border-color: var(--status-rejected);
    background: var(--process-fenced-tint);
  }
  .killed {
    border-style: dashed;
    background: var(--bg-1);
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
  .others {
    font-family: var(--font-ui);
    white-space: nowrap;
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
    .long .producers {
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
    .result ol li {
      max-width: 20em;
    }
    /* Only the partition's name gives way, so that the row keeps its height. */
    .result .heading {
      flex-wrap: nowrap;
      white-space: nowrap;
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
