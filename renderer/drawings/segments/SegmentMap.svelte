<script lang="ts">
  /** Draws a partition's segments as cards, each with its batches and its other files. It needs only the translator. */

  import type { CorruptionView } from '#core/inspect/views/corruption-views.ts';
  import type { SegmentView } from '#core/inspect/views/log-views.ts';
  import type { SegmentedLog } from '#core/lab-api/views/disk-views.ts';
  import { formatBytes } from '../../i18n/format-units.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { keyBy } from '../../ui/key-by.ts';
  import Omitted from '../../ui/Omitted.svelte';
  import { attachRovingRow } from '../../ui/roving-buttons.ts';
  import Glyph from '../glyphs/Glyph.svelte';
  import { RecordLabels } from '../labels/record-labels.ts';
  import MapCell from './MapCell.svelte';
  import { countIndexedAborts } from './segment-cells.ts';
  import { type FileLabel, formatSegmentState, shortenFileName } from './segment-labels.ts';
  import { CARD_GAP, layoutSegments, type PlacedCell, STACK_WIDTH } from './segment-map-layout.ts';

  interface Props {
    /** The partition's name, such as `orders-0`. */
    readonly partition: string;
    readonly log: SegmentedLog;
    readonly logStartOffset?: number;
    /** The offset around which the map is drawn if the log does not fit. */
    readonly focusOffset: number;
    /** The base offset of the selected batch. */
    readonly selectedOffset: number | undefined;
    /** The base offsets of the other batches of its transaction. */
    readonly linkedOffsets?: ReadonlySet<number>;
    /** The name of the open file. */
    readonly openFile: string | undefined;
    readonly corruptions?: readonly CorruptionView[];
    /** Without it, batches cannot be selected. */
    readonly onSelect: ((baseOffset: number) => void) | undefined;
    /** Called with an offset that is not drawn, to move the map there. */
    readonly onReveal: (offset: number) => void;
    readonly onCorruption?: (corruption: CorruptionView) => void;
    /** Without it, files are only listed. */
    readonly onFile?: (segment: SegmentView, name: string) => void;
  }

  const {
    partition,
    log,
    logStartOffset,
    focusOffset,
    selectedOffset,
    linkedOffsets,
    openFile,
    corruptions = [],
    onSelect,
    onReveal,
    onCorruption,
    onFile,
  }: Props = $props();
  const { t } = useText();
  const MORE_WIDTH = 28;
  let showsMoreFiles = $state(false);
  let width = $state(0);
  const { cards, brackets, earlierCount, laterCount } = $derived(
    layoutSegments(log, {
      width,
      focusOffset,
      logStartOffset,
      corruptions,
      moreWidth: onFile ? MORE_WIDTH : 0,
      t,
    }),
  );

  const labels = $derived.by(() => {
    const records = cards.flatMap(({ cells }) => cells.flatMap(({ record }) => record ?? []));
    return new RecordLabels(() => records);
  });

  function select(cell: PlacedCell): void {
    if (cell.kind === 'batch') onSelect?.(cell.firstOffset);
    else if (cell.kind === 'corruption') onCorruption?.(cell.corruption);
    else onReveal(cell.lastOffset < focusOffset ? cell.lastOffset : cell.firstOffset);
  }
</script>

