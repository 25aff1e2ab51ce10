<script lang="ts">
  /** The end of each partition's log, and the result of its latest lost, rejected or resent batch. */

  import { isSamePartition, partitionName } from '#core/base/topic-partition.ts';
  import type {
    DeliveryOutcome,
    LogCell,
    PartitionLogTail,
    SequenceView,
  } from '#core/lab-api/views/sequence-views.ts';
  import { formatOffsets } from '../../i18n/format-units.ts';
  import { type MessageParams, useText } from '../../i18n/use-text.svelte.ts';
  import { keyBy } from '../../ui/key-by.ts';
  import Omitted from '../../ui/Omitted.svelte';
  import { attachRovingTabindex } from '../../ui/roving-buttons.ts';
  import { useLayers } from '../figure-layers.ts';
  import Glyph from '../glyphs/Glyph.svelte';
  import { GLYPH_BACKGROUNDS, GLYPH_COLOURS } from '../glyphs/glyph-name.ts';
  import Label from '../labels/Label.svelte';
  import { Labels } from '../labels/labels.ts';
  import { imageCapture } from '../marks/image-capture.svelte.ts';
  import { joinNames } from '../object-names.ts';
  import { formatRecord, formatRecords } from './sequence-labels.ts';

  interface Props {
    readonly view: SequenceView;
    readonly onSelect: (log: PartitionLogTail, cell: LogCell) => void;
  }

  const OUTCOME_GLYPHS = {
    lost: 'fails',
    sequenceReused: 'fails',
    rejected: 'rejected',
    retried: 'holds',
    reordered: 'fails',
    deduplicated: 'holds',
    duplicated: 'fails',
    likelyDuplicated: 'fails',
  } as const;

  const { view, onSelect }: Props = $props();
  const draws = useLayers();
  const text = useText();
  const topics = $derived(
    new Labels(
      view.logs.map(({ topic }) => topic),
      'name',
    ),
  );

  /** By log: the number of offsets in the cells that are mostly scrolled out on the left. */
  const scrolledCounts: number[] = $state([]);

  function countScrolled({ cells }: PartitionLogTail, index: number) {
    return (strip: HTMLElement) => {
      const update = () => {
        // Unlike a bounding box, offsetLeft ignores the animation of a new cell.
        const hidden = [...strip.querySelectorAll<HTMLElement>('.cell')].filter(
          (cell) => cell.offsetLeft + cell.offsetWidth / 2 < strip.scrollLeft,
        );
        scrolledCounts[index] = cells
          .slice(0, hidden.length)
          .reduce((sum, cell) => sum + cell.lastOffset - cell.offset + 1, 0);
      };
      // The count takes room from the strip, which a resize callback must not change in the same frame.
      let frame = 0;
      const observer = new ResizeObserver(() => (frame = requestAnimationFrame(update)));
      observer.observe(strip);
      strip.onscroll = update;
      return () => {
        observer.disconnect();
        cancelAnimationFrame(frame);
      };
    };
  }

  function formatCell(
    { partition }: PartitionLogTail,
    { record, status, offset, lastOffset }: LogCell,
  ): string {
    if (status === 'marker-commit') return 'COMMIT';
    if (status === 'marker-abort') return 'ABORT';
    const count = lastOffset - offset + 1;
    // The cell shows its offset range, so the count is omitted to save space.
    return record
      ? formatRecord({ ...record, partition, offset }, view, count > 1, true)
      : text.t('sequence.records', { count });
  }

  function formatStatus({ duplicate, status }: LogCell): string {
    return text.t(duplicate === null ? `glyph.${status}` : `sequence.duplicate.${duplicate}`);
  }

  function findAppendSeq(log: PartitionLogTail, { baseOffset }: LogCell): number | undefined {
    return view.items.findLast(
      (item) =>
        ((item.kind === 'appended' && item.baseOffset === baseOffset) ||
          (item.kind === 'marker' && item.offset === baseOffset)) &&
        isSamePartition(item, log),
    )?.seq;
  }

  function toParams(outcome: DeliveryOutcome): MessageParams {
    if (outcome.kind === 'sequenceReused')
      return { records: formatRecords(outcome.record, outcome.count, view, text.t) };
    if (!('batch' in outcome)) return outcome;
    return { records: formatRecords(outcome.batch.records[0], outcome.batch.recordCount, view, text.t) };
  }
</script>

