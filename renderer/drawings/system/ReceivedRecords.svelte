<script lang="ts">
  /** The latest records of a consumer that fit, after a count of the others. Each has its transaction status if a lane still has it. */

  import { formatRecordPart } from '#core/format/record-content.ts';
  import type { RecordStatus } from '#core/inspect/views/log-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Omitted from '../../ui/Omitted.svelte';
  import Glyph from '../glyphs/Glyph.svelte';
  import { GLYPH_BACKGROUNDS, GLYPH_COLOURS } from '../glyphs/glyph-name.ts';
  import { useNeighbours } from '../labels/neighbours.ts';
  import type { DrawnRecord } from '../labels/record-labels.ts';
  import { measureText } from '../marks/text-width.ts';
  import { joinNames } from '../object-names.ts';
  import { isTombstone } from '../record-facts.ts';

  interface Props {
    /** Oldest first. */
    readonly records: readonly (DrawnRecord & {
      /** `fails` is a wrong commit. */
      readonly status: RecordStatus | 'fails' | undefined;
    })[];
    /** The topic whose lanes have the records' neighbours. */
    readonly topic?: string | undefined;
    /** The number of all records, of which `records` are the last. */
    readonly count?: number;
    /** False if `count` is only a minimum. */
    readonly isExact?: boolean;
    readonly rowsMax?: number;
    /** Opens the omitted records. */
    readonly onOpen?: (() => void) | undefined;
  }

  /** These match the styles below. A wrong estimate changes the number of rows, and never hides a record. */
  const WIDTHS = { gap: 3, frame: 10, glyph: 13 };

  const {
    records,
    topic,
    count = records.length,
    isExact = true,
    rowsMax = Infinity,
    onOpen,
  }: Props = $props();
  const { t } = useText();
  let width = $state(0);
  let size = $state(0);
  const getNeighbours = useNeighbours();
  const labels = $derived(getNeighbours().getRecords(topic, records));
  /** Every chip leaves the same room to its text, so that a duplicate has its original's label. */
  const margin = $derived(
    WIDTHS.frame +
      (records.some(({ status = 'plain' }) => !['plain', 'duplicate'].includes(status)) ? WIDTHS.glyph : 0),
  );
  const shown = $derived.by(() => {
    if (count === records.length && countFitting(0) === count) return records;
    const label = t(isExact ? 'word.omitted' : 'word.omitted.atLeast', { count, side: 'earlier' });
    return records.slice(-Math.max(1, countFitting(measureText(label, { size, font: 'ui' }) + WIDTHS.gap)));
  });

  /** Returns a chip's name, the value that an ambiguous key needs, and its width. A name alone takes about half of a row. */
  function layoutChip(record: Props['records'][number]) {
    const style = { size, font: 'ui', weight: 600 } as const;
    const suffix = labels.distinguish(record, width - WIDTHS.gap - margin, style, records);
    const room = width / (suffix ? 1 : 2) - WIDTHS.gap - margin - measureText(suffix, style);
    const name = labels.fitName(record, room, style);
    const glyph = (record.status ?? 'plain') === 'plain' ? 0 : WIDTHS.glyph;
    return { name, suffix, needed: Math.ceil(measureText(name + suffix, style)) + WIDTHS.frame + glyph };
  }

  /** Fills the rows from the last record backwards. The first row is `indent` pixels shorter. */
  function countFitting(indent: number): number {
    let [rowCount, free] = [0, 0];
    const lastOmitted = records.findLastIndex((record) => {
      const { needed } = layoutChip(record);
      if (needed > free) free = ++rowCount === rowsMax ? width - indent : width;
      const fits = rowCount <= rowsMax && needed <= free;
      free -= needed + WIDTHS.gap;
      return !fits || width === 0;
    });
    return records.length - 1 - lastOmitted;
  }
</script>

<ul
  bind:clientWidth={width}
  {@attach (list) => {
    size = Number.parseFloat(getComputedStyle(list).fontSize);
  }}
>
  {#if count > shown.length}
    <li>
      <Omitted count={count - shown.length} side="earlier" unit={isExact ? undefined : 'atLeast'} {onOpen} />
    </li>
  {/if}
  {#each shown as record}
    {const { key, value, status } = $derived(record)}
    {const isDeletion = $derived(isTombstone({ key, value }))}
    {const { name, suffix } = $derived(layoutChip(record))}
    <li
      class={['record', { tombstone: isDeletion }]}
      data-names={joinNames(key, value)}
      title="{formatRecordPart(record, 'key')} = {formatRecordPart(record, 'value')}"
      style:color="var(--{GLYPH_COLOURS[status ?? 'plain']})"
      style:background={isDeletion ? undefined : `var(--${GLYPH_BACKGROUNDS[status ?? 'plain']})`}
    >
      {#if status && status !== 'plain'}
        <Glyph name={status} size={10} />
        <span class="sr-only">{t(status === 'fails' ? 'lane.wrongCommit' : `glyph.${status}`)}</span>
      {/if}
      <bdi class="truncate" dir="ltr">{name}</bdi>
      {#if suffix}
        <span class="value">{suffix}</span>
      {/if}
      {#if isDeletion}
        <span class="sr-only">{t('lane.tombstone')}</span>
      {/if}
    </li>
  {/each}
</ul>

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 3px;
    min-height: 24px;
    /* The records that fit depend on the width, so the width must not depend on them. */
    contain: inline-size;
    font-size: var(--fs-dense);
  }
  .record {
    position: relative;
    display: flex;
    align-items: center;
    gap: 3px;
    max-width: 100%;
    height: 24px;
    padding-inline: 4px;
    border: 1px solid;
    border-radius: var(--r-1);
    font-weight: var(--fw-strong);
  }
  .value {
    margin-left: -3px;
    font-weight: normal;
    white-space: nowrap;
  }
  .tombstone {
    border-style: dashed;
  }
</style>