{#snippet stack(side: 'earlier' | 'later', count: number, offset: number)}
  {const isHidden = $derived((baseOffset: number) =>
    side === 'earlier' ? baseOffset <= offset : baseOffset >= offset,
  )}
  <button type="button" class="stack" style:width="{STACK_WIDTH}px" onclick={() => onReveal(offset)}>
    {t(`segments.${side}`, { count })}
    {#if log.batches.some(({ baseOffset, verdict }) => isHidden(baseOffset) && verdict === 'marker-abort') ||
      log.segments.some(
        (segment) => isHidden(segment.baseOffset) && countIndexedAborts(segment, corruptions) > 0,
      )}
      <br><b class="aborted">{t('segments.abort.certain')}</b>
    {/if}
    {#if corruptions.some(({ segment }) => segment >= 0 && isHidden(segment))}
      <br><Glyph name="fails" /><span class="sr-only">{t('opened.corrupt')}</span>
    {/if}
  </button>
{/snippet}

{#snippet fileLabel({ label, isCorrupt }: FileLabel)}
  {#if isCorrupt}
    <Glyph name="fails" size={10} />
  {/if}
  {label}
{/snippet}

<fieldset
  bind:clientWidth={width}
  aria-label={t('segments.name', { partition })}
  style:gap="{CARD_GAP}px"
  {@attach attachRovingRow}
>
  {#if earlierCount > 0}
    {@render stack('earlier', earlierCount, (cards[0]?.segment.baseOffset ?? 0) - 1)}
  {/if}
  {#each keyBy(cards, ({ fileName }) => fileName) as [key, card] (key)}
    {const { files, moreFiles = [] } = $derived(card)}
    <div class="card" style:width="{card.width}px">
      <p>
        <b title={card.fileName}
          >{#if corruptions.some(({ file }) => file === card.fileName)}
            <Glyph name="fails" size={10} />
          {/if}
          {shortenFileName(card.fileName)}</b
        >
        {formatSegmentState(card.segment, t)}
      </p>
      <div class="cells">
        {#each keyBy(card.cells, ({ kind, firstOffset }) => (kind === 'batch' ? firstOffset : kind)) as [
          cellKey,
          cell,
        ] (cellKey)}
          <MapCell
            {cell}
            {labels}
            isSelected={cell.kind === 'batch' && cell.firstOffset === selectedOffset}
            isLinked={cell.kind === 'batch' && linkedOffsets?.has(cell.firstOffset) === true}
            onSelect={onSelect || cell.kind !== 'batch' ? () => select(cell) : undefined}
          />
        {/each}
      </div>
      <div class="files">
        {#each showsMoreFiles ? [...files, ...moreFiles] : files as file}
          {const classes = $derived(['file', { corrupt: file.isCorrupt, shown: file.name === openFile }])}
          {#if onFile && file.sizeBytes !== null}
            {const name = $derived(shortenFileName(file.name))}
            <button
              type="button"
              class={classes}
              title="{file.name}, {formatBytes(file.sizeBytes)}"
              aria-label={file.isCorrupt ? `${name}, ${t('opened.corrupt')}` : name}
              aria-pressed={file.name === openFile}
              onclick={() => onFile(card.segment, file.name)}
            >
              {@render fileLabel(file)}
            </button>
          {:else}
            <span class={classes} title={file.name}>{@render fileLabel(file)}</span>
          {/if}
        {/each}
        <Omitted count={card.omittedFiles} />
        {#if onFile && moreFiles.length > 0}
          {const label = $derived(`${showsMoreFiles ? '−' : '+'}${moreFiles.length}`)}
          <button
            type="button"
            class="file"
            title={t('logs.moreFiles')}
            aria-label="{label}, {t('logs.moreFiles')}"
            aria-expanded={showsMoreFiles}
            onclick={() => (showsMoreFiles = !showsMoreFiles)}
          >
            {label}
          </button>
        {/if}
      </div>
    </div>
  {/each}
  {#if laterCount > 0}
    {@render stack('later', laterCount, log.segments.at(-laterCount)?.baseOffset ?? 0)}
  {/if}
  {#each brackets as { kind, label, labelX, x, width: bracketWidth, hasStart, hasEnd }}
    <span
      class={['bracket', kind, { start: hasStart, end: hasEnd }]}
      style:left="{x + 2}px"
      style:width="{bracketWidth - 4}px"
    ></span>
    <span class={['caption', kind]} style:left="{labelX}px"><b>{label}</b></span>
  {/each}
</fieldset>

<style>
  fieldset {
    position: relative;
    display: flex;
    flex: none;
    min-width: 0;
    margin: 0;
    padding: 0;
    overflow: auto hidden;
    border: 0;
    font-size: 12px;
    line-height: 14px;
    text-rendering: geometricPrecision;
  }
  .card,
  .stack {
    flex: none;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-3);
    background: var(--bg-1);
    color: var(--text-2);
  }
  .card {
    padding: 4px 6px 5px;
    white-space: nowrap;
  }
  .stack {
    padding: 0;
    outline-offset: -2px;
  }
  p {
    display: flex;
    justify-content: space-between;
  }
  p b {
    color: var(--text-1);
  }
  .cells {
    display: flex;
    margin-top: 23px;
  }
  .files {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 2px;
  }
  .file {
    display: flex;
    align-items: center;
    gap: 3px;
    height: 20px;
    padding: 0 4px;
    text-rendering: inherit;
  }
  .corrupt {
    color: var(--status-aborted);
  }
  .shown {
    color: var(--accent);
    font-weight: var(--fw-strong);
  }
  button.file {
    border: 1px solid var(--line-strong);
    border-radius: var(--r-2);
    background: var(--bg-3);
  }
  button.shown {
    border-color: var(--accent);
    background: var(--accent);
    color: var(--accent-text);
  }
  button:hover {
    border-color: var(--accent);
  }
  .bracket,
  .caption {
    position: absolute;
    color: var(--accent);
  }
  .bracket {
    top: 35px;
    height: 6px;
    border-top: 2px solid;
  }
  .start {
    border-left: 2px solid;
  }
  .end {
    border-right: 2px solid;
  }
  .caption {
    top: 20px;
    display: flex;
    justify-content: center;
    width: 0;
    white-space: nowrap;
  }
  .caption b {
    background: var(--bg-1);
  }
  .open {
    color: var(--status-open);
  }
  .committed {
    color: var(--status-committed);
  }
  .aborted {
    color: var(--status-aborted);
  }
</style>
