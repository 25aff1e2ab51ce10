<script lang="ts">
  /** Draws the segments of a partition and their batches, scaled by size in bytes. */
  import { tick } from 'svelte';
  import type { CorruptionView } from '#core/inspect/views/corruption-views.ts';
  import type { BatchView, SegmentView } from '#core/inspect/views/log-views.ts';
  import Glyph from '../../../drawings/glyphs/Glyph.svelte';
  import Drawing from '../../../drawings/marks/Drawing.svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import { keyBy } from '../../../ui/key-by.ts';
  import { layoutSegments, SEGMENT_BLOCK_BOX, SEGMENT_MAP_HEIGHT } from './segment-map-layout.ts';

  interface Props {
    /** Name of the partition, as `orders-0`. */
    readonly partition: string;
    readonly segments: readonly SegmentView[];
    /** The loaded batches, in offset order. */
    readonly batches: readonly BatchView[];
    readonly corruptions: readonly CorruptionView[];
    readonly onCorruption: (corruption: CorruptionView) => void;
    readonly selectedOffset: number | null;
    readonly isLinked: (batch: BatchView) => boolean;
    readonly onSelect: (batch: BatchView) => void;
    /** Called when an auxiliary file such as `.index` or `.txnindex` is clicked. */
    readonly onFile: (file: { readonly segment: SegmentView; readonly name: string }) => void;
  }

  const {
    partition,
    segments,
    batches,
    corruptions,
    onCorruption,
    selectedOffset,
    isLinked,
    onSelect,
    onFile,
  }: Props = $props();

  const text = useText();
  let width = $state(0);
  let root: HTMLElement | undefined = $state();
  let focused = $state<number | null>(null);
  const drawings = $derived(layoutSegments(segments, batches, { width, t: text.t, corruptions }));
  const marks = $derived(
    drawings.flatMap((drawing) => [
      ...drawing.marks,
      ...drawing.blocks.flatMap((block) => block.marks),
      ...drawing.corruptions.flatMap((block) => block.marks),
    ]),
  );
  const blocks = $derived(drawings.flatMap((drawing) => drawing.blocks));
  const isSelected = (batch: BatchView) =>
    selectedOffset !== null && selectedOffset >= batch.baseOffset && selectedOffset <= batch.lastOffset;
  const focusIndex = $derived.by(() => {
    const wanted = focused ?? selectedOffset;
    return Math.max(
      0,
      blocks.findIndex(
        ({ batch }) => wanted !== null && wanted >= batch.baseOffset && wanted <= batch.lastOffset,
      ),
    );
  });

  async function onKeyDown(event: KeyboardEvent): Promise<void> {
    const steps: { readonly [key: string]: number } = {
      ArrowRight: focusIndex + 1,
      ArrowLeft: focusIndex - 1,
      Home: 0,
      End: blocks.length - 1,
    };
    const next = steps[event.key];
    if (next === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    const block = blocks[Math.max(0, Math.min(blocks.length - 1, next))];
    if (!block) return;
    focused = block.batch.baseOffset;
    await tick();
    root?.querySelector<HTMLElement>('button[tabindex="0"]')?.focus();
  }
</script>

<fieldset
  class="map"
  bind:this={root}
  bind:clientWidth={width}
  aria-label={text.t('segments.name', { partition })}
  style:height="{SEGMENT_MAP_HEIGHT}px"
>
  {#if width > 0}
    <Drawing {marks} {width} height={SEGMENT_MAP_HEIGHT} />
    {#each keyBy(blocks, (block) => block.batch.baseOffset) as [key, block], index (key)}
      <button
        type="button"
        class={['block', { selected: isSelected(block.batch), linked: isLinked(block.batch) }]}
        style:left="{block.x}px"
        style:top="{SEGMENT_BLOCK_BOX.y}px"
        style:width="{block.width}px"
        style:height="{SEGMENT_BLOCK_BOX.height}px"
        tabindex={index === focusIndex ? 0 : -1}
        aria-label={block.name}
        aria-pressed={isSelected(block.batch)}
        onclick={() => onSelect(block.batch)}
        onfocus={() => (focused = block.batch.baseOffset)}
        onkeydown={(event) => void onKeyDown(event)}
      ></button>
    {/each}
    {#each drawings.flatMap((drawing) => drawing.corruptions) as block}
      <button
        type="button"
        class="block"
        style:left="{block.x}px"
        style:top="{SEGMENT_BLOCK_BOX.y}px"
        style:width="{block.width}px"
        style:height="{SEGMENT_BLOCK_BOX.height}px"
        aria-label={block.name}
        onclick={() => onCorruption(block.corruption)}
      ></button>
    {/each}
    {#each drawings.flatMap((drawing) => drawing.files) as file}
      {#if file.isMissing}
        <span class="file corrupt" style:left="{file.x}px" title={file.name}>
          <Glyph name="fails" size={10} />{file.label}
        </span>
      {:else}
        <button
          type="button"
          class={['file', { corrupt: file.isCorrupt }]}
          style:left="{file.x}px"
          aria-label={file.isCorrupt ? `${file.name}, ${text.t('opened.corrupt')}` : file.name}
          onclick={() => onFile({ segment: file.segment, name: file.name })}
        >
          {#if file.isCorrupt}
            <Glyph name="fails" size={10} />
          {/if}
          {file.label}
        </button>
      {/if}
    {/each}
  {/if}
</fieldset>

<style>
  .map {
    position: relative;
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }
  .block {
    position: absolute;
    padding: 0;
    border-radius: var(--r-1);
  }
  .block:hover {
    outline: 1px solid var(--accent);
  }
  .block:focus-visible {
    z-index: 1;
    outline: 2px solid var(--accent);
    outline-offset: 1px;
  }
  .selected {
    box-shadow: 0 0 0 2px var(--accent);
  }
  .linked::after {
    position: absolute;
    right: 1px;
    bottom: -1px;
    left: 1px;
    height: 2px;
    background: var(--accent);
    content: "";
  }
  .file {
    position: absolute;
    top: 57px;
    height: 17px;
    padding: 0;
    color: var(--text-3);
    font: 10.5px / 17px var(--font-mono);
    white-space: nowrap;
    text-rendering: geometricPrecision;
  }
  span.file {
    cursor: default;
  }
  .corrupt {
    display: flex;
    gap: 3px;
    align-items: center;
    color: var(--status-aborted);
  }
  .file::before {
    position: absolute;
    inset: -3px -6px -4px;
    content: "";
  }
  button.file:hover {
    color: var(--accent);
    text-decoration: underline;
    text-underline-offset: 2px;
  }
</style>