<div class={['logs', { compact: view.logs.length > 1 }]}>
  {#each view.logs as log, index}
    <div class="name" title={partitionName(log)}>
      <b>{text.t('sequence.log')}</b>
      <span class="partition mono faint"
        ><Label text={partitionName(log)} shorten={topics.fitPartition} /></span
      >
    </div>
    <div class={['tail', { wide: log.outcome === null }]}>
      <!-- An image includes the cells that are scrolled out. -->
      <Omitted
        count={log.earlierCount + (imageCapture.isActive ? 0 : (scrolledCounts[index] ?? 0))}
        side="earlier"
      />
      <div class="strip" {@attach countScrolled(log, index)}>
        <div class="cells" {@attach attachRovingTabindex}>
          {#each keyBy(log.cells, (cell) => cell.offset) as [key, cell] (key)}
            {const tone = $derived(cell.duplicate ? 'fails' : cell.status)}
            <button
              type="button"
              class={['cell', { duplicate: cell.duplicate }]}
              data-seq={findAppendSeq(log, cell)}
              data-towards="right"
              data-names={joinNames(cell.record ?? formatCell(log, cell))}
              data-colour={tone === 'plain' ? undefined : GLYPH_COLOURS[tone]}
              title={formatStatus(cell)}
              style:--tone="var(--{GLYPH_COLOURS[tone]})"
              style:background="var(--{GLYPH_BACKGROUNDS[tone]})"
              onclick={() => onSelect(log, cell)}
            >
              <b class="mono">{formatCell(log, cell)}</b>
              <span class="offset">
                {#if tone !== 'plain'}
                  <Glyph name={cell.duplicate ? 'duplicate' : cell.status} isInherited />
                {/if}
                {text.t('sequence.offset', {
                  count: cell.lastOffset - cell.offset + 1,
                  offsets: formatOffsets(cell.offset, cell.lastOffset),
                })}
                {cell.duplicate || cell.status === 'open' || cell.status === 'aborted'
                  ? `· ${formatStatus(cell)}`
                  : ''}
                {cell.status === 'committed'
                  ? `· ${text.t('sequence.cellEpoch', { epoch: cell.producerEpoch })}`
                  : ''}
              </span>
            </button>
          {:else}
            {#if log.unrecorded === null && log.earlierCount === 0}
              <span class="faint">{text.t('sequence.emptyLog')}</span>
            {/if}
          {/each}
          {#if log.unrecorded}
            {const offsets = $derived(formatOffsets(log.unrecorded.offset, log.unrecorded.lastOffset))}
            <span class="unrecorded faint">{text.t('sequence.unrecorded', { offsets })}</span>
          {/if}
        </div>
      </div>
    </div>
    {#if log.outcome && draws('outcome')}
      {const glyph = $derived(OUTCOME_GLYPHS[log.outcome.kind])}
      {const params = $derived(toParams(log.outcome))}
      <div class="outcome" data-seq={Math.max(0, ...view.items.map(({ seq }) => seq))}>
        <b style:color="var(--{GLYPH_COLOURS[glyph]})"
          ><Glyph name={glyph} size={14} /> {text.t(`sequence.outcome.${log.outcome.kind}`, params)}</b
        >
        <span>{text.t(`sequence.outcome.${log.outcome.kind}.detail`, params)}</span>
      </div>
    {/if}
  {/each}
  {#if view.omittedLogs > 0}
    <span class="name faint">{text.t('sequence.omittedLogs', { count: view.omittedLogs })}</span>
  {/if}
</div>

<style>
  .unrecorded {
    flex: none;
    align-self: center;
    white-space: nowrap;
  }
  .logs {
    display: grid;
    grid-template-columns: fit-content(22%) minmax(0, 1fr) fit-content(36%);
    align-items: center;
    gap: 3px 10px;
    padding: 6px var(--pad-panel);
    border-top: 1px solid var(--line);
    font-size: var(--fs-dense);
    line-height: 1.3;
  }
  .name {
    grid-column: 1;
    min-width: 0;
  }
  .partition {
    display: flex;
    font-size: var(--fs-micro);
    white-space: nowrap;
  }
  /* The reversed direction keeps an overflowing log scrolled to its end. */
  .strip {
    position: relative;
    display: flex;
    flex: 1;
    flex-direction: row-reverse;
    overflow-x: auto;
    scrollbar-width: thin;
  }
  .tail {
    display: flex;
    align-items: center;
    gap: 6px;
    min-width: 0;
  }
  .tail.wide {
    grid-column: span 2;
  }
  .cells {
    display: flex;
    flex: 1 0 auto;
    gap: 4px;
  }
  .cell {
    display: grid;
    padding: 6px 8px;
    border: 1px solid var(--tone);
    border-radius: var(--r-1);
    outline-offset: -2px;
    text-align: left;
    white-space: nowrap;
  }
  .cell.duplicate {
    box-shadow: inset 0 0 0 1px var(--tone);
    color: var(--tone);
  }
  .offset {
    color: var(--tone);
    font-size: var(--fs-micro);
  }
  .outcome {
    color: var(--text-2);
  }
  .outcome b {
    display: block;
    font-size: var(--fs-title);
  }
  .compact .cell {
    padding: 0 6px 1px;
  }
  .compact .outcome b {
    font-size: var(--fs-base);
  }
  /* On a stage the records need this room. The leader's lifeline names a single partition. */
  :global([data-stage]) :is(.outcome span, .logs:not(.compact) .partition) {
    display: none;
  }
  :global([data-stage]) .outcome b {
    font-size: var(--fs-lead);
  }
</style>
